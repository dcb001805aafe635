# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Writes the files with which a founder starts: the logs of the seed, and their declarations."""

from __future__ import annotations

import subprocess
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import replace
from itertools import count
from pathlib import Path

from ..basics.files import replacing, sync
from .declarations import TOPIC, Declarations, backup_text, read_backup
from .epochs import OLDEST, history_text
from .errors import ArchiveError
from .index import About, Place
from .logs import Record, write_records
from .processes import BACKUP_FILE, Process
from .snapshots import Snapshot
from .store import Store

BRANCH = "kv-backup"


def first_restored(seed: Store, place: Place) -> int:
    """Return the first record that a new cluster gets. A topic leaves out what is consumed."""
    copy = seed.copies[place]
    cursors = seed.about.offsets_in(place) if place.stream.startswith(TOPIC) else []
    return min(copy.end, max(copy.first, min(cursors, default=0)))


def count_restored(seed: Store, place: Place) -> int:
    """Count the records that a new cluster gets."""
    copy = seed.copies[place]
    return copy.parts + copy.end - first_restored(seed, place)


def write_logs(seed: Store, process: Process, is_next_release: bool) -> About:
    """Write the logs, and return what the keeper's new archive begins with."""
    floors: dict[Place, int] = {}
    for place in seed.copies:
        floor, records = _restored(seed, place)
        if floor:
            floors[place] = floor
        if count_restored(seed, place):
            _write_log(process.log_of(place), records)
    if floors:
        Snapshot.with_floors(floors).write(process.streams, process.node_id)
    if is_next_release:
        process.write_storage_id()
    for folder in (process.streams / "wal", process.streams, *list(process.streams.parents)[:4]):
        with suppress(FileNotFoundError):
            sync(folder)
    # A group that does not return with its slice is forgotten, counted from now.
    now = seed.about.generation / 1000
    cursors = tuple(c._replace(offset=0, seen_at=now) for c in seed.about.cursors)
    return replace(seed.about, cursors=cursors, served_at=0.0)


def _restored(seed: Store, place: Place) -> tuple[int, Iterable[Record]]:
    """Return the first offset of the new log, and its records.

    Aether replays a keyspace from offset 0, and its consumers begin there, too. Entities get the
    time of the seed, because a log with old records gets no new copies.
    """
    if place.is_of_keyspace:
        parts = enumerate(seed.parts(place))
        return 0, (Record(offset, seed.about.generation, payload) for offset, payload in parts)
    first = first_restored(seed, place)
    records = seed.records(place, first)
    has_consumers = place.stream.startswith(TOPIC) or seed.about.offsets_in(place)
    if has_consumers or not seed.copies[place].can_keep_offsets:
        return 0, (record._replace(offset=offset) for record, offset in zip(records, count()))
    return first, records


def _write_log(path: Path, records: Iterable[Record]) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    with replacing(path.with_suffix(".epochs"), 0o640) as file:
        file.write(history_text([OLDEST]).encode())
    with replacing(path, 0o640) as file:
        write_records(file, records)


def write_backup(folder: Path, declared: Declarations, is_next_release: bool) -> None:
    """Commit the declarations to Aether's backup, unless a user's backup has them already."""
    file = folder / BACKUP_FILE
    present = read_backup(file.read_text(encoding="utf-8")) if file.exists() else None
    if present and present.streams == declared.streams:
        return
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(backup_text(declared, is_next_release), encoding="utf-8")
    commands = (
        ["init", "--quiet", f"--initial-branch={BRANCH}"],
        ["config", "user.name", "aether-backup"],  # Aether does this only in its own repositories
        ["config", "user.email", ""],
        ["add", file.name],
        ["commit", "--quiet", "--allow-empty", "--message=Declare the archived streams"],
    )
    for command in commands:
        # pylint: disable-next=ansible-bad-function
        done = subprocess.run(["git", *command], cwd=file.parent, capture_output=True, check=False)
        if done.returncode:
            raise ArchiveError(f"git {command[0]} has failed: {done.stderr.decode().strip()}")
