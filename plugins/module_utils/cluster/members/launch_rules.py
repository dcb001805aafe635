# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""When a launcher starts its node, and with which id and peers. Pure functions.

1. A joiner starts only when a majority of the voters report one leader and a quorum, and that
   leader has given up each earlier process of the member.
2. Its peers are exactly the live members. Its genesis voters lack its own id, so it can never
   found a second cluster.
3. A joiner without a seat is ended in time. Each start that does not last for some minutes makes
   the next one wait longer.
4. Nothing starts while a playbook holds the launcher.

A joiner that gets a damaged copy of a partition is ended at once, if the cluster survives that.
Within seconds Aether may make it the owner, and the good copies then follow the damaged one.
Any other faulty member is ended when its keeper says that it has the turn (turns.py).
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field

from ..quorum import majority
from .ids import fresh_number, id_of, name_in, number_of

SIZES = (3, 5, 7, 9)  # the numbers of members that Aether runs with
FOUNDERS = 3  # the size at forming is the cluster's floor for ever
PRESENT = ("Member", "Suspect", "Departing")  # states of a process that is not given up

# Seconds
SEAT_WITHIN = 180.0
ALONE_FOR = 10.0  # a joiner whose cluster has halted keeps the launchers from forming another
YOUNG_FOR = 180.0  # after its seat, a joiner gets its copies, and a start may still fail
FIRST_BACKOFF = 10.0
LONGEST_BACKOFF = 300.0


@dataclass(frozen=True)
class Report:
    """What one process says. ``voters`` is empty until it is in a cluster."""

    id: str
    leader: str = ""
    has_quorum: bool = False
    voters: frozenset[str] = frozenset()
    states: Mapping[str, str] = field(default_factory=dict)  # of each id that it knows
    sockets: Mapping[str, str] = field(default_factory=dict)  # only from the leader
    wanted: int = 0  # seats; only from the leader


@dataclass(frozen=True)
class Launch:
    """One start. ``peers``: ID:ADDRESS:PORT, which are also the genesis voters."""

    node_id: str
    peers: Sequence[str]

    @property
    def voters(self) -> list[str]:
        return [peer.partition(":")[0] for peer in self.peers]

    @property
    def founds(self) -> bool:
        return self.node_id in self.voters

    def variables(self) -> dict[str, str]:
        """Return the values for the command in the node's unit."""
        return {
            "LAUNCH_NUMBER": str(number_of(self.node_id)),
            "LAUNCH_PEERS": ",".join(self.peers),
            "LAUNCH_VOTERS": ",".join(self.voters),
        }


class Wait(Exception):
    """The node must not start now. The argument says why."""


def founding(name: str, sockets: Mapping[str, str], number: int) -> Launch:
    """Return the start of one of the founders, which are the first members."""
    founders = list(sockets)[:FOUNDERS]
    peers = [f"{id_of(founder, number)}:{sockets[founder]}" for founder in founders]
    return Launch(id_of(name, number), peers)


def agreed_leader(reports: Collection[Report]) -> Report:
    """Return the leader that a majority of its voters name. Raises Wait."""
    votes = Counter(
        report.leader for report in reports if report.has_quorum and report.id in report.voters
    )
    for report in reports:
        if report.voters and votes[report.id] >= majority(len(report.voters)):
            return report
    raise Wait("no majority of the members reports one leader and a quorum")


def joining(
    name: str, reports: Collection[Report], used: Collection[str], is_entitled: bool
) -> Launch:
    """Return the start of a joiner. Raises Wait.

    ``is_entitled``: it may take the seat that another member's process has left. Aether gives
    away any dead seat, so a member's own may be taken.
    """
    leader = agreed_leader(reports)
    present = {node_id for node_id, state in leader.states.items() if state in PRESENT}
    present.add(leader.id)
    earlier = sorted(node_id for node_id in present if name_in(node_id) == name)
    if earlier:
        raise Wait(f"the leader does not show {', '.join(earlier)} as dead")

    dead = {name_in(voter) for voter in leader.voters - present}
    has_open_seat = leader.wanted > len(leader.voters)
    if not (has_open_seat or name in dead or (dead and is_entitled)):
        raise Wait("the cluster has no seat for it")

    answering = {report.id for report in reports}
    live = sorted(leader.voters & present & answering & leader.sockets.keys())
    if len(live) < majority(len(leader.voters)):
        raise Wait("the leader shows too few live members")
    known = [node_id for report in reports for node_id in (*report.states, *report.voters)]
    node_id = id_of(name, fresh_number([*used, *known], ()))
    return Launch(node_id, [f"{voter}:{leader.sockets[voter]}" for voter in live])


def check_armed(is_held: bool) -> None:
    """Raises Wait."""
    if is_held:
        raise Wait("a playbook has stopped or drained it. The playbook site starts it again")


def backoff(failures: int) -> float:
    """Return the seconds to wait after so many failed starts in a row."""
    if not failures:
        return 0.0
    return float(min(LONGEST_BACKOFF, FIRST_BACKOFF * 2 ** min(failures - 1, 10)))


def has_seat(node_id: str, reports: Collection[Report]) -> bool:
    return any(node_id in report.voters for report in reports)


def is_alone(node_id: str, reports: Collection[Report]) -> bool:
    """Tell whether this process answers, and none with a seat does."""
    answers = any(report.id == node_id for report in reports)
    return answers and not any(report.id in report.voters for report in reports)


def survives_end_of(node_id: str, reports: Collection[Report]) -> bool:
    """Tell whether the other voters that answer are a majority with a quorum."""
    others = [r for r in reports if r.id != node_id and r.has_quorum and r.id in r.voters]
    return bool(others) and len(others) >= majority(max(len(other.voters) for other in others))
