# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads what the user has built: a blueprint, and the JARs of its slices."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path

from ...basics.text_files import read_text
from ...cluster.blueprints import Blueprint, Floor, read_for
from ...cluster.migration_files import misnamed
from ...host.jars.slice_jar import BlueprintJar, find_jars, read_blueprint, read_slice
from ..via_leader import bad_input


@dataclass(frozen=True)
class Build:
    blueprint: Blueprint
    jar: BlueprintJar | None  # if the blueprint came in one
    files: dict[str, Path]  # by artifact, also of the slices that are only called
    remarks: list[str]


def read_build(source: Path, folders: Sequence[Path], floor: Callable[[], Floor]) -> Build:
    """Raises AetherError (``bad_input``) and UnfitJar."""
    jar = read_blueprint(source) if source.suffix == ".jar" else None
    if jar and (mistakes := misnamed(jar.checksums)):
        raise bad_input(mistakes)
    text = jar.text if jar else read_text(str(source))
    blueprint, mistakes, remarks = read_for(text, floor)
    if blueprint is None:
        raise bad_input(mistakes)
    files: dict[str, Path] = {}
    wanted = {entry.artifact for entry in blueprint.slices}
    while wanted:
        jars, problems = find_jars(wanted, folders)
        files.update(jars)
        remarks += problems
        wanted = {called for path in jars.values() for called in read_slice(path).calls}
        wanted -= files.keys()
    return Build(blueprint, jar, files, remarks)
