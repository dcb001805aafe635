# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Adds the name of this run and the node's service to the arguments of _aether_lock."""

from __future__ import annotations

from typing import Any

from ansible.plugins.action import ActionBase

from ..module_utils.basics.errors import Data
from ..plugin_utils.ansible_compat.connections import use_pipelining_beside_roll
from ..plugin_utils.ansible_compat.remote_host import RemoteHost
from ..plugin_utils.ansible_compat.variables import delegated_host
from ..plugin_utils.inventory.cluster import refuse_defaults_of_roles
from ..plugin_utils.inventory.variables import HostVariables, value_of
from ..plugin_utils.run.lifetime import part_of_run
from ..plugin_utils.run.locking import as_this_run
from ..plugin_utils.run_state import HostResults


class ActionModule(ActionBase):
    @part_of_run()
    def run(self, tmp: Any = None, task_vars: Any = None) -> Data:
        super().run(tmp, task_vars)
        use_pipelining_beside_roll(self, task_vars or {})
        refuse_defaults_of_roles(task_vars or {})

        def visit(lock: Data) -> Data:
            result = dict(self._execute_module(None, lock, task_vars=task_vars))
            if self._task.run_once:  # else every host gets the Python that was found on this one
                result.pop("ansible_facts", None)
            if HostResults(task_vars).playbook == "uninstall":  # it also removes an April build
                result.get("node", {}).pop("jar_releases", None)
            return result

        arguments = dict(self._task.args)
        if arguments.get("state", "taken") == "taken":
            host = delegated_host(task_vars) or task_vars["inventory_hostname"]
            variables = HostVariables(task_vars["hostvars"], host)
            arguments["service"] = value_of("aether_service_name", variables)
        return as_this_run(RemoteHost(self, task_vars), arguments, visit)
