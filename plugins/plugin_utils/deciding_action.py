# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The action of a task that decides on the controller, and needs no connection to its host."""

from __future__ import annotations

from typing import Any

from ansible.plugins.action import ActionBase

from ..module_utils.basics.errors import Data
from .inventory.cluster import Inventory
from .plain import plain
from .run_state import RunState


class DecidingAction(ActionBase):
    _requires_connection = False

    def decide(self, inventory: Inventory, run: RunState) -> Data:
        """Return the task's result, from the inventory and the results of earlier tasks."""
        raise NotImplementedError

    def run(self, tmp: Any = None, task_vars: Any = None) -> Data:
        super().run(tmp, task_vars)
        inventory = Inventory(task_vars, self._templar.template)
        run = RunState(inventory.hostvars, inventory.here.host)
        return {"changed": False, **plain(self.decide(inventory, run))}
