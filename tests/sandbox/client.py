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
import random
import threading
import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from dataclasses import dataclass

from balancer import SERVER_HEADER, haproxy

WRITE_TIMEOUT = (
    1.0  # seconds that one member gets; it answers within milliseconds when it can write at all
)
# Without a user agent, a keeper could take repeated requests to /ready for a load balancer.
HEADERS = {"Content-Type": "application/json", "User-Agent": "Python"}
REQUEST_TIMEOUT = 10.0  # seconds
REQUESTS_PER_SECOND = 10
THRESHOLD = {"metric": "real.writes", "warning": 0.5, "critical": 0.9}


@dataclass(frozen=True)
class Answer:
    """What a request got. Without an answer, ``status`` is 0 and ``text`` the kind of error."""

    status: int
    text: str
    server: str = ""

    @property
    def is_success(self) -> bool:
        return 200 <= self.status < 300

    def __str__(self) -> str:
        return f"{self.status} {self.text[:250]}" if self.status else self.text


def send(
    member: str, method: str, path: str, body: str = "", timeout: float = REQUEST_TIMEOUT
) -> Answer:
    """Ask HOST:PORT once, over a new connection."""
    connection = http.client.HTTPConnection(member, timeout=timeout)
    try:
        connection.request(method, path, body or None, HEADERS)
        response = connection.getresponse()
        text = response.read().decode(errors="replace")
        return Answer(response.status, text, response.getheader(SERVER_HEADER, ""))
    except (OSError, http.client.HTTPException) as error:
        return Answer(0, type(error).__name__)
    finally:
        connection.close()


def failure(
    member: str, method: str, path: str, body: str = "", timeout: float = REQUEST_TIMEOUT
) -> str | None:
    """Ask HOST:PORT. Return None for 2xx, else the answer or the kind of error."""
    answer = send(member, method, path, body, timeout)
    return None if answer.is_success else str(answer)


@dataclass(frozen=True)
class Ask:
    """A request to a slice: a POST if it has a body, else a GET.

    The right answer contains ``expect``, whatever its status. Without that, any 2xx is right.
    """

    path: str
    body: str = ""
    expect: str = ""

    def send(self, member: str) -> Answer:
        return send(member, "POST" if self.body else "GET", self.path, self.body)

    def accepts(self, answer: Answer) -> bool:
        return self.expect in answer.text if self.expect else answer.is_success


@dataclass(frozen=True)
class Served:
    """A request that has succeeded."""

    sent: float  # seconds since the client's start
    seconds: float
    answer: Answer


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
    """Requests at a fixed rate through HAProxy, without retries.

    It sends one request, given by ``path`` and ``body``, or each of ``asks`` equally often.
    ``failures``: (seconds since the start, why) of each that failed. ``served``: the others.
    """

    def __init__(
        self,
        members: Sequence[str],
        path: str = "",
        body: str = "",
        asks: Sequence[Ask] = (),
        rate: float = REQUESTS_PER_SECOND,
    ):
        super().__init__(members, 1 / rate)
        self.asks = list(asks) or [Ask(path, body)]
        self.sent = 0
        self._round: list[Ask] = []
        self.failures: list[tuple[float, str]] = []
        self.served: list[Served] = []
        self._stack = ExitStack()

    @property
    def failed(self) -> int:
        return len(self.failures)

    @property
    def elapsed(self) -> float:
        return time.monotonic() - self._began

    def start_balancer(self) -> None:
        self._balancer = self._stack.enter_context(haproxy(self.members))

    def destination(self) -> str:
        """HOST:PORT for the next request."""
        return self._balancer

    def __enter__(self):
        self.start_balancer()
        # A request that hangs must not slow down the others.
        self._workers = self._stack.enter_context(ThreadPoolExecutor(max_workers=400))
        self._began = time.monotonic()
        return super().__enter__()

    def __exit__(self, *unused: object) -> None:
        super().__exit__()
        self._stack.close()

    def once(self) -> None:
        # In a fixed order, the balancer's own turns could keep a route from a member.
        if not self._round:
            self._round = random.sample(self.asks, len(self.asks))
        self.sent += 1
        self._workers.submit(self._request, self._round.pop())

    def _request(self, ask: Ask) -> None:
        began = round(self.elapsed, 3)
        clock = time.strftime("%H:%M:%S")
        answer = ask.send(self.destination())
        if ask.accepts(answer):
            self.served.append(Served(began, self.elapsed - began, answer))
        else:
            self.failures.append((began, f"{clock} {answer.server or '-'} {ask.path} {answer}"))
