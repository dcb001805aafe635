# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An inventory and the variables of a task, for action plugins that read hosts."""

from __future__ import annotations

from types import SimpleNamespace

from ansible_collections.pragmatica.aether.plugins.action._aether_host_info import ActionModule
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.cluster import Inventory


def task_vars(hostvars, in_play=None, **groups):
    """The variables of a task, as far as an inventory is read from them."""
    return {
        "hostvars": hostvars,
        "groups": dict({"aether_nodes": list(hostvars)}, **groups),
        "ansible_play_hosts_all": list(hostvars if in_play is None else in_play),
    }


def inventory(hostvars, in_play=None, **groups):
    return Inventory(task_vars(hostvars, in_play, **groups), lambda value: value)


def run(module, hostvars, **arguments):
    """The arguments with which the action runs a module on n1. None: it does not run."""
    sent = [None]
    task = SimpleNamespace(
        action="pragmatica.aether." + module,
        args=arguments,
        async_val=0,
        check_mode=False,
        delegate_to=None,
    )
    connection = SimpleNamespace(_shell=SimpleNamespace(tmpdir=None), option_definitions={})
    templar = SimpleNamespace(template=lambda value: value, available_variables={})
    action = ActionModule(task, connection, None, None, templar, None)
    action._execute_module = lambda _name, arguments, **_more: sent.append(arguments) or {}
    action.run(task_vars=dict(task_vars(hostvars), inventory_hostname="n1", **hostvars["n1"]))
    return sent[-1]
