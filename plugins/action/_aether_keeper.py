# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs _aether_service for the host's keeper, if that has anything to do."""

from __future__ import annotations

from typing import Any

from ansible.module_utils.parsing.convert_bool import boolean
from ansible.plugins.action import ActionBase

from ..module_utils.basics.errors import Data
from ..plugin_utils.ansible_compat.connections import use_pipelining
from ..plugin_utils.hosts.identity_gate import failure_of_inspections
from ..plugin_utils.inventory.delegation import inventory_of
from ..plugin_utils.inventory.variables import refusing
from ..plugin_utils.run.keeper_service import keeper_service
from ..plugin_utils.run_state import RunState


class ActionModule(ActionBase):
    def run(self, tmp: Any = None, task_vars: Any = None) -> Data:
        super().run(tmp, task_vars)
        inventory = inventory_of(self._task, self._templar, task_vars)
        is_planned = RunState(inventory.hostvars, inventory.here.host).is_planned
        if not is_planned and (failure := failure_of_inspections(inventory)):
            return failure
        before_change = boolean(self._task.args.get("before_change", False))
        options = refusing(keeper_service)(inventory, before_change)
        if options is None:
            return {"changed": False}
        use_pipelining(self)
        module = "pragmatica.aether._aether_service"
        return dict(self._execute_module(module, options, task_vars=task_vars))
