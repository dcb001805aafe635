# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Does for a role in a user's play what check_inventory.yml does for the playbooks."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

from ansible.errors import AnsibleActionFail
from ansible.plugins.action import ActionBase

from ..filter.filters import uses_facts
from ..module_utils.basics.errors import Data, with_code
from ..plugin_utils.ansible_compat.keywords import play_keywords
from ..plugin_utils.ansible_compat.running_task import running_task
from ..plugin_utils.ansible_compat.support import lacking
from ..plugin_utils.ansible_compat.variables import raw_variables
from ..plugin_utils.ansible_compat.workers import load_for_workers
from ..plugin_utils.hosts.inventory_jar import jar_of, refusal_of_april
from ..plugin_utils.inventory.cluster import Inventory
from ..plugin_utils.inventory.controller_files import HOOKS, missing_files
from ..plugin_utils.inventory.role_scope import CLUSTER_ROLES, RoleScope, read_by
from ..plugin_utils.inventory.translation import Translation
from ..plugin_utils.inventory.variables import value_of, wrong_variables
from ..plugin_utils.run.play_hosts import in_play_order, is_first_of_role
from ..plugin_utils.run.play_refusals import dry_run_warnings, wrong_keywords
from ..plugin_utils.run_state import HostResults

# Templates of the roles read these as they are written. Plugins clean the others themselves.
IN_TEMPLATES = re.compile(
    r"aether_(user|(config|data|download|install|keeper)_dir|(keeper_)?service_name|keeper|restore"
    r"|java_(install|package|version)|package_timeout|lock\w*|reboot\w*)"
)
JAR = ("aether_jar", "aether_jar_url", "aether_release")

load_for_workers()  # each role begins here


class ActionModule(ActionBase):
    _requires_connection = False

    def run(self, tmp: Any = None, task_vars: Any = None) -> Data:
        super().run(tmp, task_vars)
        unsupported = lacking(self, task_vars["hostvars"])
        running = running_task()
        if unsupported or running is None:
            raise AnsibleActionFail(unsupported)
        self._role = str(task_vars["role_name"])
        self._inventory = Inventory(running.without_defaults(task_vars), self._templar.template)
        if not self._task.args.get("gathered"):
            hosts = list(_without_facts(self._inventory))
            if hosts:
                return {**self._course(), "needs_facts": True, "without_facts": hosts}
        self._above_facts = running.above_facts
        host = self._inventory.here.host
        translation = Translation(self._inventory, [host])
        self._variables = self._inventory.variables_of(host)
        scope = RoleScope(self._role, self._inventory, running)
        refusal = next(self._refusals(translation, scope), "")
        if refusal:
            return {"failed": True, "msg": refusal}
        unread = [f"{self._role} does not read {name}." for name in scope.unread_parameters()]
        unsafe = dry_run_warnings(self._role, self._task, self._inventory)
        earlier = HostResults(task_vars)
        notes = {
            "kept_releases": scope.kept_releases(),
            "parameters": scope.record() or None,
            "translated": translation.facts() or None,
        }
        has_news = any(note != earlier.role_notes.get(name) for name, note in notes.items())
        new_facts = translation.new_facts()
        is_inspected = bool(scope.place()) and scope.place() == earlier.inspected_for
        hands_on = self._role == "aether_install" or (self._role == "aether_tls" and is_inspected)
        return {
            **notes,
            **self._course(),
            "inspected_for": scope.place(ahead=1) if hands_on else "",
            "is_inspected": is_inspected,
            "needs_facts": has_news or bool(new_facts),
            "new": new_facts,
            "warnings": [*translation.warnings, *map(str, scope.gaps()), *unread, *unsafe],
            "without_facts": [],
        }

    def _course(self) -> Data:
        """Where hosts do not wait for each other, one of them does the preflight of all."""
        if self._role != "aether_preflight" or play_keywords().is_in_lockstep:
            return {"changed": False}
        return {"changed": False, "checks_all_hosts": is_first_of_role(self._inventory)}

    def _refusals(self, translation: Translation, scope: RoleScope) -> Iterator[str]:
        """Each relies on the absence of those before it."""
        if refusal := refusal_of_april([self._variables]):
            yield refusal
        names = sorted(read_by(self._role))
        wrong = wrong_variables([self._variables], names)
        if wrong and self._role != "aether_preflight":  # it lists them among its findings
            yield _refusal("; ".join(wrong) + ".")
        for sentence in wrong_keywords(self._role, self._task, self._inventory):
            yield with_code(f"No changes were made. {sentence}", "bad_keyword")
        yield from self._out_of_scope(scope)
        yield from self._missing()
        translation.correct_forms()
        translation.translate_values(self._variables.host, names)
        translation.translate_instance(self._variables.host)
        for (_host, name), value in translation.values.items():
            if name in self._above_facts and name in names and IN_TEMPLATES.fullmatch(name):
                yield _refusal(
                    f"{name} is empty, or has blanks or quotes around it, and {self._role} cannot"
                    f" correct a parameter or -e. Set it to {value}."
                )
        yield from translation.replace_earlier_facts()

    def _out_of_scope(self, scope: RoleScope) -> Iterator[str]:
        gaps = {gap.name: str(gap) for gap in scope.gaps() if gap.changes_node}
        if gaps:
            yield _refusal(" ".join(gaps.values()))
        batch = self._inventory.variable("ansible_play_batch")
        members = self._members_in_play()
        waiting = [host for host in members if host not in batch]
        early = scope.early_facts(waiting) if waiting and members[0] in batch else []
        if early:
            yield _refusal(
                f"A task has set {', '.join(early)} on {self._variables.host}, but not yet on"
                f" {', '.join(waiting)}. Use vars or the inventory, or set it on all members in an"
                " earlier play without serial."
            )

    def _members_in_play(self) -> list[str]:
        hosts = in_play_order(self._inventory.variable("ansible_play_hosts"))
        return [host for host in hosts if host in self._inventory.hosts]

    def _missing(self) -> Iterator[str]:
        role, variables = self._role, self._variables
        locks = role == "aether_lock" and value_of("aether_lock", variables)
        if (locks or role in CLUSTER_ROLES) and not self._inventory.hosts:
            advice = "Put the members into it, or name their group in aether_group."
            yield _refusal(f"The group {self._inventory.group} has no host. {advice}", "no_hosts")
        if role == "aether_install" and not any(map(variables.get, JAR)):
            yield _refusal("Set aether_jar, or aether_jar_url with aether_jar_sha256.", "jar")
        installs = role == "aether_install" and not variables.get("aether_release")
        if installs and (problem := jar_of(variables)["problem"]):
            yield _refusal(problem, "jar")
        if role == "aether_reboot":
            yield from missing_files([variables], ["aether_maintenance_tasks"])
        yield from missing_files([variables], [name for name in HOOKS if name in read_by(role)])


def _without_facts(inventory: Inventory) -> Iterator[str]:
    """Of this host and the members of other batches, yield those whose variables lack facts."""
    here = inventory.here
    others = set(here["ansible_play_hosts"]).difference(here["ansible_play_batch"])
    for host in (here.host, *sorted(others.intersection(inventory.hosts))):
        facts = raw_variables(inventory.hostvars, host).get("ansible_facts") or {}
        if "module_setup" not in facts and uses_facts(host, inventory.hostvars, change=True):
            yield host


def _refusal(text: str, code: str = "bad_inventory") -> str:
    return with_code(f"No changes were made. {text}", code)
