# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Connects to hosts of the inventory, while a task runs on another host or on the controller.

Ansible has no public way for this. Only this file uses private parts of Ansible.
"""

from __future__ import annotations

import os
import re
import shlex
from collections import ChainMap
from collections.abc import Mapping
from copy import copy
from typing import Any

from ansible import constants as C
from ansible import context
from ansible.module_utils.parsing.convert_bool import boolean
from ansible.plugins.loader import become_loader, connection_loader

LOCAL = ("local", "ansible.builtin.local")
SSH = ("ssh", "ansible.builtin.ssh")
# What a play or a task may set for all of its hosts.
SETTINGS = re.compile(r"ansible_(ssh_(common_|extra_)?args|(ssh_)?(user|pass\w*|private_key\w*))")
SHARED = " -o ControlMaster=auto -o ControlPersist=60s"
RECEIVE = 'folder=$(mktemp -d) && cd "$folder" && : > out > errors && cat > in && echo "$folder"'
SEND = "cd %s && trap 'rm -r \"$PWD\"' EXIT && cat errors >&2 && cat out"


def variables_to_connect(action: Any, inventory: Any, host: str) -> Mapping[str, Any]:
    """Those of ``host``, and the settings of ssh that the play or the task of ``action`` has."""
    variables, given = inventory.hostvars[host], {}
    if action is not None and action._task._parent is not None:
        names = filter(SETTINGS.fullmatch, {*action._task.play.vars, *action._task.get_vars()})
        given = {name: inventory.variable(name) for name in names}
    is_outside = inventory.variable("inventory_hostname") not in inventory.hosts
    if is_outside and host in inventory.hosts and "ansible_connection" not in variables:
        given["ansible_connection"] = "ssh"  # that of a play for localhost is not the members'
    return ChainMap(given, variables)


def kind_of(variables: Mapping[str, Any]) -> str:
    """The connection plugin of a host. That of the task may be the one to the controller."""
    kind = variables.get("ansible_connection") or context.CLIARGS.get("connection") or "ssh"
    return "ssh" if kind == "smart" else str(kind)


def connect(action: Any, host: str, variables: Mapping[str, Any]) -> Any:
    """A connection to ``host``, as the user of the task. ``variables``: those of that host."""
    connection = connection_loader.get(
        kind_of(variables),
        action._play_context.copy(),
        new_stdin=None,
        task_uuid=action._task._uuid,
        ansible_playbook_pid=str(os.getppid()),
    )
    keys = dict(action._task.dump_attrs(), timeout=action._play_context.timeout)
    keys.pop("retries", None)  # those of the task, not of the connection
    if action._play_context.password:
        keys["password"] = action._play_context.password
    _set_options("connection", connection, keys, variables)
    _set_options("shell", connection._shell, keys, variables)
    return connection


def _set_options(
    kind: str, plugin: Any, keys: Mapping[str, Any], variables: Mapping[str, Any]
) -> None:
    names = C.config.get_plugin_vars(kind, plugin._load_name)
    options = {name: variables[name] for name in names if name in variables}
    plugin.set_options(task_keys=keys, var_options=options)


def connect_as_root(action: Any, host: str, variables: Mapping[str, Any]) -> Any:
    """A connection on which scripts run as root, like in a play with ``become: true``."""
    as_task = copy(action)
    connection = as_task._connection = connect(action, host, variables)
    is_root = as_task._get_remote_user() == "root"  # a host may have no sudo then
    if not is_root and boolean(variables.get("ansible_become", True), strict=False):
        use_become(action, connection, variables)
        # Without that, a local connection that needs a password for sudo sends no data.
        use_pipelining(as_task)
    return connection


def use_become(action: Any, connection: Any, variables: Mapping[str, Any]) -> None:
    """Let scripts on ``connection`` run as root, whatever user the task names."""
    task, password = action._task, action._play_context.become_pass
    become = become_loader.get(
        str(variables.get("ansible_become_method") or task.become_method or "sudo")
    )
    keys = dict(task.dump_attrs(), become_user=None, become_pass=password or None)
    _set_options("become", become, keys, variables)
    connection.set_become_plugin(become)


def run_script(connection: Any, script: str, **more: Any) -> Any:
    """(exit code, output, errors) of a shell script. ``more``: ``in_data`` for its input."""
    if more.get("in_data") and needs_terminal(connection):
        return _run_with_files(connection, script, more["in_data"])
    command, become = "/bin/sh -c " + shlex.quote(script), connection.become
    if become is not None:
        command = become.build_become_command(command, connection._shell)
        command = "/bin/sh -c " + shlex.quote(command)
    return connection.exec_command(command, sudoable=become is not None, **more)


def needs_terminal(connection: Any) -> bool:
    """Whether the host needs one to become root. Only sudo and su take a password without it."""
    become = connection.become
    if become is None or become.name.rpartition(".")[2] in ("sudo", "su"):
        return False
    has_password = "become_pass" in become.option_definitions and become.get_option("become_pass")
    return bool(become.require_tty or has_password)


def _run_with_files(connection: Any, script: str, data: bytes) -> tuple[int, bytes, bytes]:
    """A terminal changes bytes. So they pass a folder that only the user of ssh can enter."""

    def as_user(line: str, given: bytes = b"\n") -> Any:
        command = "/bin/sh -c " + shlex.quote(line)
        return connection.exec_command(command, in_data=given, sudoable=False)

    code, told, errors = as_user(RECEIVE, data)
    if code:
        return code, b"", errors
    folder = shlex.quote(told.decode().splitlines()[-1])
    try:
        line = "(%s\n) < %s/in > %s/out 2> %s/errors" % (script, folder, folder, folder)
        code, on_terminal, _errors = run_script(connection, line)
    finally:
        lost, output, errors = as_user(SEND % folder)
    return code or lost, output, errors or (on_terminal if code else b"")


def ssh_command(connection: Any, script: str = "") -> list[bytes]:
    """The words with which Ansible's ssh runs ``script``. Without one, ssh prints its settings."""
    if connection.get_option("password") or connection._play_context.password:
        # Only Ansible can hand over a password. So it opens a connection that others share.
        more = (connection.get_option("ssh_extra_args") or "") + SHARED
        connection.set_option("ssh_extra_args", more)
        if script:
            run_script(connection, "true")
        connection._play_context.password = None
        connection.set_option("password", None)
    connection.host = connection.get_option("host")
    program, command = connection.get_option("ssh_executable"), "/bin/sh -c " + shlex.quote(script)
    words = ("-T", connection.host, command) if script else ("-G", connection.host)
    return list(connection._build_command(program, "ssh", *words))


