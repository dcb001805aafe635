# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Refuses what would be ignored or fail later, before a play touches a host."""

from __future__ import annotations

import os
import sys
from collections.abc import Iterator
from typing import Any

from ansible import context
from ansible.errors import AnsibleError
from ansible.module_utils.parsing.convert_bool import boolean
from ansible.plugins.action import ActionBase

from ..module_utils.basics.errors import Data, with_code
from ..module_utils.cluster.applications.count_rule import VARIABLE as COUNTS
from ..module_utils.host.config.configuration import past_limits
from ..module_utils.operations.members.plan.steps import UPGRADES
from ..plugin_utils.ansible_compat.support import lacking
from ..plugin_utils.ansible_compat.variables import extra_variables
from ..plugin_utils.hosts.inventory_jar import refusal_of_april, refusal_of_change
from ..plugin_utils.hosts.shared_values import refusal_of_differences
from ..plugin_utils.inventory import ignored_input as check
from ..plugin_utils.inventory.cluster import Inventory, members, needed
from ..plugin_utils.inventory.cluster_group import GROUP, given_by_command
from ..plugin_utils.inventory.command_line import Command
from ..plugin_utils.inventory.controller_files import role_folders, wrong_files
from ..plugin_utils.inventory.dispensable import (
    READING_PLAYBOOKS,
    WATCHING_PLAYBOOKS,
    why_counts_are_unusable,
)
from ..plugin_utils.inventory.jobs import job_of
from ..plugin_utils.inventory.play_variables import wishes_of
from ..plugin_utils.inventory.translation import Translation
from ..plugin_utils.inventory.variables import wrong_variables
from ..plugin_utils.inventory.window import window
from ..plugin_utils.render.node_files import NodeFiles
from ..plugin_utils.report.change_report import why_not_writable
from ..plugin_utils.run_state import HostResults


