# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Gives the planner the hosts, and the phase of an interrupted full restart."""

from __future__ import annotations

from ansible.errors import AnsibleActionFail

from ..module_utils.basics.errors import Data
from ..module_utils.cluster.members.host import read_hosts
from ..module_utils.cluster.members.plan import UNFINISHED
from ..module_utils.saving.restart_journal import interrupted
from ..plugin_utils.firewall.findings import lines_of_plan
from ..plugin_utils.hosts.disks import HostDisks
from ..plugin_utils.hosts.facts import for_plan
from ..plugin_utils.hosts.inventory_jar import is_needed, jar_problem, refusal_of_change
from ..plugin_utils.hosts.shared_values import refusal_of_differences
from ..plugin_utils.hosts_action import HostsAction
from ..plugin_utils.inventory.cluster import Inventory
from ..plugin_utils.run_state import HostResults, RegisteredPlan

WITHOUT_JAR = (
    "This run continues without the inventory's JAR, because the members keep their build."
)


class ActionModule(HostsAction):
    _jar_warning = ""

    def hosts(self, arguments: Data, inventory: Inventory) -> list[Data]:
        self._check_jar(inventory)
        # A play with roles has no check of the inventory, and a JAR may have been downloaded since.
        if refusal := refusal_of_differences(inventory.nodes):
            raise AnsibleActionFail(refusal)
        return for_plan(inventory, check=True)

    def prepared(self, arguments: Data, inventory: Inventory) -> Data:
        prepared = super().prepared(arguments, inventory)
        if "hosts" in arguments or arguments.get("phase"):
            return prepared
        # Every plan that stops all nodes resumes with the state of an interrupted one.
        if arguments.get("change") != "full_restart" and interrupted(read_hosts(prepared["hosts"])):
            prepared["phase"] = UNFINISHED[0]
        return prepared

    def finished(self, outcome: Data, arguments: Data, inventory: Inventory) -> Data:
        if "hosts" not in self._task.args and "plan" in outcome:
            outcome = _with_filter_lines(outcome, inventory)
        if not self._jar_warning:
            return outcome
        return {**outcome, "warnings": [*outcome.get("warnings", ()), self._jar_warning]}

    def _check_jar(self, inventory: Inventory) -> None:
        """Refuse a JAR that cannot be used if the change needs it, or else warn."""
        change = inventory.variable("aether_change")
        inspections = [HostResults(node).inspection for node in inventory.nodes]
        if not (change and any(inspections)):  # a task of the user, which only asks
            return
        problem = next(filter(None, map(jar_problem, inventory.nodes)), "")
        if problem and is_needed(change, inspections):
            raise AnsibleActionFail(refusal_of_change(change, inventory.nodes))
        self._jar_warning = f"{WITHOUT_JAR} {problem}" if problem else ""

    def disks_with_endpoints(self, arguments: Data, inventory: Inventory) -> HostDisks | None:
        """Use the inventory's hosts, also with the endpoints of a previous TLS setting."""
        if "hosts" in arguments or not inventory.hosts:
            return None
        return HostDisks(self, inventory)


def _with_filter_lines(outcome: Data, inventory: Inventory) -> Data:
    """Add to the summary of an accepted plan what happens to the packet filter."""
    plan = RegisteredPlan.from_data(outcome["plan"])
    lines = [] if plan.messages.refusals else lines_of_plan(inventory, plan)
    if not lines:
        return outcome
    # The first line of a plan without steps says that nothing changes.
    planned = plan.messages.summary
    summary = [*lines, *planned[1:]] if plan.done else [*planned, *lines]
    return {**outcome, "plan": {**plan.data, "summary": summary}}
