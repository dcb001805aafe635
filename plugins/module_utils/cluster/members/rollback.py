# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans the rollback of a full restart that has failed: the previous members form a cluster."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace

from ...basics.errors import AetherError
from ..quorum import majority
from .ids import fresh_number, id_of
from .launch_rules import FOUNDERS, SIZES
from .live_change import growth_steps
from .plan import Start, Step


@dataclass(frozen=True)
class Former:
    """What a host noted before the first stop.

    ``entries``: the peer list of its node, ID:ADDRESS:PORT; empty if it ran no member.
    ``endpoint``: where that node answered. ``at``: seconds since the epoch.
    """

    node: str
    entries: tuple[str, ...]
    endpoint: str
    release: str
    enabled: bool
    at: float
    has_launcher: bool = False

    @property
    def peers(self) -> tuple[str, ...]:
        return tuple(entry.partition(":")[0] for entry in self.entries)


@dataclass(frozen=True)
class RollbackStep(Step):
    """The start of a node with its previous files."""

    has_launcher: bool = False  # with these files, it can join a running cluster
    identity: Mapping[str, object] | None = None  # a fresh id and peer list for its unit


def plan_rollback(
    noted: Mapping[str, Former], usable: Collection[str], used_ids: Iterable[str]
) -> list[RollbackStep]:
    """Return the starts, in the order of the previous peer list and with fresh ids.

    ``noted``: by host. ``usable``: the hosts that have not failed during the rollback.
    Raises AetherError (``no_way_back``) if these cannot form a cluster.
    """
    members = {host: former for host, former in noted.items() if former.entries}
    hosts = _hosts_to_start(members, usable)
    starts = _starts([members[host] for host in hosts], used_ids)
    steps = []
    for number, (host, step) in enumerate(zip(hosts, starts), 1):
        former = members[host]
        placed = replace(step, number=number, count=len(hosts), host=host, all_stopped=True)
        identity = {"node_id": step.start.node_id, "peers": list(step.start.entries)}
        steps.append(
            RollbackStep(
                **vars(placed),
                has_launcher=former.has_launcher,
                identity=identity if step.action == "form" else None,
            )
        )
    return steps


def _hosts_to_start(members: Mapping[str, Former], usable: Collection[str]) -> list[str]:
    """Choose as many hosts as a cluster can have. Raises AetherError (``no_way_back``)."""
    if not members:
        raise AetherError("no_way_back", "No host tells what the cluster ran before.")
    peers = max((former.peers for former in members.values()), key=len)
    host_of = {former.node: host for host, former in members.items() if host in usable}
    hosts = [host_of[node] for node in peers if node in host_of]
    needed = majority(len(peers))
    if len(hosts) < needed:
        missing = ", ".join(node for node in peers if node not in host_of)
        message = (
            f"The previous cluster needs {needed} of its {len(peers)} members, and {missing}"
            " cannot start."
        )
        raise AetherError("no_way_back", message)
    if len(hosts) < min(SIZES):
        message = f"A cluster needs {min(SIZES)} members, and only {len(hosts)} can start."
        raise AetherError("no_way_back", message)
    return hosts[: max(size for size in SIZES if size <= len(hosts))]


def _starts(members: Sequence[Former], used_ids: Iterable[str]) -> list[Step]:
    """Let three members found the cluster, and the others join. Without launchers none can join."""
    seats = FOUNDERS if all(member.has_launcher for member in members) else len(members)
    founders = tuple(member.node for member in members[:seats])
    joiners = members[seats:]
    sockets = dict(entry.split(":", 1) for member in members for entry in member.entries)
    number = fresh_number(used_ids, founders)
    entries = tuple(f"{id_of(name, number)}:{sockets[name]}" for name in founders)
    steps = []
    for place, name in enumerate(founders):
        start = Start(id_of(name, number), earlier=founders[:place], entries=entries)
        steps.append(Step(name, "form", founders, seats=seats, start=start))
    joins = growth_steps([member.node for member in joiners], founders, seats)
    for step, member in zip(joins, joiners):
        steps.append(replace(step, start=Start(entries=member.entries)))
    return [replace(step, reason=f"{step.node} starts as it was.") for step in steps]
