# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tells callbacks what tasks have returned, in one way on each ansible-core."""

from __future__ import annotations

from typing import Any

from ansible.plugins.callback import CallbackBase

from ..ansible_compat.results import parts_of
from ..ansible_compat.variables import variables_in_play

BUILDS_A_STEP = "_aether_step"
# Modules that start or stop nodes and keepers.
CHANGES_A_MEMBER = "aether_node"
CHANGING = (CHANGES_A_MEMBER, "_aether_service", "_aether_keeper")


class TaskResults(CallbackBase):
    """Knows the play, and calls ``ended`` after each task."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "notification"
    # What they write has no secrets.
    ANSIBLE_SUPPORTS_MASKING = True
    _play: Any = None

    def ended(self, task: Any, host: Any, said: Any, has_failed: bool) -> None:
        """For those who want to know it."""

    def v2_playbook_on_play_start(self, play: Any) -> None:
        self._play = play

    def v2_runner_on_ok(self, result: Any) -> None:
        self.ended(*parts_of(result), has_failed=False)

    def v2_runner_on_failed(self, result: Any, ignore_errors: bool = False) -> None:
        self.ended(*parts_of(result), has_failed=not ignore_errors)

    def v2_runner_on_unreachable(self, result: Any) -> None:
        task, host, said = parts_of(result)
        self.ended(task, host, said, has_failed=not task.ignore_unreachable)

    def variables(self, **of: Any) -> tuple[dict[str, Any], Any]:
        """(the variables of the play, what renders their values). ``of``: host=HOST."""
        variables = variables_in_play(self._play, **of)
        return variables.data, variables.templar.template


def module_of(task: Any) -> str:
    return str(task.action.rpartition(".")[2])


def name_of(task: Any) -> str:
    """Without the role that it comes from."""
    return str(task.get_name().rpartition(" : ")[2])
