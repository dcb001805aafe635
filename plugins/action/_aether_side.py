# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Gives _aether_side the settings of its cluster, and what the plan expects of it."""

from __future__ import annotations

from ..module_utils.basics.errors import Data
from ..module_utils.cluster.switchover.stages import BUILD
from ..plugin_utils.inventory.cluster import Inventory
from ..plugin_utils.inventory.variables import value_of
from ..plugin_utils.operation_action import OperationAction
from ..plugin_utils.plain import plain
from ..plugin_utils.run_state import HostResults

SETTINGS = ("check_path", "check_headers", "observe_seconds", "balancer_delay", "balancer_checks")


class ActionModule(OperationAction):
    def prepared(self, arguments: Data, inventory: Inventory) -> Data:
        has_keeper = value_of("aether_keeper", inventory.here)
        plan = HostResults(inventory.here).switchover
        expected = plan.get("expected", {})
        is_copy = BUILD in plan.get("stages", ()) and inventory.group == plan["target"]
        return {
            **inventory.options_of(SETTINGS),
            "keeper_port": value_of("aether_keeper_port", inventory.here) if has_keeper else 0,
            "expected": plain(expected.get(inventory.group, {})),
            "source_state": plain(expected[plan["source"]]["state"]) if is_copy else {},
            **arguments,
        }
