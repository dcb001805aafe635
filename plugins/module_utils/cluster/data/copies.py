# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Judges the copies of entities, streams and durable topics (docs/site/data.md).

They live only in the nodes. Each partition has an owner, which serves it, and replicas.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from ...basics.findings import Finding

# The states of a copy. A new one is level with its owner, but damage would not show yet.
GOOD, NEW, BEHIND, DAMAGED = "good", "new", "behind", "damaged"
AT_RISK = "at risk"  # its member drains or is unhealthy, and may have ended unnoticed
STOPPED = "stopped"  # a write to the disk has failed, which closes its log for good
STUCK = "stuck"  # it cannot catch up, usually because its owner has deleted the next records
UNREAD, NOT_SERVED, MISSING = "copies_unread", "data_not_served", "copy_missing"
LAST_COPY = "last_copy"
COPY_DAMAGED, LOG_STOPPED, COPY_STUCK = "copy_damaged", "log_stopped", "copy_stuck"
LASTING = (DAMAGED, STOPPED, STUCK)  # only a restart of its member ends these states of a copy

WAIT = "Aether usually corrects this within a minute, if all members run."
MORE_COPIES = "Stop fewer members at once, or deploy it with replication_factor = 3."
# With one other copy, nothing tells whether the owner or its replica has the damage.
GOOD_COPIES_FOR_A_CURE = 2
MOST_NAMED = 8  # partitions in a sentence


def name_of_stream(stream: str) -> str:
    """Return what users call the data that Aether keeps in this stream."""
    kind, _colon, name = stream.partition(":")
    if kind == "entity":
        return f"the keyspace {name}"
    address = name if kind == "topic" else stream
    parts = address.split(":")  # namespace, name and version
    short_name = parts[1] if len(parts) == 3 else address
    if kind != "topic":
        return f"the stream {short_name}"
    if address.endswith(".dlq"):
        return f"the dead letters of the topic {short_name.removesuffix('.dlq')}"
    return f"the topic {short_name}"


def names_of_streams(streams: Iterable[str]) -> list[str]:
    """Return the keyspaces, streams and topics. Dead letters count as part of their topic."""
    return sorted({name_of_stream(stream.removesuffix(".dlq")) for stream in streams})


@dataclass(frozen=True)
class Copy:
    """A copy on a live member. ``offset``: the last record that it is known to hold."""

    member: str
    node_id: str
    state: str = GOOD
    offset: int = -1
    is_proven: bool = False  # its host's files show whether it is damaged


class Fault(NamedTuple):
    """What is wrong with a partition. ``member``: empty if it is about no single one."""

    code: str
    member: str
    problem: str
    remedy: str = WAIT


@dataclass(frozen=True)
class Partition:
    """One partition, as its owner shows it.

    ``copies``: with the owner's. ``wanted``: how many it must have. ``records``: how many were
    written. ``trouble``: why it is not served, empty if it is. ``leftovers``: members that read
    from a log of their own, although the owner no longer lists them. ``is_old``: the owner has
    deleted its first records, so Aether builds no copy from nothing.
    """

    stream: str
    number: int
    owner: str = ""
    copies: tuple[Copy, ...] = ()
    wanted: int = 3
    records: int = 0
    trouble: str = ""
    leftovers: tuple[str, ...] = ()
    is_old: bool = False

    @property
    def identity(self) -> str:
        return f"{self.stream}:{self.number}"

    @property
    def is_of_keyspace(self) -> bool:
        return self.stream.startswith("entity:")

    def faults(self) -> list[Fault]:
        """Return all that keeps the partition from being whole."""
        if self.trouble:
            return [Fault(NOT_SERVED, self.owner, f"not served, because {self.trouble}.")]
        faults = [self._fault_of(copy) for copy in self.copies if copy.state != GOOD]
        if len(self.copies) < self.wanted:
            holders = ", ".join(copy.member for copy in self.copies)
            problem = f"only {len(self.copies)} of {self.wanted} copies exist, on {holders}."
            faults.append(Fault(MISSING, "", problem))
        return faults

    def faults_for_stop_of(self, members: Sequence[str]) -> list[Fault]:
        """Return the faults that forbid this stop. Nothing is lost with a copy that is bad.

        A new owner comes only from the copies, so even an empty partition needs one.
        """
        if len(members) == 1 and self.can_renew_copy_of(members[0]):
            return []
        faults = self.faults()
        holders = [copy.member for copy in self.copies]
        if not faults and set(holders) <= set(members):
            problem = f"no copy is left without {', '.join(holders)}."
            return [Fault(LAST_COPY, "", problem, MORE_COPIES)]
        return faults

    def bears_cure_of(self, member: str, is_last_resort: bool) -> bool:
        """Tell whether enough good copies stay while this faulty member restarts.

        As a last resort one good copy is enough, if waiting brings no second one. Beside a
        damaged one it is not, because that could become the owner.
        """
        own = next((copy for copy in self.copies if copy.member == member), None)
        others = [copy.state for copy in self.copies if copy is not own]
        if self.trouble:
            return False
        if own is None or own.state == STUCK:
            return True
        if own.state == DAMAGED and not own.is_proven:
            return others.count(GOOD) >= GOOD_COPIES_FOR_A_CURE
        staying = {STUCK, STOPPED}
        if own.state == STOPPED and member == self.owner:
            staying.add(BEHIND)
        is_hopeless = staying.issuperset(state for state in others if state != GOOD)
        needed = 1 if is_last_resort and is_hopeless else self.wanted - 1
        return others.count(GOOD) >= max(1, min(needed, GOOD_COPIES_FOR_A_CURE))

    def can_renew_copy_of(self, member: str) -> bool:
        """Tell whether this member has the only bad copy, and enough others are good."""
        bad = [copy.member for copy in self.copies if copy.state != GOOD]
        needed = max(self.wanted - 1, GOOD_COPIES_FOR_A_CURE)
        return not self.trouble and bad == [member] and len(self.copies) - 1 >= needed

    def _fault_of(self, copy: Copy) -> Fault:
        member = copy.member
        if copy.state == DAMAGED:
            problem = f"the copy on {member} is damaged, and no longer follows its owner."
            return Fault(COPY_DAMAGED, member, problem, remedy="")
        if copy.state == STOPPED:
            problem = f"the log on {member} takes no more records, because a disk write failed."
            return Fault(LOG_STOPPED, member, problem, remedy="")
        if copy.state == STUCK:
            problem = f"the copy on {member} cannot catch up with its owner."
            return Fault(COPY_STUCK, member, problem, remedy="")
        if copy.state == AT_RISK:
            return Fault(MISSING, member, f"one copy is on {member}, which is not healthy.")
        if copy.state == NEW:
            return Fault(MISSING, member, f"the copy on {member} is new, and not yet proven.")
        return Fault(MISSING, member, f"the copy on {member} is behind its owner.")


