# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The standard library's clocks and blocking calls, on the virtual clock.

A call that is missing here, such as reading from a pipe, stops the clock and all other threads
until it returns.
"""

from __future__ import annotations

import concurrent.futures.thread
import functools
import math
import os
import queue
import select
import selectors
import socket
import ssl
import threading
import time
from _thread import allocate_lock
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from subprocess import Popen, TimeoutExpired
from types import SimpleNamespace

import pytest
from virtual_clock import Ended, Participant, VirtualClock, never

CLOCK = VirtualClock()
real_poll = select.poll
GRID = 0.005  # seconds; an event loop handles the timers of one such step together
FOREVER = 10**6  # seconds
REPLACEMENTS: list[tuple[object, str, object]] = []


@contextmanager
def virtual_time() -> Iterator[VirtualClock]:
    """Put this thread on the clock, and all threads that it starts."""
    with pytest.MonkeyPatch.context() as patch, _acting_as(Participant()):
        for owner, name, replacement in REPLACEMENTS:
            patch.setattr(owner, name, replacement)
        CLOCK.set_date()
        yield CLOCK


@contextmanager
def _acting_as(participant: Participant | None) -> Iterator[None]:
    previous = CLOCK.own.participant
    CLOCK.own.participant = participant
    try:
        yield
    finally:
        CLOCK.own.participant = previous


def replaces(owner: object, *names: str) -> Callable:
    """Register a function that threads on the clock call instead, with the real one first."""

    def either(real: Callable, virtual: Callable) -> Callable:
        @functools.wraps(real)
        def call(*arguments, **options):
            if CLOCK.own.participant is None:
                return real(*arguments, **options)
            return virtual(real, *arguments, **options)

        return call

    def register(virtual: Callable) -> Callable:
        REPLACEMENTS.extend((owner, name, either(getattr(owner, name), virtual)) for name in names)
        return virtual

    return register


os.register_at_fork(after_in_child=lambda: setattr(CLOCK.own, "participant", None))

# --- time ---


@replaces(time, "monotonic")
def _monotonic(_real):
    return CLOCK.monotonic()


@replaces(time, "time")
def _time(_real):
    return CLOCK.time()


@replaces(time, "time_ns")
def _time_ns(_real):
    return int(CLOCK.time() * 10**9)


@replaces(time, "sleep")
def _sleep(real, seconds):
    if seconds < 0:
        real(seconds)  # raises
    CLOCK.wait(never, seconds)


# --- threads ---


class Lock:
    """Events, conditions, queues and futures all wait on such a lock."""

    def __init__(self) -> None:
        self._real = allocate_lock()
        self.release = self._real.release
        self.locked = self._real.locked
        self._at_fork_reinit = self._real._at_fork_reinit

    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        if self._real.acquire(False):
            return True
        if not blocking or CLOCK.own.participant is None:
            return self._real.acquire(blocking, timeout)
        CLOCK.wait(lambda: not self.locked(), None if timeout < 0 else timeout)
        return self._real.acquire(timeout < 0)

    __enter__ = acquire

    def __exit__(self, *unused: object) -> None:
        self.release()


REPLACEMENTS += [
    (threading, "Lock", Lock),
    (threading, "_allocate_lock", Lock),
    (concurrent.futures.thread, "_global_shutdown_lock", Lock()),  # held while a worker starts
    (queue, "SimpleQueue", queue._PySimpleQueue),
]


@replaces(threading.Thread, "start")
def _start(real, thread):
    run = thread.run

    def run_in_turn():
        participant.turn.acquire()
        try:
            with _acting_as(participant), suppress(Ended):
                run()
        finally:
            del thread.run
            participant.has_ended = True
            CLOCK.pass_turn()

    participant = thread.participant = CLOCK.admit()
    thread.run = run_in_turn
    with _acting_as(None):
        real(thread)
    CLOCK.wait(never, 0)


@replaces(threading.Thread, "join")
def _join(real, thread, timeout=None):
    participant = getattr(thread, "participant", None)
    if participant is None:
        real(thread, timeout)
    elif participant.has_ended or CLOCK.wait(lambda: participant.has_ended, timeout):
        real(thread)


@replaces(threading.Thread, "is_alive")
def _is_alive(real, thread):
    return not thread.participant.has_ended if hasattr(thread, "participant") else real(thread)


class ThreadsOnDemand(concurrent.futures.thread.ThreadPoolExecutor):
    """The caller does a job when it asks for its result. If one has to wait, the others start.

    Most answers come at once, and threads would be much of their cost.
    """

    def __init__(self, max_workers):
        super().__init__(max_workers)
        self._unstarted = []
        self._futures = {}

    def submit(self, *call):
        if CLOCK.own.participant is None:
            return super().submit(*call)
        job = functools.partial(*call)
        self._unstarted.append(job)
        return SimpleNamespace(result=functools.partial(self._result_of, job))

    def shutdown(self, wait=True):
        self._start_threads()  # after an error, the other jobs still run
        super().shutdown(wait)

    def _result_of(self, job):
        if job in self._futures:
            return self._futures[job].result()
        self._unstarted.remove(job)
        CLOCK.own.participant.before_waiting.append(self._start_threads)
        return job()

    def _start_threads(self):
        while self._unstarted:
            job = self._unstarted.pop(0)
            self._futures[job] = super().submit(job)


# --- sockets ---


def _wait_for_socket(connection: socket.socket, event: int) -> None:
    """Return when a call will not block. Raises TimeoutError after the socket's timeout."""
    timeout = connection.gettimeout()
    if timeout == 0 or connection.fileno() < 0:
        return
    events = real_poll()
    events.register(connection, event)
    if not events.poll(0) and not CLOCK.wait(lambda: events.poll(0), timeout):
        raise TimeoutError("timed out")


