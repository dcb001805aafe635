# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The records that a node has sealed, and so may have cut from its log."""

from __future__ import annotations

import hashlib
import struct
from collections.abc import Iterator
from pathlib import Path

from .index import Place
from .logs import Record
from .snapshots import FLOORS, Snapshot, path_of_block

WITH_HISTORY = bytes.fromhex("ae7e15965e610001")
EVENT = struct.Struct(">QQI")  # offset, milliseconds, length


class Sealed:
    """One partition in the node's last snapshot. ``floor``: Aether has deleted all below it."""

    def __init__(self, streams: Path, place: Place):
        self._streams = streams
        self._blocks: list[tuple[int, int, str]] = []  # first offset, last offset, checksum
        self.floor = 0
        for kind, offsets, block in Snapshot.of(streams).entries(place):
            if kind == FLOORS:
                self.floor = max(self.floor, int(offsets) + 1)
            else:
                first, last = offsets.split("-")
                self._blocks.append((int(first), int(last), block))

    @property
    def end(self) -> int:
        """The offset after the last sealed or deleted record."""
        return max([self.floor, *(last + 1 for _first, last, _block in self._blocks)])

    def records(self, start: int, end: int) -> Iterator[Record]:
        """Yield the records from ``start`` to below ``end``, until one is missing."""
        for _first, last, block in sorted(self._blocks):
            if last < start:
                continue
            for record in self._read(block):
                if record.offset > start or start >= end:
                    return
                if record.offset == start:
                    start += 1
                    yield record

    def _read(self, block: str) -> Iterator[Record]:
        """Yield nothing of a block that is missing, changed or encrypted."""
        try:
            data = (self._streams / path_of_block(block)).read_bytes()
        except FileNotFoundError:
            return
        if hashlib.sha256(data).hexdigest() != block or not data.startswith(WITH_HISTORY):
            return
        position = len(WITH_HISTORY) + 4
        for _epoch in range(int.from_bytes(data[position - 4 : position], "big")):
            position += 2 + int.from_bytes(data[position : position + 2], "big") + 8
        while position < len(data):
            offset, milliseconds, length = EVENT.unpack_from(data, position)
            position += EVENT.size + length
            yield Record(offset, milliseconds, data[position - length : position])
