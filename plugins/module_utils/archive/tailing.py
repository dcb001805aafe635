# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads one log of a node into the archive, also after Aether has cut its end or its beginning."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterable, Iterator
from typing import BinaryIO

from .checkpoints import last_checkpoint
from .epochs import History, before, last_rank, read_history, shared_end
from .index import Copy, Place
from .logs import Record, read_records, size_in_log
from .processes import Process
from .segments import Sealed
from .store import Store

BATCH_BYTES = 2 * 2**20


class Tail:
    """``after_batch``: is called when the archive has grown."""

    def __init__(
        self, store: Store, process: Process, place: Place, after_batch: Callable[[Place], None]
    ):
        self._store = store
        self._process = process
        self._place = place
        self._after_batch = after_batch
        self._path = process.log_of(place)
        self._seen: tuple[int, ...] = ()  # the file at the last read
        self._last: tuple[int, Record] | None = None  # the last record read, and its position
        self.has_gap = False

    def read(self) -> None:
        """Bring the archive up to the end of the log, unless it has a later epoch or a gap."""
        try:
            status = os.stat(self._path)
            seen = status.st_ino, status.st_size, status.st_mtime_ns
            while seen != self._seen:
                with open(self._path, "rb") as file:
                    if self._read_file(file, status.st_size):
                        self._seen = seen
        except FileNotFoundError:  # the copy has moved to another member
            self.has_gap = False

    def forget(self) -> None:
        """Read the whole log the next time."""
        self._seen = ()
        self._last = None

    @property
    def _copy(self) -> Copy:
        return self._store.copies[self._place]

    def _history(self) -> History:
        return read_history(self._path.with_suffix(".epochs"))

    def _read_file(self, file: BinaryIO, size: int) -> bool:
        """Return False if the owner has changed meanwhile, so that the log must be read again."""
        history = self._history()
        self.has_gap = size > 0 and not history
        if not history or last_rank(history) < last_rank(self._copy.history):
            return True  # the node's copy is damaged or outdated
        start = shared_end(history, self._copy.history, self._copy.end)
        if start < self._copy.first:
            self._store.rewrite(Copy(self._place), ())
            start = 0
        if self._last and start <= self._last[1].offset:
            self._last = None
        records = self._from(start, self._new_records(file, size), history)
        for batch in _batches(records if size else self._sealed_from(start, history)):
            if self._history() != history:
                self._last = None
                return False
            self._store.append(self._place, batch, history)
            self._after_batch(self._place)
        return True

    def _new_records(self, file: BinaryIO, size: int) -> Iterator[Record]:
        """Go on after the last record if it is still in its place, else begin again."""
        position = 0
        if self._last:
            file.seek(self._last[0])
            if next(read_records(file), None) == self._last[1]:
                position = file.tell()
        file.seek(position)
        for record in read_records(file):
            self._last = position, record
            position += size_in_log(record)
            yield record
            if position >= size:  # a busy node must not keep the keeper here
                return

    def _from(self, start: int, records: Iterable[Record], history: History) -> Iterator[Record]:
        """Yield the records from ``start`` on. Sealed ones stand in for those that are cut."""
        for record in records:
            if record.offset > start:
                sealed = Sealed(self._process.streams, self._place)
                if sealed.floor > start:
                    start = self._skip_deleted(start, min(sealed.floor, record.offset), history)
                for earlier in sealed.records(start, record.offset):
                    start += 1
                    yield earlier
            if record.offset > start:
                self.has_gap = True
                self._last = None
                return
            if record.offset == start:
                start += 1
                yield record

    def _sealed_from(self, start: int, history: History) -> Iterator[Record]:
        """Yield the records of a log from which Aether has cut all."""
        following = Record(Sealed(self._process.streams, self._place).end, 0, b"")
        return (each for each in self._from(start, [following], history) if each is not following)

    def _skip_deleted(self, start: int, floor: int, history: History) -> int:
        """Go on after the records that Aether has deleted, and return the next offset.

        A keyspace needs a checkpoint for that, which only its owner has.
        """
        parts: Iterable[bytes] = ()
        if self._place.is_of_keyspace:
            checkpoint = last_checkpoint(self._process.streams, self._path)
            if checkpoint is None:
                return start
            floor, parts = checkpoint.end, checkpoint.records()
        self._store.rewrite(Copy(self._place, floor, floor, history=before(history, floor)), parts)
        return floor


def _batches(records: Iterable[Record]) -> Iterator[list[Record]]:
    batch: list[Record] = []
    size = 0
    for record in records:
        batch.append(record)
        size += size_in_log(record)
        if size >= BATCH_BYTES:
            yield batch
            batch = []
            size = 0
    if batch:
        yield batch
