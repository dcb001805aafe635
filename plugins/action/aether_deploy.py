# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Lets aether_deploy write the JARs of slices to the hosts' disks."""

from __future__ import annotations

from ..module_utils.basics.errors import Data
from ..plugin_utils.hosts.disks import HostDisks, disks_behind
from ..plugin_utils.inventory.cluster import Inventory
from ..plugin_utils.inventory.variables import as_list
from ..plugin_utils.operation_action import OperationAction


class ActionModule(OperationAction):
    def disks_with_endpoints(self, arguments: Data, inventory: Inventory) -> HostDisks | None:
        return disks_behind(self, inventory, as_list(arguments["endpoints"]))
