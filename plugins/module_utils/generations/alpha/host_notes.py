# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The notes of drains on the members' hosts, where any controller finds them.

Each host has one file for each node that was drained. The end of a drain is a note, too: a host
that was away would bring the drain back otherwise.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any

from ...basics.errors import Data

PATIENCE = 20.0  # seconds


class HostNotes:
    """``disks``, ``folder``: see Session. ``running``: the members that answer."""

    def __init__(self, disks: Any, running: Callable[[], Sequence[str]], folder: str | None = None):
        self._disks, self._running = disks, running
        self._written = Path(folder, "drain-noted") if folder else None  # by a task of this run

    def read(self) -> list[Any]:
        """What all hosts have. The others make up for a host with a damaged file."""
        found, nodes = [], self._nodes()
        if self._written and not self._written.exists():
            nodes = [node for node in nodes if node not in self._disks.without_drains]
        for texts in self._disks.ask(nodes, "read_drains", PATIENCE).values.values():
            for text in texts:
                with suppress(ValueError, RecursionError):
                    found.append(json.loads(text))
        return found

    def write(self, note: Data) -> list[bool]:
        """For each host, whether it has the note now."""
        nodes = self._nodes()
        if self._written:
            self._written.touch()
        done = self._disks.ask(nodes, "write_drain", PATIENCE, note=note)
        return [node in done.values for node in nodes]

    def _nodes(self) -> list[str]:
        """Nobody waits for the hosts of other members."""
        return [node for node in self._running() if node in self._disks.folders]
