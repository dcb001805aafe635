# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Gives a member's next process the logs of its previous one, where Aether cannot rebuild them."""

from __future__ import annotations

import shutil

from ..basics.files import replacing
from .declarations import KEYSPACE, SYSTEM
from .epochs import OLDEST, history_text
from .processes import STORAGE_ID, Process
from .segments import has_sealed


def inherit(predecessor: Process, successor: Process) -> bool:
    """Copy the files if the successor might get no copy of a partition, and tell whether it has.

    That is so if records are sealed, because the owner may have deleted its own, or if a keyspace
    has no owner because no slice uses it. With the files, the successor fetches only the ends.
    """
    if not (has_sealed(predecessor.streams) or _has_idle_keyspace(predecessor)):
        return False
    files = {
        path: successor.streams / path.relative_to(predecessor.streams)
        for path in predecessor.streams.rglob("*")
        if not path.parent.name.startswith(SYSTEM)
    }
    files[predecessor.streams.with_name(STORAGE_ID)] = successor.streams.with_name(STORAGE_ID)
    for source, target in files.items():
        if source.is_file():
            target.parent.mkdir(parents=True, exist_ok=True)
            is_log = source.suffix == ".wal"  # the node counts it as written to the disk
            with open(source, "rb") as original, replacing(target, 0o640, is_log) as copy:
                shutil.copyfileobj(original, copy)
    return True


def _has_idle_keyspace(process: Process) -> bool:
    """Tell whether nobody has written to a keyspace since it came from the archive."""
    for folder in process.streams.glob(f"wal/{KEYSPACE}*"):
        histories = {path.read_bytes() for path in folder.glob("*.epochs")}
        if histories == {history_text([OLDEST]).encode()}:
            return True
    return False
