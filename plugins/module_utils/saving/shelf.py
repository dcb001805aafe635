# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The states that a keeper has saved on its host, and what it remembers about them.

A file may be damaged. Then an older state is not taken for the newest one: ``confirmed.json`` has
all versions, too. A state of a newer format is not damaged, and no older one stands in for it.
"""

from __future__ import annotations

import json
import os
import shutil
import time
from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace
from pathlib import Path

from ..basics.errors import AetherError, Data
from ..basics.files import read_json
from . import stored
from .ancestry import lineage_of
from .keeping import Confirmed, outdated
from .layout import CONFIRMED, DISCARDED, MANIFEST, SET_ASIDE, folder_ending, folder_name
from .lineage import ANEW, Copy, Version, intact_heads, lineage_from, mark, version_from
from .saved import PART, Saved, read, writing
from .state import digest
from .versions import Keepers, Report
from .wanted_state import Removals

FORMAT = 1
FORM = {
    "clock": (float,),
    "uptimes": {str: float},
    "runs": ({str: str},),
    "versions": ([{}],),
    "kept": ([str],),
    "deletions": ([str],),
    "past": ([str],),
}


def clock() -> float:
    """Seconds since the boot, on a clock that runs on while the host sleeps. Nobody can set it."""
    return time.clock_gettime(time.CLOCK_BOOTTIME)


class Shelf:
    """Stores the saved states of one host.

    ``copy``: the newest state that can be read. ``say`` logs a sentence.
    ``removals``: who has removed blueprints that the cluster lacks.
    ``holds_back_counts``: whether the cluster has temporary counts, which are not saved.
    """

    def __init__(self, folder: str, cluster: str, keep: int, say: Callable[[str], None]):
        self.folder, self.cluster, self.keep, self.say = folder, cluster, keep, say
        self.name = folder_name(cluster)
        for left in Path(folder).glob("%s-????????T??????Z-*%s" % (self.name, PART)):
            shutil.rmtree(left, ignore_errors=True)  # the keeper was stopped while it saved
        memory = self._memory()
        at = memory.get("clock") or 0.0
        # After another boot, the time since then is unknown, and at least this one.
        self.confirmed = Confirmed(
            at if at < clock() else 0.0, memory.get("uptimes", {}), memory.get("runs") or {}
        )
        agreed = version_from(memory.get("agreed"))
        self.agreed = mark(agreed) if agreed else None
        known = (frozenset(memory.get(name) or ()) for name in ("kept", "deletions", "past"))
        self.removals = Removals(*known)
        self.holds_back_counts = False
        remembered = filter(None, map(version_from, memory.get("versions") or ()))
        found = {v for v in remembered if os.path.isdir(self.path_of(v))}
        self.versions = sorted(found.union(self._in_manifests()), reverse=True)
        self._read: dict[Version, Saved | None] = {}
        self._too_new: dict[Version, AetherError] = {}
        self._heads: tuple[Copy, ...] = ()
        self._open_newest()

    def path_of(self, version: Version) -> str:
        return os.path.join(self.folder, self.name + folder_ending(version))

    def report(self, run: str) -> Report:
        """Describe the states for other keepers. Another thread may call it at any time."""
        opened = self._read.copy()
        readable = {v.digest for v, files in opened.items() if files}
        damaged = frozenset(v.digest for v in opened if v not in self._too_new) - readable
        age = clock() - self.confirmed.at if self.versions else None
        heads = [replace(head, is_discarded=self._is_discarded(head)) for head in self._heads]
        return Report(
            tuple(self.versions),
            self.agreed,
            run,
            damaged,
            self.cluster,
            age,
            told_heads=tuple(heads),
            confirmed_runs=self.confirmed.runs,
            holds_back_counts=self.holds_back_counts,
        )

    def copy_of(self, version: Version) -> Saved | None:
        """Find this host's copy of the state of a version."""
        same = (self._open(known) for known in self.versions if known.digest == version.digest)
        return next(filter(None, same), None)

    def add(self, version: Version, write: Callable[[str], None]) -> None:
        """Save a state. ``write`` gets a folder. Raises AetherError, and then keeps the others."""
        path = self.path_of(version)
        shutil.rmtree(path, ignore_errors=True)  # damaged, if it exists
        with writing(path) as folder:
            write(folder)
        self._read.pop(version, None)
        self.versions = sorted({version, *self.versions}, reverse=True)
        self._open_newest()
        self._remember()

    def rotate(self) -> None:
        """Delete old states, but neither a head nor the newest one that has all its JARs."""
        old_versions = outdated(self.versions, self.keep)
        if not old_versions:
            return
        readable = filter(None, map(self._open, self.versions))
        complete = next((state for state in readable if not state.missing_jars), None)
        staying = {state.version for state in (self.copy, complete) if state}
        staying.update(head.version for head in self._heads)
        for old in old_versions:
            if old not in staying:
                shutil.rmtree(self.path_of(old), ignore_errors=True)
                self.versions.remove(old)
                self._read.pop(old, None)

    def amend(self, keepers: Keepers) -> None:
        """Renew the lineage of the newest state. Its members can change while the state stays."""
        if not (self.copy and self._heads):
            return
        lineage = lineage_of(self.copy, keepers, self.copy_of, is_continued=True)
        if lineage == self._heads[0].lineage:
            return
        path = Path(self.copy.path, MANIFEST)
        if manifest := read_json(str(path)):
            stored.write(path, {**manifest, "lineage": lineage.as_data()})
            self._find_heads()

    def confirm(self, uptimes: Mapping[str, float], runs: Mapping[str, str], agreed: bool) -> None:
        """Note that members in sync show the newest saved state now.

        ``agreed``: whether a majority of hosts has saved it.
        """
        self.confirmed = Confirmed(clock(), dict(uptimes), dict(runs))
        if agreed and self.copy:
            self.agreed = mark(self.copy.version)
        self._remember()

    def forget(self) -> None:
        """Read all files again, because one of them turned out to be damaged."""
        self._read.clear()
        self._too_new.clear()
        self._open_newest()

    def refuse_newer_format(self) -> None:
        """Raise AetherError if only a newer collection version can read the state that counts."""
        if self._too_new and not self.copy:
            raise self._too_new[max(self._too_new)]

    def passed_over(self, version: Version) -> list[str]:
        """Name the newest state's folder if it is damaged, and the cluster formed with another."""
        if not self.versions or version.number % ANEW:
            return []
        newest = self.versions[0]
        is_lost = newest.digest != version.digest and not self.copy_of(newest)
        return [os.path.basename(self.path_of(newest))] if is_lost else []

    def _open_newest(self) -> None:
        intact = (v for v in self.versions if self._open(v) or v in self._too_new)
        self.copy = next(map(self._open, intact), None)
        self._find_heads()

    def _find_heads(self) -> None:
        copies = []
        for version in self.versions:
            if manifest := read_json(os.path.join(self.path_of(version), MANIFEST)):
                copies.append(Copy(version, lineage_from(manifest)))
        self._heads = intact_heads(copies, self._is_intact)

    def _is_intact(self, copy: Copy) -> bool:
        return bool(self._open(copy.version)) or copy.version in self._too_new

    def _is_discarded(self, copy: Copy) -> bool:
        return os.path.isdir(os.path.join(self.path_of(copy.version), DISCARDED))

    def _open(self, version: Version) -> Saved | None:
        """Read a saved state. None if it is damaged."""
        if version not in self._read:
            try:
                found = read(self.path_of(version))
                if version != found.version or version.digest != digest(found.state):
                    raise AetherError("incomplete", "The manifest of '%s' is damaged." % found.path)
                self._read[version] = found
            except AetherError as error:
                self._read[version] = None
                if error.kind == "newer_release":
                    self._too_new[version] = error
                else:
                    self.say(error.message)
        return self._read[version]

    def _in_manifests(self) -> Iterator[Version]:
        """Read the versions in manifests, if the names of their folders have the same ones."""
        for manifest in list(Path(self.folder).rglob(MANIFEST)):
            if manifest.is_relative_to(Path(self.folder, SET_ASIDE)):
                continue
            try:
                about = json.loads(manifest.read_text(encoding="utf-8"))
            except (OSError, ValueError, RecursionError):
                continue
            version, folder = version_from(about), str(manifest.parent)
            if (
                version
                and about.get("cluster") == self.cluster
                and folder.endswith(folder_ending(version))
            ):
                # The first release had all characters of the cluster's name there, also slashes.
                os.rename(folder, self.path_of(version))
                yield version

    def _memory(self) -> Data:
        """Read what the keeper has noted. Empty if the file is missing or damaged."""
        try:
            return dict(stored.load(Path(self.folder, CONFIRMED), FORM, FORMAT))
        except (OSError, ValueError, AetherError):
            return {}

    def _remember(self) -> None:
        data = {
            "format": FORMAT,
            "clock": self.confirmed.at,
            "uptimes": self.confirmed.uptimes,
            "runs": self.confirmed.runs,
            "agreed": dict(zip(("number", "digest"), self.agreed or ())) or None,
            "versions": [version._asdict() for version in self.versions],
            "kept": sorted(self.removals.by_product),
            "deletions": sorted(self.removals.seen),
            "past": sorted(self.removals.past),
        }
        stored.write(Path(self.folder, CONFIRMED), data)
