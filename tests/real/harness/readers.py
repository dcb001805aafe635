# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads recent entities on each member that passes its health check, all the time."""

from __future__ import annotations

import random
import threading
import time
from contextlib import closing

from .bed import HOSTS
from .data.connection import Connection
from .data.watch import passes_health_check
from .read_back import fault_of_entity
from .row import Row

PAUSE = 1.0  # seconds between two reads on one member
RECENT = 30  # entities
YOUNGEST = 3  # so many are left out; Aether promises no replica's read to be up to date


class Readers:
    def __init__(self, row: Row) -> None:
        self._row = row
        self._finished = threading.Event()
        self._threads = [threading.Thread(target=self._read, args=(host,)) for host in HOSTS]
        self.wrong_at: list[float] = []
        self.read_at: list[float] = []

    def __enter__(self) -> Readers:
        for thread in self._threads:
            thread.start()
        return self

    def __exit__(self, *_error: object) -> None:
        self._finished.set()
        for thread in self._threads:
            thread.join()

    def _read(self, host: str) -> None:
        bed = self._row.bed
        was_ready = True
        with closing(Connection(bed, host)) as connection:
            while not self._finished.wait(PAUSE):
                numbers = sorted(self._row.ledger.numbers("entities"))[-RECENT:-YOUNGEST]
                if not (numbers and host in bed.state.used_hosts):
                    continue
                is_ready = passes_health_check(bed.pool.ip(host))
                if is_ready != was_ready:
                    self._row.note_for_client(f"{host} is {'ready' if is_ready else 'not ready'}")
                    connection.close()  # it may be of the previous process
                was_ready = is_ready
                if is_ready:
                    self._read_one(connection, random.choice(numbers))

    def _read_one(self, connection: Connection, number: int) -> None:
        self.read_at.append(time.time())
        if fault := fault_of_entity(connection, number):
            self.wrong_at.append(time.time())
            self._row.note_for_client(f"WRONG READ {number}: {fault}")
