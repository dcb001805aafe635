# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Shows a host that this run lives, by touching a file there: the lock, or the maintenance mark.

The user's tasks may take any time, and no callback may be loaded. So a process beside the tasks
does this. It ends with the run, however that ends, and the keeper then ignores the file.
"""

from __future__ import annotations

import hashlib
import os
import signal
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from pathlib import Path

from ansible import constants as C
from ansible.errors import AnsibleError

from ...module_utils.host.notes.maintenance import EXPIRES_AFTER
from ...module_utils.host.system.machine import read_text
from ..ansible_compat.remote_host import RemoteHost

RENEW_EVERY = EXPIRES_AFTER / 4  # seconds
LOOK_EVERY = 0.2  # seconds


class Heartbeat:
    """That of one file on one host. A run may have any number of them."""

    def __init__(self, host: RemoteHost, path: str):
        name = hashlib.sha256(f"{host.name}:{path}".encode()).hexdigest()
        self._sign = Path(C.DEFAULT_LOCAL_TMP, f"heartbeat-{name}")  # each run has its own folder
        self._touch = partial(host.touch_existing, path)

    def start(self, containing: str = "") -> bool:
        """Touch the file until ``stop`` or the end of the run. False if that has begun earlier.

        It forks, so call it before the task connects. ``containing``: text that the file must have.
        """
        try:
            self._sign.touch(exist_ok=False)
        except FileExistsError:
            return False
        run = os.getppid()
        if not os.fork():
            self._beat(partial(self._touch, containing), run)
        return True

    def stop(self) -> None:
        self._sign.unlink(missing_ok=True)

    def _beat(self, renew: Callable[[], None], run: int) -> None:
        try:
            signal.signal(signal.SIGTERM, signal.SIG_DFL)  # the task's handler needs its threads
            _release_files()
            # A host that hangs must not keep this process alive.
            threading.Thread(target=_repeat, args=(renew,), daemon=True).start()
            while self._sign.exists() and _is_running(run):
                time.sleep(LOOK_EVERY)
        finally:
            os._exit(0)  # pylint: disable=ansible-bad-function


def _repeat(renew: Callable[[], None]) -> None:
    while True:
        time.sleep(RENEW_EVERY)
        with suppress(AnsibleError, OSError):  # the host may be rebooting
            renew()


def _release_files() -> None:
    """Let go of the task's pipes and locks. Their numbers stay taken, as objects still use them."""
    nowhere = os.open(os.devnull, os.O_RDWR)
    for number in map(int, os.listdir("/dev/fd")):
        os.dup2(nowhere, number)


def _is_running(process: int) -> bool:
    try:
        os.kill(process, 0)
    except OSError:
        return False
    is_zombie = read_text(f"/proc/{process}/stat").rpartition(")")[2].startswith(" Z")
    return not is_zombie
