# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Gives aether_info the hosts to compare with the inventory, and the settings that it must skip."""

from __future__ import annotations

from ..module_utils.basics.errors import Data
from ..plugin_utils.firewall.findings import filter_problems
from ..plugin_utils.hosts.facts import check_problem, for_status
from ..plugin_utils.inventory.cluster import Inventory
from ..plugin_utils.inventory.dispensable import why_counts_are_unusable, why_unusable
from ..plugin_utils.operation_action import OperationAction
from ..plugin_utils.plain import plain


class ActionModule(OperationAction):
    def prepared(self, arguments: Data, inventory: Inventory) -> Data:
        if not arguments.get("compare") or "hosts" in arguments:
            return arguments
        problems = filter_problems(inventory)
        hosts = [
            {**host, "filter_problem": problems.get(host["host"], "")}
            for host in plain(for_status(inventory))
        ]
        return {"hosts": hosts, "unusable": _unusable_options(arguments, inventory), **arguments}


def _unusable_options(arguments: Data, inventory: Inventory) -> dict[str, str]:
    """Say for each option why its variable cannot be used, unless the task has another value."""
    reasons = {
        option: why_unusable(f"aether_{option}", [inventory.here])
        for option in ("check_path", "check_headers", "slice_instances")
        if _is_of_inventory(option, arguments, inventory)
    }
    if "check_path" not in reasons:  # the task makes a request of its own
        reasons.pop("check_headers", None)
    elif arguments.get("check_path") and reasons.get("check_headers") == "":
        reasons["check_headers"] = check_problem(inventory.here)
    has_counts = arguments.get("slice_instances") and "slice_instances" in reasons
    if has_counts and (wrong := why_counts_are_unusable(inventory.nodes)):
        reasons["slice_instances"] = f"{'; '.join(wrong)}."
    return {option: reason for option, reason in reasons.items() if reason}


def _is_of_inventory(option: str, arguments: Data, inventory: Inventory) -> bool:
    """Tell whether the task leaves the option out, or gives it the value of its variable."""
    if not arguments.get(option):
        return True
    variable = f"aether_{option}"
    return not inventory.here.wrong(variable) and arguments[option] == inventory.variable(variable)
