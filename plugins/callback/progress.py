# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
name: progress
type: stdout
short_description: Shows a change of the cluster as it happens, and little else
version_added: 0.2.0
description:
  - Shows what plays say with C(ansible.builtin.debug) and C(ansible.builtin.assert), and what
    fails. On a terminal the last line names the play, and a task that takes longer than a second,
    with its host. Long lines are broken between words there.
  - Without that line, such as in a pipe, it says every 10 seconds that the run continues.
  - The headings of a switchover are the steps of its plan, each with the side that has the traffic.
  - Everything that Ansible's default output has goes to the log file, if C(log_path) in
    C(ansible.cfg) names one. With C(-v) it goes to the screen instead.
  - Set C(stdout_callback=pragmatica.aether.progress) in C(ansible.cfg) to use it.
requirements:
  - the Python library rich, for the last line on a terminal
extends_documentation_fragment:
  - default_callback
  - result_format_callback
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

import sys
import threading
import time
from collections.abc import Mapping
from textwrap import indent
from typing import Any, TextIO

import yaml
from ansible import constants as C
from ansible import context
from ansible.plugins.callback.default import CallbackModule as Default

from ..plugin_utils.ansible_compat.results import parts_of
from ..plugin_utils.plain import plain
from ..plugin_utils.report.failure_reasons import reason
from ..plugin_utils.report.task_results import module_of, name_of
from ..plugin_utils.report.terminal import fitted
from ..plugin_utils.switchover.following import Steps

try:
    from rich.console import Console
    from rich.live import Live
    from rich.text import Text
except ImportError:
    Live = None  # type: ignore[assignment,misc]


REMIND_AFTER = 10.0  # seconds without output
LOOK_EVERY = 0.5  # seconds
# Modules that print lines while they run.
TELLING = (
    "_aether_step",
    "aether_node",
    "aether_deploy",
    "aether_blueprint",
    "aether_drain",
    "aether_state",
)


def _own_stdout() -> TextIO:
    """Ansible guards ``sys.stdout`` with the lock of its display.

    The thread that renews the last line would wait for that lock, while Ansible holds it and waits
    for that thread.
    """
    return open(sys.stdout.fileno(), "w", encoding="utf-8", errors="replace", closefd=False)


class LogOnly:
    """Ansible's display for the default output, which goes to the log file alone."""

    def __init__(self, display: Any):
        self._display = display

    def __getattr__(self, name: str) -> Any:
        return getattr(self._display, name)

    def display(self, msg: str, *unused: Any, screen_only: bool = False, **more: Any) -> None:
        if not screen_only:
            self._display.display(msg, log_only=True)

    def banner(self, msg: str, *unused: Any, **more: Any) -> None:
        self.display("\n" + msg)


