# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Follows how fast the own node's data fills the DHT. cluster/load/growth.py has the forecast."""

from __future__ import annotations

import time
from collections import deque
from contextlib import suppress

from aether.api.client import EndpointTrouble
from aether.cluster.load.growth import MOST_READINGS, READ_EVERY, Growth, Reading, growth_of
from aether.host.jars.node_jar import of_jar
from aether.operations.data.growth_reading import read_growth
from aether.operations.session import Session

from .host import Host


class GrowthWatch:
    def __init__(self, host: Host):
        self._host = host
        self._readings: deque[Reading] = deque(maxlen=MOST_READINGS)
        self._read_at = float("-inf")
        self._run = ""
        self._deletes = False
        self.growth: Growth | None = None

    def follow(self, session: Session) -> None:
        """Add a reading if one is due. The release after rc4 deletes its old blocks."""
        run = self._host.run_of_node()
        if run != self._run:
            release = of_jar(self._host.config.jar)
            self._run = run
            self._deletes = bool(release and release.is_later)
            self._readings.clear()
            self.growth = None
        if self._deletes or time.monotonic() - self._read_at < READ_EVERY:
            return
        self._read_at = time.monotonic()
        with suppress(EndpointTrouble):
            if reading := session.ask(self._host.me, read_growth):
                self._readings.append(reading)
                self.growth = growth_of(list(self._readings))
