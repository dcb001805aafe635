# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Lets a task visit the hosts of members, also from a play without ``become``."""

from __future__ import annotations

from collections.abc import Mapping
from contextvars import copy_context
from typing import Any

from ansible.errors import AnsibleError

from ...module_utils.basics.errors import Data
from ...module_utils.host.system.threads import ask_at_once
from ...module_utils.operations.session import MemberHost
from ..ansible_compat.connections import variables_to_connect
from ..ansible_compat.remote_host import other_host
from ..inventory.cluster import SERVICE_OPTIONS, Inventory, members_of, variable_of
from ..inventory.variables import value_of
from ..report.failure_reasons import reason
from ..run.build_step import graceful_of


def host_of_member(action: Any, inventory: Inventory, name: str) -> MemberHost | None:
    """Return the way to this member's host. None if the inventory lacks it."""
    hosts = {member["id"]: member["host"] for member in members_of(inventory.nodes)}
    if name not in hosts:
        return None
    variables = inventory.variables_of(hosts[name])
    service = {option: value_of(variable_of(option), variables) for option in SERVICE_OPTIONS}
    remote = other_host(action, variables_to_connect(action, inventory, hosts[name]))

    def run(module: str, arguments: Mapping[str, Any]) -> Data:
        if "." not in module:
            module = f"pragmatica.aether.{module}"
            arguments = {**service, **arguments}
        try:
            done = remote.run(module, arguments)
        except AnsibleError as error:
            return {"unreachable": True, "msg": " ".join(str(error).split())}
        return {**done, "msg": " ".join(reason(done))} if done.get("failed") else done

    return MemberHost(run, graceful_of(variables), value_of("aether_data_dir", variables))


def run_at_once(
    action: Any,
    inventory: Inventory,
    module: str,
    options: Mapping[str, Data],
    patience: float,
    as_root: bool = True,
) -> dict[str, Data]:
    """Run a module on each host in ``options``. A host that gives no result has a failed one."""
    # Only this thread may read variables.
    remotes = {
        host: other_host(action, variables_to_connect(action, inventory, host), as_root)
        for host in options
    }
    of_task = copy_context()

    def run(host: str) -> Data:
        try:
            return of_task.copy().run(remotes[host].run, module, options[host])
        except AnsibleError as error:
            return {"failed": True, "msg": " ".join(str(error).split())}

    silent = {"failed": True, "msg": "the host does not answer."}
    results = ask_at_once(run, list(options), patience)
    return {host: result or silent for host, result in zip(options, results)}
