# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The keeper's own host, its connection to the members, and what the other keepers say."""

from __future__ import annotations

import os
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from typing import Any

from aether.api.client import EndpointTrouble
from aether.api.endpoints import parse_endpoints
from aether.basics.errors import AetherError
from aether.basics.options import with_defaults
from aether.basics.release import refusal
from aether.basics.standby import Standby
from aether.basics.waiting import wait_for
from aether.cluster.look import Look
from aether.generations.session import Session as AnySession
from aether.generations.upkeep import Upkeeps
from aether.host.disk import Disk, OwnDisks
from aether.host.installed.booting import is_locked
from aether.host.installed.launcher_files import LauncherFiles
from aether.host.jars.node_jar import of_jar
from aether.host.notes.standby import read_note
from aether.operations.applications.jars import upload_through
from aether.operations.session import Session
from aether.operations.state import state
from aether.operations.state.upkeep import RENEWAL, Upkeep, log
from aether.saving import saved
from aether.saving.keepers import ask_for_balancers, ask_keepers
from aether.saving.lineage import address_of
from aether.saving.saved_data import saved_data_names
from aether.saving.shelf import Shelf
from aether.saving.versions import Keepers, Report
from aether.saving.wanted_counts import lowered_slices

from .check_record import CheckRecord
from .restore_watch import RestoreWatch

# Seconds to wait for the slices. After that, the keeper goes on, and looks again.
SLICES_START = 20.0
# Seconds for the load balancers to notice a failing health check, and for open requests to end.
# Together less than a turn of own_node.py, after which another keeper restarts its node.
LEAVES_WITHIN = 35.0
OPEN_REQUESTS = 2.0


class Host:
    """``config``: what role aether_keeper has written (plugin_utils/render/program_files.py).

    ``me``: the id of the own node. ``shelf``: the states that are saved here. ``ignored``: a member
    that is not asked for a while. ``has_trouble``: whether something keeps this keeper from saving
    the state. ``cannot_copy``: whether the last copy to another site failed. ``restarts``:
    whether the keeper has to end now, so that its service restarts the node. ``generation``:
    of the node's JAR.
    """

    def __init__(self, config: Any):
        self.config, self.me = config, config.member
        self.shelf = Shelf(config.folder, config.cluster, config.versions, log)
        self.has_trouble = self.cannot_copy = self.restarts = False
        self.checks = CheckRecord(config.folder)
        self.restore_watch = RestoreWatch()
        self.is_halted = False  # no node has answered at the last look
        self.is_leaving = False  # the health check fails, because the node is about to restart
        self._upkeeps = Upkeeps(self)
        self._upkeep: Upkeep | None = None
        self.ignored = self.generation = self._said = ""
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
            self.ignore("")
        if self._session is None:
            self._session, self._opened = self.connect(check_mode=True), time.monotonic()
            disk = Disk(self.config.jars, "", self.config.folder)
            self._session.disks = OwnDisks({self.me: disk})  # a saved state gets its JARs there
        return self._session

    def connect(self, check_mode: bool = False) -> Session:
        """A new session, for a ``with`` statement."""
        options = self.config.options
        known = [e for e in options["endpoints"] if not e.startswith("%s=" % self.ignored)]
        return AnySession({**options, "endpoints": known}, check_mode=check_mode, watches=True)

    def ignore(self, member: str) -> None:
        """Go on without this member. With an empty text, all are asked again."""
        self.close()
        self.ignored = member

    def close(self) -> None:
        if self._session is not None:
            self._session.client.close()
        self._session = None

    def upkeep_for(self, session: Session, look: Look) -> Upkeep:
        """Raises AetherError if the own node has a release that the collection cannot operate.

        The JAR shows that also while the node is down, and the keeper might start it.
        """
        said = [r.sentence for r in look.reasons if (r.code, r.node) == ("release", self.me)]
        own = of_jar(self.config.jar)
        self.generation = own.generation if own else ""
        why = refusal("%s has" % self.me, own) or "".join(said)
        if why:
            raise AetherError("release", "%s The keeper leaves it alone." % why)
        self._upkeep = self._upkeeps.of(session.dialect, own)
        return self._upkeep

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

    def lowered_slices(self) -> frozenset[str]:
        """Name the slices whose counts a drain has lowered, by its notes on this host."""
        try:
            return lowered_slices(Disk("", "", "", data=self.config.data).read_drains())
        except OSError:  # earlier collection versions hide the notes from the keeper
            return frozenset()

    def why_wait(self, look: Look) -> str:
        """Why the keeper must not change the cluster now, else empty."""
        is_changed = is_locked(self.config.lock)
        forming = self._upkeep.still_forming(look) if self._upkeep else ""
        return forming or ("A playbook changes the cluster." if is_changed else "")

    def may_form(self) -> bool:
        """Whether the launchers may form a new cluster without a person, as far as this host knows.

        That loses entities, streams and durable topics, so the saved applications must have none.
        """
        files = LauncherFiles(os.path.dirname(self.config.maintenance))
        is_wanted = self.config.restore and not (self.standby().is_stopped or files.is_held())
        if not (self.is_halted and is_wanted) or is_locked(self.config.lock):
            return False
        state = self.shelf.copy
        return state is not None and not saved_data_names(state)

    def may_change(self, look: Look) -> bool:
        """Whether the keeper may restart its node or apply something now."""
        return self.config.restore and not self.why_wait(look)

    @contextmanager
    def out_of_balancer(self) -> Iterator[None]:
        """Take the member out of the load balancers. It returns unless the block restarts it."""
        self.is_leaving = True
        try:
            if self._may_get_traffic():
                log(f"{self.me} leaves the load balancer.")
                wait_for(lambda: not self._may_get_traffic(), LEAVES_WITHIN)
                time.sleep(OPEN_REQUESTS)
            yield
        finally:
            self.is_leaving = self.restarts

    def _may_get_traffic(self) -> bool:
        return any(each.is_checking and not each.has_taken_out for each in self.checks.balancers())

    def is_a_member_returning(self) -> bool:
        """Whether a member is ready again, and a load balancer does not use it yet."""
        members = parse_endpoints(self.config.options["endpoints"])
        records = ask_for_balancers([e for e in members if e.name != self.me], self.config.port)
        balancers = [balancer for each in records.values() for balancer in each.values()]
        return any(balancer.is_passing and not balancer.sends_traffic() for balancer in balancers)

    def restore(self, path: str) -> None:
        """Send what the cluster lacks of a saved state.

        A node may be starting: still_forming has waited long enough.
        """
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
