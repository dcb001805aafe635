# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the copies of entities, streams and durable topics, from their owners and their holders."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Any, NamedTuple

from ...api.client import Client, Endpoint, EndpointTrouble
from ...api.reading import COUNT, FLAG, MOST_NODES, WHOLE, Fields, below, read
from ...archive.declarations import KEYSPACE, SYSTEM
from ...cluster.data.copies import (
    AT_RISK,
    BEHIND,
    GOOD,
    STOPPED,
    STUCK,
    Copies,
    Copy,
    Partition,
    names_of_streams,
)
from ...cluster.look import NO_VIEW, Look
from ...cluster.members.seats import Seats
from ..session import Question, Session
from .own_logs import MOST_PARTITIONS, OFFSET, OwnLog, Place, read_own_logs

STREAMS = "/api/v1/streams"
DECLARED = "/api/v1/streams/hydration"
OWNERS = "/api/v1/ownership/stream"
KEYSPACES = "/api/v1/entity/keyspaces"
ON_EVERY_MEMBER = "system:cluster-events:1.0.0"
USUAL_COPIES = 3
REQUESTS_AT_ONCE = 16
# Seconds in which a replica confirms what was under way, and an idle owner starts to serve.
REREAD_PAUSES = (0.2, 0.4, 0.8)
REGISTERS_WITHIN = 8.0  # seconds after the start of its slice, until Aether lists a keyspace
NOT_TAKEN_OVER = "has not taken it over"


class Replicas(NamedTuple):
    """What one member shows of a partition. ``offsets``: node id -> its last confirmed record."""

    is_served: bool
    obstacle: str
    records: int
    offsets: dict[str, int]


def read_names(session: Session, look: Look) -> list[str] | None:
    """Return the keyspaces, streams and topics, with one request. None without an answer."""
    try:
        return names_of_streams(_ask_reliable(session, look, _read_declared))
    except EndpointTrouble:
        return None


def read_copies(session: Session, look: Look) -> Copies:
    """Ask the owner of each partition. A cluster without such data gets one request."""
    try:
        declared = _ask_reliable(session, look, _read_declared)
        owners = _ask_reliable(session, look, read_owners) if declared else {}
    except EndpointTrouble as error:
        return Copies(unread=error.trouble.text)
    unused = _unused_keyspaces(session, look, declared, owners)
    places = [
        (s, n) for s, count in sorted(declared.items()) for n in range(count) if s not in unused
    ]
    reader = _PartitionReader(session, Seats(look), owners)
    if places and not reader.live:
        return Copies(unread="the members have no leader.")
    partitions = reader.read_all(places) if places else ()
    shown = frozenset(reader.live[node_id] for node_id in reader.logs)
    return Copies(partitions, frozenset(reader.live.values()), unused=unused, with_logs=shown)


def _unused_keyspaces(
    session: Session, look: Look, declared: Iterable[str], owners: Iterable[str]
) -> frozenset[str]:
    """Find the keyspaces from an archive that no slice uses. They get no owner until one does."""
    owned = {identity.rpartition(":")[0] for identity in owners}
    unowned = {stream for stream in declared if stream.startswith(KEYSPACE)} - owned
    try:
        return frozenset(unowned.difference(unowned and _ask_reliable(session, look, _read_used)))
    except EndpointTrouble:
        return frozenset()


def _ask_reliable(session: Session, look: Look, question: Callable[..., dict]) -> dict:
    """Return the first answer of a reliable member. Raises EndpointTrouble."""
    trouble = EndpointTrouble("error", f"{NO_VIEW}.")
    for member in look.reliable_ids:
        try:
            return dict(session.ask(member, question))
        except EndpointTrouble as error:
            trouble = error
    raise trouble


def _read_declared(client: Client, endpoint: Endpoint) -> dict[str, int]:
    """Return stream -> its number of partitions."""
    answer = read(client, endpoint, DECLARED)
    declared = {
        entry.text("stream"): entry.need("partitionsDeclared", COUNT)
        for entry in answer.objects("streams", MOST_PARTITIONS)
        if not entry.text("stream").startswith(SYSTEM)
    }
    if sum(declared.values()) > MOST_PARTITIONS:
        raise answer.unfit(f"a list of at most {MOST_PARTITIONS} partitions", "streams")
    return declared


