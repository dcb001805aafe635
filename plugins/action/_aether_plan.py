# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Builds the HostPlan for role aether_plan."""

from __future__ import annotations

from dataclasses import asdict
from typing import Any

from ansible.module_utils.parsing.convert_bool import boolean
from ansible.plugins.action import ActionBase

from ..module_utils.basics.errors import Data
from ..plugin_utils.inventory.cluster import Inventory
from ..plugin_utils.plain import plain
from ..plugin_utils.run.host_plan import build_host_plan


class ActionModule(ActionBase):
    _requires_connection = False

    def run(self, tmp: Any = None, task_vars: Any = None) -> Data:
        super().run(tmp, task_vars)
        inventory = Inventory(task_vars, self._templar.template)
        reaches_old_host = boolean(self._task.args.get("reaches_old_host", False))
        host_plan = build_host_plan(inventory, reaches_old_host)
        return {"changed": False, "host_plan": plain(asdict(host_plan))}
