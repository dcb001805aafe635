# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Remembers what to undo if a drain is interrupted.

An intent is written before the first write, and ends after the last. It lies on the members' hosts
(host_notes.py), and in a file here, which only its owner can read. An intent is plain data::

    {"node": "n3", "endpoints": ["http://10.0.0.3:8080", ...], "phase": "draining", "hold": true,
     "restore": {"org.example:cart:1.0.0": {"from": 3, "to": 2}}, "since": "2026-01-31T12:00:00Z",
     "owner": "user@host"}

``phase``: draining or drained. ``restore``: numbers of instances to restore, maybe with
the ``minimum``. ``hold``: true if the node must stay drained.

A lock file beside it shows that the drain still runs. The system releases
that lock when the process ends. Of the copies of an intent, the one that was ``written`` last
counts (milliseconds since 1970). A file without that counts from ``since``.
"""

from __future__ import annotations

import fcntl
import hashlib
import os
import socket
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from functools import cached_property
from pathlib import Path
from typing import Any
from urllib.parse import quote

from ....basics.errors import AetherError, Data
from ....basics.files import sync
from ....basics.times import seconds_of, utc
from ....operations.session import Session
from ....saving import stored
from .host_notes import HostNotes

FORMAT = 1
FORM = {
    "node": str,
    "endpoints": [str],
    "phase": str,
    "restore": {str: {"from": int, "to": int}},
    "since": str,
    "hold": bool,
}
ON_HOSTS, ENDED = {"node": str, "phase": str, "written": int}, "ended"
Intent = Data


class Intents:
    """The intents of one cluster, from ``directory`` and from the option ``intents`` (``found``).

    ``endpoints``: URLs of the members. Intents with one of them belong to this cluster, because a
    cluster has no name. ``hosts``: None for a task that does not reach them.
    """

    def __init__(
        self,
        directory: str | None,
        endpoints: Sequence[str],
        found: Sequence[Intent] = (),
        hosts: HostNotes | None = None,
    ):
        self._hosts = hosts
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
        """Every intent of this cluster, one per node. A file counts before ``found``."""
        intents = [*filter(self._is_ours, self.found), *self._files().values()]
        known = {intent["node"]: intent for intent in intents}
        for node, note in self._on_hosts.items():
            if node not in known or _written(known[node]) < note["written"]:
                known[node] = note
        return [known[node] for node in sorted(known) if known[node]["phase"] != ENDED]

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

    def store(self, intent: Intent) -> bool:
        """Write it, and wait until it is on the disks. Returns whether the hosts have it."""
        note = self._stamped(intent) if self._hosts else dict(intent, format=FORMAT)
        is_on_hosts = self._tell_hosts(note)
        try:
            with self._usable():
                stored.write(self.path(intent["node"]), note)
        except AetherError:
            if not is_on_hosts:
                raise
        return is_on_hosts

    def drop(self, node: str) -> None:
        """Raises AetherError if the hosts would keep it: the next run would undo the drain."""
        is_open = self._on_hosts.get(node, {}).get("phase", ENDED) != ENDED
        # Hosts that did not answer before may have it, too.
        may_be_open = is_open or "written" in (self.get(node) or {})
        is_told = may_be_open and self._tell_hosts(self._stamped({"node": node, "phase": ENDED}))
        if is_open and not is_told:
            text = (
                "The end of the drain of %s cannot be noted on the hosts. Check ssh and their"
                " disks, and run this again."
            )
            raise AetherError("intent", text % node)
        self.found = [intent for intent in self.found if intent["node"] != node]
        if os.path.isfile(self.path(node)):
            os.unlink(self.path(node))
            sync(self.directory)

    def remove_ended(self) -> None:
        """Remove the files of drains that another controller has ended."""
        going_on = {intent["node"] for intent in self.all()}
        for path, intent in self._files().items():
            if intent["node"] not in going_on:
                with suppress(OSError):
                    os.unlink(path)

    @cached_property
    def _on_hosts(self) -> dict[str, Intent]:
        """Node -> its newest note, also if it has ended."""
        notes = []
        for note in self._hosts.read() if self._hosts else ():
            with suppress(ValueError):
                stored.check(note, ON_HOSTS, FORMAT, "The note of a drain on the hosts")
                notes += [note] if note["phase"] == ENDED or stored.fits(note, FORM) else []
        return {note["node"]: note for note in sorted(notes, key=_written)}

    def _stamped(self, note: Intent) -> Intent:
        """It is newer than all before, also if another controller's clock is ahead."""
        before = self._on_hosts.get(note["node"], {}).get("written", 0)
        return dict(note, format=FORMAT, written=max(int(time.time() * 1000), before + 1))

    def _tell_hosts(self, note: Intent) -> bool:
        """Whether most of them have it. Even one that has it counts for later runs."""
        before = self._on_hosts.get(note["node"], {})
        # The end of a drain that these hosts did not show may be due on any of them.
        is_unseen_end = note["phase"] == ENDED and before.get("phase", ENDED) == ENDED
        is_for_own_host = not (is_unseen_end or _outlasts_host(note) or _outlasts_host(before))
        answers = self._hosts.write(note, is_for_own_host) if self._hosts else []
        if any(answers):
            self._on_hosts[note["node"]] = note
        return 2 * sum(answers) > len(answers)

    @contextmanager
    def locked(self, node: str) -> Iterator[None]:
        """Keep other runs on this machine from draining ``node``."""
        path = self.path(node) + ".lock"
        try:
            with self._usable():
                handle = os.open(path, os.O_RDWR | os.O_CREAT, 0o600)
        except AetherError:
            if not self._hosts:
                raise
            handle = None  # a container may have no folder to write to
        if handle is None:
            yield
            return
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
                " not be undone. Make that directory writable."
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


def intents_of(session: Session, path: str | None, found: Sequence[Data]) -> Intents:
    urls = [endpoint.url for endpoint in session.endpoints]
    if session.disks is None:
        return Intents(path, urls, found, None)
    hosts = HostNotes(session.disks, lambda: [v.id for v in session.last.answering], session.folder)
    return Intents(path, urls, found, hosts)


def _outlasts_host(note: Intent) -> bool:
    """A note that only puts its node back on duty means nothing once that node's host is lost."""
    return bool(note.get("restore") or note.get("hold"))


def _written(intent: Intent) -> int:
    if stored.fits(intent, {"written": int}):
        return int(intent["written"])
    try:
        return seconds_of(intent["since"]) * 1000
    except ValueError:
        return 0


def _is_alone(handle: int, path: str) -> bool:
    """Whether the lock was free, and the file still exists: its last owner removes it."""
    try:
        fcntl.flock(handle, fcntl.LOCK_EX | fcntl.LOCK_NB)
        return os.path.samestat(os.fstat(handle), os.stat(path))
    except (BlockingIOError, FileNotFoundError):
        return False
