# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keeps traffic from a founder that has started with data, until every partition is served."""

from __future__ import annotations

import time

from aether.basics.waiting import Lasting
from aether.cluster.look import Look
from aether.operations.data.copy_reading import REGISTERS_WITHIN, read_copies
from aether.operations.session import Session

from .host import Host

PAUSE = 2.0  # seconds; the nodes need their processors for the logs
GIVES_UP_AFTER = 120.0  # seconds; one broken partition must not keep the traffic from the others
YOUNG = 600  # seconds of uptime; a keeper that starts later holds nothing back


class DataWatch:
    """It holds traffic back once at most for each run of the own node."""

    def __init__(self, host: Host):
        self._host = host
        self._run = self._ended_in = ""
        self._loading = Lasting()
        self._slices_run = Lasting()
        self._ask_again_at = float("-inf")

    def is_loading(self, session: Session, run: str) -> bool:
        """Ask the owners, which also makes them serve."""
        if run != self._run:
            self._run = run
            self._loading, self._slices_run = Lasting(), Lasting()
        if run == self._ended_in:
            return False
        if time.monotonic() < self._ask_again_at:
            return True
        look = session.look() if self._host.seeded_streams() else None
        own = look and look.view(self._host.me)
        if look and own and (own.uptime or 0) < YOUNG:
            if not own.targets:  # restore_state brings the applications after the data
                return False
            is_overdue = self._loading.has_lasted(True, GIVES_UP_AFTER)
            if self._lacks_data(session, look) and not is_overdue:
                self._ask_again_at = time.monotonic() + PAUSE
                return True
        self._ended_in = run
        return False

    def _lacks_data(self, session: Session, look: Look) -> bool:
        layout = look.layout
        all_run = all(layout.active(each) for each, count in layout.targets.items() if count)
        has_settled = self._slices_run.has_lasted(all_run, REGISTERS_WITHIN)
        copies = read_copies(session, look)
        return bool(copies.findings() or (copies.unused and not has_settled))
