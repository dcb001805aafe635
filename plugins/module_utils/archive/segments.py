# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The records that a node has sealed, and so may have cut from its log."""

from __future__ import annotations

import hashlib
import struct
from collections.abc import Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from urllib.parse import unquote

from ..basics.files import replacing
from .declarations import SYSTEM
from .index import Place
from .logs import Record

WITH_HISTORY = bytes.fromhex("ae7e15965e610001")
EVENT = struct.Struct(">QQI")  # offset, milliseconds, length
SEGMENTS, FLOORS = "streams", "stream-floors"
FIRST_SNAPSHOT = "snapshot-000001.dat"


class Sealed:
    """One partition in the node's last snapshot. ``floor``: Aether has deleted all below it."""

    def __init__(self, streams: Path, place: Place):
        self._streams = streams
        self._blocks: list[tuple[int, int, str]] = []  # first offset, last offset, checksum
        self.floor = 0
        for name, block in _references(streams):
            self._note(place, name, block)

    @property
    def end(self) -> int:
        """The offset after the last sealed or deleted record."""
        return max([self.floor, *(last + 1 for _first, last, _block in self._blocks)])

    def _note(self, place: Place, name: str, block: str) -> None:
        prefix, _slash, offsets = name.rpartition("/")
        if prefix == _prefix(FLOORS, place):
            self.floor = max(self.floor, int(offsets) + 1)
        elif prefix == _prefix(SEGMENTS, place):
            first, last = offsets.split("-")
            self._blocks.append((int(first), int(last), block))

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
            data = (self._streams / "segments" / block[:2] / block[2:4] / block).read_bytes()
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


def has_sealed(streams: Path) -> bool:
    """Tell whether the node has sealed records of any application, and maybe deleted them."""
    for name, _block in _references(streams):
        kind, _slash, partition = name.partition("/")
        if kind in (SEGMENTS, FLOORS) and not partition.startswith(SYSTEM):
            return True
    return False


def _references(streams: Path) -> Iterator[tuple[str, str]]:
    """Yield each name in the node's last snapshot, with the checksum of its block."""
    with suppress(FileNotFoundError):
        latest = (streams / "snapshots/LATEST").read_text(encoding="ascii").strip()
        with open(streams / "snapshots" / latest, encoding="utf-8") as snapshot:
            for line in snapshot:
                name, _bar, block = line.strip().rpartition("|")
                yield unquote(name), block  # the next release escapes some characters


def write_floors(streams: Path, node_id: str, floors: Mapping[Place, int]) -> None:
    """Tell a new node where these logs begin. It refuses any other log that lacks offset 0."""
    names = sorted(f"{_prefix(FLOORS, place)}/{floor - 1}" for place, floor in floors.items())
    digest = hashlib.sha256("".join(names).encode()).hexdigest()
    lines = [
        *("epoch=1", "timestamp=0", f"nodeId={node_id}", f"contentHash={digest}", ""),
        *("# Lifecycles", "", "# Refs"),
        *(f"{name}|{hashlib.sha256(name.encode()).hexdigest()}" for name in names),
    ]
    (streams / "snapshots").mkdir(parents=True, exist_ok=True)
    for name, text in ((FIRST_SNAPSHOT, "\n".join([*lines, ""])), ("LATEST", FIRST_SNAPSHOT)):
        with replacing(streams / "snapshots" / name, 0o640) as file:
            file.write(text.encode())


def _prefix(kind: str, place: Place) -> str:
    return f"{kind}/{place.folder}/{place.number}"
