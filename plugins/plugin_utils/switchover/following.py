# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Lets a callback follow the steps of a switchover."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ..plain import plain
from ..report.task_results import module_of
from ..run_state import HostResults


class Steps:
    """``stage``: that of the current play. Empty outside of the stages of a switchover."""

    def __init__(self) -> None:
        self.stage = ""
        self._headings: Mapping[str, str] = {}

    def begin_play(self, play: Any) -> None:
        self.stage = HostResults(play.vars).stage

    def end_task(self, task: Any, result: Mapping[str, Any]) -> None:
        if module_of(task) == "_aether_switchover" and "switchover" in result:
            self._headings = plain(result["switchover"]["headings"])

    @property
    def heading(self) -> str:
        """Empty for a play that is no step of the plan, such as one that returns the traffic."""
        return self._headings.get(self.stage, "")
