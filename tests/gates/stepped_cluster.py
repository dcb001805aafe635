# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A simulated cluster whose time passes only while somebody waits.

So a wait costs no real time, and a busy machine causes no election and no halt.
"""

from __future__ import annotations

import time

from simrc4.testing import Cluster

STEP = 1.0  # seconds between two turns of the hosts' services
HEAD_START = 600.0  # seconds; the nodes' date must not overtake that of the controller at once


class SteppedCluster(Cluster):
    """``supervise`` is called after each step. ``writes``: the requests that may change it."""

    def __init__(self, supervise):
        self._moment = time.time() - HEAD_START
        self._supervise = supervise
        self.writes = []
        super().__init__(time_factor=1.0)

    def advance(self, seconds):
        end = self._moment + seconds
        while self._moment < end:
            with self._lock:
                self._moment = min(end, self._moment + STEP)
                self._run_to(self._moment)
            self._supervise()
        self._call(self._match_ports())

    def move(self, host):
        """Give a host other ports, which stand for another address."""
        del self._ports[host]

    def _clock(self):
        return self._moment

    def _wait_for_change(self, at_most):
        self.advance(STEP)

    async def _tick(self):
        """Nothing happens between two steps."""

    async def _handle(self, host, application, request):
        if request.method != "GET" and not request.path.endswith("/validate"):
            self.writes.append(f"{request.method} {request.path}")
        return await super()._handle(host, application, request)
