# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The process of the own member, while it runs."""

from __future__ import annotations

import os
import signal

from aether.cluster.members.launch_rules import Report
from aether.cluster.members.verdict import Verdict
from aether.host.installed.launcher_files import LauncherFiles

from .history import History
from .members import Members


def say(text: str) -> None:
    print(text, flush=True)  # pylint: disable=ansible-bad-function


class Node:
    def __init__(
        self, name: str, process: int, files: LauncherFiles, history: History, members: Members
    ):
        self.name = name
        self.id = history.used_ids()[-1]
        self.files = files
        self.history = history
        self.members = members
        self._process = process

    def reports(self) -> list[Report]:
        return self.members.reports(self.files.members())

    def verdict(self) -> Verdict | None:
        """Ask the own keeper. None if it does not answer."""
        own = [member for member in self.files.members() if member.name == self.name]
        return self.members.verdict(own[-1]) if own else None

    def runs(self) -> bool:
        return os.path.exists(f"/proc/{self._process}")

    def end(self, reason: str) -> None:
        say(reason)
        os.kill(self._process, signal.SIGKILL)
