# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Virtual time: one thread runs at a time, and the clock jumps ahead when all of them wait.

So computing takes no time and waiting costs none, however busy the machine is. Another process
cannot share this clock. While a child process lives, waits take their real time.
"""

from __future__ import annotations

import math
import threading
import time
from _thread import allocate_lock
from collections.abc import Callable
from subprocess import Popen

real_sleep = time.sleep
real_time = time.time
READING = 1e-6  # seconds between two readings, so that no two are equal
REAL_STEP = 0.005  # seconds between two polls while the clock waits for another process


class Ended(BaseException):
    """Ends a thread that its test has left behind."""


def never() -> bool:
    return False


class Participant:
    """A thread on the clock, and what it waits for."""

    def __init__(self) -> None:
        self.is_ready: Callable[[], object] = never
        self.before_waiting: list[Callable[[], None]] = []  # each is called once
        self.deadline = 0.0
        self.was_ready = False
        self.must_end = False
        self.has_ended = False
        self.turn = allocate_lock()
        self.turn.acquire()


class Own(threading.local):
    participant: Participant | None = None


class VirtualClock:
    """Only the thread whose turn it is calls these methods, so they need no lock."""

    def __init__(self) -> None:
        self.now = 1e8  # far ahead of the real one, so threads outside see no deadline pass
        self.own = Own()
        self.test: Participant | None = None  # the thread that runs the tests
        self.children: list[Popen] = []
        self._epoch = real_time() - self.now
        self._waiting: list[Participant] = []

    def monotonic(self) -> float:
        self.now += READING
        return self.now

    def time(self) -> float:
        """Keeps up with the real date, which files have, but never jumps while timers run.

        After a jump, an event would look older than it is for the timer that it has started.
        """
        if self._next_deadline() == math.inf and self.own.participant is self.test:
            self._epoch = max(self._epoch, real_time() - self.now)
        return self._epoch + self.monotonic()

    def set_date(self) -> None:
        """Begin a test at the real date. While timers run, the date does not go back."""
        self.test = self.own.participant
        self._epoch = max(self._epoch, real_time() - self.now)
        if self._next_deadline() == math.inf:
            self.now = float(math.ceil(self.now))
            self._epoch = real_time() - self.now

    def wait(self, is_ready: Callable[[], object], timeout: float | None) -> bool:
        """Let the others run until ``is_ready()`` or the timeout, and return whether it is."""
        me = self.own.participant
        if me.must_end:
            raise Ended
        if timeout != 0 and me.before_waiting:
            due, me.before_waiting = me.before_waiting, []
            for function in due:
                function()
        me.is_ready = is_ready
        me.deadline = math.inf if timeout is None else self.now + timeout
        self._waiting.append(me)
        try:
            self.pass_turn()
            me.turn.acquire()
        except BaseException:  # from a signal, as at a test's timeout: it needs its turn to go on
            me.deadline = 0.0
            if not me.turn.acquire(timeout=1) and me in self._waiting:
                self._waiting.remove(me)
            raise
        if me.must_end:
            raise Ended
        return me.was_ready

    def spend(self, seconds: float) -> None:
        """Let time pass as for a piece of work: only threads that are due interrupt it."""
        self.now += seconds
        if self._next_deadline() <= self.now:
            self.wait(never, 0)

    def admit(self) -> Participant:
        """Return the place of a new thread, which is due at once."""
        participant = Participant()
        self._waiting.append(participant)
        return participant

    def end_threads(self) -> None:
        """End all other threads on this clock, and forget the child processes."""
        self.children.clear()
        while self._waiting:
            for participant in self._waiting:
                participant.must_end = True
                participant.deadline = 0.0
            self.wait(never, 0)

    def pass_turn(self) -> None:
        """Wake the thread that has waited longest among those that can continue."""
        while (participant := self._first_ready()) is None:
            deadline = self._next_deadline()
            if self._has_children() or deadline == math.inf:
                deadline = min(deadline, self.now + REAL_STEP)
                real_sleep(deadline - self.now)
                self.now = deadline
            else:
                self.now = deadline
                participant = next(each for each in self._waiting if each.deadline == deadline)
                break
        self._waiting.remove(participant)
        participant.turn.release()

    def _first_ready(self) -> Participant | None:
        for participant in self._waiting:
            participant.was_ready = bool(participant.is_ready())
            if participant.was_ready or participant.deadline <= self.now:
                return participant
        return None

    def _has_children(self) -> bool:
        """A child that has just ended still counts, so that its last output is read in time."""
        children = self.children
        if children:
            self.children = [child for child in children if child.poll() is None]
        return bool(children)

    def _next_deadline(self) -> float:
        return min([participant.deadline for participant in self._waiting], default=math.inf)
