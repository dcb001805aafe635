# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Chooses the saved state that a playbook restores, from the inspections of the hosts."""

from __future__ import annotations

from ..module_utils.basics.errors import AetherError, Data
from ..module_utils.run_operation import failure
from ..plugin_utils.deciding_action import DecidingAction
from ..plugin_utils.hosts.identity_gate import failure_of_inspections
from ..plugin_utils.inventory.cluster import Inventory
from ..plugin_utils.run import state_choice
from ..plugin_utils.run_state import RunState

MOMENTS = {
    "before_full_restart": state_choice.before_full_restart,
    "after_start": state_choice.after_start,
    "on_request": state_choice.on_request,
    "before_backup": state_choice.before_backup,
}


class ActionModule(DecidingAction):
    def decide(self, inventory: Inventory, run: RunState) -> Data:
        choose = MOMENTS[self._task.args["moment"]]
        if choose is state_choice.on_request and (refused := failure_of_inspections(inventory)):
            return refused
        try:
            return choose(state_choice.host_states(inventory), run, inventory.here)
        except AetherError as error:
            return {**failure(error), "failed": True}
