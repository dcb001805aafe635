# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An archive on the disk: one SQLite database, in which each row has a checksum."""

from __future__ import annotations

import json
import os
import sqlite3
import struct
import zlib
from collections.abc import Iterable, Iterator, Sequence
from contextlib import closing, contextmanager
from dataclasses import asdict, replace
from itertools import islice
from pathlib import Path
from typing import Any

from .entities import STATE, changes_of
from .epochs import History, before
from .errors import ArchiveError, Damaged
from .index import About, Copy, Index, Place
from .logs import Record, checksum

FORMAT = 1
SCHEMA = f"""
    PRAGMA auto_vacuum = INCREMENTAL;
    BEGIN;
    CREATE TABLE about (id INTEGER PRIMARY KEY, json BLOB, crc INTEGER);
    CREATE TABLE copies (id INTEGER PRIMARY KEY, json BLOB, crc INTEGER);
    CREATE TABLE records (
        copy INTEGER, "offset" INTEGER, milliseconds INTEGER, payload BLOB, crc INTEGER,
        UNIQUE (copy, "offset"));
    CREATE TABLE parts (
        copy INTEGER, key BLOB, part BLOB, payload BLOB, crc INTEGER, UNIQUE (copy, key, part));
    PRAGMA user_version = {FORMAT};
    COMMIT;
"""
OF_RANGE = 'FROM records WHERE copy = ? AND "offset" >= ? AND "offset" < ?'
CACHE_KIB = 24 * 1024  # a keeper that packs a seed has three archives open


