# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keeps a member's maintenance mark from expiring while its step lasts.

A step has many tasks, and the user's hooks may take any time. So a process beside the tasks does
this. It ends with the run, however that ends, and the mark then expires.
"""

from __future__ import annotations

import os
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from urllib.parse import quote

from ansible.errors import AnsibleError

from ...module_utils.host.machine import read_text
from ...module_utils.host.maintenance import EXPIRES_AFTER

RENEW_EVERY = EXPIRES_AFTER / 4  # seconds
LOOK_EVERY = 0.2  # seconds


class MarkRenewal:
    """``folder``: one on the controller that lasts as long as the run."""

    def __init__(self, folder: str, host: str):
        self._sign = Path(folder, f"renews-mark-{quote(host, safe='')}")

    def start(self, renew: Callable[[], None], run: int) -> None:
        """Call ``renew`` regularly, until ``stop`` or the end of the process ``run``."""
        if self._sign.exists():
            return
        self._sign.touch()
        if os.fork():
            return
        try:
            _release_files()
            # A host that hangs must not keep this process alive.
            threading.Thread(target=_repeat, args=(renew,), daemon=True).start()
            while self._sign.exists() and _is_running(run):
                time.sleep(LOOK_EVERY)
        finally:
            os._exit(0)  # pylint: disable=ansible-bad-function

    def stop(self) -> None:
        self._sign.unlink(missing_ok=True)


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
