# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Adds what the inventory has, and the name of this run, to the arguments of _aether_inspect."""

from __future__ import annotations

from typing import Any

from ansible.plugins.action import ActionBase

from ..module_utils.basics.errors import Data
from ..module_utils.host.inspection import OPTIONS
from ..plugin_utils.ansible_compat.connections import use_pipelining_beside_roll
from ..plugin_utils.ansible_compat.remote_host import RemoteHost
from ..plugin_utils.hosts.identity_gate import failure_of_visit
from ..plugin_utils.inventory.backup_option import backup_option
from ..plugin_utils.inventory.delegation import inventory_of
from ..plugin_utils.run.lifetime import part_of_run
from ..plugin_utils.run.locking import as_this_run
from ..plugin_utils.run_state import HostResults


class ActionModule(ActionBase):
    @part_of_run()
    def run(self, tmp: Any = None, task_vars: Any = None) -> Data:
        super().run(tmp, task_vars)
        use_pipelining_beside_roll(self, task_vars or {})
        inventory = inventory_of(self._task, self._templar, task_vars or {})
        arguments = {**inventory.options_of(OPTIONS), **self._task.args}
        arguments.update(backup_option(inventory.here))
        if kept_releases := HostResults(task_vars).kept_releases:
            arguments["keep_releases"] = max(kept_releases, arguments.get("keep_releases", 0))
        # Ansible looks for Python again: an upgrade may have removed the one that it knows.
        facts = dict(task_vars.get("ansible_facts") or {})
        facts.pop("discovered_interpreter_python", None)
        task_vars = {**task_vars, "ansible_facts": facts}

        def visit(lock: Data | None) -> Data:
            result = self._execute_module(None, {**arguments, "lock": lock}, task_vars=task_vars)
            result.pop("invocation", None)  # Java options may have passwords
            return dict(result)

        if not arguments.get("lock"):
            seen = visit(None)
            is_gate = HostResults(task_vars).checks_identity
            return {**seen, **failure_of_visit(inventory, seen)} if is_gate else seen
        return as_this_run(RemoteHost(self, task_vars), arguments["lock"], visit)
