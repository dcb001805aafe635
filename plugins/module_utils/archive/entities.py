# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Says what a record of a keyspace changes. The state of an entity is never decoded."""

from __future__ import annotations

import struct
from collections.abc import Iterator
from typing import NamedTuple

from .errors import ArchiveError

VERSION = 1
UPSERT, DELETE, SCHEDULE, CANCEL, FIRE = range(5)
HEADER = struct.Struct(">BBI")  # version, operation, length of the key
TIMER = struct.Struct(">BQI")  # version, when it is due, length of the token
STATE = b""  # the part of an entity that is no timer
UNKNOWN = "A keyspace has a record whose format this collection does not know. Upgrade it."


class Change(NamedTuple):
    """``part``: STATE, a timer, or None for all of them. ``payload``: None if the part is gone.

    The payload is a record that creates this part in an empty log.
    """

    key: bytes
    part: bytes | None
    payload: bytes | None


def changes_of(payload: bytes) -> Iterator[Change]:
    """Raises ArchiveError for an unknown format."""
    operation, key, body = _split(HEADER, payload)
    if operation == UPSERT:
        yield Change(key, STATE, payload)
        return
    if operation == DELETE:
        yield Change(key, None, None)
        return
    if operation not in (SCHEDULE, CANCEL, FIRE):
        raise ArchiveError(UNKNOWN)
    _due, token, state = _split(TIMER, body)
    yield Change(key, b"timer " + token, payload if operation == SCHEDULE else None)
    if operation == FIRE:
        yield Change(key, STATE, upsert_record(key, state))


def upsert_record(key: bytes, state: bytes) -> bytes:
    return HEADER.pack(VERSION, UPSERT, len(key)) + key + state


def timer_record(key: bytes, token: bytes, due: int, command: bytes) -> bytes:
    timer = TIMER.pack(VERSION, due, len(token)) + token + command
    return HEADER.pack(VERSION, SCHEDULE, len(key)) + key + timer


def _split(header: struct.Struct, data: bytes) -> tuple[int, bytes, bytes]:
    """Return the header's second field, the name that follows the header, and the rest."""
    if len(data) < header.size or data[0] != VERSION:
        raise ArchiveError(UNKNOWN)
    _version, field, length = header.unpack_from(data)
    end = header.size + length
    return field, data[header.size : end], data[end:]
