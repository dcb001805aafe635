# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keeps the archive of entities, streams and topics, in a thread beside the keeper's main loop."""

from __future__ import annotations

import threading
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path
from typing import Any

from aether.archive.assembly import export
from aether.archive.declarations import Declarations
from aether.archive.errors import Damaged
from aether.archive.follower import FILE, NOT_READABLE, Follower
from aether.archive.index import Copy, Cursor, Index, Place
from aether.archive.store import Store, delete_file
from aether.cluster.data.copies import name_of_stream
from aether.host.installed.processes import last_processes

from .host import Host, log

# Seconds
INTERVAL = 1.0
AFTER_TROUBLE = 5.0
COUNT_EVERY = 15.0
VERIFY_EVERY = 6 * 3600.0
DECLARED_WITHIN = 30.0


class Archiver:
    """Any thread may call its methods. They raise OSError."""

    def __init__(self, host: Host):
        self._path = Path(host.config.folder, FILE)
        self._data_dir = host.config.data
        self._lock = threading.Lock()
        self._follower: Follower | None = None
        self._level_at = time.monotonic()  # when the archive last had everything
        self._counted_at = self._verified_at = float("-inf")
        self._counts = {"entities": 0, "bytes": 0}
        self._trouble = ""
        self.index = Index()  # as of the last round
        self.refusal = ""  # why the halted cluster does not start by itself

    def run(self) -> None:
        while True:
            self.follow()
            time.sleep(AFTER_TROUBLE if self.index.trouble else INTERVAL)

    def follow(self) -> Index:
        """Read the node's logs to their ends. The index names what keeps it from that."""
        began = time.monotonic()
        try:
            with self._opened() as follower:
                index = follower.follow(last_processes(self._data_dir))
                self._maintain(follower)
        except OSError as error:
            index = replace(self.index, trouble=str(error))
        self.index = index
        trouble = index.trouble or _incomplete(index)
        if not trouble:
            self._level_at = began
        elif began - self._level_at < DECLARED_WITHIN and not index.trouble:
            trouble = ""  # another keeper usually helps within seconds
        if trouble != self._trouble:
            log(trouble or "The archive follows the node's logs.")
        self._trouble = trouble
        return index

    def export(self, places: Sequence[Place], target: Path) -> None:
        with self._opened() as follower:
            export(follower.store, places, target)

    def adopt(self, generation: int, declared: Declarations) -> None:
        with self._opened() as follower:
            if generation == follower.store.about.generation:
                follower.adopt(declared)

    def fill_gap(self, source: Store, place: Place) -> None:
        """Replace a copy with another keeper's, if that is ahead."""
        with self._opened() as follower:
            store = follower.store
            is_ahead = source.copies[place].rank > store.copies.get(place, Copy(place)).rank
            if is_ahead and source.about.generation == store.about.generation:
                follower.check_room()
                store.take(source, place)
                follower.read_gaps_again()

    def note_serving(self, generation: int, members: Sequence[str], seen: Sequence[Cursor]) -> None:
        """Note the members and the cursors. A group that is not listed for a moment stays."""
        with self._opened() as follower:
            about = follower.store.about
            if generation != about.generation:
                return
            cursors = {cursor[:3]: cursor for cursor in about.cursors}
            for cursor in seen:
                offset = max(cursor.offset, cursors.get(cursor[:3], cursor).offset)
                cursors[cursor[:3]] = cursor._replace(offset=offset)
            noted = replace(about, members=tuple(members), served_at=time.time())
            noted = noted.with_cursors(cursors.values())
            if about.declared.streams or noted.members != about.members:
                follower.store.note(noted)

    def summary(self) -> dict[str, Any]:
        """Return what ``status`` and the exporter show."""
        copies = self.index.copies
        needs_restart = self._trouble == NOT_READABLE
        return {
            **self._counts,
            "generation": self.index.about.generation,
            "partitions": len(copies),
            "records": sum(c.end - c.first for c in copies if not c.place.is_of_keyspace),
            "behind_seconds": round(time.monotonic() - self._level_at, 1),
            "trouble": "" if needs_restart else self._trouble,
            "needs_restart": needs_restart,
            "refusal": self.refusal,
        }

    def _maintain(self, follower: Follower) -> None:
        store = follower.store
        if time.monotonic() - self._verified_at > VERIFY_EVERY:
            store.verify()
            self._verified_at = time.monotonic()
        if time.monotonic() - self._counted_at > COUNT_EVERY:
            self._counts = {"entities": store.count_entities(), "bytes": store.size()}
            self._counted_at = time.monotonic()

    @contextmanager
    def _opened(self) -> Iterator[Follower]:
        """Give the follower. A damaged archive is built anew, from the logs and other keepers."""
        with self._lock:
            try:
                self._follower = self._follower or Follower(self._path)
                yield self._follower
            except OSError as error:
                if self._follower:
                    self._follower.close()
                self._follower = None
                if isinstance(error, Damaged) and error.path == self._path:
                    log(f"{error} It is built anew.")
                    delete_file(self._path)
                    self.index = Index(trouble=str(error))
                raise


def _incomplete(index: Index) -> str:
    """Say what the archive lacks although it follows the logs."""
    for copy in index.copies:
        name = name_of_stream(copy.place.stream)
        if copy.has_gap:
            return (
                f"The archive lacks records of {name} that the node no longer has. Bring back a"
                " keeper that has them, or export this data with your application."
            )
        if copy.is_held and copy.place.folder not in index.about.declared.by_folder:
            return (
                f"The archive lacks the declaration of {name}. Check that the leader's keeper"
                " runs, and that the leader's journal has no warning about its backup."
            )
    return ""
