# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Writes a report of each run that changes members, if ``aether_report_dir`` is set.

Ansible loads callbacks from this folder whenever a playbook beside it runs, so nobody has to
enable it. It keeps the report up to date during the run: what interrupts Ansible may not let it
write anything at the end.
"""

from __future__ import annotations

import atexit
import os
import socket
import sys
import time
from typing import Any

from ansible import context
from ansible.release import __version__
from ansible_collections.pragmatica.aether.plugins.module_utils.api.redaction import Redactor
from ansible_collections.pragmatica.aether.plugins.plugin_utils.ansible_compat.results import (
    parts_of,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.cluster import Inventory
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.known_secrets import (
    known_secrets,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.plain import plain
from ansible_collections.pragmatica.aether.plugins.plugin_utils.report import change_report
from ansible_collections.pragmatica.aether.plugins.plugin_utils.report.failure_reasons import reason
from ansible_collections.pragmatica.aether.plugins.plugin_utils.report.shown_command import (
    shown_command,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.report.task_results import (
    CHANGES_A_MEMBER,
    TaskResults,
    module_of,
    name_of,
)

PAUSE = 3.0  # seconds between two writes without news


class CallbackModule(TaskResults):
    CALLBACK_NAME = "change_report"
    _pause_ends = 0.0

    def __init__(self) -> None:
        super().__init__()
        self._wanted: dict[str, str] = {}
        self.v2_playbook_on_start(None)
        atexit.register(self._interrupted, os.getpid())

    def v2_playbook_on_start(self, playbook: Any) -> None:
        """One command may run several playbooks, each with a report of its own."""
        user = os.environ.get("SUDO_USER") or os.environ.get("USER") or os.getuid()
        user = "%s@%s" % (user, socket.gethostname())
        versions = {"ansible-core": __version__}
        self._report = change_report.Report(user=user, versions=versions)
        self._path = ""

    def v2_playbook_on_play_start(self, play: Any) -> None:
        super().v2_playbook_on_play_start(play)
        self._report.play = "" if play.serial else play.get_name().strip()

    def v2_runner_on_start(self, host: Any, task: Any) -> None:
        if not task.run_once:  # such a task is no work of its host
            self._report.begin(host.get_name(), module_of(task))
        self._write(module_of(task) == CHANGES_A_MEMBER)

    def v2_runner_on_skipped(self, result: Any) -> None:
        self._report.skip(parts_of(result)[1].get_name())

    def ended(self, task: Any, host: Any, said: Any, has_failed: bool) -> None:
        module = module_of(task)
        if module == "_aether_inventory_check":
            self._wanted = plain(said.get("report")) or (self._wanted if self._path else {})
        # Ansible warns when some of the other values are read.
        known = {name: plain(said[name]) for name in change_report.READ if name in said}
        problem = reason(said) if has_failed else ()
        self._report.end(host.get_name(), name_of(task), module, known, problem)
        self._write(has_failed or module == CHANGES_A_MEMBER)

    def v2_playbook_on_stats(self, stats: Any) -> None:
        self._finish()

    def _interrupted(self, process: int) -> None:
        if os.getpid() == process and self._path:
            self._finish("interrupted")

    def _finish(self, outcome: str = "") -> None:
        self._report.finish(outcome)
        self._write()
        if self._path:
            text = "\nThe report of this run: %s.html" % self._path
            self._display.display(text, stderr=True)
        self._path = ""

    def _write(self, is_news: bool = True) -> None:
        data = self._report.data
        is_wanted = self._wanted and data["change"] and not context.CLIARGS.get("check")
        now = time.monotonic()
        if not is_wanted or now < self._pause_ends and not is_news:
            return
        self._pause_ends = now + PAUSE
        if not self._path:
            folder, data["cluster"] = self._wanted["folder"], self._wanted["cluster"]
            self._path = change_report.path_of(folder, data["cluster"], data["change"])
            self._redactor = Redactor(known_secrets(Inventory(*self.variables()), results=False))
            extra_vars = context.CLIARGS.get("extra_vars") or ()
            self._command = shown_command(sys.argv, extra_vars, self._redactor)
        shown = {**self._redactor.document(data), "command": self._command}
        try:
            change_report.write(self._path, shown)
        except OSError as error:
            self._display.warning("The report %s cannot be written: %s" % (self._path, error))
