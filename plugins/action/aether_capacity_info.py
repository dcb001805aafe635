# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

from ..module_utils.basics.errors import Data
from ..plugin_utils.hosts_action import HostsAction
from ..plugin_utils.inventory.cluster import Inventory, members_of
from ..plugin_utils.run_state import HostResults


class ActionModule(HostsAction):
    def hosts(self, arguments: Data, inventory: Inventory) -> list[Data]:
        """Give only what was measured, so that no setting of the nodes has to be readable."""
        hosts = []
        for member in members_of(inventory.nodes):
            seen = HostResults(inventory.variables_of(member["host"])).inspection
            hosts.append({**member, "seen": seen if "active" in seen else {}})
        return hosts
