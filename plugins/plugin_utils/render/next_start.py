# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The files with which a node starts next, for role aether_service. That role has no plan."""

from __future__ import annotations

from ansible.errors import AnsibleError

from ...module_utils.basics.errors import Data, with_code
from ...module_utils.basics.release import RC4
from ...module_utils.cluster.members.member_step import MemberStep
from ...module_utils.generations.nodes import NODES, api_of, api_started_with
from ...module_utils.host.config.node import Membership
from ...module_utils.host.installed.running import NOT_OURS
from ...module_utils.host.jars.node_jar import generation_on
from ..inventory.cluster import SERVICE_OPTIONS, Inventory, member_of, members_of
from ..inventory.variables import value_of
from ..run.build_step import repositories_of
from ..run_state import HostResults, RunState
from . import generations
from .node_files import NodeFiles, node_findings


def next_start(inventory: Inventory) -> Data:
    """Return the options of _aether_service. Raises AnsibleError if the node could not start."""
    variables = inventory.here
    run = RunState(inventory.hostvars, variables.host)
    state = run.own.state
    members = [*members_of(inventory.nodes), *inventory.retired_members()]
    own = member_of(variables)
    api = _api(inventory, run.own)
    release = state.release or run.own.verified_release or variables.get("aether_release")
    names = [member["id"] for member in members]
    problems = node_findings(variables, api, Membership(names))
    if own["id"] not in names:
        problems.append(f"It is not in the group {inventory.group}.")
    if state.foreign:
        problems.append(f"There, {NOT_OURS % ' and '.join(state.foreign)}")
    if not release:
        problems.append("Set aether_jar or aether_jar_url.")
    if api == RC4 and not state.has_launcher:
        problems = ["The first start of 1.0.0-rc4 needs a plan. Use role aether_roll, or site."]
    if problems:
        message = f"No changes were made on {variables.host}. {' '.join(problems)}"
        raise AnsibleError(with_code(message, "configuration"))
    endpoints = {member["peer"]: member["endpoint"] for member in members}
    others = [member["socket"] for member in members if member["id"] != own["id"]]
    # Only a plan can change a peer list safely.
    entries = tuple(state.peers or (endpoints if NODES[api].HAS_CONFIG else others))
    step = MemberStep(
        node=own["id"],
        action="",
        entries=entries,
        endpoints=tuple(endpoints[entry] for entry in entries if entry in endpoints),
        api=api,
        group=state.default_group,
        repositories=repositories_of(run),
    )
    files = NodeFiles(variables, step).files()
    service = inventory.options_of(SERVICE_OPTIONS)
    return {**service, "node_id": own["id"], "release": release, "files": files, "report": False}


def _api(inventory: Inventory, host: HostResults) -> str:
    if host.state.peers:
        return api_started_with(generation_on(host.inspection), host.state.peers)
    named = generations.of_inventory(inventory.here, [host.inspection])
    return api_of(named.get("generation", ""), value_of("aether_api", inventory.here))
