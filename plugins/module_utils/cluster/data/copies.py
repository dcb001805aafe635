# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Judges the copies of entities, streams and durable topics (docs/site/data.md).

They live only in the nodes. Each partition has an owner, which serves it, and replicas.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from ...basics.findings import Finding
from ..remedies import SITE

# The states of a copy. A new one is level with its owner, but damage would not show yet.
GOOD, NEW, BEHIND, DAMAGED = "good", "new", "behind", "damaged"
AT_RISK = "at risk"  # its member drains or is unhealthy, and may have ended unnoticed
UNREAD, NOT_SERVED, MISSING = "copies_unread", "data_not_served", "copy_missing"
COPY_DAMAGED, LAST_COPY = "copy_damaged", "last_copy"

WAIT = "Aether usually corrects this within a minute, if all members run."
RESTART = "The playbook site restarts that member, which then gets a new copy."
NO_CURE = "Too few other copies are good for a restart. Stop no member, and read its journal."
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
    is_proven: bool = False  # its host shows that it is not damaged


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
    written. ``trouble``: why it is not served, empty if it is.
    """

    stream: str
    number: int
    owner: str = ""
    copies: tuple[Copy, ...] = ()
    wanted: int = 3
    records: int = 0
    trouble: str = ""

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
        """Return the faults that forbid this stop. Nothing is lost with a copy that is bad."""
        if len(members) == 1 and self.can_renew_copy_of(members[0]):
            return []
        faults = self.faults()
        holders = [copy.member for copy in self.copies]
        if not faults and self.records and set(holders) <= set(members):
            problem = f"no copy is left without {', '.join(holders)}."
            return [Fault(LAST_COPY, "", problem, MORE_COPIES)]
        return faults

    def can_renew_copy_of(self, member: str) -> bool:
        """Tell whether this member has the only bad copy, and enough others are good."""
        bad = [copy.member for copy in self.copies if copy.state != GOOD]
        needed = max(self.wanted - 1, GOOD_COPIES_FOR_A_CURE)
        return not self.trouble and bad == [member] and len(self.copies) - 1 >= needed

    def _fault_of(self, copy: Copy) -> Fault:
        member = copy.member
        if copy.state == DAMAGED:
            problem = f"the copy on {member} is damaged, and no longer follows its owner."
            remedy = RESTART if self.can_renew_copy_of(member) else NO_CURE
            return Fault(COPY_DAMAGED, member, problem, remedy)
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

    @property
    def names(self) -> list[str]:
        """The keyspaces, streams and topics, as in "the keyspace orders"."""
        return names_of_streams(partition.stream for partition in self.partitions)

    def findings(self) -> list[Finding]:
        """Return what is not served, lacks a copy or has a damaged one.

        A finding has a ``play`` if the restart of its member cures it.
        """
        if self.unread:
            problem = f"The copies of entities, streams and topics are unknown: {self.unread}"
            return [Finding(UNREAD, problem)]
        findings = _as_findings((p, fault) for p in self.partitions for fault in p.faults())
        curable = {(COPY_DAMAGED, member) for member in self.damaged_members}
        return [replace(f, play=SITE) if (f.code, f.node) in curable else f for f in findings]

    def blocking_stop_of(self, *members: str) -> list[Finding]:
        """Return what forbids a stop of these members. One that is dead has no copy to lose."""
        if self.unread:
            return self.findings()
        running = [member for member in members if member in self.live]
        partitions = self.partitions if running else ()
        return _as_findings((p, f) for p in partitions for f in p.faults_for_stop_of(running))

    @property
    def damaged_members(self) -> list[str]:
        """The members with a damaged copy that may restart now, which cures it."""
        damaged = {c.member for p in self.partitions for c in p.copies if c.state == DAMAGED}
        return sorted(member for member in damaged if not self.blocking_stop_of(member))


def _as_findings(faults: Iterable[tuple[Partition, Fault]]) -> list[Finding]:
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
