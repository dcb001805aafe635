# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Remembers what to undo if a drain is interrupted.

An intent is written to disk before the first write, and removed after the last. Each drain has one
file, which only its owner can read. An intent is plain data::

    {"node": "n3", "endpoints": ["http://10.0.0.3:8080", ...], "phase": "draining", "hold": true,
     "restore": {"org.example:cart:1.0.0": {"from": 3, "to": 2}}, "since": "2026-01-31T12:00:00Z",
     "owner": "user@host"}

``phase``: draining or drained. ``restore``: numbers of instances to restore. ``hold``: true if the
node must stay drained. A lock file beside it shows that the drain still runs. The system releases
that lock when the process ends.
"""

from __future__ import annotations

import fcntl
import hashlib
import os
import socket
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any
from urllib.parse import quote

from ...basics.errors import AetherError, Data
from ...basics.times import utc
from ...saving import stored

FORMAT = 1
FORM = {
    "node": str,
    "endpoints": [str],
    "phase": str,
    "restore": {str: {"from": int, "to": int}},
    "since": str,
    "hold": bool,
}
Intent = Data


class Intents:
    """The intents of one cluster, from ``directory`` and from the option ``intents`` (``found``).

    ``endpoints``: URLs of the members. Intents with one of them belong to this cluster, because a
    cluster has no name.
    """

    def __init__(
        self, directory: str | None, endpoints: Sequence[str], found: Sequence[Intent] = ()
    ):
        base = os.environ.get("XDG_STATE_HOME") or "~/.local/state"
        self.directory = os.path.expanduser(directory or base + "/pragmatica.aether")
        self.endpoints = sorted(endpoints)
        try:
            self.found = [stored.check(i, FORM, FORMAT, "option 'intents'") for i in found]
        except ValueError as error:
            text = "The option 'intents' has something that is not the file of a drain: %s."
            raise AetherError("intent", text % error) from None

    def path(self, node: str) -> str:
        """The file of ``node``.

        A new name has a hash of the endpoints, because clusters may have nodes with equal ids.
        """
        sign = hashlib.sha256(" ".join(self.endpoints).encode()).hexdigest()[:8]
        new = os.path.join(self.directory, "drain-%s-%s.json" % (quote(node, safe=""), sign))
        return next((path for path, i in self._files().items() if i["node"] == node), new)

    def all(self) -> list[Intent]:
        """Every intent of this cluster, one per node. Files on this disk count first."""
        intents = [*filter(self._is_ours, self.found), *self._files().values()]
        known = {intent["node"]: intent for intent in intents}
        return [known[node] for node in sorted(known)]

    def get(self, node: str) -> Intent | None:
        return next((intent for intent in self.all() if intent["node"] == node), None)

    def make(self, node: str, restore: Mapping[str, Any], hold: bool) -> Intent:
        return {
            "node": node,
            "endpoints": self.endpoints,
            "phase": "draining",
            "restore": restore,
            "hold": hold,
            "since": utc(),
            "owner": "%s@%s" % (os.environ.get("USER") or os.getuid(), socket.gethostname()),
        }

    def store(self, intent: Intent) -> None:
        """Write the intent to disk, and wait until it is there."""
        with self._usable():
            stored.write(self.path(intent["node"]), dict(intent, format=FORMAT))

    def drop(self, node: str) -> None:
        self.found = [intent for intent in self.found if intent["node"] != node]
        Path(self.path(node)).unlink(missing_ok=True)
        if os.path.isdir(self.directory):
            stored.sync(self.directory)

    @contextmanager
    def locked(self, node: str) -> Iterator[None]:
        """Keep other runs on this machine from draining ``node``."""
        path = self.path(node) + ".lock"
        with self._usable():
            handle = os.open(path, os.O_RDWR | os.O_CREAT, 0o600)
        try:
            if not _is_alone(handle, path):
                text = (
                    "Another run on this machine drains %s now, or puts it back on duty. Wait until"
                    " it has ended."
                )
                raise AetherError("busy", text % node)
            try:
                yield
            finally:
                Path(path).unlink(missing_ok=True)
        finally:
            os.close(handle)

    @contextmanager
    def _usable(self) -> Iterator[None]:
        try:
            os.makedirs(self.directory, mode=0o700, exist_ok=True)
            yield
        except OSError as error:
            text = (
                "No changes were made: %s cannot be written (%s), and an interrupted drain could"
                " not be undone. Set 'intent_path' to another directory."
            )
            raise AetherError("intent", text % (self.directory, error.strerror)) from None

    def _files(self) -> dict[str, Intent]:
        """Path -> intent, of this cluster."""
        found = {}
        for path in sorted(map(str, Path(self.directory).glob("drain-*.json"))):
            try:
                intent = stored.load(path, FORM, FORMAT)
            except (OSError, ValueError) as error:
                text = (
                    "The file %s of an interrupted drain cannot be read (%s). Undo by hand what it"
                    " says, and remove it."
                )
                raise AetherError("intent", text % (path, error)) from None
            if self._is_ours(intent):
                found[path] = intent
        return found

    def _is_ours(self, intent: Intent) -> bool:
        return not set(intent["endpoints"]).isdisjoint(self.endpoints)


def _is_alone(handle: int, path: str) -> bool:
    """Whether the lock was free, and the file still exists: its last owner removes it."""
    try:
        fcntl.flock(handle, fcntl.LOCK_EX | fcntl.LOCK_NB)
        return os.path.samestat(os.fstat(handle), os.stat(path))
    except (BlockingIOError, FileNotFoundError):
        return False
