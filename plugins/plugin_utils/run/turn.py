# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The cluster's turn: only one task on this controller changes a member at a time.

A cluster has no name, so a task locks one byte of a file for each member's URL. The system
releases these locks with the process, however that ends, and no child inherits them.
"""

from __future__ import annotations

import fcntl
import hashlib
import os
import signal
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from functools import cache
from pathlib import Path

from ansible import constants as C

from ...module_utils.api.endpoints import Endpoint
from ...module_utils.basics.errors import AetherError
from ...module_utils.basics.waiting import wait_for

LONGEST_TURN = 3600.0  # seconds for each member; only a suspended or hung task needs more
WORKERS_START_WITHIN = 2.0  # seconds


class Turn:
    """``group`` tells clusters apart that have the same addresses in different networks."""

    def __init__(self, group: str, endpoints: Iterable[Endpoint], say: Callable[[str], None]):
        # All tasks lock in the same order, so no two wait for each other.
        self._places = sorted(f"{group} {endpoint.url}" for endpoint in endpoints)
        self._say = say

    @contextmanager
    def held(self, member: str) -> Iterator[None]:
        try:
            self.take(member)
            yield
        finally:
            release()

    def take(self, member: str) -> None:
        """Wait for the turn, and keep it. Raises AetherError (``busy``)."""
        release()  # an earlier item of a loop may have kept one
        sign = self._sign_of(member)
        is_announced = False

        def is_taken() -> bool:
            nonlocal is_announced
            if all(map(_try_lock, self._places)):
                return True
            _try_lock(sign)
            if not is_announced:
                self._say(f"{member or 'This task'} waits: another task is changing the cluster.")
                is_announced = True
            return False

        self._wait(is_taken)
        _unlock(sign)

    def let_pass(self, members: Iterable[str]) -> None:
        """Give the turn to the tasks that wait for it with these members, and take it again."""
        signs = [self._sign_of(member) for member in members]
        release()
        with _task_timeout_paused():
            time.sleep(WORKERS_START_WITHIN)
        self._wait(lambda: all(map(_is_free, signs)))
        self._wait(lambda: all(map(_try_lock, self._places)))

    def _sign_of(self, member: str) -> str:
        """Name the lock which shows that a task waits with this member."""
        return f"{self._places[0]} {member}"

    def _wait(self, condition: Callable[[], bool]) -> None:
        seconds = LONGEST_TURN * len(self._places)
        with _task_timeout_paused():
            if not wait_for(condition, seconds):
                message = (
                    f"No changes were made. For {seconds:.0f} s, other tasks on this controller"
                    " have been changing the cluster. End the run that hangs, and try again."
                )
                raise AetherError("busy", message)


def release() -> None:
    """Release all that this process holds."""
    fcntl.lockf(_lock_file(), fcntl.LOCK_UN)


@contextmanager
def _task_timeout_paused() -> Iterator[None]:
    """Stop the alarm clock with which Ansible enforces the keyword ``timeout``."""
    timer = signal.setitimer(signal.ITIMER_REAL, 0)
    try:
        yield
    finally:
        signal.setitimer(signal.ITIMER_REAL, *timer)


@cache
def _lock_file() -> int:
    """Open the file that a user's runs share: a task of a killed run still finishes its restart."""
    run_folder = Path(C.DEFAULT_LOCAL_TMP)
    name = f"pragmatica.aether-turns-{os.getuid()}"
    flags = os.O_RDWR | os.O_CREAT | os.O_NOFOLLOW
    try:
        return os.open(run_folder.parent / name, flags, 0o600)
    except OSError:  # in a shared folder, another user may have taken the name
        return os.open(run_folder / name, flags, 0o600)


def _try_lock(name: str) -> bool:
    lock_file = _lock_file()
    try:
        fcntl.lockf(lock_file, fcntl.LOCK_EX | fcntl.LOCK_NB, 1, _offset(name))
    except (BlockingIOError, PermissionError):
        return False
    return True


def _unlock(name: str) -> None:
    fcntl.lockf(_lock_file(), fcntl.LOCK_UN, 1, _offset(name))


def _is_free(name: str) -> bool:
    is_free = _try_lock(name)
    _unlock(name)
    return is_free


def _offset(name: str) -> int:
    return int.from_bytes(hashlib.sha256(name.encode()).digest()[:6], "big")
