# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Builds the HostPlan for role aether_plan."""

from __future__ import annotations

from dataclasses import asdict

from ansible.module_utils.parsing.convert_bool import boolean

from ..module_utils.basics.errors import Data
from ..plugin_utils.deciding_action import DecidingAction
from ..plugin_utils.inventory.cluster import Inventory
from ..plugin_utils.run.host_plan import build_host_plan
from ..plugin_utils.run_state import RunState


class ActionModule(DecidingAction):
    def decide(self, inventory: Inventory, run: RunState) -> Data:
        reaches_old_host = boolean(self._task.args.get("reaches_old_host", False))
        return {"host_plan": asdict(build_host_plan(inventory, reaches_old_host))}
