# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Gives aether_info the hosts to compare with the inventory."""

from __future__ import annotations

from ..module_utils.basics.errors import Data
from ..plugin_utils.hosts.facts import for_status
from ..plugin_utils.inventory.cluster import Inventory
from ..plugin_utils.operation_action import OperationAction
from ..plugin_utils.plain import plain


class ActionModule(OperationAction):
    def prepared(self, arguments: Data, inventory: Inventory) -> Data:
        if arguments.get("compare") and "hosts" not in arguments:
            return {**arguments, "hosts": plain(for_status(inventory))}
        return arguments
