# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keeps a host's archive up to date with the logs of its node."""

from __future__ import annotations

import shutil
import time
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path

from .declarations import Declarations, read_backup
from .errors import ArchiveError
from .index import Copy, Index, Place
from .processes import BACKUP_FILE, Origin, Process
from .retention import first_to_keep
from .store import Store, delete_file
from .tailing import Tail

FILE = "archive.sqlite"  # in the keeper's folder
PREVIOUS = "archive-previous.sqlite"  # that of the cluster before
LARGEST = 2 * 2**30
RESERVE = 256 * 2**20  # bytes of the disk that stay free for the node and the saved states
GAP_AGAIN_AFTER = 30.0  # seconds

NO_NODE = "No node has run on this host."
NOT_READABLE = "The node was started without an archive. Run rolling_restart."
TOO_LARGE = (
    f"The archive has reached its limit of {LARGEST // 2**30} GiB, and gets no new records."
    " Shorten the retention of the streams, or keep less data in the nodes."
)
DISK_IS_FULL = (
    f"The archive gets no new records, because its disk has less than {RESERVE // 2**20} MiB free."
    " Make room in {folder}."
)


def _is_of_generation(process: Process, generation: int) -> bool:
    origin = process.origin()
    return origin is not None and origin.about.generation == generation


class Follower:
    """Its methods raise ArchiveError and OSError. After one, make a new follower."""

    def __init__(self, path: Path):
        self.store = Store(path)
        self._tails: dict[tuple[Process, Place], Tail] = {}
        self._backup_seen: tuple[str, int, int] | None = None
        self._gaps_tried_at = time.monotonic()

    def close(self) -> None:
        self.store.close()

    def follow(self, processes: Sequence[Process]) -> Index:
        """Read what is new in the logs of these processes. The last one is the present one."""
        origin = processes[-1].origin() if processes else None
        if origin is None:
            return self.store.index(NOT_READABLE if processes else NO_NODE)
        self._enter(origin)
        self._read_declarations(origin)
        generation = origin.about.generation
        ours = [process for process in processes if _is_of_generation(process, generation)]
        logs = [(process, place) for process in ours for place in self._places_of(process)]
        self._tails = {log: self._tails.get(log) or self._tail(*log) for log in logs}
        if time.monotonic() - self._gaps_tried_at > GAP_AGAIN_AFTER:
            self.read_gaps_again()
        for tail in self._tails.values():
            tail.read()
        self._note_holdings(processes[-1], origin)
        return self.store.index()

    def read_gaps_again(self) -> None:
        self._gaps_tried_at = time.monotonic()
        for tail in self._tails.values():
            if tail.has_gap:
                tail.forget()

    def adopt(self, declared: Declarations) -> None:
        """Take these declarations if they are newer."""
        if declared.version > self.store.about.declared.version:
            self.store.note(replace(self.store.about, declared=declared))

    def trim(self, place: Place) -> None:
        """Fold the older records of a keyspace, or drop those that a stream no longer retains."""
        copy = self.store.copies[place]
        stream = self.store.about.declared.by_folder.get(place.folder)
        first = first_to_keep(self.store, copy, stream, int(time.time() * 1000))
        if first > copy.first:
            self.store.drop_before(place, first)

    def check_room(self) -> None:
        folder = self.store.path.parent
        if shutil.disk_usage(folder).free < RESERVE:
            raise ArchiveError(DISK_IS_FULL.format(folder=folder))
        if self.store.size() > LARGEST:
            raise ArchiveError(TOO_LARGE)

    def _places_of(self, process: Process) -> list[Place]:
        """Leave out the empty logs of a node whose declaration has lost against another one."""
        declared = self.store.about.declared.by_folder
        return [p for p in process.places() if p.folder in declared or process.size_of(p)]

    def _after_batch(self, place: Place) -> None:
        self.trim(place)
        self.check_room()

    def _tail(self, process: Process, place: Place) -> Tail:
        if not self._tails:
            self.check_room()
        if place not in self.store.copies:
            self.store.put(Copy(place))
        return Tail(self.store, process, place, self._after_batch)

    def _enter(self, origin: Origin) -> None:
        """Begin a new archive when the node belongs to a new cluster."""
        is_new = not self.store.about.members
        if origin.about.generation == self.store.about.generation:
            if is_new and origin.about.members:
                self.store.note(origin.about)
            return
        path = self.store.path
        has_data = any(copy.end for copy in self.store.copies.values())
        self.store.close()
        if has_data:
            path.replace(path.with_name(PREVIOUS))
        delete_file(path)
        self.store = Store(path)
        self.store.note(origin.about)
        self._tails = {}

    def _read_declarations(self, origin: Origin) -> None:
        """Only the leader writes the backup. The other keepers ask this one."""
        if not origin.backup:
            return
        path = Path(origin.backup, BACKUP_FILE)
        with suppress(FileNotFoundError):
            status = path.stat()
            seen = str(path), status.st_size, status.st_mtime_ns
            if seen != self._backup_seen:
                if declared := read_backup(path.read_text(encoding="utf-8", errors="replace")):
                    self.adopt(declared)
                self._backup_seen = seen

    def _note_holdings(self, present: Process, origin: Origin) -> None:
        """Note which logs the node has, and forget the streams that were deleted.

        An inherited log that has not grown may be unused, and so proves nothing about later writes.
        """
        declared = self.store.about.declared.by_folder
        with_log = {place for _process, place in self._tails}
        for place, copy in list(self.store.copies.items()):
            if place.folder not in declared and place not in with_log:
                self.store.remove(place)
                continue
            tail = self._tails.get((present, place))
            is_held = bool(tail) and present.size_of(place) != origin.inherited.get(place.identity)
            noted = replace(copy, is_held=is_held, has_gap=bool(tail and tail.has_gap))
            if noted != copy:
                self.store.put(noted)
