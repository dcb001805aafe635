# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans the way back of a full restart that has failed: the former members form their cluster."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace

from ...basics.errors import AetherError
from ..quorum import needed
from .plan import Step, start_in_turn


@dataclass(frozen=True)
class Former:
    """What a host noted before the first stop.

    ``entries``: the peer list of its node, ID:ADDRESS:PORT; empty if it ran no member.
    ``endpoint``, ``api``: where and how that node answered. ``at``: seconds since the epoch.
    """

    node: str
    entries: tuple[str, ...]
    endpoint: str
    api: str
    release: str
    enabled: bool
    at: float
    has_launcher: bool = False

    @property
    def peers(self) -> tuple[str, ...]:
        return tuple(entry.partition(":")[0] for entry in self.entries)

    @property
    def cluster_port(self) -> int:
        return int(self.entries[self.peers.index(self.node)].rpartition(":")[2])


@dataclass(frozen=True)
class RollbackStep(Step):
    """The start of a node with its previous files."""

    port: int = 0  # of the cluster, in these files
    has_launcher: bool = False  # with these files, it can join a running cluster
    identity: Mapping[str, object] | None = None  # a fresh id and peer list for its unit


def plan_rollback(noted: Mapping[str, Former], usable: Collection[str]) -> list[RollbackStep]:
    """The starts, in the order of the former peer list.

    ``noted``: by host. ``usable``: the hosts that have not failed on the way back.
    Raises AetherError (``no_way_back``) if these cannot be a majority.
    """
    members = {host: former for host, former in noted.items() if former.entries}
    if not members:
        raise AetherError("no_way_back", "No host tells what the cluster ran before.")
    peers = max((former.peers for former in members.values()), key=len)
    host_of = {former.node: host for host, former in members.items() if host in usable}
    nodes = [node for node in peers if node in host_of]
    if len(nodes) < needed(peers):
        text = "The previous cluster needs %d of its %d members, and %s cannot start."
        missing = ", ".join(node for node in peers if node not in nodes)
        raise AetherError("no_way_back", text % (needed(peers), len(peers), missing))
    steps = start_in_turn(nodes, peers, (), "%s starts as it was.")
    return [
        replace(
            RollbackStep(**vars(step)),
            port=members[host_of[step.node]].cluster_port,
            has_launcher=members[host_of[step.node]].has_launcher,
            number=number,
            count=len(steps),
            host=host_of[step.node],
            entries=members[host_of[step.node]].entries,
            all_stopped=True,
        )
        for number, step in enumerate(steps, 1)
    ]
