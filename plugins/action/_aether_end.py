# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Builds the RunEnd for the play verify."""

from __future__ import annotations

from dataclasses import asdict, replace

from ..module_utils.basics.errors import Data
from ..plugin_utils.deciding_action import DecidingAction
from ..plugin_utils.inventory.cluster import Inventory
from ..plugin_utils.report.closing_notes import STATES_STAY, rollback_lines
from ..plugin_utils.run.run_end import build_run_end
from ..plugin_utils.run.state_choice import NO_LOSS, host_states, left_states, lost_states
from ..plugin_utils.run_state import RunState


class ActionModule(DecidingAction):
    def decide(self, inventory: Inventory, run: RunState) -> Data:
        lost, left = NO_LOSS, {}
        if run.own.status:
            lost = lost_states(host_states(inventory), run, inventory.here)
            left = left_states(host_states(inventory), run, inventory.here)
        run_end = build_run_end(run, inventory.here, lost)
        kept = [STATES_STAY % host for host, is_spare in left.items() if not is_spare]
        lines = [*run_end.closing_lines, *kept, *rollback_lines(run.plan, inventory)]
        return {"run_end": asdict(replace(run_end, closing_lines=lines, left_states=left))}
