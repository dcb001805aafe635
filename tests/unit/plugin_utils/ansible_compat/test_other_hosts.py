# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Another host is reached as Ansible itself would reach it."""

from __future__ import annotations

import subprocess
from pathlib import Path
from types import SimpleNamespace

import ansible.template
import pytest
from ansible.errors import AnsibleError
from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.playbook.play_context import PlayContext
from ansible.playbook.task import Task
from ansible.vars.hostvars import HostVars
from ansible.vars.manager import VariableManager
from ansible_collections.pragmatica.aether.plugins.plugin_utils.ansible_compat.connections import (
    connect,
    ssh_command,
    variables_to_connect,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.ansible_compat.remote_host import (
    RemoteHost,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.cluster import Inventory
from ansible_collections.pragmatica.aether.plugins.plugin_utils.operation_action import (
    OperationAction,
)

TRUSTED = getattr(ansible.template, "trust_as_template", str)  # core 2.18 trusts every text


def via(options, remote_user=None):
    """The connection of a task with ``aether_via: n1``. ``options``: of n1, as in an inventory."""
    loader = DataLoader()
    manager = InventoryManager(loader=loader, sources=None)
    manager.add_group("aether_nodes")
    manager.add_host("n1", group="aether_nodes")
    for name, value in options.items():
        manager.get_host("n1").set_variable(name, TRUSTED(value))
    variables = VariableManager(loader=loader, inventory=manager)
    hostvars = HostVars(inventory=manager, variable_manager=variables, loader=loader)
    task = Task()
    task.remote_user, task.connection = remote_user, "local"  # the task runs on the controller
    of_first_host = PlayContext()
    of_first_host.remote_addr = "n0"
    of_first_host.remote_user = "user-of-n0"
    of_first_host.port = 2200
    action = OperationAction(task, None, of_first_host, loader, None)
    groups = manager.get_groups_dict()
    task_vars = {"hostvars": hostvars, "groups": groups, "inventory_hostname": "localhost"}
    inventory = Inventory(task_vars, lambda value: value)
    return connect(action, variables_to_connect(action, inventory, "n1"))


@pytest.mark.parametrize(
    ("options", "remote_user", "user"),
    [
        ({}, "ann", "ann"),  # -u and remote_user
        ({"ansible_user": "ben"}, "ann", "ben"),
        ({"ansible_user": "{{ team }}-ops", "team": "shop"}, None, "shop-ops"),
    ],
)
def test_aether_via_signs_in_as_the_same_user_as_every_task(options, remote_user, user):
    found = via({**options, "ansible_host": "10.0.0.11"}, remote_user)
    assert found.get_option("remote_user") == user
    assert found.get_option("host") == "10.0.0.11"
    assert found.transport == "ssh"


@pytest.mark.parametrize("own", ["", "-o ControlPath=/tmp/own"])
def test_large_files_get_a_connection_without_compression(own):
    def settings():
        """As ssh understands them. It does not connect."""
        lines = subprocess.check_output(ssh_command(connection), text=True).splitlines()
        found = dict(line.partition(" ")[::2] for line in lines)
        return found["compression"], found["controlpath"]

    connection = via({"ansible_host": "127.0.0.1", "ansible_ssh_common_args": "-F none " + own})
    before = settings()
    for _transfer in range(2):
        RemoteHost(SimpleNamespace(_connection=connection), {}).stop_compressing()
        assert settings() == (before if own else ("no", before[1] + "u"))
    assert before[0] == "yes"


@pytest.mark.parametrize(
    ("options", "target"),
    [
        ({}, ("n1", None, None)),
        ({"ansible_host": "{{ inventory_hostname }}-box"}, ("n1-box", None, None)),
        ({"ansible_user": "ben", "ansible_port": "2201"}, ("n1", "ben", "2201")),
    ],
)
def test_a_plugin_that_reads_the_play_context_finds_its_own_host(options, target):
    context = via(options)._play_context
    assert (context.remote_addr, context.remote_user, context.port) == target


def host_without_home(system_folders):
    connection = via({"ansible_connection": "local", "ansible_remote_tmp": "/dev/null/tmp"})
    connection._shell.set_option("system_tmpdirs", system_folders)
    action = OperationAction(Task(), connection, connection._play_context, DataLoader(), None)
    return RemoteHost(action, {})


def test_a_user_without_a_home_gets_a_private_folder_elsewhere(tmp_path):
    with host_without_home(["/dev/null/var", str(tmp_path)]).temporary_folder() as folder:
        assert Path(folder).parent == tmp_path
        assert Path(folder).stat().st_mode & 0o777 == 0o700
    assert not Path(folder).exists()


def test_a_host_without_any_writable_folder_is_not_called_unreachable():
    host = host_without_home(["/dev/null/var"])
    with pytest.raises(AnsibleError, match="Set ansible_remote_tmp"), host.temporary_folder():
        pass


def test_the_python_of_another_host_is_not_passed_on():
    result = {"changed": False, "ansible_facts": {"discovered_interpreter_python": "/bin/python"}}
    action = SimpleNamespace(_connection=via({}), _execute_module=lambda *_, **__: result)
    assert RemoteHost(action, {}).run("ping", {}) == {"changed": False}
