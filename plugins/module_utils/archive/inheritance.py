# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Gives a new process the logs of which Aether could not build a copy (docs/product.md 5).

They come from the node that owns them, so they never contradict its epochs. The new process opens
such a log only if it becomes a replica, and then fetches just the end.
"""

from __future__ import annotations

import shutil
from collections.abc import Iterable, Sequence
from contextlib import suppress
from io import BufferedIOBase
from pathlib import Path
from zipfile import ZipFile

from ..basics.files import ZIP_ERRORS, replacing
from .declarations import KEYSPACE
from .epochs import OLDEST, history_text
from .errors import ArchiveError
from .index import Place
from .processes import Process
from .snapshots import Snapshot, path_of_block

PACKED = "inherited.zip"  # in the folder of the new process
SNAPSHOT = "snapshot"  # in a packed file, beside the paths of the logs and the blocks


def inherit_content(predecessor: Process, successor: Process) -> None:
    """Keep the names of a content store, which only the process that wrote them has."""
    if Snapshot.of(predecessor.content).references:
        shutil.copytree(predecessor.content, successor.content)


def inherit_locally(predecessor: Process, successor: Process) -> None:
    """Add the logs that no owner has given. No keeper can read a node that 0.16.0 has started."""
    given = set(successor.places())
    places = [place for place in places_to_inherit(predecessor) if place not in given]
    path = successor.folder / PACKED
    with open(path, "wb") as file:
        pack(predecessor, places, file)
    unpack(path, successor)


def places_to_inherit(holder: Process) -> list[Place]:
    """List the partitions of which another node might get no copy.

    Those have sealed records, which Aether deletes after a day, or belong to a keyspace that has
    no owner because no slice uses it.
    """
    sealed = Snapshot.of(holder.streams).places()
    idle = _idle_keyspaces(holder)
    places = [place for place in holder.places() if place in sealed or place.folder in idle]
    return [place for place in places if holder.log_of(place).with_suffix(".epochs").exists()]


def _idle_keyspaces(holder: Process) -> set[str]:
    """Find the keyspaces to which nobody has written since they came from the archive."""
    unwritten = {history_text([OLDEST]).encode()}
    return {
        folder.name
        for folder in holder.streams.glob(f"wal/{KEYSPACE}*")
        if {path.read_bytes() for path in folder.glob("*.epochs")} == unwritten
    }


def pack(holder: Process, places: Sequence[Place], target: BufferedIOBase) -> None:
    """Write these partitions of a running node as a ZIP file.

    A log loses only records that a snapshot has, and a history precedes its records. So the
    logs are read first.
    """
    with ZipFile(target, "w", strict_timestamps=False) as packed:
        for path in _log_files(holder, places):
            packed.write(path, path.relative_to(holder.streams))
        snapshot = Snapshot.of(holder.streams).only(places)
        packed.writestr(SNAPSHOT, snapshot.text(holder.node_id))
        for name in map(path_of_block, snapshot.blocks()):
            with suppress(FileNotFoundError):  # it was deleted, or stands for a floor
                packed.write(holder.streams / name, name)


def _log_files(holder: Process, places: Iterable[Place]) -> list[Path]:
    logs = map(holder.log_of, places)
    return [path for log in logs for path in (log, log.with_suffix(".epochs"))]


def check_packed(source: Path) -> None:
    """Raise ArchiveError unless the file is whole, and stays in the folder of the streams."""
    try:
        with ZipFile(source) as packed:
            packed.getinfo(SNAPSHOT)
            paths = map(Path, packed.namelist())
            if packed.testzip() or any(p.is_absolute() or ".." in p.parts for p in paths):
                raise ArchiveError("a checksum or a name is wrong")
    except (KeyError, *ZIP_ERRORS) as error:
        raise ArchiveError(f"The logs cannot be unpacked: {error}.") from None


def unpack(source: Path, successor: Process) -> None:
    """Move the partitions of a checked file to a process that has not started. Raises OSError."""
    with ZipFile(source) as packed:
        snapshot = Snapshot.parse(packed.read(SNAPSHOT).decode().splitlines())
        for name in sorted(set(packed.namelist()) - {SNAPSHOT}):
            target = successor.streams / name
            target.parent.mkdir(parents=True, exist_ok=True)
            is_log = target.suffix == ".wal"  # the node counts it as written to the disk
            with packed.open(name) as original, replacing(target, 0o640, is_log) as copy:
                shutil.copyfileobj(original, copy)
    source.unlink()
    if snapshot.references:
        Snapshot.of(successor.streams).joined(snapshot).write(successor.streams, successor.node_id)
