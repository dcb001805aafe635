# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Who may use which ports of a node."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from ipaddress import ip_network

Sources = Mapping[str, Sequence[str]]


@dataclass(frozen=True)
class Admission:
    """Each list is sorted, and a port is written as in ``8090/udp``.

    ``members``: the addresses and host names of each member, by its id. They may use all ports.
    ``clients``: those who may use the management port, by their name in the inventory.
    """

    cluster_ports: Sequence[str] = field(default_factory=list)
    management_ports: Sequence[str] = field(default_factory=list)
    members: Sources = field(default_factory=dict)
    clients: Sources = field(default_factory=dict)

    def widened(self, other: Admission) -> Admission:
        """Return the admission that has the ports and the sources of both."""
        return Admission(
            cluster_ports=sorted({*self.cluster_ports, *other.cluster_ports}),
            management_ports=sorted({*self.management_ports, *other.management_ports}),
            members=_merged(self.members, other.members),
            clients=_merged(self.clients, other.clients),
        )

    def covers(self, other: Admission) -> bool:
        """Tell whether it admits everybody whom the other one admits."""
        keeps_members = entries_of(other.members) <= entries_of(self.members)
        return keeps_members and other.entries <= self.entries

    def admits(self, address: str) -> bool:
        """Tell whether an address may use the management port. Host names do not count."""
        source = ip_network(address).network_address
        return any(source in ip_network(entry) for entry in self.entries if is_network(entry))

    @property
    def entries(self) -> set[str]:
        return entries_of(self.members) | entries_of(self.clients)


def entries_of(sources: Sources) -> set[str]:
    return {entry for entries in sources.values() for entry in entries}


def is_network(entry: str) -> bool:
    """Tell whether it is an address or a network, and no host name."""
    try:
        return bool(ip_network(entry))
    except ValueError:
        return False


def _merged(first: Sources, second: Sources) -> Sources:
    names = {*first, *second}
    return {name: sorted({*first.get(name, ()), *second.get(name, ())}) for name in sorted(names)}