@dataclass(frozen=True)
class Copies:
    """The partitions of a cluster, without those of Aether's own streams.

    ``live``: the members that can hold a copy. ``unread``: why nothing is known, or empty.
    """

    partitions: tuple[Partition, ...] = ()
    live: frozenset[str] = frozenset()
    unread: str = ""
    unused: frozenset[str] = frozenset()  # the streams of keyspaces that no slice uses
    with_logs: frozenset[str] = frozenset()  # the members that have shown their own logs

    @property
    def names(self) -> list[str]:
        """The keyspaces, streams and topics, as in "the keyspace orders"."""
        return names_of_streams(partition.stream for partition in self.partitions)

    @property
    def keyspaces(self) -> list[str]:
        return names_of_streams(each.stream for each in self.partitions if each.is_of_keyspace)

    def findings(self) -> list[Finding]:
        """Return what is not served, or lacks a good copy."""
        if self.unread:
            problem = f"The copies of entities, streams and topics are unknown: {self.unread}"
            return [Finding(UNREAD, problem)]
        return as_findings((p, fault) for p in self.partitions for fault in p.faults())

    def blocking_stop_of(self, *members: str) -> list[Finding]:
        """Return what forbids a stop of these members. One that is dead has no copy to lose."""
        if self.unread:
            return self.findings()
        running = [member for member in members if member in self.live]
        is_cure = len(running) == 1 and running[0] in self.curable_members
        partitions = self.partitions if running and not is_cure else ()
        return as_findings((p, f) for p in partitions for f in p.faults_for_stop_of(running))

    @property
    def curable_members(self) -> list[str]:
        """The members with a copy that only their restart cures, if they may restart now."""
        faulty = {member for partition in self.partitions for member in partition.leftovers}
        faulty |= {c.member for p in self.partitions for c in p.copies if c.state in LASTING}
        return self._bearable(faulty, False) or self._bearable(faulty, is_last_resort=True)

    def _bearable(self, members: Iterable[str], is_last_resort: bool) -> list[str]:
        return [
            member
            for member in sorted(members)
            if all(p.bears_cure_of(member, is_last_resort) for p in self.partitions)
        ]


def as_findings(faults: Iterable[tuple[Partition, Fault]]) -> list[Finding]:
    """Make one finding for all partitions of a stream that have the same fault."""
    numbers = defaultdict(list)
    for partition, fault in faults:
        numbers[partition.stream, fault].append(str(partition.number))
    findings = []
    for (stream, fault), shown in numbers.items():
        problem = f"{_name_of_partitions(shown)} of {name_of_stream(stream)}: {fault.problem}"
        findings.append(
            Finding(fault.code, problem, node=fault.member or None, remedy=fault.remedy)
        )
    return findings


def _name_of_partitions(numbers: list[str]) -> str:
    noun = "Partition" if len(numbers) == 1 else "Partitions"
    more = f" and {len(numbers) - MOST_NAMED} more" if len(numbers) > MOST_NAMED else ""
    return f"{noun} {', '.join(numbers[:MOST_NAMED])}{more}"
