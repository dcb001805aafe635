# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Names the steps of a switchover, and sums up one that has failed.

No task can do that: a failure in site, restore_state or deploy ends the run.
"""

from __future__ import annotations

from typing import Any

from ansible import constants as C
from ansible import context
from ansible_collections.pragmatica.aether.plugins.module_utils.api.redaction import Redactor
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.cluster import Inventory
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.known_secrets import (
    known_secrets,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.report.task_results import (
    TaskResults,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.report.terminal import fitted
from ansible_collections.pragmatica.aether.plugins.plugin_utils.switchover.following import Steps
from ansible_collections.pragmatica.aether.plugins.plugin_utils.switchover.journals import (
    exception_lines,
    read_exceptions,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.switchover.running import Run


class CallbackModule(TaskResults):
    CALLBACK_NAME = "switchover_steps"
    _context: Any = None

    def __init__(self) -> None:
        super().__init__()
        self.v2_playbook_on_start(None)

    def set_play_context(self, play_context: Any) -> None:
        self._context = play_context

    def v2_playbook_on_start(self, playbook: Any) -> None:
        self._steps = Steps()
        self._shown_heading = ""
        self._failure: tuple[str, str, Any] | None = None  # stage, host, task

    def v2_playbook_on_play_start(self, play: Any) -> None:
        super().v2_playbook_on_play_start(play)
        self._steps.begin_play(play)

    def v2_playbook_on_task_start(self, task: Any, is_conditional: bool) -> None:
        """The callback progress has these headings in place of the names of plays."""
        has_them = C.DEFAULT_STDOUT_CALLBACK == "pragmatica.aether.progress"
        heading = "" if has_them and not self._display.verbosity else self._steps.heading
        if heading and heading != self._shown_heading:
            self._shown_heading = heading
            self._show(heading)

    def ended(self, task: Any, host: Any, said: Any, has_failed: bool) -> None:
        self._steps.end_task(task, said)
        if has_failed and self._steps.heading:
            self._failure = (self._steps.stage, host.get_name(), task)

    def v2_playbook_on_stats(self, stats: Any) -> None:
        if not self._failure or context.CLIARGS.get("check"):
            return
        stage, host, task = self._failure
        variables, template = self.variables()
        run = Run(variables["hostvars"], host)
        if not run.progress.next_stage:  # the failure was rescued
            return
        inventory = Inventory({**variables, "aether_group": run.group_of(stage)}, template)
        self._show(f"\nThe switchover has failed. {run.title_of(stage)}", C.COLOR_ERROR)
        exceptions = read_exceptions(inventory, run.hosts_of(stage), task, self._context)
        redactor = Redactor(known_secrets(inventory, results=False))
        for line in [*map(redactor.text, exception_lines(exceptions)), *run.advice(inventory)]:
            self._show(fitted(f"  {line}"))

    def _show(self, text: str, color: str | None = None) -> None:
        """On stderr, so that callbacks which print JSON on stdout stay valid."""
        self._display.display(text, color=color, stderr=True)