def _read_used(client: Client, endpoint: Endpoint) -> dict[str, int]:
    """Return stream -> its number of partitions, for the keyspaces that a running slice has."""
    entries = read(client, endpoint, KEYSPACES).objects("keyspaces", MOST_PARTITIONS)
    return {KEYSPACE + entry.text("keyspace"): entry.count("partitionCount") for entry in entries}


def read_owners(client: Client, endpoint: Endpoint) -> dict[str, str]:
    """Return STREAM:PARTITION -> the node id of its owner."""
    entries = read(client, endpoint, OWNERS).objects("entries", MOST_PARTITIONS)
    return {entry.text("identity"): entry.node("owner") for entry in entries}


def _read_replicas(client: Client, endpoint: Endpoint, place: Place) -> Replicas:
    """Return a member's view of a partition. The request also makes an idle new owner serve."""
    stream, number = place
    answer = read(client, endpoint, f"{below(STREAMS, stream)}/{number}/replicas-local")
    rows: list[Fields] = answer.objects("replicas", MOST_NODES)
    return Replicas(
        bool(answer.get("servedByOwner", FLAG)),
        answer.sentence("ownerActivationBlock"),
        answer.need("ownerHeadOffset", WHOLE),
        {row.node("nodeId"): row.need("confirmedOffset", OFFSET) for row in rows},
    )