class ActionModule(ActionBase):
    def run(self, tmp: Any = None, task_vars: Any = None) -> Data:
        super().run(tmp, task_vars)
        self._result: Data = {"changed": False, "translated": [], "warnings": []}
        self._warnings = self._result["warnings"]
        self._variables, self._hosts = task_vars or {}, list(self._task.args.get("hosts") or ())
        self._needs_all = boolean(self._task.args.get("change") or False)
        refusals: dict[str, None] = {}
        try:
            for refusal in self._refusals():
                refusals[refusal] = None
        except AnsibleError as error:
            refusals[str(error)] = None
        if refusals:
            self._result.update(failed=True, msg=" ".join(refusals))
        return self._result

    def _refusals(self) -> Iterator[str]:
        """The reasons not to begin. An AnsibleError is one, too."""
        names = ("ansible_run_tags", "ansible_skip_tags")
        tags = (self._variables.get(name) or () for name in names)
        playbooks = context.CLIARGS.get("args", ())
        only_command = boolean(self._task.args.get("only_command") or False)
        unsupported = lacking(self, self._variables.get("hostvars"))
        if unsupported:
            yield unsupported
        elif check.leaves_out_everything(self._task.tags, *tags):
            # A larger playbook may leave out the cluster on purpose.
            if set(self._task.tags) <= {"always"} and check.only_this_collection(playbooks):
                yield with_code(
                    "--tags or --skip-tags leaves out every step, because the tasks of this"
                    " collection have no tags. No changes were made. Run the playbook without it."
                    " To choose hosts, use --limit.",
                    "no_tasks",
                )
        else:
            self._inventory = Inventory(self._variables, self._templar.template)
            if not self._hosts:
                yield with_code(
                    "The group %s has no host in this play. Name the inventory with -i FILE, the"
                    " group of another cluster with -e aether_group=GROUP, and hosts of the cluster"
                    " if you use --limit. The Unix group of the node is aether_user_group."
                    % self._inventory.group,
                    "no_hosts",
                )
                return
            given = extra_variables()
            command = Command(context.CLIARGS, sys.argv, given, self._inventory, self._hosts)
            yield from command.refusals()
            self._warnings += command.warnings
            if only_command:
                return
            is_uninstall = HostResults(self._inventory.here).playbook == "uninstall"
            if not is_uninstall and (refusal := refusal_of_april(self._inventory.nodes)):
                yield refusal
                return
            self._only_reads = command.is_own and set(command.plays) <= set(READING_PLAYBOOKS)
            strict = set(command.plays).difference(WATCHING_PLAYBOOKS)
            self._wishes = wishes_of(strict if command.is_own else ())
            if {"deploy", "scale_slices"}.intersection(command.plays):
                self._wishes.append(COUNTS)
            self._wishes += HostResults(self._inventory.here).written_places
            self._change = self._inventory.variable("aether_change")
            self._note_folders(playbooks)
            self._note_job()
            yield from self._of_variables(playbooks, command.plays)

    def _of_variables(self, playbooks: Any, plays: list[str]) -> Iterator[str]:
        others = self._inventory.groups.get("aether_monitoring", ())
        translation = Translation(self._inventory, [*self._hosts, *others])
        self._result["role_folders"] = role_folders(self._inventory, playbooks)
        translation.correct_forms()
        self._warnings += translation.warnings
        yield from wrong_files(self._inventory, plays, given_by_command)
        yield from self._of_inventory(translation)
        yield from translation.replace_earlier_facts()
        self._result["translated"] = translation.facts()

    def _note_folders(self, playbooks: Any) -> None:
        groups = self._inventory.groups.items()
        names = [name for name, hosts in groups if {*hosts} & {*self._hosts}]
        places = [os.getcwd(), *map(os.path.dirname, filter(os.path.isfile, playbooks))]
        sources = self._variables.get("ansible_inventory_sources") or ()
        for folder in check.unread_folders(places, sources, [*names, *self._hosts]):
            self._warnings.append(
                "This collection's playbooks do not read %s. They read group_vars and host_vars"
                " beside the inventory. Move the folder there." % folder
            )

    def _note_job(self) -> None:
        here = self._inventory.here
        job = job_of({} if self._only_reads and here.wrong("aether_artifacts_dir") else here)
        self._result["job"] = {"state_dir": job.place_of("aether-state"), "can_ask": job.can_ask}
        self._warnings += job.warnings_of(here, bool(self._change))

    def _of_inventory(self, translation: Translation) -> Iterator[str]:
        """Values that cannot be used, on all hosts. Only a change needs every variable."""
        inventory, changes = self._inventory, not self._task.check_mode
        hosts = [inventory.variables_of(host) for host in self._hosts]
        names = list(dict.fromkeys([*needed(self._needs_all), *self._wishes]))
        wrong = wrong_variables(hosts, names)
        if COUNTS in names and not wrong:
            wrong = why_counts_are_unusable(
                [host for host in hosts if host.host in inventory.hosts]
            )
        if wrong:
            yield with_code(
                "The inventory is refused, no changes were made: %s." % "; ".join(wrong),
                "bad_inventory",
            )
            return
        if self._change:  # the preflight puts wrong members into its list
            members(inventory.hostvars, inventory.hosts)
        for host in self._hosts:
            translation.translate_values(host, names)
        for host in inventory.hosts:
            translation.translate_instance(host)
        if self._needs_all and (refusal := refusal_of_differences(inventory.nodes)):
            yield refusal
        if self._change in UPGRADES and (refusal := refusal_of_change(self._change, hosts)):
            yield refusal
        for variables in hosts if self._needs_all else ():
            files = NodeFiles(variables)
            for sentence in past_limits(files.wanted):
                yield with_code(f"No changes were made. {sentence}", "bad_inventory")
            self._warnings += files.configuration.remarks
        first = hosts[0]
        if not self._only_reads and first.get("aether_report_dir"):  # for the callback
            folder = os.path.abspath(os.path.expanduser(first["aether_report_dir"]))
            cluster = first.get("aether_cluster_name") or first.get("aether_group") or GROUP
            self._result["report"] = {"folder": folder, "cluster": str(cluster)}
            why = why_not_writable(folder) if changes and self._needs_all else ""
            if why:
                yield with_code(
                    "No changes were made. aether_report_dir is %s, and the controller cannot write"
                    " there: %s. Name another folder." % (folder, why),
                    "no_report",
                )
        # These two have to end what they have begun.
        has_to_end = self._change in ("replace", "full_restart")
        hours = first.get("aether_window") if has_to_end else None
        if hours and not window(hours).is_open():
            yield with_code(
                "No changes were made: it is outside of aether_window (%s). Run the same command"
                " when the window is open, or resume now with -e aether_window=''." % hours,
                "window",
            )
