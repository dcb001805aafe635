# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs a module that looks at a node's host, with what the inventory has for its options."""

from __future__ import annotations

import time
from collections import Counter
from dataclasses import asdict
from importlib import import_module
from textwrap import shorten
from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.action import ActionBase

from ..module_utils.basics.errors import Data
from ..module_utils.basics.ssh_errors import ssh_error
from ..module_utils.host.config.sections import Database
from ..module_utils.host.preflight.reachability import reach_targets
from ..plugin_utils.ansible_compat.connections import LOCAL, use_pipelining
from ..plugin_utils.hosts.facts import wanted
from ..plugin_utils.hosts.identity_gate import failure_of_visit
from ..plugin_utils.inventory.backup_option import backup_option
from ..plugin_utils.inventory.cluster import Inventory
from ..plugin_utils.inventory.delegation import inventory_of
from ..plugin_utils.render.node_files import databases_of
from ..plugin_utils.report.task_results import module_of
from ..plugin_utils.run_state import HostResults

REASON = 140  # characters


class ActionModule(ActionBase):
    _supports_async = True

    def run(self, tmp: Any = None, task_vars: Any = None) -> Data:
        """With ``aether__if_reachable``, ``not_seen`` says why a look has failed."""
        super().run(tmp, task_vars)
        if not (task_vars or {}).get("aether__if_reachable"):
            return self._look(task_vars)
        try:
            result = self._look(task_vars)
        except AnsibleError as error:
            result = {"failed": True, "msg": error.message}
        if result.get("failed") and not (result.get("foreign") or result.get("failure")):
            why = ssh_error(str(result.get("module_stderr") or result.get("msg")))
            return {"changed": False, "not_seen": shorten(why, REASON)}
        if self._connection.transport in LOCAL and not (result["peers"] or result["foreign"]):
            return {"changed": False, "not_seen": "the connection is local"}
        return result

    def _look(self, task_vars: Any) -> Data:
        inventory = inventory_of(self._task, self._templar, task_vars or {})
        options = import_module("..modules." + module_of(self._task), __package__).ARGUMENT_SPEC
        arguments = inventory.options_of(options)
        if "backup_dir" in options:
            arguments.update(backup_option(inventory.here))
        if "targets" in options:
            arguments["targets"] = targets(inventory)
        if "databases" in options and "databases" not in self._task.args:
            arguments = databases(inventory)
            if not arguments["databases"]:
                return {"changed": False, "refused": [], "short": []}
        arguments.update(self._task.args)
        if "passwords" in arguments:
            use_pipelining(self)
        sent = time.time()
        wrap = bool(self._task.async_val)
        result: Data = self._execute_module(None, arguments, task_vars=task_vars, wrap_async=wrap)
        result.pop("invocation", None)  # it has the passwords
        if "clock" in result:  # a task of the play would wait for the slowest host
            result["clock"].update(sent=sent, received=time.time())
        if "ports" in result:  # later tasks do not know the variables that the role was given
            result["wants"] = wanted(inventory.variables_of(inventory.here.host))
        if HostResults(task_vars).checks_identity:
            result.update(failure_of_visit(inventory, result))
        return result


def targets(inventory: Inventory) -> list[Data]:
    """The ports of all hosts that _aether_preflight_info has looked at.

    Those that only an earlier play has tested do not listen any more.
    """
    in_play = inventory.play_hosts()
    results = {node.host: HostResults(node) for node in inventory.nodes}
    looks = {
        host: result.preflight_facts
        for host, result in results.items()
        if host in in_play or not result.port_probes
    }
    return reach_targets({host: look for host, look in looks.items() if "ports" in look})


def limits_of(database: Database) -> Data:
    """For each number of connections, what the sections that add up to it have in common."""
    return {
        "connections": database.server,
        "user_connections": (database.server, database.username),
        "database_connections": (database.server, database.name),
    }


def databases(inventory: Inventory) -> Data:
    """The databases of the node on this host, with the connections of all members."""
    variables = inventory.variables_of(inventory.here.host)
    own, connections = databases_of(variables), Counter[Any]()
    others = map(inventory.variables_of, HostResults(inventory.here).hosts_of_other_cluster)
    for node in (*inventory.nodes, *others) if own else ():
        for one in databases_of(node):
            for limit in limits_of(one).items():
                connections[limit] += one.connections
    found = [
        {**asdict(one), **{name: connections[name, of] for name, of in limits_of(one).items()}}
        for one in own
    ]
    passwords = {one["section"]: one.pop("password") for one in found}
    return {"databases": found, "passwords": passwords}
