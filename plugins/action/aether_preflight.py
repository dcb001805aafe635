# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Gives aether_preflight what its role has found on the hosts."""

from __future__ import annotations

from ..module_utils.basics.errors import Data
from ..plugin_utils.hosts.facts import for_preflight
from ..plugin_utils.hosts_action import HostsAction
from ..plugin_utils.inventory.cluster import Inventory


class ActionModule(HostsAction):
    def hosts(self, arguments: Data, inventory: Inventory) -> list[Data]:
        return for_preflight(inventory)
