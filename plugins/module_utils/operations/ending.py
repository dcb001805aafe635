# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A task ends with its run, however that ends.

Ansible tells its workers of SIGINT and SIGTERM only, and tells modules on a host nothing. So each
watches for itself. What would leave a member stopped is finished first.
"""

from __future__ import annotations

import os
import select
import signal
import subprocess
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from glob import glob
from types import SimpleNamespace

from ..host.system.machine import read_text

STDOUT = 1
SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP, signal.SIGQUIT)
LOOK_EVERY = 0.05  # seconds
GRACE = 180.0  # seconds for a stop, a new leader and a start

_unfinished = threading.RLock()  # held while the process must not end
# No Event: the handler of a second signal would wait for the lock that the first one holds.
_run = SimpleNamespace(has_ended=False)


@contextmanager
def finished_first() -> Iterator[None]:
    """If the run or its time ends during this block, the task ends right after it."""
    # Programs inherit the mask, so Ctrl-C in a terminal does not reach ssh either.
    former = signal.pthread_sigmask(signal.SIG_BLOCK, SIGNALS)
    is_outermost = not set(SIGNALS) <= set(former)
    with _unfinished, _task_timeout_deferred():
        if is_outermost and _run.has_ended:
            _end()
        try:
            yield
        finally:
            signal.pthread_sigmask(signal.SIG_SETMASK, former)
            if is_outermost and _run.has_ended:
                _end()


@contextmanager
def _task_timeout_deferred() -> Iterator[None]:
    """Let Ansible's keyword ``timeout``, an alarm clock, ring after the block unless that hangs."""
    _move_alarm(GRACE)
    try:
        yield
    finally:
        _move_alarm(-GRACE)


def _move_alarm(seconds: float) -> None:
    left, _interval = signal.getitimer(signal.ITIMER_REAL)
    if left:
        signal.setitimer(signal.ITIMER_REAL, max(left + seconds, LOOK_EVERY))


def end_with_parent(parent: int) -> None:
    """In a worker of Ansible: end when the process ``parent`` has gone, or a signal was noted."""

    def watch() -> None:
        while os.getppid() == parent and not _run.has_ended:
            time.sleep(LOOK_EVERY)
        _end()

    threading.Thread(target=watch, daemon=True).start()


def end_on_signals() -> None:
    """Leave signals to the watcher of ``end_with_parent``. Those that are ignored stay so."""

    def note(_number: int, _frame: object) -> None:
        _run.has_ended = True

    for number in SIGNALS:
        if signal.getsignal(number) != signal.SIG_IGN:
            signal.signal(number, note)


def end_with_reader() -> None:
    """In a module on a host: end when nobody reads its output, as the connection is closed."""
    output = select.poll()
    output.register(STDOUT, 0)  # errors and hang-ups are always reported

    def watch() -> None:
        if output.poll()[0][1] & (select.POLLERR | select.POLLHUP):
            _end()

    threading.Thread(target=watch, daemon=True).start()


def _end() -> None:
    """End this process, and the programs that it has started: ssh would keep a module alive."""
    _run.has_ended = True
    with _unfinished:
        for process in _descendants(os.getpid()):
            with suppress(OSError):
                os.kill(process, signal.SIGTERM)
        os._exit(1)  # pylint: disable=ansible-bad-function


def _descendants(process: int) -> list[int]:
    children: dict[int, list[int]] = {}
    for child, parent in _parents():
        children.setdefault(parent, []).append(child)
    found = list(children.get(process, ()))
    for child in found:
        found.extend(children.get(child, ()))
    return found


def _parents() -> Iterator[tuple[int, int]]:
    """(process, its parent) of all. macOS has no /proc, and a container may have no ps."""
    paths = glob("/proc/[0-9]*/stat")
    for path in paths:
        fields = read_text(path).rpartition(")")[2].split()
        if fields:
            yield int(path.split("/")[2]), int(fields[1])
    if not paths:
        with suppress(OSError, ValueError):
            words = ["ps", "-A", "-o", "pid=", "-o", "ppid="]
            # pylint: disable-next=ansible-bad-function
            for line in subprocess.run(words, capture_output=True, check=False).stdout.splitlines():
                process, parent = map(int, line.split())
                yield process, parent
