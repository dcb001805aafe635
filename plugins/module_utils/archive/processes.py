# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The folders of a member's processes. The launcher notes in each to which cluster it belongs."""

from __future__ import annotations

import json
import os
import uuid
from collections.abc import Mapping
from dataclasses import asdict, dataclass, field
from pathlib import Path

from ..basics.files import read_json, replacing
from .declarations import SYSTEM
from .index import About, Place

ORIGIN = "origin.json"
STORAGE_ID = "storage-id"  # beside the folder of streams; only the next release has it
BACKUP_FILE = "kv-backup/kv-backup.txt"
# In the node's data folder.
OWN_BACKUP = "storage/backup"  # unless the user has a [backup]
SEED = "storage/seed"  # until the launcher has used it


@dataclass(frozen=True)
class Origin:
    """What the launcher knows at a start. ``backup``: empty if no new cluster would restore it.

    ``inherited``: by STREAM:PARTITION, the bytes of each log that a joiner has got.
    """

    about: About
    backup: str = ""
    inherited: Mapping[str, int] = field(default_factory=dict)


@dataclass(frozen=True)
class Process:
    data_dir: Path
    node_id: str

    @property
    def folder(self) -> Path:
        return self.data_dir / "storage/ids" / self.node_id

    @property
    def streams(self) -> Path:
        """The folder with ``wal``, ``segments`` and ``snapshots``."""
        return self.folder / "data/stream-segments" / self.node_id

    @property
    def content(self) -> Path:
        """The folder of the content stores."""
        return self.folder / "data/content"

    def log_of(self, place: Place) -> Path:
        return self.streams / "wal" / place.folder / f"{place.number}.wal"

    def size_of(self, place: Place) -> int:
        try:
            return self.log_of(place).stat().st_size
        except FileNotFoundError:
            return 0

    def places(self) -> list[Place]:
        """List the partitions that have a log. Raises OSError if one may be hidden."""
        top = self.streams / "wal"
        return [
            Place(folder, int(name.removesuffix(".wal")))
            for folder in _names_in(top)
            if not folder.startswith(SYSTEM)
            for name in _names_in(top / folder)
            if name.endswith(".wal")
        ]

    def write_storage_id(self) -> None:
        """The next release refuses logs without one."""
        self.streams.parent.mkdir(parents=True, exist_ok=True)
        with replacing(self.streams.with_name(STORAGE_ID), 0o640) as file:
            file.write(str(uuid.uuid4()).encode())

    def origin(self) -> Origin | None:
        """Return None for a process that collection 0.16.0 has started."""
        noted = read_json(str(self.folder / ORIGIN))
        if not noted:
            return None
        return Origin(About.from_data(noted["about"]), noted["backup"], noted.get("inherited", {}))

    def note_origin(self, origin: Origin) -> None:
        self.folder.mkdir(parents=True, exist_ok=True)
        with replacing(self.folder / ORIGIN, 0o640) as file:
            file.write(json.dumps(asdict(origin)).encode())


def _names_in(folder: Path) -> list[str]:
    try:
        return sorted(os.listdir(folder))
    except (FileNotFoundError, NotADirectoryError):
        return []
