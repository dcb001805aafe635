# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Connects to hosts of the inventory, while a task runs on another host or on the controller.

Only Ansible's task executor sets up connections, and only to the one host of a task.
"""

from __future__ import annotations

import os
import re
import shlex
from collections.abc import Mapping
from typing import Any

from ansible import constants as C
from ansible import context
from ansible.plugins.loader import become_loader, connection_loader

from .variables import Rendered, loader_of, raw_variables, rendered_in_task

LOCAL = ("local", "ansible.builtin.local")
SSH = ("ssh", "ansible.builtin.ssh")
# What a play or a task may set for all of its hosts.
SETTINGS = re.compile(
    r"ansible_(ssh_)?(\w*args|user|port|pass\w*|private_key\w*|pipelining|transfer_method"
    r"|remote_tmp|become_(pass\w*|method|exe|flags))"
)
PIPELINING = ("ansible_pipelining", "ansible_ssh_pipelining")
PYTHON = "ansible_python_interpreter"
SHARED = " -o ControlMaster=auto -o ControlPersist=60s"


def variables_to_connect(action: Any, inventory: Any, host: str) -> Rendered:
    """Those of ``host``, and what the play or the task of ``action`` sets for its connections."""
    hostvars = inventory.hostvars
    variables = dict(raw_variables(hostvars, host), hostvars=hostvars)
    is_outside = inventory.variable("inventory_hostname") not in inventory.hosts
    if action is not None and action._task._parent is not None:
        is_for_members = not (
            is_outside or action._task.delegate_to or action._task.connection in LOCAL
        )
        for name, value in rendered_in_task(hostvars, host, action._task).data.items():
            is_setting = SETTINGS.fullmatch(name) or (name == PYTHON and is_for_members)
            if is_setting or not name.startswith("ansible_"):
                variables[name] = value
    if is_outside and host in inventory.hosts:
        # That of a play for localhost is not the members'.
        variables.setdefault("ansible_connection", "ssh")
    return Rendered(variables, loader_of(hostvars))


def kind_of(variables: Mapping[str, Any]) -> str:
    """The connection plugin of a host. That of the task may be the one to the controller."""
    kind = variables.get("ansible_connection") or context.CLIARGS.get("connection") or "ssh"
    return "ssh" if kind == "smart" else str(kind)


def connect(action: Any, variables: Mapping[str, Any]) -> Any:
    """A connection to the host with these variables, as the user of the task."""
    connection = connection_loader.get(
        kind_of(variables),
        _context_for(action, variables),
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


def _context_for(action: Any, variables: Mapping[str, Any]) -> Any:
    """The task's play context, for the host with these variables.

    Many connection plugins, such as podman's, read their target there and not in their options.
    """
    play_context = action._play_context.copy()
    defaults = {
        "remote_addr": variables.get("inventory_hostname"),
        "remote_user": action._task.remote_user,
        "port": action._task.port or C.DEFAULT_REMOTE_PORT,
        "private_key_file": context.CLIARGS.get("private_key_file"),
        "executable": C.DEFAULT_EXECUTABLE,
    }
    for field, default in defaults.items():
        values = (variables.get(name) for name in C.MAGIC_VARIABLE_MAPPING[field])
        setattr(play_context, field, next(filter(None, values), default))
    return play_context


def _set_options(
    kind: str, plugin: Any, keys: Mapping[str, Any], variables: Mapping[str, Any]
) -> None:
    names = C.config.get_plugin_vars(kind, plugin._load_name)
    values = {name: variables.get(name) for name in names}
    options = {name: value for name, value in values.items() if value is not None}
    plugin.set_options(task_keys=keys, var_options=options)


def use_become(action: Any, connection: Any, variables: Mapping[str, Any]) -> None:
    """Let modules on ``connection`` run as root, whatever user the task names."""
    task, password = action._task, action._play_context.become_pass
    become = become_loader.get(
        str(variables.get("ansible_become_method") or task.become_method or "sudo")
    )
    keys = dict(task.dump_attrs(), become_user=None, become_pass=password or None)
    _set_options("become", become, keys, variables)
    connection.set_become_plugin(become)


def ssh_command(connection: Any, script: str = "") -> list[bytes]:
    """The words with which Ansible's ssh runs ``script``. Without one, ssh prints its settings."""
    if connection.get_option("password") or connection._play_context.password:
        # Only Ansible can hand over a password. So it opens a connection that others share.
        more = (connection.get_option("ssh_extra_args") or "") + SHARED
        connection.set_option("ssh_extra_args", more)
        if script:
            connection.exec_command("true", sudoable=False)
        connection._play_context.password = None
        connection.set_option("password", None)
    connection.host = connection.get_option("host")
    program, command = connection.get_option("ssh_executable"), "/bin/sh -c " + shlex.quote(script)
    words = ("-T", connection.host, command) if script else ("-G", connection.host)
    return list(connection._build_command(program, "ssh", *words))


def runs_on_host(action: Any) -> bool:
    """Whether ``delegate_to`` names another machine than the controller."""
    return bool(action._task.delegate_to) and action._connection.transport not in LOCAL


def use_pipelining(action: Any) -> None:
    """Without it, Ansible writes the arguments of a module, with keys, to a file here.

    A variable of the host wins: its sudo may need a terminal.
    """
    own = action._templar.available_variables
    variables = own.get("ansible_delegated_vars", {}).get(action._task.delegate_to, own)
    is_chosen = any(name in variables for name in PIPELINING)
    if "pipelining" in action._connection.option_definitions and not is_chosen:
        action._connection.set_option("pipelining", True)


def use_pipelining_beside_roll(action: Any, task_vars: Any) -> None:
    """Make a visit quicker, in a play whose role aether_roll needs it anyway."""
    if "pragmatica.aether.aether_roll" in task_vars.get("ansible_role_names", ()):
        use_pipelining(action)


def environment_of(action: Any) -> dict[str, str]:
    """The task's ``environment:``, as a module gets it."""
    environment: dict[str, str] = {}
    action._compute_environment_string(environment)
    return environment
