# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Filters that users may have in plays of their own. The collection uses none of them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from ...module_utils.basics.errors import Data
from ...module_utils.cluster.member_step import MemberStep
from ..hosts.facts import preflight_entry
from ..inventory.cluster import RETIRED, members
from ..inventory.variables import HostVariables, Variables
from ..render.node_files import NodeFiles
from ..run_state import HostResults

Vars = Mapping[str, Mapping[str, Any]]


def retired(hostvars: Vars, groups: Mapping[str, list[str]]) -> list[str]:
    """``hostvars | retired(groups)`` -> ids of the hosts in the group aether_retired."""
    hosts = groups.get(RETIRED) or []
    return [member["id"] for member in members(hostvars, hosts)] if hosts else []


def machines(hostvars: Vars, hosts: Sequence[str]) -> list[Data]:
    """What aether_host_info measured on these hosts, for aether_capacity_info."""
    looks = [
        (m["id"], HostResults.of(hostvars, m["host"]).inspection) for m in members(hostvars, hosts)
    ]
    return [dict(look["machine"], node=node) for node, look in looks if look.get("machine")]


def preflight_hosts(hostvars: Vars, hosts: Sequence[str], play_hosts: Sequence[str]) -> list[Data]:
    """What role aether_preflight has registered on these hosts, for aether_preflight."""
    known = [HostVariables(hostvars, host) for host in hosts]
    return [preflight_entry(one, one.host in play_hosts, known) for one in known]


def node_service(variables: Variables, step: Mapping[str, Any], lock: Mapping[str, Any]) -> Data:
    """See node_service.yml. aether_node makes this itself."""
    given = MemberStep.from_data(step)
    named = variables.get("aether_release") or step.get("wanted_release") or given.release
    release = (named or "").lower()[:12]
    name = variables.get("aether_node_id") or given.node
    node = NodeFiles(variables, replace(given, node=name, lock=lock))
    service, wanted = node.service(), {**node.wanted_start(), "release": release}
    if "files" in service:
        service["release"] = release
    return {"service": service, "wanted": wanted, "remarks": node.configuration.remarks}
