# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Sets a saved state aside for uninstall, with the JARs that only the node's repository has.

Keepers of 0.4.0 saved no JARs from the disk, and the repository is deleted next.
"""

from __future__ import annotations

import os
import shutil
import time
from contextlib import suppress
from dataclasses import replace
from functools import partial
from pathlib import Path

from ...basics.checksums import checksum_of
from ...basics.errors import AetherError
from ...saving import saved, stored
from ...saving.layout import CONFIRMED, OF_ARCHIVE, SET_ASIDE, folder_name
from ..installed.ownership import inside
from ..jars.archive import UnfitJar
from ..jars.jar_folder import path_of
from ..jars.slice_jar import read_slice
from ..notes.notes import BALANCERS, COPIED, FULL_RESTART, OF_JOBS, RESTART_NODE
from ..system.file_access import write_whole
from .installation import Installation, Part

OF_KEEPER = (BALANCERS, CONFIRMED, COPIED, RESTART_NODE, FULL_RESTART + "/former.json")


def add_states(found: Installation, part: Part, folder: str, cluster: str, remove: bool) -> None:
    """Those that stay are set aside: the keepers of a new cluster would restore them."""
    aside, name = "%s/%s" % (folder, SET_ASIDE), folder_name(cluster)
    pattern = name + "-????????T??????Z*"
    states = found.take(part, folder, inside(folder, pattern))
    notes = found.take(part, folder, inside(folder, *OF_KEEPER, *OF_ARCHIVE))
    unfinished = found.take(part, folder, inside(folder, FULL_RESTART))
    part.files[:0] = notes
    of_jobs = found.take(part, folder, inside(folder, OF_JOBS))
    if remove:
        part.files += [*states, *unfinished, *found.take(part, aside, inside(aside, pattern))]
        part.files += of_jobs
    else:
        part.stays += ["the states that jobs have saved, in " + path for path in of_jobs]
        part.named += of_jobs
        names = {path: os.path.basename(path) for path in states}
        names.update({path: "%s-%s-full-restart" % (name, _written(path)) for path in unfinished})
        for path, new in names.items():
            part.set_aside[path] = partial(set_aside, path, os.path.join(aside, new), part.jars)
        if part.set_aside or os.path.isdir(aside):
            part.stays.append("the saved states, in " + aside)
            part.named.append(aside)


def _written(path: str) -> str:
    return time.strftime("%Y%m%dT%H%M%SZ", time.gmtime(os.path.getmtime(path)))


def set_aside(path: str, aside: str, repository: str) -> None:
    """Move the state from ``path`` to ``aside``. Raises OSError and AetherError."""
    os.makedirs(os.path.dirname(aside), 0o700, exist_ok=True)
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
        artifacts[name] = checksum_of(jar, "sha1"), jar.stat().st_size
    left_out = sorted({name for _kind, name in state.lost - {("artifact", a) for a in jars}})
    ids = [b.id for b in state.state.blueprints if ("blueprint", b.id) not in state.lost]
    with saved.writing(path) as folder:
        for name, jar in {**state.jars, **jars}.items():
            try:
                os.link(jar, saved.jar_in(folder, name))  # needs no space
            except OSError:
                with jar.open("rb") as source:
                    write_whole(source, saved.jar_in(folder, name), 0o600)
        whole = replace(state.state, artifacts=artifacts)
        saved.finish(
            folder, {**about, "left_out": left_out}, whole, {i: state.text(i) for i in ids}
        )
