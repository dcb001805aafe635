# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the processes of a member whose files are still on its host."""

from __future__ import annotations

import os
from pathlib import Path

from ...archive.processes import Process
from ..notes.notes import USED_IDS
from ..system.machine import read_text


def last_processes(data_dir: str) -> list[Process]:
    """Return the last two, the present one last. The launcher deletes the files of earlier ones."""
    path = Path(data_dir, USED_IDS)
    ids = read_text(str(path)).split()
    if not ids and os.path.exists(path):  # collection 0.16.0 has closed it to the keeper
        ids = ["unknown"]
    return [Process(Path(data_dir), node_id) for node_id in ids[-2:]]
