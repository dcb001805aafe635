# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The declarations of the streams, which only Aether's own backup shows and brings back.

A declaration has the random number in the name of the stream's folder. A new cluster that lacks it
draws another one, and ignores the logs.
"""

from __future__ import annotations

import base64
import hashlib
import struct
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any

from . import codec
from .codec import LONG, STRING, Token
from .errors import ArchiveError

MAGIC = "aether-kv-backup/1"
HEADER_LINES = 7
STREAM_KEY = "stream-config/"
SYSTEM, KEYSPACE, TOPIC = "system:", "entity:", "topic:"
EVICTS_BY_ALL_LIMITS = 0
# Bytes. The next release starts no slice whose keyspace is declared with another size than its own.
LARGEST_ENTITY, LARGEST_ENTITY_OF_NEXT = 4 * 2**20, 2**20
UNKNOWN = "Aether's backup has a format that this collection does not know. Upgrade the collection."


@dataclass(frozen=True)
class Declaration:
    """A keyspace, stream or topic. ``value``: its entry in the backup, in base64."""

    value: str
    name: str
    life: int
    partitions: int
    copies: int
    confirmations: int
    most_records: int
    most_bytes: int
    most_milliseconds: int
    needs_all_limits: bool  # before a record is dropped

    @property
    def folder(self) -> str:
        return f"{self.name}@{self.life}" if self.life else self.name

    @property
    def is_of_next_release(self) -> bool:
        return _tokens(self.value)[0].kind == codec.DECLARATION_OF_NEXT


@dataclass(frozen=True)
class Declarations:
    """All streams of a cluster, by name. Without a lineage, nothing is known about them."""

    lineage: str = ""
    incarnation: int = 0
    revision: int = 0
    incarnation_id: str = ""
    streams: Mapping[str, Declaration] = field(default_factory=dict)

    @property
    def version(self) -> tuple[int, int]:
        return self.incarnation, self.revision

    @property
    def by_folder(self) -> dict[str, Declaration]:
        return {stream.folder: stream for stream in self.streams.values()}

    @classmethod
    def from_data(cls, data: Mapping[str, Any]) -> Declarations:
        streams = {name: Declaration(**stream) for name, stream in data["streams"].items()}
        return cls(**{**data, "streams": streams})


def stream_in(folder: str) -> str:
    """Return the name of the stream that has this folder."""
    return folder.rpartition("@")[0] or folder


def read_backup(text: str) -> Declarations | None:
    """Return None for a backup that is being written. Raises ArchiveError for an unknown format."""
    lines = text.split("\n")[:-1]
    header, entries = lines[: HEADER_LINES - 1], lines[HEADER_LINES:]
    if _sealed(header, entries) != text:
        return None
    if header[0] != MAGIC:
        raise ArchiveError(UNKNOWN)
    lineage, incarnation, revision, incarnation_id = (h.partition("=")[2] for h in header[1:5])
    pairs = (entry.split(" ", 1) for entry in entries)
    values = [value for value, key in pairs if key.startswith(STREAM_KEY)]
    streams = {s.name: s for s in map(_declaration, values) if not s.name.startswith(SYSTEM)}
    return Declarations(lineage, int(incarnation), int(revision), incarnation_id, streams)


def backup_text(declared: Declarations, for_next_release: bool) -> str:
    """Return a backup from which a new cluster restores nothing but these streams."""
    incarnation = [
        Token(codec.INCARNATION),
        Token(STRING, declared.lineage),
        Token(LONG, declared.incarnation),
        Token(STRING, declared.incarnation_id),
    ]
    entries = [f"{_value(incarnation)} cluster-incarnation"]
    for name, stream in sorted(declared.streams.items()):
        entries.append(f"{_value_for(stream, for_next_release)} {STREAM_KEY}{name}")
    header = [
        MAGIC,
        f"lineage={declared.lineage}",
        f"incarnation={declared.incarnation}",
        f"revision={declared.revision}",
        f"incarnation-id={declared.incarnation_id}",
        f"entries={len(entries)}",
    ]
    return _sealed(header, entries)


def _sealed(header: list[str], entries: list[str]) -> str:
    digest = hashlib.sha256("\n".join([*header, *entries, ""]).encode()).hexdigest()
    return "\n".join([*header, f"sha256={digest}", *entries, ""])


def _tokens(value: str) -> list[Token]:
    return list(codec.decode(base64.b64decode(value)))


def _value(tokens: list[Token]) -> str:
    return base64.b64encode(b"".join(map(codec.encode, tokens))).decode()


def _declaration(value: str) -> Declaration:
    """Read the fields by their places beside the three enumerations, which both releases have."""
    try:
        tokens = _tokens(value)
        kinds = [token.kind for token in tokens]
        if kinds[0] not in (codec.DECLARATION_OF_RC4, codec.DECLARATION_OF_NEXT):
            raise ValueError(kinds[0])
        contents: list[Any] = [token.content for token in tokens]
        name, partitions, _retention, records, size, milliseconds, mode = contents[2:9]
        factors = kinds.index(codec.CONSISTENCY) + 1
        copies, confirmations = contents[factors : factors + 2]
        life = contents[kinds.index(LONG, factors)]
    except (LookupError, ValueError, struct.error):
        raise ArchiveError(UNKNOWN) from None
    retention = records, size, milliseconds, mode == EVICTS_BY_ALL_LIMITS
    return Declaration(value, name, life, partitions, copies, confirmations, *retention)


def _value_for(stream: Declaration, next_release: bool) -> str:
    if stream.is_of_next_release == next_release:
        return stream.value
    tokens = _tokens(stream.value)
    if stream.name.startswith(KEYSPACE):
        place = [token.kind for token in tokens].index(codec.CONSISTENCY) - 1
        tokens[place] = Token(LONG, LARGEST_ENTITY_OF_NEXT if next_release else LARGEST_ENTITY)
    return _value(list(_upgraded(tokens) if next_release else _downgraded(tokens)))


def _upgraded(tokens: list[Token]) -> Iterator[Token]:
    """Add the two fields of the next release: the declared limits, and the declaration's text."""
    reset = [token.kind for token in tokens].index(codec.CONSISTENCY) - 2
    yield Token(codec.DECLARATION_OF_NEXT)
    yield from tokens[1:reset]
    yield from (Token(codec.DIMENSIONS), *[Token(codec.FALSE)] * 3)
    yield from (*tokens[reset:-1], Token(codec.NONE), tokens[-1])


def _downgraded(tokens: list[Token]) -> Iterator[Token]:
    kinds = [token.kind for token in tokens]
    dimensions = kinds.index(codec.DIMENSIONS)
    life = kinds.index(LONG, kinds.index(codec.CONSISTENCY))
    yield Token(codec.DECLARATION_OF_RC4)
    yield from (*tokens[1:dimensions], *tokens[dimensions + 4 : life + 1], tokens[-1])
