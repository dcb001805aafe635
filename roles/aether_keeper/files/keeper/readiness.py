# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The health check for load balancers: should this member get traffic?"""

from __future__ import annotations

import threading
import time

from aether.api.deadlines import within
from aether.basics.errors import AetherError
from aether.basics.waiting import Lasting
from aether.cluster.model import ACTIVE
from aether.host.notes.maintenance import is_marked
from aether.operations.members.step.serving import (
    HANGS,
    QUESTION_TIMEOUT,
    RouteCheck,
    why_not_serving,
)
from aether.operations.session import Session
from aether.saving.versions import Keepers

from .data_watch import DataWatch
from .host import RENEWAL, Host

CACHED_FOR = 0.5  # seconds; many balancers may ask
HANGS_AFTER = 10.0  # seconds; a peak of load slows down all members at once
FROZEN_AFTER = 8.0  # seconds without a tick; the others give a member up after ten
THAWED = "the host has stood still, and the member is not yet compared with the others"
UNJUDGED = "the new process is not yet compared with the others"
RESTORING = "the state is being restored, and not all slices run yet"
LOADING = "the data is being restored, and not all partitions are served yet"


class Readiness:
    """It has a session of its own, because the keeper's loop may wait for minutes."""

    def __init__(self, host: Host):
        self._host, self._lock, self._hanging = host, threading.Lock(), Lasting()
        self._session: Session | None = None
        self._routes = RouteCheck()
        self._data = DataWatch(host)
        self._opened = self._asked = float("-inf")
        self._why = self._run = ""
        self._ticked_at = time.monotonic()

    def tick(self) -> None:
        """Call this at least once a second, so that it notices when the host has stood still."""
        now = time.monotonic()
        if now - self._ticked_at > FROZEN_AFTER:
            self._host.thawed_at = now
        self._ticked_at = now

    def why_not(self) -> str:
        """Empty if the member should get traffic."""
        config = self._host.config
        if not self._host.standby().gets_traffic:
            return "the cluster is in standby"
        if is_marked(config.maintenance, config.node_run):
            return "the member is in maintenance"
        self.tick()
        with self._lock:
            if time.monotonic() - self._asked > CACHED_FOR:
                why = self._ask()
                if self._hanging.has_lasted(why == HANGS, HANGS_AFTER) or why != HANGS:
                    self._why = why
                self._asked = time.monotonic()
            return self._why or self._fault()

    def _fault(self) -> str:
        """A faulty member keeps its traffic if no other one could take it."""
        host = self._host
        if host.thawed_at > host.judged_at:
            return THAWED
        if not host.do_others_serve:
            return ""
        if host.verdict.faults:  # only the codes, because anybody may ask
            return f"the member's answers cannot be trusted ({', '.join(host.verdict.faults)})"
        return "" if host.verdict.answers else UNJUDGED

    def _ask(self) -> str:
        run = self._host.run_of_node()  # after a start, the node may have another scheme or port
        try:
            if not self._session or run != self._run or time.monotonic() - self._opened > RENEWAL:
                previous, self._session = self._session, self._host.connect(check_mode=True)
                self._opened, self._run = time.monotonic(), run
                if previous:
                    previous.client.close()
            why = why_not_serving(self._session, self._host.me, routes=self._routes)
            why = why or (RESTORING if self._awaits_restore(self._session, run) else "")
            return why or (LOADING if self._data.is_loading(self._session, run) else "")
        except AetherError:  # the keeper's own trouble, which its loop reports
            self._opened = float("-inf")
            return "" if run else "the node is not running"

    def _awaits_restore(self, session: Session, run: str) -> bool:
        """Asks nobody once the keeper has seen its saved state in this run of the node."""
        host = self._host
        watch = host.restore_watch
        is_confirmed = host.shelf.confirmed.runs.get(host.me) == run
        if watch.has_ended(run) or (is_confirmed and not watch.is_under_way(run)):
            return False
        # The keepers first: the slices must not be older than their word that nothing is missing.
        with within(QUESTION_TIMEOUT):
            told = {**host.other_keepers(), host.me: host.shelf.report(run)}
        keepers = Keepers(host.me, tuple(told), told)
        with within(2 * QUESTION_TIMEOUT):
            view = session.ask(host.me, session.dialect.read_view)
        if view.answers:
            active = {each.artifact for each in view.instances if each.state == ACTIVE}
            watch.note(keepers, set(view.targets), active, is_complete=bool(keepers.witnesses))
        return watch.holds_traffic(run)
