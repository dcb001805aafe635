# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads what the user has built: a blueprint, and the JARs of its slices."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from pathlib import Path

from ...basics.text_files import read_text
from ...cluster.applications.blueprints import Blueprint, read_user_blueprint
from ...cluster.applications.migration_files import misnamed
from ...cluster.applications.needs import Manifest
from ...host.jars.archive import UnfitJar, verify
from ...host.jars.search import JarSearch
from ...host.jars.slice_jar import BlueprintJar, read_blueprint
from ..via_leader import bad_input


@dataclass(frozen=True)
class Build:
    blueprint: Blueprint
    jar: BlueprintJar | None  # if the blueprint came in one
    files: dict[str, Path]  # by artifact, also of the slices that are only called
    manifests: dict[str, Manifest]  # of these files
    remarks: list[str]
    search: JarSearch


def read_build(source: Path, folders: Sequence[Path]) -> Build:
    """Read a blueprint, and find its JARs in the folders. Raises AetherError (``bad_input``)."""
    try:
        return _read(source, JarSearch(folders))
    except UnfitJar as error:
        raise bad_input([str(error)]) from error


def _read(source: Path, search: JarSearch) -> Build:
    jar = read_blueprint(source) if source.suffix == ".jar" else None
    if jar and (mistakes := misnamed(jar.checksums)):
        raise bad_input(mistakes)
    text = jar.text if jar else read_text(str(source))
    blueprint, mistakes, remarks = read_user_blueprint(text)
    if blueprint is None:
        raise bad_input(mistakes)
    found = find_jars([entry.artifact for entry in blueprint.slices], search)
    files = {artifact: path for artifact, (path, _manifest) in found.items()}
    manifests = {artifact: manifest for artifact, (_path, manifest) in found.items()}
    for path in files.values():
        verify(path)
    return Build(blueprint, jar, files, manifests, [*remarks, *search.remarks.values()], search)


def find_jars(slices: Iterable[str], search: JarSearch) -> dict[str, tuple[Path, Manifest]]:
    """Find the JARs of these slices, and of those that they call. Raises UnfitJar."""
    files = {}
    asked: set[str] = set()
    waiting = list(slices)
    for artifact in waiting:  # grows by what each slice calls
        if artifact not in asked and (found := search.find_slice(artifact)):
            files[artifact] = found
            _path, manifest = found
            waiting += manifest.calls
        asked.add(artifact)
    return files
