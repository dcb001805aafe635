# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The task that this process runs, and the variables that it would have on any host.

``hostvars`` lacks those of the play, of ``vars_files``, of imports and of roles. Ansible gives a
filter no task, but each task has a process of its own, which knows it.
"""

from __future__ import annotations

import sys
import threading
from collections.abc import Iterable, Iterator, Mapping
from functools import cache, cached_property
from pkgutil import resolve_name
from traceback import walk_stack
from typing import Any

from ansible.errors import AnsibleError
from ansible.executor.process import worker

from .support import TASK_CONTEXT, lacking_in_worker

COLLECTION = "pragmatica.aether"


class RunningTask:
    """It keeps what Ansible has merged: variables do not change within a task's process."""

    def __init__(self, process: Any):
        iterator = _play_iterator()
        if refusal := lacking_in_worker(process, iterator):
            raise AnsibleError(refusal)
        self.task = process._task
        self.play = iterator._play
        self._manager = process._variable_manager
        self._task_vars = process._task_vars
        self._is_current = True
        self.of_host = cache(self._of_host)
        self.on_host = cache(self._on_host)

    def _of_host(self, host: str) -> Any:
        """Return what ``hostvars`` has."""
        return self._task_vars["hostvars"].raw_get(host)

    def _on_host(self, host: str) -> dict[str, Any]:
        if self._is_current and host == self._task_vars["inventory_hostname"]:
            return dict(self._task_vars)
        return self.merged(host, self.task)

    def merged(self, host: str, task: Any) -> dict[str, Any]:
        """Return the variables of any task of the play. Without a task, those of the play."""
        variables: dict[str, Any] = self._manager.get_vars(
            play=self.play,
            host=self._manager._inventory.get_host(host),
            task=task,
            # Without these two, Ansible goes through the whole inventory.
            _hosts=self._task_vars["ansible_play_batch"],
            _hosts_all=self._task_vars["ansible_play_hosts_all"],
        )
        return variables

    def facts_set_on(self, host: str) -> dict[str, Any]:
        """Return what set_fact, register and include_vars have set."""
        manager = self._manager
        return {**manager._vars_cache[host], **manager._nonpersistent_fact_cache[host]}

    def forget_fact(self, host: str, name: str) -> None:
        """Uncover what a set_fact hides. Other tasks still have it."""
        self._manager._nonpersistent_fact_cache[host].pop(name, None)
        self._is_current = False
        self.of_host.cache_clear()
        self.on_host.cache_clear()

    @property
    def above_facts(self) -> set[str]:
        """The variables of a role that no set_fact can change: its parameters, and ``-e``."""
        parameters = self.task._role.get_role_params(self.task.get_dep_chain())
        return {*parameters, *self.task.get_include_params(), *self._manager._extra_vars}

    @property
    def all_hosts(self) -> list[str]:
        return list(self._task_vars["groups"]["all"])

    @property
    def play_id(self) -> str:
        return str(self.play._uuid)

    @property
    def role_position(self) -> int | None:
        """The index of the task's role in the play's list ``roles``, if it is an entry there."""
        listed = (role for role in self.play.roles if not role.from_include)
        return next((index for index, role in enumerate(listed) if role is self.task._role), None)

    def calls_of_roles(self) -> list[tuple[str, Any]]:
        """List the collection's roles that the play names, each with a task that has its variables.

        Ansible does not know yet what is behind an include of the user's own tasks.
        """
        calls: dict[int, tuple[str, Any]] = {}
        for task in _tasks_in(self.play.compile()):
            own = [role for role in (*(task.get_dep_chain() or ()), task._role) if _is_ours(role)]
            collection, _dot, included = str(getattr(task, "_role_name", "")).rpartition(".")
            if own and not task.implicit:
                calls.setdefault(id(own[0]), (own[0].get_name(include_role_fqcn=False), task))
            elif collection == COLLECTION:
                calls[id(task)] = (included, task)
        return list(calls.values())

    @cached_property
    def has_other_tasks(self) -> bool:
        """Whether the play has tasks besides the collection's roles."""
        return any(
            not (task.implicit or any(map(_is_ours, (*(task.get_dep_chain() or ()), task._role))))
            and not str(getattr(task, "_role_name", "")).startswith(f"{COLLECTION}.")
            for task in _tasks_in(self.play.compile())
        )

    @property
    def loop_variables(self) -> dict[str, Any]:
        """Those of the current item. Newer cores have them in a copy of the task's variables."""
        if not self.task.loop:
            return {}
        try:
            known = resolve_name(TASK_CONTEXT).current().task_vars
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
        roles = [*self.play.roles, *(self.task.get_dep_chain() or ()), self.task._role]
        return [entry for role in filter(_is_ours, roles) for entry in role._default_vars.items()]

    @property
    def search_path(self) -> list[str]:
        """The folders in which ``copy`` would look for a file."""
        return [*self.task.get_search_path(), self._task_vars["playbook_dir"]]


def _play_iterator() -> Any:
    """Find it in the stack of the strategy, from which this process was forked.

    It runs a copy of ``task.play``. Only that has the variables of a public include_role.
    """
    innermost = sys._current_frames()[threading.main_thread().ident or 0]
    for frame, _line in walk_stack(innermost):
        if frame.f_code.co_name == "run" and "iterator" in frame.f_code.co_varnames:
            return frame.f_locals.get("iterator")
    return None


def _is_ours(role: Any) -> bool:
    return role is not None and role._role_collection == COLLECTION


def _tasks_in(entries: Iterable[Any]) -> Iterator[Any]:
    for entry in entries:
        if hasattr(entry, "block"):
            yield from _tasks_in([*entry.block, *entry.always])
        else:
            yield entry


_task_of = cache(RunningTask)


def running_task() -> RunningTask | None:
    """None in Ansible's main process, which renders ``hosts:`` and runs the callbacks."""
    process = getattr(worker, "current_worker", None)  # support.py refuses a core without it
    return _task_of(process) if process else None
