# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A client without retries: ten stateless requests a second, and a write of each kind in turn."""

from __future__ import annotations

import itertools
import threading
import time
from pathlib import Path

from . import proxy
from .applications import KINDS, send
from .bed import Bed
from .deliveries import Deliveries
from .ledger import Ledger

RATE = 10
# Writes leave keys in Aether's DHT, and each key makes its repair every 30 s costlier. With one
# write of each kind a second, that halts five nodes on two cores within half an hour.
WRITE_EVERY = 4.0  # seconds
# The third of each round in which a kind is written.
THIRDS = {"entities": 0, "records": 1, "messages": 2}


class Traffic:
    """Sends while its block runs, to the applications that were deployed at its start."""

    def __init__(
        self, bed: Bed, ledger: Ledger, failures: Path, write_every: float, failed_at: list[float]
    ) -> None:
        self._round = round(write_every * RATE)  # ticks
        self._failed_at = failed_at
        self._address = proxy.address(bed)
        self._ledger = ledger
        self._failures = failures
        self._deliveries = Deliveries(bed, ledger)
        self._outcomes: dict[str, list[bool]] = {KINDS[name]: [] for name in bed.state.applications}
        self._finished = threading.Event()
        self._ticker = threading.Thread(target=self._tick, daemon=True)

    def __enter__(self) -> Traffic:
        self._ticker.start()
        return self

    def __exit__(self, *_error: object) -> None:
        self._finished.set()
        self._ticker.join()

    def counts(self) -> dict[str, dict[str, int]]:
        return {
            kind: {"failed": outcomes.count(False), "total": len(outcomes)}
            for kind, outcomes in self._outcomes.items()
        }

    def _tick(self) -> None:
        began = time.monotonic()
        senders: list[threading.Thread] = []
        number = 0
        for tick in itertools.count():
            if self._finished.wait(max(0, began + tick / RATE - time.monotonic())):
                break
            if tick % self._round == 0:
                number = self._ledger.new_number()
            senders = [sender for sender in senders if sender.is_alive()]
            for kind in self._outcomes:
                if kind == "requests" or THIRDS[kind] * self._round // 3 == tick % self._round:
                    senders.append(threading.Thread(target=self._send, args=(kind, number)))
                    senders[-1].start()
        for sender in senders:
            sender.join()

    def _send(self, kind: str, number: int) -> None:
        moment = time.time()
        sent_at = time.strftime("%T")
        is_acknowledged, answer = send(self._address, kind, number)
        self._outcomes[kind].append(is_acknowledged)
        if not is_acknowledged:
            self._failed_at += [moment] if kind != "requests" else []
            with open(self._failures, "a") as file:
                file.write(f"{sent_at} {kind} {number}: {answer}\n")
        elif kind != "requests":
            self._ledger.add(kind, [number])
            if kind == "messages":
                self._deliveries.look_for(number)
