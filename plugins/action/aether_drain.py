# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Lets aether_drain reach the notes of drains, which are on hosts."""

from __future__ import annotations

from ..module_utils.basics.errors import Data
from ..plugin_utils.hosts.disks import HostDisks, disks_behind
from ..plugin_utils.inventory.cluster import Inventory
from ..plugin_utils.inventory.variables import as_list
from ..plugin_utils.operation_action import OperationAction
from ..plugin_utils.tunnel.via import has_notes_there


class ActionModule(OperationAction):
    def disks_with_endpoints(self, arguments: Data, inventory: Inventory) -> HostDisks | None:
        if self._task.check_mode:
            return None
        return disks_behind(self, inventory, as_list(arguments["endpoints"]))

    def belongs_on(self, via: str, arguments: Data, inventory: Inventory) -> bool:
        if super().belongs_on(via, arguments, inventory):
            return True
        return has_notes_there(self, inventory, via, arguments)
