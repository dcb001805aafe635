# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which run of ansible-playbook is this, and is another one over?

A run is over when its process has gone, and none of its tasks changes the cluster any more.
"""

from __future__ import annotations

import fcntl
import hashlib
import multiprocessing
import os
import socket
import tempfile
import uuid
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from functools import cache
from pathlib import Path

from ...module_utils.basics.waiting import wait_until
from ...module_utils.host.system.machine import read_text
from ...module_utils.operations.ending import end_on_signals, end_with_parent

# Seconds. A task may have to wait for another leader, and for the start of a member.
LAST_TASK_ENDS_WITHIN = 120.0
# For the files that show tasks at work. Not TMPDIR, which may differ between users and runs.
SIGNS = "/tmp" if os.access("/tmp", os.W_OK) else tempfile.gettempdir()


def controller() -> str:
    """A name for this machine or container: host name, boot of the kernel, process name space.

    Containers may share host name and hardware address, but do not see each other's processes.
    """
    try:
        with open("/proc/sys/kernel/random/boot_id", encoding="ascii") as file:
            where = "%s-%d" % (file.read()[:8], os.stat("/proc/self/ns/pid").st_ino)
    except OSError:  # no Linux
        where = "%012x" % uuid.getnode()
    return "%s/%s" % (socket.gethostname(), where)


def name_of(pid: int) -> str:
    """The name of the run with this process id, with its start time, as ids are used again."""
    return "%s/%d/%s" % (controller(), pid, started(pid))


def started(pid: int) -> str:
    """The start time of a process, in the system's own unit. Empty if it has ended."""
    status = read_text("/proc/%d/stat" % pid)
    return status.rpartition(")")[2].split()[19] if status else ""


def dead(run: str) -> bool:
    """True if this run is over. False for runs of other controllers, which are hidden here."""
    where, _slash, process = run.rpartition("/")[0].rpartition("/")
    if where != controller():
        return False
    try:
        os.kill(int(process), 0)
    except ProcessLookupError:
        return tasks_have_ended(run)
    except PermissionError:  # it runs, as another user
        return False
    return name_of(int(process)) != run and tasks_have_ended(run)


@contextmanager
def part_of_run() -> Iterator[None]:
    """Let the task of this worker end with its run, and show until then that it is at work.

    The sign is a locked file. The system releases the lock with the process, however that ends.
    """
    parent = multiprocessing.parent_process()
    with ExitStack() as stack:
        if parent is not None and parent.pid is not None:
            with suppress(OSError):  # a full disk must not keep a play from repairing a cluster
                prefix = _sign_of(name_of(parent.pid))
                sign = stack.enter_context(tempfile.NamedTemporaryFile(prefix=prefix, dir=SIGNS))
                fcntl.flock(sign, fcntl.LOCK_EX)
                os.fchmod(sign.fileno(), 0o644)  # the next run may be another user's
            _end_with(parent.pid)
        yield


@cache  # once, also for a task with a loop
def _end_with(parent: int) -> None:
    end_with_parent(parent)
    end_on_signals()


def has_tasks(run: str) -> bool:
    """Whether a task of this run is at work on this controller. Removes signs of killed ones."""
    for path in Path(SIGNS).glob(_sign_of(run) + "*"):
        try:
            with open(os.open(path, os.O_RDONLY | os.O_NONBLOCK | os.O_NOFOLLOW), "rb") as sign:
                fcntl.flock(sign, fcntl.LOCK_SH | fcntl.LOCK_NB)
                path.unlink()
        except BlockingIOError:
            return True
        except OSError:  # it has just ended, or is another user's
            continue
    return False


def tasks_have_ended(run: str) -> bool:
    """Wait for the last task of a run that has ended."""
    return wait_until(lambda: (not has_tasks(run), ""), LAST_TASK_ENDS_WITHIN).met


def _sign_of(run: str) -> str:
    return "pragmatica.aether-%s-" % hashlib.sha256(run.encode()).hexdigest()[:16]
