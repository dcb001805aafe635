# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Lets an operation visit the host of any member, also from a play without ``become``."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible.errors import AnsibleError

from ...module_utils.basics.errors import Data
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
