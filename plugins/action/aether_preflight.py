# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Gives aether_preflight what its role has found on the hosts."""

from __future__ import annotations

from ..module_utils.basics.errors import Data
from ..plugin_utils.hosts.facts import for_preflight
from ..plugin_utils.hosts_action import HostsAction
from ..plugin_utils.inventory.cluster import Inventory
from ..plugin_utils.inventory.key_rotation import lockout, overridden_key
from ..plugin_utils.inventory.variables import value_of
from ..plugin_utils.operation_action import options_of_environment
from ..plugin_utils.run_state import HostResults


class ActionModule(HostsAction):
    def hosts(self, arguments: Data, inventory: Inventory) -> list[Data]:
        hosts = for_preflight(inventory)
        for host, variables in zip(hosts, inventory.nodes):
            is_wrong = variables.wrong("aether_firewall")
            host["gets_filter"] = not is_wrong and value_of("aether_firewall", variables)
        if HostResults(inventory.here).plan():  # that has judged the credentials
            return hosts
        can_be_asked = any(host["facts"] and host["facts"]["active"] for host in hosts)
        key_warning = overridden_key(inventory, options_of_environment(self).get("api_key"))
        for host in hosts:
            host["key_warning"] = key_warning
            if host["errors"] or can_be_asked:
                continue
            if problem := lockout(inventory, inventory.variables_of(host["host"])):
                host["errors"].append(problem)
        return hosts