class _PartitionReader:
    """Reads the partitions of one poll. ``live``: node id -> member, for the voters that run."""

    def __init__(self, session: Session, seats: Seats, owners: dict[str, str]):
        self.session = session
        self.seats = seats
        self.owners = owners
        self.live = {i: seats.name(i) for i in seats.voters if i not in seats.dead}
        self.silent: dict[str, EndpointTrouble] = {}
        self.logs: dict[str, dict[Place, OwnLog]] = {}  # by node id

    def read_all(self, places: Sequence[Place]) -> tuple[Partition, ...]:
        """Read each partition. A copy is good if it soon has all that the first answer shows.

        The logs come first, so that a copy which begins meanwhile is no leftover.
        """
        self.session.client.ask_all(self._read_logs, list(self.live))
        partitions = self._in_parallel(self._read, places)
        for pause in REREAD_PAUSES:
            if any(map(_may_settle, partitions)):
                time.sleep(pause)
                partitions = self._in_parallel(self._read_again, partitions)
        return tuple(self._in_parallel(self._with_progress, partitions))

    def _in_parallel(self, question: Callable[..., Partition], items: Sequence) -> list[Partition]:
        partitions = []
        for start in range(0, len(items), REQUESTS_AT_ONCE):
            batch = items[start : start + REQUESTS_AT_ONCE]
            partitions += self.session.client.ask_all(question, batch)
        return partitions

    def _read_logs(self, node_id: str) -> None:
        with suppress(EndpointTrouble):
            self.logs[node_id] = self._ask_process(node_id, read_own_logs)

    def _log(self, node_id: str, place: Place) -> OwnLog:
        return self.logs.get(node_id, {}).get(place, OwnLog(False, -1))

    def _ask(self, node_id: str, place: Place) -> Replicas:
        replicas: Replicas = self._ask_process(node_id, _read_replicas, place)
        return replicas

    def _ask_process(self, node_id: str, question: Question, *more: object) -> Any:
        """Ask the process with this id, unless it hung in this poll. Raises EndpointTrouble."""
        member = self.live[node_id]
        if self.seats.ids.get(member) != node_id:
            raise EndpointTrouble("down", "It is not among the members that answer.")
        if member in self.silent:
            raise self.silent[member]
        try:
            return self.session.ask(member, question, *more)
        except EndpointTrouble as error:
            if error.trouble.kind in ("hanging", "down"):
                self.silent[member] = error
            raise

    def _read(self, place: Place, records: int | None = None) -> Partition:
        """Read one partition. ``records``: how many a good copy has, by default all."""
        stream, number = place
        owner_id = self.owners.get(f"{stream}:{number}")
        if owner_id is None:
            return Partition(stream, number, trouble="it has no owner yet")
        owner = self.seats.name(owner_id)
        partition = Partition(stream, number, owner)
        if owner_id not in self.live:
            return replace(partition, trouble=f"its owner {owner_id} has ended")
        try:
            shown = self._ask(owner_id, place)
            wanted = self._wanted_copies(owner_id, shown)
        except EndpointTrouble as error:
            reason = error.trouble.text.rstrip(".")
            return replace(partition, trouble=f"its owner {owner} does not show it ({reason})")
        if not shown.is_served:
            reason = f" ({shown.obstacle})" if shown.obstacle else ""
            return replace(partition, trouble=f"its owner {owner} {NOT_TAKEN_OVER}{reason}")
        records = shown.records if records is None else records
        offsets = {**shown.offsets, owner_id: max(records, shown.records) - 1}
        if self._log(owner_id, place).is_stopped:  # it counts records that it has never sent
            records = 1 + max((offsets[i] for i in offsets if i != owner_id), default=-1)
        listed = sorted(offsets.keys() & self.live)
        copies = tuple(self._copy(i, place, offsets[i], records) for i in listed)
        others = sorted(self.logs.keys() - offsets.keys())
        leftovers = tuple(self.live[i] for i in others if place in self.logs[i])
        is_old = self._log(owner_id, place).deleted_through >= 0
        return Partition(stream, number, owner, copies, wanted, records, "", leftovers, is_old)

    def _copy(self, node_id: str, place: Place, offset: int, records: int) -> Copy:
        member = self.live[node_id]
        if self._log(node_id, place).is_stopped:
            return Copy(member, node_id, STOPPED, offset)
        if self.seats.seated.get(member) != node_id:
            return Copy(member, node_id, AT_RISK, offset)
        return Copy(member, node_id, GOOD if offset >= records - 1 else BEHIND, offset)

    def _read_again(self, partition: Partition) -> Partition:
        if not _may_settle(partition):
            return partition
        records = None if partition.trouble else partition.records
        return self._read((partition.stream, partition.number), records)

    def _wanted_copies(self, owner_id: str, shown: Replicas) -> int:
        """Return the replication factor, which no request shows. Raises EndpointTrouble.

        An owner lists that many replicas, or all members that it knows if they are fewer. So a
        short list is complete only if the owner knows more members.
        """
        listed = len(shown.offsets)
        usual = min(USUAL_COPIES, len(self.seats.voters))
        if listed >= usual:
            return min(listed, len(self.seats.voters))
        known = self._ask(owner_id, (ON_EVERY_MEMBER, 0)).offsets
        return listed if 0 < listed < len(self.live.keys() & known) else usual

    def _with_progress(self, partition: Partition) -> Partition:
        """Ask the replicas that are behind. The owner learns of a rebuild only at its end."""
        copies = [
            self._with_own_offset(copy, partition) if copy.state == BEHIND else copy
            for copy in partition.copies
        ]
        return replace(partition, copies=tuple(copies))

    def _with_own_offset(self, copy: Copy, partition: Partition) -> Copy:
        place = (partition.stream, partition.number)
        try:
            offset = self._ask(copy.node_id, place).records - 1
        except EndpointTrouble:
            return copy
        deleted = self._log(self.owners[partition.identity], place).deleted_through
        is_open = place in self.logs.get(copy.node_id, {})  # else it may have inherited the rest
        is_stuck = is_open and offset < deleted
        return replace(copy, offset=offset, state=STUCK if is_stuck else BEHIND)


def _may_settle(partition: Partition) -> bool:
    """Tell whether the partition may look whole a moment later."""
    is_behind = any(copy.state == BEHIND for copy in partition.copies)
    return is_behind or bool(partition.leftovers) or partition.trouble.endswith(NOT_TAKEN_OVER)
