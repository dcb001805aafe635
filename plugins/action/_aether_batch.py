# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Builds the Batch for the roles aether_plan and aether_roll, or refuses the user's play."""

from __future__ import annotations

from dataclasses import asdict

from ..module_utils.basics.errors import Data
from ..plugin_utils.deciding_action import DecidingAction
from ..plugin_utils.inventory.cluster import Inventory
from ..plugin_utils.run.batch import APPLY, build_batch, compared, decided_early
from ..plugin_utils.run.play_refusals import (
    wrong_hosts,
    wrong_plan,
    wrong_play,
    wrong_start,
    wrong_step,
)
from ..plugin_utils.run_state import RunState

OPTIONS = {
    "rolls": {"type": "bool", "default": False},
    "check": {"choices": ["play", "hosts", "plan", "step", "end"], "required": True},
}


class ActionModule(DecidingAction):
    def decide(self, inventory: Inventory, run: RunState) -> Data:
        options = self.validate_argument_spec(OPTIONS)[1]
        batch = build_batch(inventory, options["rolls"])
        refusal = ""
        if options["check"] == "hosts":
            batch = compared(batch, inventory)
        elif options["check"] == "plan":
            refusal = wrong_plan(batch, inventory)
        elif options["check"] == "step":
            refusal = wrong_step(batch, inventory)
        elif options["check"] == "play" and options["rolls"]:
            refusal = wrong_start(inventory) or wrong_play(batch, inventory)
            if not refusal:
                batch = decided_early(batch, inventory)
            if batch.needs_nothing:
                refusal = wrong_step(batch, inventory)
        elif options["check"] == "play" and batch.is_serial:
            refusal = wrong_play(batch, inventory)
        elif options["check"] == "play" and batch.requested == APPLY:
            refusal = wrong_hosts(batch, inventory)
        return {"failed": True, "msg": refusal} if refusal else asdict(batch)
