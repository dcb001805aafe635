# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the launcher remembers of the node's earlier starts, in the node's data folder."""

from __future__ import annotations

import json
import shutil
from collections.abc import Collection
from pathlib import Path

from aether.basics.files import read_json, replacing
from aether.cluster.members.launch_rules import Launch
from aether.host.notes.notes import LAUNCHES, USED_IDS
from aether.host.system.machine import read_text

FOLDERS_OF_IDS = ("storage/ids", "storage/stream-segments")


class History:
    def __init__(self, folder: Path):
        self.folder = folder
        noted = read_json(str(folder / LAUNCHES))
        self.failures: int = noted.get("failures", 0)  # starts in a row that have not lasted
        self.invited_at: float = noted.get("invited_at", 0.0)
        self.has_had_seat: bool = noted.get("has_had_seat", False)  # since that invitation
        self.has_founded: bool = noted.get("has_founded", False)
        self.is_supervised: bool = noted.get("is_supervised", False)
        self.superseded: str = noted.get("superseded", "")  # an id whose folders are of no use

    def used_ids(self) -> list[str]:
        return read_text(str(self.folder / USED_IDS)).split()

    def accept(self, invited_at: float) -> bool:
        """Tell whether this invitation is new. Then earlier failures no longer count."""
        if invited_at == self.invited_at:
            return False
        self.invited_at = invited_at
        self.failures = 0
        self.has_had_seat = False
        return True

    def supersede(self, ids_of_cluster: Collection[str]) -> None:
        """Delete the folders of the last process but one. Those of a previous cluster stay."""
        last = "".join(self.used_ids()[-1:])
        if self.superseded not in ("", last):
            for folder in FOLDERS_OF_IDS:
                shutil.rmtree(self.folder / folder / self.superseded, ignore_errors=True)
        self.superseded = last if last in ids_of_cluster else ""

    def note_start(self, launch: Launch, is_supervised: bool) -> None:
        """Note the id before its process starts, so that no later start can use it."""
        for name in ("state", "data"):
            folder = self.folder / "storage/ids" / launch.node_id / name
            folder.mkdir(parents=True, exist_ok=True)
        self._write(USED_IDS, "\n".join([*self.used_ids(), launch.node_id, ""]))
        self.failures += 1
        self.has_founded = launch.founds
        self.is_supervised = is_supervised
        self._save()

    def note_seat(self) -> None:
        self.has_had_seat = True
        self._save()

    def forget_failures(self) -> None:
        self.failures = 0
        self._save()

    def _save(self) -> None:
        noted = {name: value for name, value in vars(self).items() if name != "folder"}
        self._write(LAUNCHES, json.dumps(noted))

    def _write(self, name: str, text: str) -> None:
        with replacing(self.folder / name, 0o640) as file:
            file.write(text.encode())
