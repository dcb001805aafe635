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
from typing import Any
from urllib.parse import quote

from ...basics.errors import Data
from ...host.jar_folder import as_user

PATIENCE = 10.0  # seconds
# $1: the node's data folder. Each file is one line.
READ = 'cat "$1"/drains/*.json 2>/dev/null; :'
WRITE = """\
umask 077; cd "$1" && mkdir -p drains && cd drains || exit 1
cat > ".new.$$" && [ "$(wc -c < ".new.$$")" -eq "$3" ] || { rm -f ".new.$$"; exit 1; }
sync ".new.$$" 2>/dev/null; mv -f ".new.$$" "./$2" && { sync . 2>/dev/null; :; }
"""


class HostNotes:
    """``disks``: see Session. ``running``: the members that answer, so nobody waits for others."""

    def __init__(self, disks: Any, running: Callable[[], Sequence[str]]):
        self._disks, self._running = disks, running

    def read(self) -> list[Any]:
        """What all hosts have. The others make up for a host with a damaged file."""
        found = []
        for code, output in self._run(READ).values():
            for line in output.splitlines() if code == 0 else ():
                with suppress(ValueError, RecursionError):
                    found.append(json.loads(line))
        return found

    def write(self, note: Data) -> list[bool]:
        """For each host, whether it has the note now."""
        data = (json.dumps(note) + "\n").encode()
        done = self._run(WRITE, quote(note["node"], safe="") + ".json", str(len(data)), data=data)
        return [code == 0 for code, _output in done.values()]

    def _run(self, script: str, *words: str, data: bytes = b"") -> dict[str, tuple[int, bytes]]:
        disks = self._disks
        nodes = [node for node in self._running() if node in disks.folders]
        scripts = {
            node: as_user(disks.folders[node].user, script, disks.data_folders[node], *words)
            for node in nodes
        }
        return dict(disks.run(scripts, data, PATIENCE)) if scripts else {}
