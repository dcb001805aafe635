# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs _aether_state_info where the saved state is."""

from __future__ import annotations

from ..module_utils.basics.errors import Data
from ..plugin_utils.hosts_action import HostsAction
from ..plugin_utils.inventory.cluster import Inventory
from ..plugin_utils.inventory.paths import refuse_inside_collection


class ActionModule(HostsAction):
    def prepared(self, arguments: Data, inventory: Inventory) -> Data:
        if arguments.get("directory") and arguments.get("temporary"):  # a full restart is planned
            refuse_inside_collection(str(arguments["directory"]))
        return super().prepared(arguments, inventory)

    def files_to_read(self, arguments: Data) -> list[str]:
        files = super().files_to_read(arguments)
        if arguments.get("path"):
            files.append(str(arguments["path"]))
        return files
