# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Adds the name of this run to the arguments of aether_lock.

Takes over the lock of a dead run on the same controller.
"""

from __future__ import annotations

import os
import socket
import uuid
from typing import Any

from ansible.plugins.action import ActionBase

from ..module_utils.cluster.model import Data
from ..module_utils.host.machine import read_text


class ActionModule(ActionBase):
    def run(self, tmp: Any = None, task_vars: Any = None) -> Data:
        super().run(tmp, task_vars)
        lock = {
            **self._task.args,
            # Tasks run in child processes of ansible-playbook. The run is named after that parent.
            "run": name_of(os.getppid()),
            "owner": "%s@%s" % (os.environ.get("USER", os.getuid()), socket.gethostname()),
            "instead_of": [*(self._task.args.get("instead_of") or [])],
        }
        while True:
            answer: Data = self._execute_module(None, lock, task_vars=task_vars)
            other = answer.get("holder", {}).get("run", "")
            if answer.get("held") or other in lock["instead_of"] or not dead(other):
                return answer
            lock["instead_of"].append(other)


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
    """True if this run has ended. False for runs of other controllers, which are hidden here."""
    where, _slash, process = run.rpartition("/")[0].rpartition("/")
    if where != controller():
        return False
    try:
        os.kill(int(process), 0)
    except ProcessLookupError:
        return True
    except PermissionError:  # it runs, as another user
        return False
    return name_of(int(process)) != run
