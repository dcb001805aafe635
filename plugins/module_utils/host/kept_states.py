# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Sets a saved state aside for uninstall, with the JARs that only the node's repository has.

Keepers of 0.4.0 saved no JARs from the disk, and the repository is deleted next.
"""

from __future__ import annotations

import hashlib
import os
import shutil
from contextlib import suppress
from dataclasses import replace
from pathlib import Path

from ..basics.errors import AetherError
from ..saving import saved, stored
from .jar_folder import path_of
from .slice_jar import UnfitJar, read_slice


def set_aside(path: str, aside: str, repository: str) -> None:
    """Move the state from ``path`` to ``aside``. Raises OSError and AetherError."""
    try:
        state = saved.read(path)
    except AetherError:  # damaged, or the packed state of a full restart
        os.rename(path, aside)
        return
    jars = _jars_for(state, repository)
    if not os.path.exists(aside):  # else an interrupted run has copied it
        if not jars:
            os.rename(path, aside)
            return
        _copy_with(state, jars, aside)
    os.rename(path, path + saved.PART)
    shutil.rmtree(path + saved.PART)


def _jars_for(state: saved.Saved, repository: str) -> dict[str, Path]:
    """Those that it lacks, with the slices that they call and their libraries."""
    found: dict[str, Path] = {}
    folder, waiting = Path(repository).resolve(), state.missing_jars
    for name in waiting:  # grows by what each slice uses
        jar = (folder / path_of(name)).resolve()
        if name not in {*found, *state.jars} and jar.is_relative_to(folder) and jar.is_file():
            found[name] = jar
            with suppress(UnfitJar):
                uses = read_slice(jar)
                waiting += [*uses.calls, *(library.artifact for library in uses.libraries)]
    return found


def _copy_with(state: saved.Saved, jars: dict[str, Path], path: str) -> None:
    about = stored.load(Path(state.path, saved.MANIFEST), saved.MANIFEST_FORM, saved.FORMAT)
    artifacts = dict(state.state.artifacts)
    for name, jar in jars.items():
        artifacts[name] = hashlib.sha1(jar.read_bytes()).hexdigest(), jar.stat().st_size
    left_out = sorted({name for _kind, name in state.lost - {("artifact", a) for a in jars}})
    ids = [b.id for b in state.state.blueprints if ("blueprint", b.id) not in state.lost]
    with saved.writing(path) as folder:
        for name, jar in {**state.jars, **jars}.items():
            try:
                os.link(jar, saved.jar_in(folder, name))  # needs no space
            except OSError:
                stored.write(saved.jar_in(folder, name), jar.read_bytes())
        whole = replace(state.state, artifacts=artifacts)
        saved.finish(
            folder, {**about, "left_out": left_out}, whole, {i: state.text(i) for i in ids}
        )
