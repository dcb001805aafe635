# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Refuses ``--start-at-task`` and ``--step`` where they leave out tasks of this collection.

Without the first tasks a play has neither the cluster's lock nor a plan. No task can refuse it,
because Ansible leaves out that task, too.
"""

from __future__ import annotations

import os
from typing import Any

from ansible import context
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import with_code
from ansible_collections.pragmatica.aether.plugins.plugin_utils.report.task_results import (
    TaskResults,
)

PLAYBOOKS = os.path.dirname(os.path.dirname(os.path.realpath(__file__)))
BAD_OPTIONS = 5  # Ansible's own exit code
TEXT = (
    "No changes were made. --start-at-task leaves out the plan and the cluster's lock, which the"
    " other tasks need. Run the same command without it: a stopped playbook resumes by itself."
)
STEP = (
    "No changes were made. With --step, an answer can leave out the cluster's lock or a check that"
    " the next task needs. To see the steps, use --check. To confirm each member, use"
    " -e aether_pause=key."
)


class CallbackModule(TaskResults):
    CALLBACK_NAME = "start_at_task"

    def __init__(self) -> None:
        super().__init__()
        # Another playbook may import plays of this collection, and begin at a task before them.
        self._has_begun = not context.CLIARGS.get("start_at_task")

    def v2_playbook_on_task_start(self, task: Any, is_conditional: bool) -> None:
        self._has_begun = True

    def v2_playbook_on_play_start(self, play: Any) -> None:
        path = os.path.realpath(play.get_path().rpartition(":")[0])
        text = STEP if context.CLIARGS.get("step") else "" if self._has_begun else TEXT
        if text and os.path.dirname(path) == PLAYBOOKS:
            self._display.error(with_code(text, "no_tasks"), wrap_text=False)
            raise SystemExit(BAD_OPTIONS)
