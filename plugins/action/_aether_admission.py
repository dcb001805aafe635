# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Visits the hosts whose admission adapter or list of members differs from the plan."""

from __future__ import annotations

from ..module_utils.basics.errors import Data
from ..plugin_utils.deciding_action import DecidingAction
from ..plugin_utils.hosts import admission
from ..plugin_utils.hosts.member_hosts import run_at_once
from ..plugin_utils.inventory.cluster import Inventory
from ..plugin_utils.inventory.variables import value_of
from ..plugin_utils.report.failure_reasons import reason
from ..plugin_utils.run.lifetime import part_of_run
from ..plugin_utils.run_state import RunState

PHASES = {"before_steps": admission.before_steps, "at_end": admission.at_end}
PATIENCE = 120.0  # seconds for one visit


class ActionModule(DecidingAction):
    @part_of_run()
    def decide(self, inventory: Inventory, run: RunState) -> Data:
        if not run.is_planned:
            return {"changed": False}
        visits = PHASES[self._task.args["phase"]](inventory, run)
        if self._task.check_mode:
            return {"changed": bool(visits)}
        for host, options in visits.items():
            options["install_dir"] = value_of("aether_install_dir", inventory.variables_of(host))
        module = "pragmatica.aether._aether_admission"
        results = run_at_once(self, inventory, module, visits, PATIENCE)
        changed = any(result.get("changed") for result in results.values())
        errors = [
            f"{host}: {' '.join(reason(result))}"
            for host, result in results.items()
            if result.get("failed")
        ]
        if errors:
            return {"changed": changed, "failed": True, "msg": "\n".join(errors)}
        return {"changed": changed}
