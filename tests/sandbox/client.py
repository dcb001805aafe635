# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Clients of the cluster, which count what their users would notice.

This shares no code with the collection, because it judges the collection.
"""

from __future__ import annotations

import http.client
import itertools
import json
import threading
import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

from balancer import haproxy

WRITE_TIMEOUT = (
    1.0  # seconds that one member gets; it answers within milliseconds when it can write at all
)
REQUEST_TIMEOUT = 10.0  # seconds
REQUESTS_PER_SECOND = 10
THRESHOLD = {"metric": "real.writes", "warning": 0.5, "critical": 0.9}


def failure(
    member: str, method: str, path: str, body: str = "", timeout: float = REQUEST_TIMEOUT
) -> str | None:
    """Ask HOST:PORT over a new connection. None for 2xx, else the answer or the kind of error."""
    connection = http.client.HTTPConnection(member, timeout=timeout)
    try:
        connection.request(method, path, body or None, {"Content-Type": "application/json"})
        answer = connection.getresponse()
        text = answer.read().decode(errors="replace")
        return None if 200 <= answer.status < 300 else "%d %s" % (answer.status, text[:250])
    except (OSError, http.client.HTTPException) as error:
        return type(error).__name__
    finally:
        connection.close()


class Repeated:
    """Calls ``once()`` every ``every`` seconds in the background while a ``with`` block runs."""

    def __init__(self, members: Sequence[str], every: float):
        self.members, self.every = list(members), every
        self._end = threading.Event()
        self._thread = threading.Thread(target=self._repeat, daemon=True)

    def __enter__(self):
        self._thread.start()
        return self

    def __exit__(self, *unused: object) -> None:
        self._end.set()
        self._thread.join()

    def _repeat(self) -> None:
        due = time.monotonic()
        while not self._end.wait(max(0.0, due - time.monotonic())):
            self.once()
            due = max(due + self.every, time.monotonic())

    def once(self) -> None:
        raise NotImplementedError


class Writes(Repeated):
    """Small writes, to the members in turn. ``longest_gap``: seconds between two successes."""

    def __init__(self, members: Sequence[str], every: float):
        super().__init__(members, every)
        self.longest_gap = 0.0
        self._last_success = time.monotonic()
        self._turns = itertools.cycle(self.members)

    def __exit__(self, *unused: object) -> None:
        super().__exit__()
        self._note_gap()

    def once(self) -> None:
        for member in itertools.islice(self._turns, len(self.members)):
            if (
                failure(member, "POST", "/api/thresholds", json.dumps(THRESHOLD), WRITE_TIMEOUT)
                is None
            ):
                self._note_gap()
                self._last_success = time.monotonic()
                return

    def _note_gap(self) -> None:
        self.longest_gap = max(self.longest_gap, time.monotonic() - self._last_success)


class Requests(Repeated):
    """Requests at a fixed rate through HAProxy, without retries. With a ``body`` they are POSTs.

    ``failures``: (seconds since the start, why) of each that failed.
    """

    def __init__(self, members: Sequence[str], path: str, body: str = ""):
        super().__init__(members, 1 / REQUESTS_PER_SECOND)
        self.path, self.body, self.sent = path, body, 0
        self.failures: list[tuple[float, str]] = []
        self._stack = ExitStack()

    @property
    def failed(self) -> int:
        return len(self.failures)

    def __enter__(self):
        self._balancer = self._stack.enter_context(haproxy(self.members))
        # A request that hangs must not slow down the others.
        self._workers = self._stack.enter_context(ThreadPoolExecutor(max_workers=120))
        self._began = time.monotonic()
        return super().__enter__()

    def __exit__(self, *unused: object) -> None:
        super().__exit__()
        self._stack.close()

    def once(self) -> None:
        self.sent += 1
        self._workers.submit(self._request)

    def _request(self) -> None:
        began, clock = round(time.monotonic() - self._began, 2), time.strftime("%H:%M:%S")
        reason = failure(self._balancer, "POST" if self.body else "GET", self.path, self.body)
        if reason:
            self.failures.append((began, "%s %s" % (clock, reason)))
