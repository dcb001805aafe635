# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The values in Aether's backup, as far as the declaration of a stream needs them.

Each value begins with the number of its type. A record is its fields, one after the other.
"""

from __future__ import annotations

import io
import struct
from collections.abc import Iterator
from typing import NamedTuple, Union

NONE, SOME, TRUE, FALSE, INT, LONG, STRING = 1, 2, 5, 6, 13, 14, 17
NUMBERS = {INT: struct.Struct(">i"), LONG: struct.Struct(">q")}
CONSISTENCY, RETENTION_MODE, COMPRESSION = ENUMS = 704, 706, 709
RETENTION, STREAM, TIERS, DIMENSIONS, INCARNATION = 707, 710, 711, 712, 1710
DECLARATION_OF_RC4, DECLARATION_OF_NEXT = 1647, 3014

Content = Union[int, str, None]


class Token(NamedTuple):
    """A plain value, or the beginning of a record."""

    kind: int
    content: Content = None


def decode(data: bytes) -> Iterator[Token]:
    """Yield the tokens of a value. Raises ValueError and struct.error."""
    source = io.BytesIO(data)
    while source.tell() < len(data):
        kind = _read_compact(source)
        if kind in NUMBERS:
            yield Token(kind, NUMBERS[kind].unpack(source.read(NUMBERS[kind].size))[0])
        elif kind == STRING:
            yield Token(kind, source.read(_read_compact(source)).decode())
        elif kind in ENUMS:
            yield Token(kind, _read_compact(source))
        else:
            yield Token(kind)


def encode(token: Token) -> bytes:
    kind, content = token
    if content is None:
        return _compact(kind)
    if isinstance(content, str):
        return _compact(kind) + _compact(len(content.encode())) + content.encode()
    return _compact(kind) + (NUMBERS[kind].pack(content) if kind in NUMBERS else _compact(content))


def _read_compact(source: io.BytesIO) -> int:
    (byte,) = source.read(1)
    return byte if byte < 0x80 else byte - 0x80 + (_read_compact(source) << 7)


def _compact(number: int) -> bytes:
    if number < 0x80:
        return bytes([number])
    return bytes([number & 0x7F | 0x80]) + _compact(number >> 7)
