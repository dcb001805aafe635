# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The task that this process runs, and the variables that it would have on any host.

``hostvars`` lacks those of the play, of ``vars_files``, of imports and of roles. Ansible gives a
filter no task, but each task has a process of its own, which knows it.
"""

from __future__ import annotations

from collections.abc import Mapping
from functools import cache, cached_property
from pkgutil import resolve_name
from typing import Any

from ansible.executor.process import worker

COLLECTION = "pragmatica.aether"


class RunningTask:
    """It keeps what Ansible has merged: variables do not change within a task's process."""

    def __init__(self, process: Any):
        self.task = process._task
        self._manager = process._variable_manager
        self._task_vars = process._task_vars
        self.of_host = cache(self._of_host)
        self.on_host = cache(self._on_host)

    def _of_host(self, host: str) -> Any:
        """Return what ``hostvars`` has."""
        return self._task_vars["hostvars"].raw_get(host)

    def _on_host(self, host: str) -> dict[str, Any]:
        if host == self._task_vars["inventory_hostname"]:
            return dict(self._task_vars)
        return self.merged(host, self.task)

    def merged(self, host: str, task: Any) -> dict[str, Any]:
        """Return the variables of any task of the play. Without a task, those of the play."""
        variables: dict[str, Any] = self._manager.get_vars(
            play=self.task.play,
            host=self._manager._inventory.get_host(host),
            task=task,
            # Without these two, Ansible goes through the whole inventory.
            _hosts=self._task_vars["ansible_play_batch"],
            _hosts_all=self._task_vars["ansible_play_hosts_all"],
        )
        return variables

    @property
    def loop_variables(self) -> dict[str, Any]:
        """Those of the current item. Newer cores have them in a copy of the task's variables."""
        if not self.task.loop:
            return {}
        try:
            known = resolve_name("ansible._internal._task:TaskContext").current().task_vars
        except (ImportError, AttributeError):
            known = self._task_vars
        names = (known.get("ansible_loop_var"), known.get("ansible_index_var"), "ansible_loop")
        return {name: known[name] for name in names if name in known}

    def without_defaults(self, variables: Mapping[str, Any]) -> dict[str, Any]:
        """Leave out the defaults of this collection's roles: nobody has set these variables."""
        unset = {name for name, default in self._defaults if variables.get(name) is default}
        return {name: value for name, value in variables.items() if name not in unset}

    @cached_property
    def _defaults(self) -> list[tuple[str, Any]]:
        roles = [*self.task.play.roles, *(self.task.get_dep_chain() or ()), self.task._role]
        own = (role for role in roles if role and role._role_collection == COLLECTION)
        return [entry for role in own for entry in role._default_vars.items()]

    @property
    def search_path(self) -> list[str]:
        """The folders in which ``copy`` would look for a file."""
        return [*self.task.get_search_path(), self._task_vars["playbook_dir"]]


_task_of = cache(RunningTask)


def running_task() -> RunningTask | None:
    """None in Ansible's main process, which renders ``hosts:`` and runs the callbacks."""
    process = getattr(worker, "current_worker", None)  # support.py refuses a core without it
    return _task_of(process) if process else None
