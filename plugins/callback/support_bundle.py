# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
name: support_bundle
type: notification
short_description: Gathers a support bundle when a play stops while it changes members
version_added: 0.2.0
description:
  - A play cannot do that itself. At the first failed host Ansible ends the whole run, and with it
    each later play and task. So this starts the play C(pragmatica.aether.support_bundle) with the
    inventory, the variables and the passwords' files of the run that stopped.
  - A run that is refused before it has changed a member gathers none.
  - After a switchover, the bundle is of the side on which it has failed.
  - If a run has asked for passwords, it says how to gather one by hand.
  - Set the variable C(aether_bundle) to V(false) to go without.
  - Set C(callbacks_enabled=pragmatica.aether.support_bundle) in C(ansible.cfg) to use it. It works
    beside each callback that prints.
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

import json
import os
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterable, Mapping
from typing import Any

from ansible import constants as C
from ansible import context
from ansible.module_utils.parsing.convert_bool import boolean

from ..plugin_utils.inventory.cluster import MEMBER_VARIABLES
from ..plugin_utils.inventory.cluster_group import GROUP
from ..plugin_utils.inventory.variables import is_secret, options
from ..plugin_utils.report.failure_reasons import reason
from ..plugin_utils.report.task_results import CHANGING, TaskResults, module_of, name_of
from ..plugin_utils.run_state import HostResults

PLAY = "pragmatica.aether.support_bundle"
BY_HAND = "To gather a support bundle, run the same command with %s instead of its playbook." % PLAY
PLAIN_KINDS = ("refused", "bad_input")  # kinds of failures whose message says all
PROMPTS = ("ask_pass", "become_ask_pass", "ask_vault_pass")


class CallbackModule(TaskResults):
    CALLBACK_NAME = "pragmatica.aether.support_bundle"
    CALLBACK_NEEDS_ENABLED = True

    def __init__(self) -> None:
        super().__init__()
        self._changes = self._wanted = False
        self._shown: list[Any] = []  # what the run said to people
        self._side = ""  # the group on which a switchover has failed
        self._of_play: list[str] = []

    def ended(self, task: Any, host: Any, said: Any, has_failed: bool) -> None:
        self._changes |= module_of(task) in CHANGING and may_have_changed(said, has_failed)
        if has_failed:
            self._shown += ["%s stopped at '%s':" % (host.get_name(), name_of(task)), *reason(said)]
            variables, template = self.variables(host=host)
            wanted = boolean(template(variables.get("aether_bundle", True)), strict=False)
            self._wanted = wanted and self._changes and not context.CLIARGS.get("check")
            self._of_play = needed_of_play(self._play.vars, HostResults(variables))
            if HostResults(variables).stage:
                self._side = str(template(variables.get("aether_group") or GROUP))
        elif module_of(task) == "debug" and said.get("msg"):
            self._shown += said["msg"] if isinstance(said["msg"], list) else [said["msg"]]

    def v2_playbook_on_stats(self, stats: Any) -> None:
        if self._wanted and self._of_play:
            names = ", ".join(self._of_play)
            text = f"\nTo gather a support bundle, import {PLAY} with your values of {names}."
            self._display.display(text, stderr=True)
        elif self._wanted:
            # On stderr, so that callbacks which print JSON on stdout stay valid.
            text = "\nGathering a support bundle. To go without: -e aether_bundle=false"
            self._display.display(text, stderr=True)
            self._display.display(gather(self._shown, self._side), stderr=True)


def may_have_changed(result: Mapping[str, Any], has_failed: bool) -> bool:
    """Tell whether a task has changed a member, or has failed in the attempt."""
    failure = result.get("failure") or {}
    is_broken = bool(has_failed or failure) and failure.get("kind") not in PLAIN_KINDS
    return bool(result.get("changed")) or is_broken


def needed_of_play(play_vars: Iterable[str], results: HostResults) -> list[str]:
    """Name what a second command would lack to find the nodes, or to remove their secrets."""
    of_roles = (name for role in results.role_parameters for name in role["settings"])
    names = {*play_vars, *of_roles} & options().keys()
    places = (
        *MEMBER_VARIABLES,
        "aether_service_name",
        *([] if results.stage else ["aether_group"]),
    )
    return sorted(name for name in names if is_secret(name) or name in places)


def gather(stopped: list[Any], side: str = "") -> str:
    """Run the play. Returns why that has failed, and what to do. Its tasks limit their own time.

    ``stopped``: what the run said. ``side``: the group, if the command does not name it.
    """
    given = context.CLIARGS
    by_hand = f"{BY_HAND} Add -e aether_group={side}." if side else BY_HAND
    if any(map(given.get, PROMPTS)) or any("prompt" in i for i in given.get("vault_ids") or ()):
        return by_hand
    left_out = r"-v+|--verbose|" + "|".join(map(re.escape, given["args"]))
    words = [word for word in sys.argv[1:] if not re.fullmatch(left_out, word)]
    group = {"aether_group": side} if side else {}
    settings = {"ANSIBLE_STDOUT_CALLBACK": "pragmatica.aether.progress", "ANSIBLE_NOCOLOR": "1"}
    with tempfile.NamedTemporaryFile("w", dir=C.DEFAULT_LOCAL_TMP, encoding="utf-8") as file:
        file.write("\n".join(map(str, stopped)))
        file.flush()
        variables = json.dumps({"aether__stopped": file.name, **group})
        command = [sys.executable, sys.argv[0], *words, "--limit=all", "--tags=all"]
        try:
            subprocess.run(
                [*command, "-e", variables, PLAY],
                env={**os.environ, **settings},
                stdin=subprocess.DEVNULL,
                stdout=sys.stderr,
                stderr=sys.stderr,
                check=True,
            )
            return ""
        except subprocess.CalledProcessError as error:
            why = f"its playbook has ended with the exit code {error.returncode}, as shown above"
        except OSError as error:
            why = f"its playbook cannot be started ({error.strerror})"
    return f"No support bundle was written, because {why}. {by_hand}"
