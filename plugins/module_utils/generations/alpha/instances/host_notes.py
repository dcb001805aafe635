# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The notes of drains on the members' hosts, where any controller finds them.

Each host has one file for each node that was drained. The end of a drain is a note, too: a host
that was away would bring the drain back otherwise.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any
from urllib.parse import quote

from ....basics.errors import Data
from ....basics.files import read_json
from ....operations.disks import Disks
from ....saving import stored

PATIENCE = 20.0  # seconds


class HostNotes:
    """``disks``, ``folder``: see Session. ``running``: the members that answer."""

    def __init__(
        self, disks: Disks, running: Callable[[], Sequence[str]], folder: str | None = None
    ):
        self._disks, self._running = disks, running
        # What the tasks of this run have written since it inspected the hosts.
        name = f"drains-{quote(disks.cluster, safe='')}.json"
        self._record = Path(folder, name) if folder else None

    def read(self) -> list[Any]:
        """What all hosts have. The others make up for a host with a damaged file."""
        inspected = self._disks.drain_notes if self._record else {}
        unknown = [node for node in self._nodes() if node not in inspected]
        asked = self._disks.ask(unknown, "read_drains", PATIENCE).values
        found = list(self._recorded().values())
        for texts in (*inspected.values(), *asked.values()):
            found.extend(stored.parse_each(texts))
        return found

    def write(self, note: Data, is_for_own_host: bool = False) -> list[bool]:
        """For each host that was asked, whether it has the note now.

        ``is_for_own_host``: the others get it only if the host of its node does not.
        """
        nodes = self._nodes()
        if is_for_own_host and note["node"] in nodes and all(self._write(note, [note["node"]])):
            return [True]
        return self._write(note, nodes)

    def _write(self, note: Data, nodes: Sequence[str]) -> list[bool]:
        done = self._disks.ask(nodes, "write_drain", PATIENCE, note=note).values
        if done and self._record:
            stored.write(self._record, {**self._recorded(), note["node"]: note})
        return [node in done for node in nodes]

    def _recorded(self) -> Data:
        return read_json(str(self._record)) if self._record else {}

    def _nodes(self) -> list[str]:
        """Nobody waits for the hosts of other members."""
        return [node for node in self._running() if node in self._disks.folders]
