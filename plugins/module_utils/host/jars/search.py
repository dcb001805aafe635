# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the JARs of slices and libraries in the user's folders.

A folder may have JARs, or be a Maven repository or the root of a Maven project.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Sequence
from contextlib import suppress
from functools import cached_property
from pathlib import Path

from ...basics.names import as_node_writes
from ...cluster.applications.needs import Manifest
from .archive import UnfitJar
from .slice_jar import NoSlice, read_slice

PLACES = ("", "target/", "*/target/", "*/*/target/", "*/*/*/target/")
BEFORE_VERSION = re.compile(r"-(?=\d)")
ANY_GROUP = "any.group"  # the name of a file has none


class JarSearch:
    """Lists the folders once, however many JARs are asked for.

    ``remarks``: by artifact, a sentence about a file that has its name, but other content.
    """

    def __init__(self, folders: Sequence[Path]):
        self.folders = folders
        self.remarks: dict[str, str] = {}

    def find_slice(self, artifact: str) -> tuple[Path, Manifest] | None:
        """Return the JAR of a slice. Raises UnfitJar if there is only a damaged one."""
        damaged = []
        for path in self.files_of(artifact):
            try:
                manifest = read_slice(path)
            except NoSlice as error:
                self.remarks[artifact] = str(error)
            except UnfitJar as error:
                damaged.append(error)
            else:
                if manifest.artifact == artifact:
                    self.remarks.pop(artifact, None)
                    return path, manifest
                self.remarks[artifact] = f"{path} is the slice {manifest.artifact}."
        if damaged and artifact not in self._by_content:
            raise damaged[0]
        return self._by_content.get(artifact)

    def files_of(self, artifact: str) -> list[Path]:
        """List the files that have the name of its JAR, however they write its version."""
        group, name, version = artifact.split(":")
        key = f"{ANY_GROUP}:{name}:{version}"
        versions = (folder.joinpath(*group.split("."), name) for folder in self.folders)
        in_repositories = [path for folder in versions for path in sorted(folder.glob("*/*.jar"))]
        paths = [path for path in in_repositories if key in _keys_of(path)]
        return list(filter(Path.is_file, [*paths, *self._by_name.get(key, ())]))

    @cached_property
    def _by_name(self) -> dict[str, list[Path]]:
        paths = defaultdict(list)
        for place in PLACES:
            for folder in self.folders:
                for path in sorted(folder.glob(place + "*.jar")):
                    for key in _keys_of(path):
                        paths[key].append(path)
        return paths

    @cached_property
    def _by_content(self) -> dict[str, tuple[Path, Manifest]]:
        """The slices directly in the folders, whatever their files are called."""
        slices: dict[str, tuple[Path, Manifest]] = {}
        for folder in self.folders:
            for path in filter(Path.is_file, sorted(folder.glob("*.jar"))):
                with suppress(UnfitJar):
                    manifest = read_slice(path)
                    slices.setdefault(manifest.artifact, (path, manifest))
        return slices


def _keys_of(path: Path) -> list[str]:
    """List the artifacts whose JAR could have this name. Both name and version may have a dash."""
    stem = path.stem
    return [
        as_node_writes(f"{ANY_GROUP}:{stem[: dash.start()]}:{stem[dash.end() :]}")
        for dash in BEFORE_VERSION.finditer(stem)
    ]