class CallbackModule(Default):
    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "stdout"
    CALLBACK_NAME = "pragmatica.aether.progress"
    # What is written without the display holds names of tasks and hosts, no values.
    ANSIBLE_SUPPORTS_MASKING = True
    _display: Any

    def __init__(self) -> None:
        super().__init__()
        self._screen = self._display
        is_brief = not self._screen.verbosity
        if is_brief:
            self._display = LogOnly(self._screen)
        self._began = self._task_began = self._shown_at = time.monotonic()
        self._is_paused = False
        self._has_ended = threading.Event()
        self._heading = self._shown_heading = self._task = ""
        self._ignored: Any = None  # the last host that may be unreachable
        self._end = "Done"
        self._steps = Steps()
        self._live = None
        if Live is not None and sys.stdout.isatty() and is_brief:
            self._live = Live(
                console=Console(file=_own_stdout(), soft_wrap=True),  # commands stay whole
                get_renderable=self._last_line,
                refresh_per_second=4,
                transient=True,
            )

    def _last_line(self) -> Text:
        """The play, and its task once that takes a while: most end at once, or are skipped."""
        seconds, line = time.monotonic() - self._task_began, "  " + self._heading
        line += ": %s, %.0f s" % (self._task, seconds) if seconds >= 1 else ""
        return Text(line, style="dim", no_wrap=True, overflow="ellipsis")

    def _remind(self) -> None:
        """Say that the run continues, whenever it has been silent for a while."""
        while not self._has_ended.wait(LOOK_EVERY):
            now = time.monotonic()
            if self._task and not self._is_paused and now - self._shown_at >= REMIND_AFTER:
                seconds = now - self._task_began
                task = f" ({self._task}, {seconds:.0f} s)" if seconds >= 1 else ""
                self._show(f"  Still running{task}.")

    def _show(self, text: Any, color: str | None = None) -> None:
        """Lines below the name of the play that they belong to."""
        if self._display is self._screen:
            return  # the default output has them
        if self._heading != self._shown_heading:
            self._screen.display("\n" + self._heading, color=C.COLOR_HIGHLIGHT, screen_only=True)
            self._shown_heading = self._heading
        if isinstance(text, Mapping):
            text = yaml.safe_dump(plain(text), sort_keys=False, allow_unicode=True).splitlines()
        for line in text if isinstance(text, (list, tuple)) else [text]:
            self._screen.display(fitted(indent(str(line), "  ")), color=color, screen_only=True)
            self._shown_at = time.monotonic()

    def v2_playbook_on_start(self, playbook: Any) -> None:
        super().v2_playbook_on_start(playbook)
        if self._live is None:
            threading.Thread(target=self._remind, daemon=True).start()

    def v2_playbook_on_play_start(self, play: Any) -> None:
        super().v2_playbook_on_play_start(play)
        self._steps.begin_play(play)
        self._heading = self._steps.heading or play.get_name().strip()

    def v2_playbook_on_task_start(self, task: Any, is_conditional: bool) -> None:
        super().v2_playbook_on_task_start(task, is_conditional)
        self._task, self._task_began = name_of(task), time.monotonic()
        self._is_paused = module_of(task) == "pause"
        if self._steps.stage or module_of(task) in TELLING:
            self._show([])  # what it waits for belongs below the name of its play
        if self._live:
            # A question of the task pause stands in the last line.
            (self._live.stop if self._is_paused else self._live.start)()

    def v2_runner_on_start(self, host: Any, task: Any) -> None:
        super().v2_runner_on_start(host, task)
        self._task = "%s: %s" % (host.get_name(), name_of(task))

    def v2_on_file_diff(self, result: Any) -> None:
        """Who gives --diff wants to see it."""
        log, self._display = self._display, self._screen
        try:
            super().v2_on_file_diff(result)
        finally:
            self._display = log

    def v2_runner_on_ok(self, result: Any) -> None:
        super().v2_runner_on_ok(result)
        task, _host, said = parts_of(result)
        self._steps.end_task(task, said)
        if not task.loop and (module_of(task) == "debug" or task.args.get("success_msg")):
            self._show(said.get("msg") or [])

    def v2_runner_item_on_ok(self, result: Any) -> None:
        super().v2_runner_item_on_ok(result)
        task, _host, said = parts_of(result)
        if module_of(task) == "debug":
            self._show(said.get("msg") or [])

    def v2_runner_on_failed(self, result: Any, ignore_errors: bool = False) -> None:
        said = parts_of(result)[2]
        why = reason(said)  # the default output removes what the items said
        is_repetition = said.get("failure") == {"kind": "not_switched"}  # of what a step has shown
        super().v2_runner_on_failed(result, ignore_errors)
        if not (ignore_errors or is_repetition):
            self._fail(result, "failed", why)

    def v2_runner_on_unreachable(self, result: Any) -> None:
        super().v2_runner_on_unreachable(result)
        self._ignored = result
        if not parts_of(result)[0].ignore_unreachable:
            self._fail(result, "is unreachable")

    def v2_playbook_on_no_hosts_remaining(self) -> None:
        """Ansible also ends a play when the one host of a task is unreachable that may be."""
        super().v2_playbook_on_no_hosts_remaining()
        self._end = "Stopped"
        if self._ignored:
            self._fail(self._ignored, "is unreachable")

    def _fail(self, result: Any, how: str, why: list[str] | None = None) -> None:
        self._ignored = None
        task, host, said = parts_of(result)
        # Ansible's label also names the host of a delegated task, which is the unreachable one.
        name = self.host_label(result) if said.get("unreachable") else host.get_name()
        self._show("%s %s at '%s':" % (name, how, name_of(task)), C.COLOR_ERROR)
        self._show(why or reason(said), C.COLOR_ERROR)

    def _handle_exception(self, result: Any, use_stderr: bool = False) -> None:
        """Where it was raised is for the log; the sentence is shown by _fail."""
        if result.get("exception"):
            self._display.display(str(result["exception"]))

    def v2_playbook_on_stats(self, stats: Any) -> None:
        self._has_ended.set()
        super().v2_playbook_on_stats(stats)
        if self._live:
            self._live.stop()
        end = "Stopped" if stats.failures or stats.dark else self._end
        check = " Nothing was changed, because of --check." if context.CLIARGS.get("check") else ""
        log = C.DEFAULT_LOG_PATH or "no file. Set log_path in ansible.cfg to keep them"
        text = "\n%s after %.0f s.%s All details are in %s."
        self._screen.display(text % (end, time.monotonic() - self._began, check, log))
