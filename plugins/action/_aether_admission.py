# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Visits the hosts whose admission adapter or list of members differs from the plan."""

from __future__ import annotations

from contextvars import copy_context
from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.action import ActionBase

from ..module_utils.basics.errors import Data
from ..module_utils.host.system.threads import ask_at_once
from ..plugin_utils.ansible_compat.connections import variables_to_connect
from ..plugin_utils.ansible_compat.remote_host import other_host
from ..plugin_utils.hosts import admission
from ..plugin_utils.inventory.cluster import Inventory
from ..plugin_utils.inventory.variables import value_of
from ..plugin_utils.report.failure_reasons import reason
from ..plugin_utils.run.lifetime import part_of_run
from ..plugin_utils.run_state import RunState

PHASES = {"before_steps": admission.before_steps, "at_end": admission.at_end}
PATIENCE = 120.0  # seconds for one visit


class ActionModule(ActionBase):
    _requires_connection = False

    @part_of_run()
    def run(self, tmp: Any = None, task_vars: Any = None) -> Data:
        super().run(tmp, task_vars)
        inventory = Inventory(task_vars, self._templar.template)
        run = RunState(inventory.hostvars, inventory.here.host)
        if not run.is_planned:
            return {"changed": False}
        visits = PHASES[self._task.args["phase"]](inventory, run)
        if self._task.check_mode:
            return {"changed": bool(visits)}
        results = self._visit(inventory, visits)
        changed = any(result.get("changed") for result in results.values())
        errors = [
            f"{host}: {' '.join(reason(result))}"
            for host, result in results.items()
            if result.get("failed")
        ]
        if errors:
            return {"changed": changed, "failed": True, "msg": "\n".join(errors)}
        return {"changed": changed}

    def _visit(self, inventory: Inventory, visits: dict[str, Data]) -> dict[str, Data]:
        """Visit the hosts at the same time. Only this thread may read variables."""
        remotes = {}
        for host, options in visits.items():
            options["install_dir"] = value_of("aether_install_dir", inventory.variables_of(host))
            remotes[host] = other_host(self, variables_to_connect(self, inventory, host))
        of_task = copy_context()

        def run_module(host: str) -> Data:
            module = "pragmatica.aether._aether_admission"
            try:
                return of_task.copy().run(remotes[host].run, module, visits[host])
            except AnsibleError as error:
                return {"failed": True, "msg": " ".join(str(error).split())}

        silent = {"failed": True, "msg": "the host does not answer."}
        results = ask_at_once(run_module, list(visits), PATIENCE)
        return {host: result or silent for host, result in zip(visits, results)}
