# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module _aether_archive: takes the data from the hosts' archives to a new cluster or a file."""

from __future__ import annotations

import os
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from ...archive.assembly import assemble, describe, packing, unpacked
from ...archive.follower import NO_NODE
from ...basics.checksums import checksum_of
from ...basics.errors import AetherError, Data, Options
from ...basics.options import options
from ...cluster.data.data_loss import DataLoss
from ...saving import saved
from ...saving.layout import DATA
from ..session import Session
from ..via_leader import refused
from .copy_reading import read_names
from .host_archives import HostArchives
from .saved_archive import SavedArchive

ARGUMENT_SPEC: Data = {
    "state": {"required": True, "choices": ["seeded", "saved", "compared"]},
    **options("path", path=""),
    **options(sources=[], founders=[], allow_data_loss=False, host=""),
}


def run(params: Options, session: Session) -> Data:
    """Raises AetherError: ``refused``, ``archive``."""
    operation = {"seeded": seed, "saved": save, "compared": compare}[params["state"]]
    try:
        return operation(params, session)
    except OSError as error:
        text = f"The data cannot be taken from its archive: {str(error).rstrip('.')}."
        raise AetherError("archive", text) from None


def seed(params: Options, session: Session) -> Data:
    """Give the founders one file with the best copies. All nodes must have stopped."""
    if session.check_mode or not session.disks:
        return {"changed": False, "lines": []}
    archives = HostArchives(session, params["sources"])
    is_new = all(
        index.trouble == NO_NODE and not index.copies for index in archives.indexes.values()
    )
    if is_new and not params["path"]:
        return {"changed": False, "lines": []}
    if refusals := DataLoss((), params["allow_data_loss"], archives.choice.losses).refusals():
        raise refused(refusals)
    with tempfile.TemporaryDirectory(dir=session.folder) as folder:
        packed = Path(folder, DATA)
        with packing(packed) as store:
            if params["path"]:
                with _saved_archive(params, archives) as of_file:
                    assemble(of_file.choice_of_cluster(), archives.fetch, store)
                    of_file.add_to(store)
            else:
                assemble(archives.choice, archives.fetch, store)
            lines = [f"The new cluster gets {describe(store)}."] if store.copies else []
        sha1 = checksum_of(packed, "sha1")
        done = session.disks.send(params["founders"], "store_seed", {DATA: packed}, sha1=sha1)
    for member, why in done.errors.items():
        raise OSError(f"{member} cannot store it: {why}")
    return {"changed": True, "lines": lines}


def save(params: Options, session: Session) -> Data:
    """Add the data to a saved state. Fails if the cluster has data that no archive has."""
    state = Path(params["path"])
    names = read_names(session, session.look())
    if names == [] or (state / DATA).exists():
        return {"changed": False, "lines": []}
    archives = HostArchives(session)
    choice = archives.choice
    if not choice.about.declared.streams:
        lines = [f"Not saved, because no archive has it: {', '.join(names or ())}. Run status."]
        return {"changed": False, "lines": lines if names else []}
    if session.check_mode:
        return {"changed": True, "lines": ["The data would be saved, too."]}
    with packing(state / DATA) as store:
        assemble(choice, archives.fetch, store)
        lines = [f"It has {describe(store)}."]
    saved.note_data(state)
    return {"changed": True, "lines": lines, "warnings": list(choice.missing)}


def compare(params: Options, session: Session) -> Data:
    """Tell whether a saved state has data that the cluster lacks."""
    if not params["path"]:
        return {"changed": False, "lines": [], "path": ""}
    with _saved_archive(params, HostArchives(session)) as of_file:
        loss = DataLoss((), params["allow_data_loss"], of_file.repeated())
        if refusals := loss.refusals():
            raise refused(refusals)
        return {
            "changed": False,
            "lines": [*of_file.lines(), *loss.plan_lines()],
            "path": os.path.abspath(params["path"]) if of_file.brought else "",
        }


@contextmanager
def _saved_archive(params: Options, archives: HostArchives) -> Iterator[SavedArchive]:
    with unpacked(Path(params["path"])) as store:
        store.verify()
        yield SavedArchive(store, archives, params["allow_data_loss"])
