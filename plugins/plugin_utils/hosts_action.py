# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The action of operations that have the option ``hosts``."""

from __future__ import annotations

from ..module_utils.basics.errors import Data
from .hosts.facts import for_plan
from .inventory.cluster import Inventory
from .operation_action import OperationAction
from .plain import plain


class HostsAction(OperationAction):
    def hosts(self, arguments: Data, inventory: Inventory) -> list[Data]:
        """Describe each host, from the inventory and from earlier tasks."""
        return for_plan(inventory)

    def prepared(self, arguments: Data, inventory: Inventory) -> Data:
        prepared = dict(arguments)
        if "hosts" not in arguments:
            prepared["hosts"] = plain(self.hosts(arguments, inventory))
        return prepared
