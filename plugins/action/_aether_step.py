# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Builds the host's step for role aether_roll, and says that it begins."""

from __future__ import annotations

from ansible.errors import AnsibleActionFail
from ansible.utils.display import Display

from ..module_utils.basics.errors import Data, with_code
from ..module_utils.cluster.members.member_step import MemberStep
from ..module_utils.cluster.members.plan import Step
from ..plugin_utils.deciding_action import DecidingAction
from ..plugin_utils.inventory.cluster import Inventory
from ..plugin_utils.inventory.variables import Variables
from ..plugin_utils.report.terminal import fitted
from ..plugin_utils.run.build_step import (
    build_rest_of_step,
    build_step,
    build_step_of_old_host,
)
from ..plugin_utils.run.steps_left import steps_left
from ..plugin_utils.run_state import RunState


class ActionModule(DecidingAction):
    def decide(self, inventory: Inventory, run: RunState) -> Data:
        if self._task.args.get("unfinished"):
            step = self._unfinished_step(run, inventory.here)
        elif run.own.planned_on:
            step = build_step_of_old_host(run, inventory.here)
            self._say(f"Stopping {step.planned.node} on its old host {run.host}")
        else:
            step = self._planned_step(run, inventory.here)
        return {"step": step.as_data() if step else {}}

    def _planned_step(self, run: RunState, variables: Variables) -> MemberStep:
        planned = run.plan.step_of(run.host, int(variables.get("aether_play", 1)))
        if run.own.due and (planned is None or run.steps_left):
            return MemberStep(Step(variables.get("aether_node_id") or run.host, action=""))
        if planned is None:
            message = (
                f"{run.host} has no step. Run role aether_plan first, and take the hosts of this"
                " play from the filter pragmatica.aether.planned. Do not use --start-at-task."
            )
            raise AnsibleActionFail(with_code(message, "bad_input"))
        step = build_step(run, planned, variables)
        is_postponed = "wait" in step.parts and steps_left(run.hostvars, run.host, planned.play)
        if step.shows_number and not is_postponed:
            verb = "maintain" if "reboot" in step.parts else step.hook_action
            self._say(f"Starting step {planned.number} of {planned.count}: {verb} {planned.node}")
        return step

    def _unfinished_step(self, run: RunState, variables: Variables) -> MemberStep | None:
        step = build_rest_of_step(run, variables)
        if step:
            self._say(f"Finishing the step of {step.planned.node} that an earlier run began")
        return step

    def _say(self, line: str) -> None:
        if not self._task.check_mode:
            Display().display(fitted(f"    {line}"), stderr=True)