def delegate(action: Any, host: str, variables: Mapping[str, Any]) -> dict[str, Any]:
    """Let ``action`` run its module on ``host``, as ``delegate_to`` does.

    Returns what the variables of the task need for that.
    """
    action._connection = connect(action, host, variables)
    action._task = action._task.copy()
    action._task.delegate_to = host
    return {"ansible_delegated_vars": {host: variables}}


def runs_on_host(action: Any) -> bool:
    """Whether ``delegate_to`` names another machine than the controller."""
    return bool(action._task.delegate_to) and action._connection.transport not in LOCAL


def use_pipelining(action: Any) -> None:
    """Without it, Ansible writes the arguments of a module, with keys, to a file here."""
    if "pipelining" in action._connection.option_definitions:
        action._connection.set_option("pipelining", True)


def environment_of(action: Any) -> dict[str, str]:
    """The task's ``environment:``, as a module gets it."""
    environment: dict[str, str] = {}
    action._compute_environment_string(environment)
    return environment


def inventory_value(hostvars: Any, host: str, name: str) -> Any:
    """The variable that the inventory has for ``host``, also if ``-e`` sets another value."""
    manager = getattr(hostvars, "_variable_manager", None)
    if manager is None:
        return None
    own = copy(manager)
    own._loader = hostvars._loader  # ansible-core 2.18 leaves it out of the copy
    own._extra_vars = {n: value for n, value in manager._extra_vars.items() if n != name}
    return own.get_vars(host=hostvars._inventory.get_host(host), include_hostvars=False).get(name)


def loader_of(hostvars: Any) -> Any:
    """Templates need it for files and vaults."""
    return getattr(hostvars, "_loader", None)
