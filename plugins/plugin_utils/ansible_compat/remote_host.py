# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs modules on a host and transfers files, with the code that Ansible's own actions use.

An operation decides while it runs which hosts it visits, so ordinary tasks cannot do this.
"""

from __future__ import annotations

import shlex
import threading
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from functools import cached_property
from pathlib import Path
from posixpath import dirname
from types import SimpleNamespace
from typing import Any

from ansible.errors import AnsibleConnectionFailure, AnsibleError
from ansible.module_utils.parsing.convert_bool import boolean
from ansible.playbook.task import Task
from ansible.plugins import loader as plugin_loaders
from ansible.plugins.action import ActionBase

from ...module_utils.basics.errors import Data
from .connections import connect, environment_of, use_become, use_pipelining
from .variables import Rendered

# Ansible reports these as failures of the connection.
NO_FOLDER = ("Failed to create temporary directory", "No space left on device")
_building = threading.Lock()


class RemoteHost:
    """The host to which ``action`` is connected. The methods raise AnsibleError."""

    def __init__(self, action: Any, task_vars: Mapping[str, Any]):
        self._action, self._task_vars = action, task_vars

    @property
    def name(self) -> str:
        return str(self._action._task.delegate_to or self._task_vars["inventory_hostname"])

    @property
    def in_check_mode(self) -> bool:
        return bool(self._action._task.check_mode)

    def run(self, module: str, arguments: Mapping[str, Any], is_async: bool = False) -> Data:
        """The result of a module, without the facts that name this host's Python.

        Ansible would give them to the host of the task, and with ``run_once`` to all hosts.
        """
        with self._cleaning_up():  # without pipelining, the module is a file there
            result = self._action._execute_module(
                module, module_args=dict(arguments), task_vars=self._task_vars, wrap_async=is_async
            )
        result.pop("ansible_facts", None)
        return dict(result)

    def run_task(self, action: Any, module: str, arguments: Mapping[str, Any]) -> Data:
        """As ``run``, with the keywords of the task of ``action``. Arguments may have secrets."""
        use_pipelining(self._action)
        task = self._action._task
        if action is not self._action:
            task.environment = [environment_of(action)]
            for keyword in ("check_mode", "diff", "no_log", "async_val"):
                setattr(task, keyword, getattr(action._task, keyword))
        return self.run(module, arguments, bool(task.async_val))

    def has_finished(self, job: Mapping[str, Any]) -> bool:
        """Tell whether a job of ``async`` has ended. Its result stays on the host."""
        query = {"jid": job["ansible_job_id"], "_async_dir": dirname(job["results_file"])}
        return bool(self.run("ansible.legacy.async_status", query).get("finished"))

    @contextmanager
    def without_log(self) -> Iterator[None]:
        """With -vvv, a connection shows all that a module has printed."""
        context = self._action._connection._play_context
        before, context.no_log = context.no_log, True
        try:
            yield
        finally:
            context.no_log = before

    @cached_property
    def can_fetch(self) -> bool:
        """Not if the login shell prints text: sftp fails, and Ansible adds the text to the file."""
        return not self._action._low_level_execute_command("true", sudoable=False)["stdout"]

    @contextmanager
    def temporary_folder(self) -> Iterator[str]:
        """A private folder where files can be transferred without ``become``."""
        with self._cleaning_up():
            yield self._action._connection._shell.tmpdir or _make_folder(self._action)

    def stop_compressing(self) -> None:
        """Ansible's default ``ssh -C`` gains nothing on JARs, and takes most of their time.

        A shared connection keeps its compression, so this needs a second one. The connection
        stays as it is if the user has set its ControlPath.
        """
        connection = self._action._connection
        path = getattr(connection, "control_path", None)  # known after the first command
        if path and not connection.get_option("control_path"):
            arguments = connection.get_option("ssh_args") or ""
            if arguments.startswith("-C "):
                connection.set_option("ssh_args", arguments.removeprefix("-C "))
                connection.set_option("control_path", path + "u")

    def touch_existing(self, path: str, containing: str = "") -> None:
        """Set the time of a file, if it exists. It needs no Python, which a patch may replace."""
        command = shlex.join(["touch", "-c", path])
        if containing:
            command = f"{shlex.join(['grep', '-qF', '-e', containing, path])} && {command}"
        self._action._low_level_execute_command(command)

    def put(self, here: Path, there: str) -> None:
        self._action._connection.put_file(str(here.absolute()), there)

    def fetch(self, there: str, here: Path) -> None:
        self._action._connection.fetch_file(there, str(here.absolute()))

    @contextmanager
    def _cleaning_up(self) -> Iterator[None]:
        shell = self._action._connection._shell
        before = shell.tmpdir
        try:
            yield
        finally:
            if shell.tmpdir and not before:
                with suppress(AnsibleConnectionFailure):
                    self._action._remove_tmp_path(shell.tmpdir)
                shell.tmpdir = None


def _make_folder(action: Any) -> str:
    """Make a temporary folder in ``remote_tmp``, or else in one of ``system_tmpdirs``.

    With pipelining, the user needs no home. Raises AnsibleError.
    """
    shell = action._connection._shell
    preferred = shell.get_option("remote_tmp")
    places = [preferred, *shell.get_option("system_tmpdirs")]
    for place in places:
        shell.set_option("remote_tmp", place)
        try:
            return str(ActionBase._make_tmp_path(action))
        except AnsibleConnectionFailure as error:
            if not any(words in str(error) for words in NO_FOLDER):
                raise
        finally:
            shell.set_option("remote_tmp", preferred)
    raise AnsibleError(
        f"the remote user cannot create a folder in {', '.join(places)}. Set ansible_remote_tmp"
    )


def other_host(action: Any, variables: Rendered, as_root: bool = True) -> RemoteHost:
    """Any host of the inventory. Each may then be used by a thread of its own.

    With ``run``, modules get neither check mode, nor ``async``, nor the environment of the task.
    """
    connection = connect(action, variables)
    if as_root and boolean(variables.get("ansible_become", True), strict=False):
        use_become(action, connection, variables)
    task = Task()
    task.check_mode = task.diff = task.no_log = False
    context = connection._play_context
    visitor = _Visitor(
        task, connection, context, variables.loader, variables.templar, plugin_loaders
    )
    facts = dict(variables.data.get("ansible_facts") or {})  # gets the Python that Ansible finds
    return RemoteHost(visitor, {**variables.data, "ansible_facts": facts})


def action_for(task: Any, play_context: Any) -> Any:
    """What a callback passes as ``action``, to connect as one of its tasks did."""
    return SimpleNamespace(_task=task, _play_context=play_context)


class _Visitor(ActionBase):
    """Ansible's loaders expect one thread. So only one at a time builds a module."""

    _is_building = False

    def run(self, tmp: Any = None, task_vars: Any = None) -> Data:
        raise NotImplementedError("no task has this action")

    def _make_tmp_path(self, remote_user: str | None = None) -> str:
        return _make_folder(self)

    def _configure_module(self, *given: Any, **named: Any) -> Any:
        with _building:
            self._is_building = True
            try:
                return super()._configure_module(*given, **named)
            finally:
                self._is_building = False

    def _low_level_execute_command(self, *given: Any, **named: Any) -> Any:
        """A host that hangs while Ansible looks for its Python holds up no other."""
        if self._is_building:
            _building.release()
        try:
            return super()._low_level_execute_command(*given, **named)
        finally:
            if self._is_building:
                _building.acquire()