class Store:
    """Its methods raise ArchiveError. After one, open the file again. One thread at a time."""

    def __init__(self, path: Path):
        self.path = path
        os.close(os.open(path, os.O_CREAT | os.O_RDONLY, 0o600))
        self._db = sqlite3.connect(path, check_same_thread=False)
        self._ids: dict[Place, int] = {}
        self.copies: dict[Place, Copy] = {}
        self.about = About()
        try:
            self._load()
        except ArchiveError:
            self.close()
            raise

    def _load(self) -> None:
        with self._transaction():
            found_format = self._number("PRAGMA user_version")
            if found_format > FORMAT:
                raise ArchiveError(f"A newer version of this collection has written {self.path}.")
            if not found_format:
                self._db.executescript(SCHEMA)
            self._db.execute("PRAGMA journal_mode = WAL")
            self._db.execute("PRAGMA synchronous = NORMAL")  # the node's logs still have the end
            self._db.execute(f"PRAGMA cache_size = -{CACHE_KIB}")
            for _id, data in self._documents("about"):
                self.about = About.from_data(data)
            for number, data in self._documents("copies"):
                copy = Copy.from_data(data)
                self._ids[copy.place] = number
                self.copies[copy.place] = copy

    def close(self) -> None:
        self._db.close()

    def index(self, trouble: str = "") -> Index:
        return Index(self.about, tuple(self.copies.values()), trouble)

    def size(self) -> int:
        """Return the bytes in use."""
        with self._transaction():
            pages = self._number("PRAGMA page_count") - self._number("PRAGMA freelist_count")
            return pages * self._number("PRAGMA page_size")

    def note(self, about: About) -> None:
        """Write this and wait for the disk, because no file of the node has it."""
        with self._transaction():
            self._db.execute("PRAGMA synchronous = FULL")
            self._write_document("about", 1, about)
        self._db.execute("PRAGMA synchronous = NORMAL")
        self.about = about

    def put(self, copy: Copy) -> None:
        """Write what the index says about a copy."""
        with self._transaction():
            self._put(copy)

    # --- reading. The iterators raise Damaged, at the latest at their end.

    def records(self, place: Place, start: int = 0) -> Iterator[Record]:
        copy = self.copies[place]
        expected = max(start, copy.first)
        query = f'SELECT "offset", milliseconds, payload, crc {OF_RANGE} ORDER BY "offset"'
        with self._translating():
            for *fields, crc in self._db.execute(query, (self._ids[place], expected, copy.end)):
                record = Record(*fields)
                self._demand(record.offset == expected and checksum(record) == crc)
                expected += 1
                yield record
        self._demand(expected >= copy.end)

    def parts(self, place: Place) -> Iterator[bytes]:
        """Yield one record for each state and timer that is folded, in the order of the keys."""
        query = "SELECT key, payload, crc FROM parts WHERE copy = ? ORDER BY key, part"
        count = 0
        with self._translating():
            for key, payload, crc in self._db.execute(query, (self._ids[place],)):
                self._demand(zlib.crc32(payload, zlib.crc32(key)) == crc)
                count += 1
                yield payload
        self._demand(count == self.copies[place].parts)

    def count_entities(self) -> int:
        """Count the entities, also those whose last change is not folded yet."""
        with self._translating():
            count = self._number("SELECT count(*) FROM parts WHERE part = ?", STATE)
            for place in filter(lambda place: place.is_of_keyspace, self.copies):
                exists = {
                    key: payload is not None
                    for record in self.records(place)
                    for key, part, payload in changes_of(record.payload)
                    if not part
                }
                query = "SELECT count(*) FROM parts WHERE copy = ? AND key = ? AND part = ?"
                count -= sum(self._number(query, self._ids[place], key, STATE) for key in exists)
                count += sum(exists.values())
        return count

    def verify(self) -> None:
        """Read everything. Raises Damaged."""
        with self._translating():
            self._demand(self._db.execute("PRAGMA quick_check(1)").fetchone() == ("ok",))
        for place in self.copies:
            sum(1 for _row in self.records(place))
            sum(1 for _row in self.parts(place))

    # --- writing

    def append(self, place: Place, records: Sequence[Record], history: History) -> None:
        """Add records without a gap. They replace those from the first one's offset on."""
        copy = self.copies[place]
        start, end = records[0].offset, records[-1].offset + 1
        with self._transaction():
            size = copy.size - self._delete_records(place, start, copy.end)
            size += self._insert_records(place, records)
            self._put(replace(copy, end=end, size=size, history=before(history, end)))

    def drop_before(self, place: Place, first: int) -> None:
        """Forget the earlier records. Those of a keyspace are folded into its entities."""
        copy = self.copies[place]
        with self._transaction():
            parts = copy.parts
            if place.is_of_keyspace:
                folded = islice(self.records(place), first - copy.first)
                parts += self._fold(place, (record.payload for record in folded))
            size = copy.size - self._delete_records(place, copy.first, first)
            self._put(replace(copy, first=first, end=max(first, copy.end), size=size, parts=parts))

    def remove(self, place: Place) -> None:
        with self._transaction():
            self._remove(place)
        with self._translating():
            self._db.executescript("PRAGMA incremental_vacuum")

    def take(self, source: Store, place: Place) -> None:
        """Replace a copy with that of another archive, whose rows are verified on the way."""
        self.rewrite(source.copies[place], source.parts(place), source.records(place))

    def rewrite(self, copy: Copy, parts: Iterable[bytes], records: Iterable[Record] = ()) -> None:
        """Give a copy these entities and these later records, and nothing else."""
        with self._transaction():
            self._remove(copy.place)
            self._put(copy)
            count = self._fold(copy.place, parts)
            size = self._insert_records(copy.place, records)
            self._put(replace(copy, parts=count, size=size))

    def _insert_records(self, place: Place, records: Iterable[Record]) -> int:
        """Return their bytes."""
        size = 0
        for record in records:
            row = self._ids[place], *record, checksum(record)
            self._db.execute("INSERT INTO records VALUES (?, ?, ?, ?, ?)", row)
            size += len(record.payload)
        return size

    def _delete_records(self, place: Place, start: int, end: int) -> int:
        """Return their bytes."""
        limits = self._ids[place], start, end
        size = self._number(f"SELECT total(length(payload)) {OF_RANGE}", *limits)
        self._db.execute(f"DELETE {OF_RANGE}", limits)
        return size

    def _fold(self, place: Place, payloads: Iterable[bytes]) -> int:
        """Apply records to the entities. Return by how many the parts have grown."""
        number, growth = self._ids[place], 0
        delete = "DELETE FROM parts WHERE copy = ? AND key = ?"
        for record in payloads:
            for key, part, payload in changes_of(record):
                if part is None:
                    growth -= self._db.execute(delete, (number, key)).rowcount
                else:
                    growth -= self._db.execute(
                        f"{delete} AND part = ?", (number, key, part)
                    ).rowcount
                if payload is not None:
                    row = number, key, part, payload, zlib.crc32(payload, zlib.crc32(key))
                    growth += self._db.execute(
                        "INSERT INTO parts VALUES (?, ?, ?, ?, ?)", row
                    ).rowcount
        return growth

    def _put(self, copy: Copy) -> None:
        if copy.place not in self._ids:
            self._ids[copy.place] = max(self._ids.values(), default=0) + 1
        self._write_document("copies", self._ids[copy.place], copy)
        self.copies[copy.place] = copy

    def _remove(self, place: Place) -> None:
        if self.copies.pop(place, None):
            number = (self._ids.pop(place),)
            self._db.execute("DELETE FROM records WHERE copy = ?", number)
            self._db.execute("DELETE FROM parts WHERE copy = ?", number)
            self._db.execute("DELETE FROM copies WHERE id = ?", number)

    # --- SQLite

    def _documents(self, table: str) -> Iterator[tuple[int, Any]]:
        for number, text, crc in self._db.execute(f"SELECT id, json, crc FROM {table}"):
            self._demand(zlib.crc32(text) == crc)
            yield number, json.loads(text)

    def _write_document(self, table: str, number: int, content: About | Copy) -> None:
        text = json.dumps(asdict(content)).encode()
        self._db.execute(f"REPLACE INTO {table} VALUES (?, ?, ?)", (number, text, zlib.crc32(text)))

    def _number(self, query: str, *values: object) -> int:
        return int(self._db.execute(query, values).fetchone()[0])

    def _demand(self, is_whole: bool) -> None:
        if not is_whole:
            raise Damaged(self.path, "a row is missing or has changed")

    @contextmanager
    def _transaction(self) -> Iterator[None]:
        with self._translating(), self._db:
            yield

    @contextmanager
    def _translating(self) -> Iterator[None]:
        try:
            yield
        except sqlite3.OperationalError as error:
            if any(word in str(error) for word in ("disk", "locked", "open", "readonly")):
                raise ArchiveError(f"{self.path} cannot be used: {error}.") from None
            raise Damaged(self.path, error) from None
        except (sqlite3.DatabaseError, struct.error, TypeError, UnicodeError) as error:
            raise Damaged(self.path, error) from None


def copy_file(source: Path, target: Path) -> None:
    """Copy an archive that its keeper may be writing. Raises Damaged."""
    try:
        original = sqlite3.connect(f"{source.as_uri()}?mode=ro", uri=True)
        with closing(original), closing(sqlite3.connect(target)) as copy:
            original.backup(copy)
    except sqlite3.DatabaseError as error:
        raise Damaged(source, error) from None


def delete_file(path: Path) -> None:
    for ending in ("-wal", "-shm", ""):
        Path(f"{path}{ending}").unlink(missing_ok=True)
