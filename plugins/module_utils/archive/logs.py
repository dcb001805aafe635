# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads and writes the records in the log of a partition."""

from __future__ import annotations

import struct
import zlib
from collections.abc import Iterable, Iterator
from typing import BinaryIO, NamedTuple

HEADER = struct.Struct(">IQQI")  # length, offset, milliseconds, checksum
CHECKED = struct.Struct(">QQ")
LARGEST_RECORD = 32 * 2**20  # a message between nodes has no more


class Record(NamedTuple):
    offset: int
    milliseconds: int
    payload: bytes


def checksum(record: Record) -> int:
    return zlib.crc32(record.payload, zlib.crc32(CHECKED.pack(record.offset, record.milliseconds)))


def size_in_log(record: Record) -> int:
    return HEADER.size + len(record.payload)


def read_records(file: BinaryIO) -> Iterator[Record]:
    """Yield the records from the file's position on. Like Aether, stop at one that is torn."""
    while len(header := file.read(HEADER.size)) == HEADER.size:
        length, offset, milliseconds, expected = HEADER.unpack(header)
        if length > LARGEST_RECORD:
            return
        record = Record(offset, milliseconds, file.read(length))
        if len(record.payload) != length or checksum(record) != expected:
            return
        yield record


def write_records(file: BinaryIO, records: Iterable[Record]) -> None:
    for record in records:
        length = len(record.payload)
        file.write(HEADER.pack(length, record.offset, record.milliseconds, checksum(record)))
        file.write(record.payload)
