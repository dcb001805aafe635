# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Clients of the cluster, which count what their users would notice.

This shares no code with the collection, because it judges the collection.
"""

from __future__ import annotations

import http.client
import random
import threading
import time
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

from balancer import SERVER_HEADER

# Without a user agent, a keeper could take repeated requests to /ready for a load balancer.
HEADERS = {"Content-Type": "application/json", "User-Agent": "Python"}
REQUEST_TIMEOUT = 10.0  # seconds
REQUESTS_PER_SECOND = 10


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


class Requests:
    """Sends GETs at a fixed rate and without retries, while a ``with`` block runs.

    ``destination`` returns HOST:PORT for the next request. ``failures`` has a line for each.
    """

    def __init__(self, destination: Callable[[], str], paths: Sequence[str]):
        self.sent = 0
        self.failures: list[str] = []
        self._destination = destination
        self._paths = list(paths)
        self._choice = random.Random(1)
        self._end = threading.Event()
        self._thread = threading.Thread(target=self._repeat, daemon=True)

    def __enter__(self) -> Requests:
        self._thread.start()
        return self

    def __exit__(self, *unused: object) -> None:
        self._end.set()
        self._thread.join()

    def _repeat(self) -> None:
        # A request that hangs must not slow down the others.
        with ThreadPoolExecutor(max_workers=400) as workers:
            due = time.monotonic()
            while not self._end.wait(max(0.0, due - time.monotonic())):
                self.sent += 1
                # In a fixed order, the balancer's own turns could keep a route from a member.
                workers.submit(self._request, self._destination(), self._choice.choice(self._paths))
                due = max(due + 1 / REQUESTS_PER_SECOND, time.monotonic())

    def _request(self, destination: str, path: str) -> None:
        clock = time.strftime("%H:%M:%S")
        answer = send(destination, "GET", path)
        if not answer.is_success:
            self.failures.append(f"{clock} {answer.server or '-'} {path} {answer}")
