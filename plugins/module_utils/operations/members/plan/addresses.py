# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the members that peer lists on the hosts have at another address than the inventory."""

from __future__ import annotations

from collections.abc import Sequence

from ....cluster.members.host import Host
from ....host.installed.belonging import peers_of


def running_peers(host: Host) -> list[str]:
    """Return the peer list of the process, which may be older than that of the unit."""
    return peers_of(" ".join(host.state.command))


def former_entries(host: Host, hosts: Sequence[Host]) -> list[tuple[str, str]]:
    """List each such member with its ADDRESS:PORT in the host's process or unit."""
    sockets = {other.id: other.socket for other in hosts}
    return [(node, place) for node, place in _entries(host) if sockets.get(node, place) != place]


def moved_members(hosts: Sequence[Host]) -> list[str]:
    return sorted({node for host in hosts for node, _place in former_entries(host, hosts)})


def former_own_address(host: Host) -> str:
    """Return the ADDRESS:PORT that a running node has instead of the inventory's. Else empty."""
    places = dict(former_entries(host, [host])) if host.state.active else {}
    return places.get(host.id, "")


def former_host(node: str, hosts: Sequence[Host]) -> str:
    """Return the member's address, unless a host of the inventory has it now. Else empty."""
    sockets = {host.socket for host in hosts}
    places = [place for host in hosts for member, place in _entries(host) if member == node]
    return next((place.partition(":")[0] for place in places if place not in sockets), "")


def _entries(host: Host) -> list[tuple[str, str]]:
    """Split each ID:ADDRESS:PORT of the process and the unit into its id and the rest."""
    entries = []
    for entry in (*running_peers(host), *host.state.peers):
        if entry.count(":") == 2:
            node, _colon, place = entry.partition(":")
            entries.append((node, place))
    return entries
