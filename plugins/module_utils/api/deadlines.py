# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How long may an exchange with a member take in total?

The timeouts of sockets start again with each byte, so a member that sends one byte a second could
hold a task for good. Here its connections are cut at the deadline of the thread that waits for it.
"""

from __future__ import annotations

import contextlib
import contextvars
import math
import socket
import threading
import time
from collections.abc import Iterable, Iterator
from dataclasses import dataclass

TICK = 0.1  # seconds


@dataclass
class Deadline:
    """``ends``: by the monotonic clock. ``outer``: the deadline around this one."""

    ends: float
    outer: Deadline | None = None

    def left(self) -> float:
        return self.ends - time.monotonic()

    def check(self) -> None:
        if self.left() <= 0:
            raise TimeoutError("the deadline is over")

    @contextlib.contextmanager
    def cuts(self, sockets: Iterable[socket.socket]) -> Iterator[None]:
        """Shut these sockets down if the block still runs at the deadline, which may move.

        Raises TimeoutError then, and also if it is over before.
        """
        global _watcher
        self.check()
        exchange = object()
        _exchanges[exchange] = self, sockets
        _is_busy.set()
        if not _watcher.is_alive():  # also in a process that Ansible has forked
            watcher = threading.Thread(target=_watch, daemon=True)
            watcher.start()  # before it is shared: another thread could start it, too
            _watcher = watcher
        try:
            yield
        finally:
            del _exchanges[exchange]
        self.check()


_exchanges: dict[object, tuple[Deadline, Iterable[socket.socket]]] = {}
_is_busy = threading.Event()


def _watch() -> None:
    """One thread for all exchanges: to start one takes longer than most of them."""
    while _is_busy.wait():
        time.sleep(TICK)
        _is_busy.clear()
        for deadline, sockets in list(_exchanges.values()):
            _is_busy.set()
            for connection in list(sockets) if deadline.left() <= 0 else ():
                with contextlib.suppress(OSError):
                    connection.shutdown(socket.SHUT_RDWR)


_watcher = threading.Thread(target=_watch)  # never runs: the first exchange replaces it
_current: contextvars.ContextVar[Deadline | None]
_current = contextvars.ContextVar("deadline", default=None)


@contextlib.contextmanager
def within(seconds: float) -> Iterator[Deadline]:
    """What this thread exchanges inside ends after so many seconds, or at an outer deadline."""
    outer = _current.get()
    ends = time.monotonic() + seconds
    deadline = Deadline(min(ends, outer.ends) if outer else ends, outer)
    token = _current.set(deadline)
    try:
        yield deadline
    finally:
        _current.reset(token)


@contextlib.contextmanager
def not_counted() -> Iterator[None]:
    """Move all deadlines around this block by its time, for which no member is to blame."""
    around, deadline, begun = [], _current.get(), time.monotonic()
    while deadline:
        around.append((deadline, deadline.ends))
        deadline = deadline.outer
    try:
        yield
    finally:
        for deadline, ends in around:  # threads that share one wait at the same time
            deadline.ends = max(deadline.ends, ends + time.monotonic() - begun)


def time_left() -> float:
    """Return the seconds until the deadline around this call. Without one, they are infinite."""
    deadline = _current.get()
    return deadline.left() if deadline else math.inf


def leave(seconds: float) -> None:
    """Move the deadline around this call, so that at least so much time is left."""
    deadline = _current.get()
    if deadline:
        deadline.ends = max(deadline.ends, time.monotonic() + seconds)
