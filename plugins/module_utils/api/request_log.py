# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Shows the requests of a task, for -vvv. It never gets a header, a body or a query."""

from __future__ import annotations

import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass

VERBOSITY = 3
LONGEST_PATH = 200  # characters


@dataclass(frozen=True)
class Request:
    member: str
    method: str
    path: str
    outcome: str  # the HTTP status, or why there is none

    def __str__(self) -> str:
        return f"<{self.member}> {self.method} {self.path[:LONGEST_PATH]} {self.outcome}"


class RequestLog:
    """Shows a request when it ends, unless it repeats a read with the same outcome."""

    def __init__(self, show: Callable[[str], None]):
        self._show = show
        self._lock = threading.Lock()
        self._milliseconds: dict[Request, list[int]] = {}

    def add(self, request: Request, seconds: float) -> None:
        milliseconds = round(seconds * 1000)
        with self._lock:
            if request not in self._milliseconds:
                self._show(f"{request} ({milliseconds} ms)")
            if request.method == "GET":
                self._milliseconds.setdefault(request, []).append(milliseconds)

    def show_repetitions(self) -> None:
        with self._lock:
            for request in sorted(self._milliseconds, key=str):
                times = self._milliseconds[request]
                if len(times) > 1:
                    self._show(f"{request} ({len(times)} times, {min(times)} to {max(times)} ms)")


# A task has a process to itself, and asks from several clients and threads.
_open_logs: list[RequestLog] = []


@contextmanager
def showing_requests(show: Callable[[str], None] | None) -> Iterator[None]:
    """Show the requests of this block, and sum up the repeated ones at its end."""
    if show is None:
        yield
        return
    log = RequestLog(show)
    _open_logs.append(log)
    try:
        yield
    finally:
        _open_logs.remove(log)
        log.show_repetitions()


def log_request(request: Request, seconds: float) -> None:
    for log in _open_logs:
        log.add(request, seconds)
