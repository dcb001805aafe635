# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Prepares the files of a new process: for a founder, the data of the previous cluster."""

from __future__ import annotations

import os
import shutil
import stat
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path

from aether.archive.assembly import unpacked
from aether.archive.index import About
from aether.archive.inheritance import inherit_content, inherit_locally
from aether.archive.processes import BACKUP_FILE, OWN_BACKUP, SEED, Origin, Process
from aether.archive.seeding import write_backup, write_logs
from aether.host.installed.processes import last_processes
from aether.host.jars.node_jar import of_jar


class Data:
    """``folder``: the node's data folder. Its methods raise OSError."""

    def __init__(self, folder: Path, jar: Path):
        self.seed = folder / SEED
        self._folder = folder
        self._jar = jar
        self._backup = os.environ.get("AETHER_BACKUP_PATH", "")
        if os.environ.get("AETHER_BACKUP_RESTORE") == "fresh":
            self._backup = ""

    def prepare_founder(self, node_id: str, founders: Sequence[str]) -> int:
        """Write the logs of the seed, if there is one. Return the number of its partitions."""
        process = self._empty(node_id)
        about = About()
        count = 0
        if self.seed.exists():
            with unpacked(self.seed) as seed:
                about = About(seed.about.generation)
                if self._backup and seed.about.declared.lineage:
                    is_next_release = self._is_next_release()
                    about = write_logs(seed, process, is_next_release)
                    write_backup(self._folder / self._backup, about.declared, is_next_release)
                    count = len(seed.copies)
        self._finish(process, replace(about, members=tuple(founders)), inherited={})
        return count

    def prepare_joiner(
        self,
        node_id: str,
        members: Sequence[str],
        generation: int | None,
        inherit: Callable[[Process], None],
    ) -> int:
        """Return how many logs it has inherited. ``generation``: None if no keeper has told it."""
        earlier = last_processes(str(self._folder))
        origin = earlier[-1].origin() if earlier else None
        previous = origin.about.generation if origin else 0
        if generation is None:
            generation = previous
        process = self._empty(node_id)
        process.folder.mkdir(parents=True)
        inherit(process)
        if earlier and generation == previous:
            inherit_content(earlier[-1], process)
            if origin is None:
                inherit_locally(earlier[-1], process)
        inherited = {place.identity: process.size_of(place) for place in process.places()}
        if inherited and self._is_next_release():
            process.write_storage_id()
        self._finish(process, About(generation, members=tuple(members)), inherited)
        return len(inherited)

    def _is_next_release(self) -> bool:
        release = of_jar(str(self._jar))
        return bool(release and release.is_later)

    def _empty(self, node_id: str) -> Process:
        """Aether would restore a whole backup, which may be outdated. The keepers do that."""
        process = Process(self._folder, node_id)
        for folder in (process.folder, self._folder / OWN_BACKUP):
            with suppress(FileNotFoundError):
                shutil.rmtree(folder)
        return process

    def _finish(self, process: Process, about: About, inherited: Mapping[str, int]) -> None:
        backup = str(self._folder / self._backup) if self._backup else ""
        process.note_origin(Origin(about, backup, inherited))
        self._open_to_keeper(process.folder)
        if backup:
            self._open_to_keeper(Path(backup, BACKUP_FILE))

    def _open_to_keeper(self, path: Path) -> None:
        """Let the group read what leads to this path. An earlier umask may have closed it."""
        for each in (path, *path.parents):
            if self._folder in each.parents and each.exists():
                mode = each.stat().st_mode
                each.chmod(mode | stat.S_IRGRP | (stat.S_IXGRP if stat.S_ISDIR(mode) else 0))
