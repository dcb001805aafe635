# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the members whose management port differs from the inventory, by its number or by TLS.

Such a member may restart or be rolled back at any moment of a run. So its endpoint stays that of
the inventory, and the client tries both ports (module_utils/api/client.py).
"""

from __future__ import annotations

from collections.abc import Iterable

from ...module_utils.host.system.process import management_port_in
from ..inventory.cluster import Inventory, member_of
from ..run_state import HostResults


def former_ports(inventory: Inventory, hosts: Iterable[str]) -> dict[str, int]:
    """Map ``ADDRESS:PORT`` of the inventory to the port that this run has found on the host."""
    ports = {}
    for host in hosts:
        found = _port_on_host(HostResults.of(inventory.hostvars, host))
        if not found:
            continue
        member = member_of(inventory.variables_of(host))
        if found != member["management_port"]:
            ports[f"{member['address']}:{member['management_port']}"] = found
    return ports


def plain_members(inventory: Inventory, hosts: Iterable[str]) -> list[str]:
    """List the members that this run has found without the TLS of the inventory."""
    names = []
    for host in hosts:
        results = HostResults.of(inventory.hostvars, host)
        seen = results.inspection or results.keeper_inspection
        if seen.get("is_plain"):
            member = member_of(inventory.variables_of(host))
            names += [member["id"]] if "=https:" in member["endpoint"] else []
    return names


def _port_on_host(results: HostResults) -> int | None:
    """That of the process, else that of the unit. None for a node that was installed by hand."""
    seen = results.inspection or results.keeper_inspection
    if seen.get("foreign"):
        return None
    in_unit = (seen.get("configured_ports") or {}).get("aether_management_port")
    return management_port_in(seen.get("command") or ()) or in_unit
