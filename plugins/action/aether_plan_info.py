# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Gives the planner the hosts, and the phase of an interrupted full restart."""

from __future__ import annotations

from ..module_utils.basics.errors import Data
from ..module_utils.cluster.host import read_hosts
from ..module_utils.saving.restart_journal import UNFINISHED, interrupted
from ..plugin_utils.credentials.proof import certificate_problems
from ..plugin_utils.hosts.disks import HostDisks
from ..plugin_utils.hosts.facts import for_plan
from ..plugin_utils.hosts_action import HostsAction
from ..plugin_utils.inventory.cluster import Inventory


class ActionModule(HostsAction):
    def hosts(self, arguments: Data, inventory: Inventory) -> list[Data]:
        hosts = for_plan(inventory, check=True, change=arguments.get("change", ""))
        problems = certificate_problems(self, inventory, arguments, hosts)
        return [{**host, "certificate_problem": problems.get(host["host"], "")} for host in hosts]

    def prepared(self, arguments: Data, inventory: Inventory) -> Data:
        prepared = super().prepared(arguments, inventory)
        if "hosts" in arguments or arguments.get("phase"):
            return prepared
        # Every plan that stops all nodes resumes with the state of an interrupted one.
        if arguments.get("change") != "full_restart" and interrupted(read_hosts(prepared["hosts"])):
            prepared["phase"] = UNFINISHED[0]
        return prepared

    def disks_with_endpoints(self, arguments: Data, inventory: Inventory) -> HostDisks | None:
        """Use the inventory's hosts, also with the endpoints of a previous TLS setting."""
        if "hosts" in arguments or not inventory.hosts:
            return None
        return HostDisks(self, inventory)
