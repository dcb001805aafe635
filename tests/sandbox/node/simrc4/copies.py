# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where the copies of each partition live, and how far they are. The leader keeps this record.

A record of a stream is only an offset. ``State.streams`` maps a name to its ``partitions``, the
``rate`` at which a steady client writes to each, and the moment ``since`` which it does.
"""

from __future__ import annotations

import hashlib
import math
import zlib
from typing import TYPE_CHECKING

from .state import Table

if TYPE_CHECKING:
    from .node import Node

SYSTEM_STREAM = "system:cluster-events:1.0.0"
COPIES = 3  # a system stream has one on each member


def new_stream(node: Node, partitions: int, rate: float = 0.0) -> Table:
    empty = {"owner": "", "epoch": 0, "written": 0, "taken_at": 0, "lost": 0, "copies": {}}
    return {
        "partitions": [{**empty, "is_broken": False}] * partitions,
        "rate": rate,
        "since": node.now,
        "life": 1 + zlib.crc32(node.token.encode()),  # in the name of its folder
    }


def declared_by_switch(text: str) -> dict[str, int]:
    """Return the number of partitions by stream, from words such as ``entity:orders/4``."""
    words = [word.partition("/") for word in text.split()]
    return {name: int(partitions or 1) for name, _, partitions in words}


def head(node: Node, name: str, partition: Table) -> int:
    """Return the offset that the next record gets."""
    if name == SYSTEM_STREAM:
        return node.state.event_count
    stream = node.state.streams[name]
    return partition["written"] + int(stream["rate"] * max(0.0, node.now - stream["since"]))


def confirmed_offset(copy: Table, next_offset: int) -> int:
    """Return the offset of the last record that a copy has."""
    if copy["ready_at"] is not None:
        return -1
    return next_offset - 1 if copy["stuck_at"] is None else copy["stuck_at"]


def is_damaged(node: Node, name: str, number: int, peer: str) -> bool:
    return [name, number, peer] in node.state.damaged


def place(node: Node) -> None:
    """Declare the streams of the switches, and move each partition a step towards its members."""
    declared = {SYSTEM_STREAM: new_stream(node, 1)}
    for name, partitions in declared_by_switch(node.switches.streams).items():
        declared[name] = new_stream(node, partitions, node.switches.stream_rate)
    node.write(streams={**declared, **node.state.streams})
    streams = {}
    for name, stream in node.state.streams.items():
        numbered = enumerate(stream["partitions"])
        moved = [Placement(node, name, number, entry).advanced() for number, entry in numbered]
        streams[name] = {**stream, "partitions": moved}
    node.write(streams=streams)


class Placement:
    """The leader's decision about one partition."""

    def __init__(self, node: Node, name: str, number: int, partition: Table):
        self.node = node
        self.name = name
        self.number = number
        self.partition = partition
        self.head = head(node, name, partition)
        self.present = node.membership.having("Member", "Suspect")
        self.reached = {node.id, *node.membership.heard}

    def advanced(self) -> Table:
        """Return the partition's next record.

        1. The copies of members that have left are gone.
        2. Without a filled copy, the partition starts again empty.
        3. Each wanted member has a copy, which fills from the owner.
        4. Once all of those are filled, the other copies are released.
        """
        wanted = self._wanted_members()
        if not wanted:
            return self.partition
        known = self.partition["copies"]
        copies = {peer: self._copy(peer) for peer in {*known, *wanted} if peer in self.present}
        filled = self._ranked([peer for peer in copies if copies[peer]["ready_at"] is None])
        if not filled:
            return self._emptied(wanted[0])
        owner = self._owner(filled, wanted)
        if set(wanted).issubset(filled):
            copies = {peer: copies[peer] for peer in {*wanted, owner}}
        partition = {**self.partition, "copies": copies}
        if owner == partition["owner"]:
            return partition
        partition.update(owner=owner, epoch=partition["epoch"] + 1, taken_at=self.head)
        if self._is_damaged(owner):
            partition.update(is_broken=True)
        return partition

    def _wanted_members(self) -> list[str]:
        """Return the voters that should have a copy, the preferred owner first."""
        able = {*self.node.ready(), *self.partition["copies"]}.intersection(self.present)
        ranked = self._ranked([voter for voter in self.node.state.voters if voter in able])
        return ranked if self.name == SYSTEM_STREAM else ranked[:COPIES]

    def _ranked(self, peers: list[str]) -> list[str]:
        def weight(peer: str) -> bytes:
            return hashlib.sha256(f"{self.name} {self.number} {peer}".encode()).digest()

        return sorted(peers, key=weight)

    def _is_damaged(self, peer: str) -> bool:
        return is_damaged(self.node, self.name, self.number, peer)

    def _owner(self, filled: list[str], wanted: list[str]) -> str:
        """Return the next owner. A damaged copy succeeds a lost owner, which is the worst case."""
        if self.partition["owner"] not in filled:
            return next(filter(self._is_damaged, filled), filled[0])
        if wanted[0] in filled and not self._is_damaged(wanted[0]):
            return wanted[0]
        return self.partition["owner"]

    def _emptied(self, owner: str) -> Table:
        partition = self.partition
        return {
            **partition,
            "owner": owner,
            "epoch": partition["epoch"] + 1,
            "written": partition["written"] - self.head,
            "taken_at": 0,
            "lost": partition["lost"] + (self.head if partition["owner"] else 0),
            "is_broken": False,
            "copies": {owner: {"ready_at": None, "stalls_at": None, "stuck_at": None}},
        }

    def _copy(self, peer: str) -> Table:
        """Return the next record of a member's copy: filling, in pace, or stuck at an offset."""
        node = self.node
        fresh = {
            "ready_at": node.now + node.switches.copy_time,
            "stalls_at": None,
            "stuck_at": None,
        }
        copy = dict(self.partition["copies"].get(peer, fresh))
        if copy["ready_at"] is not None:
            has_source = self.reached.issuperset([peer, self.partition["owner"]])
            if not node.is_due(copy["ready_at"]) or not has_source:
                return copy
            copy["ready_at"] = None
        if copy["stalls_at"] is None and self._is_damaged(peer):
            copy["stalls_at"] = node.now + node.switches.damage_delay
        if peer in self.reached and not node.is_due(copy["stalls_at"] or math.inf):
            copy["stuck_at"] = None
        elif copy["stuck_at"] is None:
            copy["stuck_at"] = self.head - 1
        return copy
