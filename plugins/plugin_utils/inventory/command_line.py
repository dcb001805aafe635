# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the parts of a command that Ansible would cut, drop or redirect, or that have no effect.

tests/unit/plugin_utils/inventory/test_command.py has every option of ansible-playbook, and what
becomes of it.
"""

from __future__ import annotations

import os
import re
import shlex
from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property
from pathlib import Path
from typing import Any

from ansible.parsing.splitter import parse_kv

from ...module_utils.basics.errors import with_code
from ...module_utils.basics.names import LOOPBACK
from ..ansible_compat.connections import LOCAL
from ..ansible_compat.variables import raw_variables
from ..plain import texts_in
from . import ignored_input as check
from .cluster import Inventory, member_of
from .play_variables import OF_CLUSTER, OF_MEMBERS, plays_for, wishes_of
from .variables import EMPTY, NAMES, HostVariables, options, value_of

# One value for all hosts would make one host of them.
OF_EACH_HOST = ("ansible_host", "ansible_ssh_host", "aether_address", "aether_node_id")
# Ansible or the play sets these. Another value would mislead its tasks, and change nothing else.
NOT_TO_SET = {
    "ansible_check_mode": "Use --check",
    "ansible_limit": "Use --limit",
    "aether_change": "Run the playbook for that change",
}
# They need no host: the first ones never, the others only for the lock.
WITHOUT_HOSTS = ("authority", "slices", "status", "verify")
ONLY_LOCK = ("migrations", "scale_slices", "thresholds", "undeploy")
# They visit only the hosts that --limit leaves.
OF_SINGLE_HOSTS = ("keeper", "monitoring", "preflight", "rehearse", "support_bundle")
# Without their effect, a change would come at another time or hit more members.
SYNONYMS = {"aether_confirm": "aether_yes"}  # the most similar name is not the one that is meant
LIMITING = ("aether_window", "aether_remove")
PATTERN = re.compile(r"[*?~\[@]")


class Command:
    """``given``: the options, as Ansible has read them. ``words``: as they were typed.

    ``variables``: of ``-e``, also from files. ``hosts``: those of the play, after --limit.
    ``warnings``: about what may be meant for other plays, filled by ``refusals``.
    """

    def __init__(
        self,
        given: Mapping[str, Any],
        words: Sequence[str],
        variables: Mapping[str, Any],
        inventory: Inventory,
        hosts: Sequence[str],
    ):
        self.given, self.words, self.inventory, self.hosts = given, words, inventory, hosts
        self.variables = {name: value for name, value in variables.items() if value not in EMPTY}
        self.playbooks = given.get("args") or ()
        self.plays = [play for play in check.plays_of(self.playbooks) if play]
        self.is_own = bool(self.plays) and check.only_this_collection(self.playbooks)
        self.texts = [text for text in given.get("extra_vars") or () if text and text[0] != "@"]
        self.warnings: list[str] = []

    def refusals(self) -> Iterator[str]:
        """Each names the form that works. A larger playbook may need what has no effect here."""
        found = [*self._cut(), *self._local()]
        if self.is_own:
            found += [*self._twice(), *self._not_to_set(), *self._without_effect()]
            found += [*self._on_some_hosts(), *self._limit(), *self._sources(), *self._user()]
        for sentence in dict.fromkeys(found):
            yield with_code("No changes were made. " + sentence, "bad_input")

    # --- variables

    def _cut(self) -> Iterator[str]:
        """No text of the command is shown: it may be a secret."""
        known = check.own_variables(self.playbooks)
        for text in (text for text in self.texts if text[0] not in "[{"):
            names = parse_kv(text)
            # Ansible takes a word such as -Dshop.mode=live for another variable.
            has_option = any(name.startswith("-") for name in names)
            if not (names.pop("_raw_params", "") or has_option):
                continue
            if known & set(names):
                yield (
                    "Ansible cuts the value of %s at its first blank. Put quotes inside of the"
                    " quotes: -e \"NAME='VALUE'\"" % ", ".join(sorted(known & set(names)))
                )
            elif not names and (self.is_own or text.startswith("aether_")):
                yield (
                    "Ansible drops an -e without '='. Write -e NAME=VALUE, without blanks around"
                    " '=', or -e @FILE for a file."
                )

    def _twice(self) -> Iterator[str]:
        """A single value may replace that of a script on purpose."""
        lists = (*NAMES, *(name for name, option in options().items() if option["type"] == "list"))
        for name in set(lists) & set(self.variables):
            pattern = re.compile(r"(?:^|\s)%s=(\S+)" % name)
            if len({value for text in self.texts for value in pattern.findall(text)}) > 1:
                yield "Ansible keeps only the last %s. Write -e %s=FIRST,SECOND." % (name, name)

    def _not_to_set(self) -> Iterator[str]:
        for name in set(self.variables) & set(NOT_TO_SET):
            if name != "aether_change" or set(self.plays) <= set(OF_MEMBERS):
                yield "%s is not a variable to set. %s." % (name, NOT_TO_SET[name])
        for name in set(self.variables) & set(OF_EACH_HOST):
            if len(self.inventory.hosts) > 1 and "{{" not in str(self.variables[name]):
                yield "-e gives all hosts the same %s. Set it for each in the inventory." % name

    def _without_effect(self) -> Iterator[str]:
        """A pipeline may give all plays the same variables. Those without our prefix are its own.

        So only a misspelt variable is refused, and a limit that a change would ignore.
        """
        plays, wishes = " and ".join(self.plays), wishes_of(self.plays)
        for name in sorted(self.variables):
            meant, others = _meant(name), plays_for(name)
            if meant:
                text = f"Unknown variable {name}. Did you mean {SYNONYMS.get(name, meant)}?"
                is_ours = name.startswith(("aether_", "aether-"))
                is_harmful = is_ours and (meant in wishes or self._is_typed(name))
            elif others and {*others, "support_bundle"}.isdisjoint(self.plays):
                text = "%s has no effect on %s. It is for %s. Leave it out, or run that playbook."
                text %= (name, plays, others[0])
                changes = not {*OF_CLUSTER, "uninstall"}.isdisjoint(self.plays)
                is_harmful = changes and name in LIMITING and self._is_typed(name)
            elif re.match("aether_[^_]", name) and name not in options():
                if not self._is_used(name):
                    self.warnings.append(f"Unknown variable {name}. The collection ignores it.")
                continue
            else:
                continue
            if self._is_used(name) or self.variables[name] in (False, "false"):
                continue
            if is_harmful:
                yield text
            else:
                self.warnings.append(text)
        for name in wishes:
            if os.environ.get(name.upper()) and self.inventory.here.data.get(name) in EMPTY:
                text = "Nothing reads %s from the environment. Use -e %s=VALUE."
                self.warnings.append(text % (name.upper(), name))

    def _is_typed(self, name: str) -> bool:
        return any(re.search(r"(?<![\w-])%s[\"']?\s*[=:]" % re.escape(name), t) for t in self.texts)

    def _is_used(self, name: str) -> bool:
        """By a template of the user, which may make a variable of the collection of it."""
        return bool(re.search(r"{[{%%][^}]*\b%s\b" % re.escape(name), self._templates))

    @cached_property
    def _templates(self) -> str:
        files = [Path(name) for name in self.playbooks if os.path.isfile(name)]
        of_hosts = (raw_variables(self.inventory.hostvars, host) for host in self.hosts)
        texts = [text for variables in of_hosts for text in texts_in(variables)]
        return "\n".join([*texts, *(file.read_text(encoding="utf-8") for file in files)])

    def _on_some_hosts(self) -> Iterator[str]:
        """A task that runs once reads the variables of the first host alone."""
        nodes = [raw_variables(self.inventory.hostvars, host) for host in self.hosts]
        for name in wishes_of(set(self.plays) - {*OF_MEMBERS, *OF_SINGLE_HOSTS, "status"}):
            hosts = [host for host, node in zip(self.hosts, nodes) if name in node]
            if hosts and name not in nodes[0]:
                text = "%s is set for %s alone, where it has no effect. Set it for the group %s."
                yield text % (name, ", ".join(hosts), self.inventory.group)

    # --- options

    def _limit(self) -> Iterator[str]:
        limit = self.given.get("subset") or ""
        typed = [word for word in self.words if re.match(r"-l|--lim(it?)?(=|$)", word)]
        if len(typed) > 1 and limit != "all":
            yield "Ansible keeps only the last --limit. Write --limit FIRST,SECOND."
        parts = [] if PATTERN.search(limit) else re.findall(r"[^,:\s]+", limit)
        known = {*self.inventory.groups, *self.inventory.groups.get("all", ()), "localhost"}
        unknown = [part for part in parts if part.lstrip("!&") not in known]
        if unknown:
            text = "--limit names %s, which the inventory lacks. Correct the name."
            yield text % ", ".join(unknown)
        # To keep away from a host is no wish for a change on the others alone.
        avoids = parts and all(part.startswith("!") or part == "all" for part in parts)
        is_part = limit and not avoids and set(self.inventory.hosts) - set(self.hosts)
        if is_part and set(self.plays) <= set(OF_CLUSTER):
            yield (
                "%s changes the whole cluster, whichever hosts --limit names. Run it without"
                " --limit." % self.plays[0]
            )

    def _local(self) -> Iterator[str]:
        plays = set(self.plays) - set(WITHOUT_HOSTS)
        if not self.inventory.here.wrong("aether_lock"):
            plays -= set(() if value_of("aether_lock", self.inventory.here) else ONLY_LOCK)
        if self.plays and not plays:
            return
        hosts = self.hosts if plays and plays <= set(OF_SINGLE_HOSTS) else self.inventory.hosts
        why = one_machine(
            list(map(self.inventory.variables_of, hosts)), self.given.get("connection")
        )
        yield from [why + "."] if why else ()

    def _sources(self) -> Iterator[str]:
        """With another source, Ansible only warns, and goes on without its hosts and variables."""
        for source in self.given.get("inventory") or ():
            if "," not in source and not os.path.exists(os.path.expanduser(source)):
                yield "The inventory %s does not exist. Correct -i." % shlex.quote(source)

    def _user(self) -> Iterator[str]:
        if self.given.get("become_user") not in (None, "root"):
            yield "The playbooks need root on the hosts. Leave out --become-user."


def one_machine(nodes: Sequence[HostVariables], connection: Any) -> str:
    """Why the controller would stand for several of these hosts, else empty.

    One member may be the controller, and a test may have them all on its loopback.
    ``connection``: of the command.
    """
    local = [node for node in nodes if (node.data.get("ansible_connection") or connection) in LOCAL]
    addresses = {member_of(node)["address"] for node in local if len(local) > 1}
    if len([address for address in addresses if not LOOPBACK.fullmatch(address)]) < 2:
        return ""
    return (
        "The connection to %s is local, so this machine would get what is meant for these hosts."
        " Leave out -c local, and set ansible_connection: local only for the host that Ansible runs"
        " on" % ", ".join(node.host for node in local)
    )


def _meant(name: str) -> str:
    """The variable of the collection that an unknown name stands for. Empty if there is none."""
    known = options()
    usual = name.lower().replace("-", "_").partition(".")[0]
    if name in known:
        return ""
    exact = [other for other in (usual, "aether_" + usual) if other in known]
    near = [meant for _wrong, meant in check.typing_errors([usual], known)]
    return next(iter(exact + near), "")
