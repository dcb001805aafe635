# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the entities of a partition whose first records Aether has deleted.

They are only in a checkpoint, a file that does not name its partition. But it has the hashes of the
last records before it, which tell to which log it belongs.
"""

from __future__ import annotations

import hashlib
import struct
from collections.abc import Iterator
from pathlib import Path
from typing import BinaryIO, NamedTuple

from ..basics.checksums import checksum_of
from .entities import timer_record, upsert_record
from .errors import ArchiveError
from .logs import read_records

MARKER = b"LNGCKPT1"
BEFORE_HASHES = 36  # bytes: a floor, an epoch, and the number of hashes
HASH = struct.Struct(">Q16s")  # offset, and the beginning of its record's SHA-256
WITHOUT_TIMERS, WITH_TIMERS = b"\x01", b"\x02"


class Checkpoint(NamedTuple):
    """``end``: the first offset after it."""

    end: int
    path: Path

    def records(self) -> Iterator[bytes]:
        """Yield a record for each entity and timer. Raises ArchiveError."""
        with open(self.path, "rb") as file:
            _read_hashes(file)
            version = file.read(1)
            if version not in (WITHOUT_TIMERS, WITH_TIMERS):
                raise ArchiveError(f"{self.path} has a format that this collection does not know.")
            for _entity in range(_number(file)):
                yield upsert_record(_chunk(file), _chunk(file))
            for _entity in range(_number(file) if version == WITH_TIMERS else 0):
                key = _chunk(file)
                for _timer in range(_number(file)):
                    yield timer_record(key, _chunk(file), _number(file, 8), _chunk(file))


def last_checkpoint(streams: Path, log: Path) -> Checkpoint | None:
    """Return the latest whole checkpoint that fits the records in this log."""
    candidates: dict[Path, dict[int, bytes]] = {}
    for path in streams.glob("segments/??/??/" + "?" * 64):
        with open(path, "rb") as file:
            if hashes := _read_hashes(file):
                candidates[path] = hashes
    wanted = {offset for hashes in candidates.values() for offset in hashes}
    with open(log, "rb") as file:
        records = (record for record in read_records(file) if record.offset in wanted)
        in_log = {r.offset: hashlib.sha256(r.payload).digest()[:16] for r in records}
    fitting = [
        Checkpoint(max(hashes) + 1, path)
        for path, hashes in candidates.items()
        if hashes.items() <= in_log.items()
    ]
    whole = (each for each in sorted(fitting, reverse=True) if _is_whole(each.path))
    return next(whole, None)


def _is_whole(path: Path) -> bool:
    return checksum_of(path, "sha256") == path.name


def _read_hashes(file: BinaryIO) -> dict[int, bytes]:
    """Return none for another kind of file, and for a checkpoint without hashes."""
    lineage = _chunk(file) if file.read(len(MARKER)) == MARKER else b""
    hashes = lineage[BEFORE_HASHES:]
    return dict(HASH.iter_unpack(hashes)) if len(hashes) % HASH.size == 0 else {}


def _number(file: BinaryIO, size: int = 4) -> int:
    return int.from_bytes(file.read(size), "big")


def _chunk(file: BinaryIO) -> bytes:
    return file.read(_number(file))
