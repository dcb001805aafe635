# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Appends a JSON line for each result of a task to a file, which task_times.py reads."""

from __future__ import annotations

import json
import os
import time
from typing import Any

from ansible.plugins.callback import CallbackBase

DOCUMENTATION = """
    name: task_seconds
    type: aggregate
    short_description: Seconds of every task, for the benchmarks
    description: Writes JSON lines to the file that TASK_SECONDS names.
"""


class CallbackModule(CallbackBase):
    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "aggregate"
    CALLBACK_NAME = "task_seconds"
    CALLBACK_NEEDS_ENABLED = False  # so that callbacks_enabled of ansible.cfg still counts

    def v2_playbook_on_task_start(self, task: Any, is_conditional: bool) -> None:
        self._task = {"name": task.name or task.action, "started": time.monotonic()}

    def v2_playbook_on_handler_task_start(self, task: Any) -> None:
        self.v2_playbook_on_task_start(task, False)

    def v2_runner_on_ok(self, result: Any) -> None:
        self._write(skipped=False)

    def v2_runner_on_failed(self, result: Any, ignore_errors: bool = False) -> None:
        self._write(skipped=False)

    def v2_runner_on_skipped(self, result: Any) -> None:
        self._write(skipped=True)

    def _write(self, skipped: bool) -> None:
        line = json.dumps({**self._task, "ended": time.monotonic(), "skipped": skipped})
        with open(os.environ["TASK_SECONDS"], "a", encoding="utf-8") as file:
            print(line, file=file)
