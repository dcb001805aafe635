# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads a host's archive for a playbook, also while its keeper is down."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from pathlib import Path

from ...archive.assembly import scratch_folder
from ...archive.errors import Damaged
from ...archive.follower import FILE, Follower
from ...archive.index import Index
from ...archive.store import Store, copy_file, delete_file
from .processes import last_processes


@contextmanager
def complete_archive(keeper_dir: str, data_dir: str) -> Iterator[tuple[Store, Index]]:
    """Give a temporary copy of the archive that has the rest of the node's logs, too.

    A damaged archive is left out, so that the logs alone count. Raises OSError.
    """
    with scratch_folder() as folder, closing(_verified(Path(keeper_dir, FILE), folder)) as follower:
        try:
            index = follower.follow(last_processes(data_dir))
        except OSError as error:
            index = follower.store.index(str(error))
        yield follower.store, index


def _verified(archive: Path, folder: Path) -> Follower:
    copy = folder / FILE
    with suppress(Damaged):
        if archive.exists():
            copy_file(archive, copy)
        with closing(Store(copy)) as store:
            store.verify()
        return Follower(copy)
    delete_file(copy)
    return Follower(copy)