@replaces(socket.socket, "recv", "recv_into", "recvfrom", "accept")
def _receive(real, connection, *arguments, **options):
    _wait_for_socket(connection, select.POLLIN)
    return real(connection, *arguments, **options)


@replaces(socket.socket, "send")
def _send(real, connection, data, flags=0):
    with suppress(OSError):  # else the kernel holds small writes back, by the real clock
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    _wait_for_socket(connection, select.POLLOUT)
    return real(connection, data, flags | socket.MSG_DONTWAIT)


@replaces(socket.socket, "sendall")
def _sendall(_real, connection, data, flags=0):
    rest = memoryview(data).cast("B")
    while rest:
        rest = rest[connection.send(rest, flags) :]


@replaces(ssl.SSLSocket, "do_handshake", "read", "send")
def _exchange_tls(real, connection, *arguments, **options):
    timeout = connection.gettimeout()
    if timeout == 0 or connection.fileno() < 0:
        return real(connection, *arguments, **options)
    with suppress(OSError):
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    while True:
        connection.settimeout(0)
        try:
            result = real(connection, *arguments, **options)
            if result != 0 or real.__name__ != "send" or not arguments[0]:
                return result
            event = select.POLLOUT
        except ssl.SSLWantReadError:
            event = select.POLLIN
        except ssl.SSLWantWriteError:
            event = select.POLLOUT
        finally:
            connection.settimeout(timeout)
        _wait_for_socket(connection, event)


class Poll:
    """What ``select.poll()`` returns."""

    def __init__(self) -> None:
        self._real = real_poll()
        self.register = self._real.register

    def poll(self, milliseconds: float | None = None) -> list[tuple[int, int]]:
        if milliseconds == 0 or CLOCK.own.participant is None:
            return self._real.poll(milliseconds)
        CLOCK.wait(lambda: self._real.poll(0), milliseconds and milliseconds / 1000)
        return self._real.poll(0)


REPLACEMENTS.append((select, "poll", Poll))


@replaces(select, "select")
def _select(real, readers, writers, others, timeout=None):
    CLOCK.wait(lambda: any(real(readers, writers, others, 0)), timeout)
    return real(readers, writers, others, 0)


@replaces(selectors.PollSelector, "select")
@replaces(selectors.DefaultSelector, "select")
def _select_events(real, selector, timeout=None):
    if timeout is not None:
        if timeout <= 0:
            return real(selector, 0)
        timeout = math.ceil((CLOCK.now + timeout) / GRID) * GRID - CLOCK.now
    return real(selector, 0) if CLOCK.wait(lambda: real(selector, 0), timeout) else []


# --- child processes ---


@replaces(Popen, "__init__")
def _spawn(real, child, *arguments, **options):
    real(child, *arguments, **options)
    CLOCK.children.append(child)


@replaces(Popen, "wait")
def _wait_for_child(real, child, timeout=None):
    if child.poll() is None and not CLOCK.wait(lambda: child.poll() is not None, timeout):
        raise TimeoutExpired(child.args, timeout)
    return real(child)


@replaces(Popen, "communicate")
def _communicate(real, child, input=None, timeout=None):
    """Without a timeout, it would read a single pipe without a selector."""
    return real(child, input, FOREVER if timeout is None else timeout)
