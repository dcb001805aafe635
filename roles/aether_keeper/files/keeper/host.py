# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The keeper's own host, its connection to the members, and what the other keepers say."""

from __future__ import annotations

import os
import sys
import time
from contextlib import suppress
from typing import Any

from aether.api.client import EndpointTrouble
from aether.api.connection import secrets_from_environment
from aether.api.endpoints import parse_endpoints
from aether.api.redaction import to_show
from aether.api.untrusted import Cleaner, printable
from aether.archive.declarations import Declaration
from aether.basics.errors import AetherError
from aether.basics.options import with_defaults
from aether.basics.release import refusal
from aether.basics.standby import Standby
from aether.cluster.look import Look
from aether.cluster.members.verdict import Verdict
from aether.host.disk import Disk, OwnDisks
from aether.host.installed.launcher_files import LauncherFiles
from aether.host.installed.processes import last_processes
from aether.host.jars.node_jar import of_jar
from aether.host.notes.locking import is_locked
from aether.host.notes.standby import read_note
from aether.operations.applications.jars import upload_through
from aether.operations.session import Session
from aether.operations.state import state
from aether.saving import saved
from aether.saving.keepers import ask_keepers
from aether.saving.lineage import address_of
from aether.saving.shelf import Shelf
from aether.saving.versions import Keepers, Report

from .check_record import CheckRecord
from .restore_watch import RestoreWatch

# Seconds to wait for the slices. After that, the keeper goes on, and looks again.
SLICES_START = 20.0
# Seconds until a connection is renewed: a certificate in a file may have been replaced.
RENEWAL = 600.0


def log(text: str) -> None:
    """Write one line to the keeper's journal, without its secrets and control characters."""
    line = printable(to_show(text, Cleaner.of_connection(secrets_from_environment())))
    print(line, file=sys.stderr, flush=True)


class Host:
    """``config``: what role aether_keeper has written (plugin_utils/render/program_files.py).

    ``me``: the id of the own node. ``shelf``: the states that are saved here. ``has_trouble``:
    whether something keeps this keeper from saving the state. ``cannot_copy``: whether the last
    copy to another site failed. ``verdict``: on the own member, from a poll that began at
    ``judged_at``. ``thawed_at``: when this host last went on after it had stood still.
    """

    def __init__(self, config: Any):
        self.config = config
        self.me = config.member
        self.shelf = Shelf(config.folder, config.cluster, config.versions, log)
        self.has_trouble = self.cannot_copy = False
        self.checks = CheckRecord(config.folder)
        self.restore_watch = RestoreWatch()
        self.is_halted = False  # no node has answered at the last look
        self.verdict = Verdict()
        self.do_others_serve = False
        self.judged_at = self.thawed_at = float("-inf")
        self._said = ""
        self._session: Session | None = None
        self._opened = float("-inf")

    def say(self, text: str) -> None:
        """Log a sentence, unless it was the last one."""
        if text != self._said:
            log(text)
        self._said = text

    def to_read(self) -> Session:
        """The same session until it is renewed. The client itself refuses to write."""
        if time.monotonic() - self._opened > RENEWAL:
            self.close()
        if self._session is None:
            self._session, self._opened = self.connect(check_mode=True), time.monotonic()
            disk = Disk(self.config.jars, "", self.config.folder)
            self._session.disks = OwnDisks({self.me: disk})  # a saved state gets its JARs there
        return self._session

    def connect(self, check_mode: bool = False) -> Session:
        """A new session, for a ``with`` statement."""
        return Session(self.config.options, check_mode=check_mode, watches=True)

    def close(self) -> None:
        if self._session is not None:
            self._session.client.close()
        self._session = None

    def check_release(self, look: Look) -> None:
        """Raise AetherError if the own node has a release that the collection cannot operate.

        The JAR shows that also while the node is down.
        """
        said = [r.sentence for r in look.reasons if (r.code, r.node) == ("release", self.me)]
        why = refusal("%s has" % self.me, of_jar(self.config.jar)) or "".join(said)
        if why:
            raise AetherError("release", "%s The keeper leaves it alone." % why)

    def standby(self) -> Standby:
        """Read the note of a switchover, which is beside the maintenance mark."""
        return read_note(os.path.dirname(self.config.maintenance))

    def run_of_node(self) -> str:
        """A text that changes with each start of the own node: systemd's id of that start.

        This reads journald's link. ``systemctl`` would need D-Bus, which may refuse a DynamicUser
        (https://github.com/systemd/systemd/issues/22737).
        """
        try:
            return os.readlink(self.config.node_run)
        except OSError:
            return ""

    def other_keepers(self) -> dict[str, Report]:
        """What the keepers on the other hosts say."""
        members = parse_endpoints(self.config.options["endpoints"])
        told = ask_keepers([e for e in members if e.name != self.me], self.config.port)
        return {m: report for m, report in told.items() if report.cluster == self.config.cluster}

    def all_keepers(self, look: Look) -> Keepers:
        """Ask the keepers of the present members what they have saved.

        The configuration still has a member that has left, until its removal ends.
        """
        listed = frozenset[str]().union(*look.peer_lists.values()) if look.quorate else look.listed
        members = tuple(member for member in look.ids if member in listed or member == self.me)
        endpoints = parse_endpoints(self.config.options["endpoints"])
        told = {**self.other_keepers(), self.me: self.shelf.report(self.run_of_node())}
        return Keepers(
            self.me,
            members,
            {member: report for member, report in told.items() if member in members},
            look.leader,
            addresses={str(endpoint.name): address_of(endpoint.url) for endpoint in endpoints},
            needed=look.needed,
        )

    def may_form(self) -> bool:
        """Whether this host lets the launchers form a new cluster. seed.py judges the data."""
        is_stopped = self.standby().is_stopped or self.launcher.is_held()
        if is_stopped or not (self.is_halted and self.config.restore):
            return False
        return self.shelf.copy is not None and not is_locked(self.config.lock)

    @property
    def launcher(self) -> LauncherFiles:
        return LauncherFiles(os.path.dirname(self.config.maintenance))

    def seeded_streams(self) -> list[Declaration]:
        """Return the streams with which the own node has founded its cluster."""
        processes = last_processes(self.config.data)
        origin = processes[-1].origin() if processes else None
        return list(origin.about.declared.streams.values()) if origin else []

    def restore(self, path: str) -> None:
        """Send what the cluster lacks of a saved state, also while a member is starting."""
        options = with_defaults(
            state.ARGUMENT_SPEC,
            path=path,
            keep_newer=True,
            allow_starting=True,
            timeout=SLICES_START,
        )
        with self.connect() as session:
            self._share_jars(session, saved.read(path))
            log(state.run(options, session)["msg"])

    def _share_jars(self, session: Session, copy: saved.Saved) -> None:
        """Upload the JARs if a host lacks this state, and so may lack them on its disk."""
        reports = self.other_keepers().values() if copy.jars else ()
        if all(copy.version.digest in {v.digest for v in r.versions} for r in reports):
            return
        session.look()
        for artifact, path in copy.jars.items():
            with suppress(EndpointTrouble):  # the restore says what is missing
                upload_through(session, self.me, artifact, path)
