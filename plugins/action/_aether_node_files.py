# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs _aether_service with the files for the node's next start."""

from __future__ import annotations

from typing import Any

from ansible.plugins.action import ActionBase

from ..module_utils.basics.errors import Data
from ..plugin_utils.ansible_compat.remote_host import RemoteHost
from ..plugin_utils.hosts.identity_gate import failure_of_visit
from ..plugin_utils.inventory.cluster import Inventory
from ..plugin_utils.inventory.variables import refusing
from ..plugin_utils.render.next_start import next_start
from ..plugin_utils.run_state import HostResults


class ActionModule(ActionBase):
    def run(self, tmp: Any = None, task_vars: Any = None) -> Data:
        super().run(tmp, task_vars)
        inventory = Inventory(task_vars, self._templar.template)
        # The play may have ignored the failure of the inspection.
        if failure := failure_of_visit(inventory, HostResults(task_vars).inspection):
            return failure
        options = refusing(next_start)(inventory)
        if self._task.args["state"] == "checked":
            return {"changed": False}
        return RemoteHost(self, task_vars).run_task(
            self, "pragmatica.aether._aether_service", options
        )
