# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Refuses to write to a host that has another node than the inventory says, or an April build.

Every playbook and role without a plan asks here, with what a visit of the hosts has found. A plan
judges the same, together with the members' answers (operations/members/plan/identities.py).
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ...module_utils.basics.errors import Data, with_code
from ...module_utils.host.installed.belonging import names_one_of
from ...module_utils.host.installed.identity import Identity, explain
from ...module_utils.host.jars.node_jar import april_refusal
from ..inventory.cluster import MEMBER_VARIABLES, Inventory, Member, member_of, variable_of
from ..inventory.variables import HostVariables, value_of, wrong_variables
from ..run_state import HostResults
from .installed_ids import installed_id

Seen = Mapping[str, Any]  # as _aether_host_info returns it


def identity_refusal(nodes: Sequence[HostVariables], visits: Mapping[str, Seen]) -> str:
    """Say why the visited hosts must not be changed. Empty if each has its own node, or none.

    ``nodes``: the hosts of the cluster. Other checks refuse a node that was installed by hand.
    """
    for host, seen in visits.items():
        if why := april_refusal(f"{host} has", seen.get("jar_releases", {}).get("current")):
            return f"No changes were made. {why}"
    ours = {
        host: seen for host, seen in visits.items() if seen.get("peers") and not seen.get("foreign")
    }
    if not ours:
        return ""
    # A role may run before the other hosts have the facts that their addresses need.
    usable = [node for node in nodes if not wrong_variables([node], MEMBER_VARIABLES)]
    members = {node.host: member_of(node) for node in usable}
    listed = _listed_ids(ours, list(members.values()))
    everyone = [
        _identity(node, members[node.host], ours.get(node.host), listed.get(node.host, ""))
        for node in usable
    ]
    reasons = " ".join(_reasons(everyone))
    return f"No changes were made. {reasons}" if reasons else ""


def failure_of_visit(inventory: Inventory, seen: Seen) -> Data:
    """Return what makes the task fail that has visited the current host. Empty if it may go on."""
    return _failure(identity_refusal(inventory.nodes, {inventory.here.host: seen}))


def failure_of_inspections(inventory: Inventory) -> Data:
    """Return the same for all hosts that earlier tasks have visited. One wrong host stops all."""
    results = {node.host: HostResults(node) for node in inventory.nodes}
    visits = {host: own.keeper_inspection for host, own in results.items()}
    visits.update({host: own.inspection for host, own in results.items() if own.inspection})
    return _failure(identity_refusal(inventory.nodes, visits))


def _failure(refusal: str) -> Data:
    return {"failed": True, "msg": refusal, "failure": {"kind": "refused"}} if refusal else {}


def own_names(variables: HostVariables) -> list[str]:
    """List the options that _aether_uninstall needs to find this cluster's services on the host."""
    names = []
    for option in ("service", "keeper_service_name", "state_dir"):
        name = variable_of(option)
        if not variables.wrong(name) and value_of(name, variables) != value_of(name, {}):
            names.append(f"{option}={value_of(name, variables)}")
    return names


def _listed_ids(visits: Mapping[str, Seen], members: Sequence[Member]) -> dict[str, str]:
    """Find the hosts at whose addresses the peer lists of running nodes have another member."""
    peers = {peer for seen in visits.values() if seen["active"] for peer in seen["peers"]}
    return {
        member["host"]: other["id"]
        for member in members
        for other in members
        if other is not member and f"{other['id']}:{member['socket']}" in peers
    }


def _identity(node: HostVariables, member: Member, seen: Seen | None, listed_id: str) -> Identity:
    if seen is None:
        return Identity(node.host, member["id"], member["socket"], listed_id, is_visited=False)
    return Identity(
        host=node.host,
        wanted=member["id"],
        socket=member["socket"],
        installed=installed_id(seen),
        peers=seen["peers"],
        is_active=seen["active"],
        boot_id=seen.get("boot_id", ""),
        own_names=own_names(node),
    )


def _reasons(everyone: Sequence[Identity]) -> Iterator[str]:
    for own in everyone:
        if own.differs:
            yield with_code(f"{own.host}: {explain(own, everyone)}", "id_changed")
        elif _is_of_another_cluster(own, [other for other in everyone if other is not own]):
            yield with_code(
                f"The node on {own.host} belongs to another cluster: its peers are"
                f" {', '.join(own.peers)}. Correct the address of {own.host}. The playbook status"
                " compares all hosts.",
                "other_node",
            )


def _is_of_another_cluster(own: Identity, others: Sequence[Identity]) -> bool:
    """Tell whether a running node lists no other host, and new addresses do not explain that."""
    sockets = [other.socket for other in others]
    if not (own.is_active and others and len(own.peers) > 1) or names_one_of(own.peers, sockets):
        return False
    if names_one_of(own.peers, [own.socket]):  # all the others may have moved
        return not any(names_one_of(other.peers, [own.socket]) for other in others)
    return any(names_one_of(other.peers, sockets) for other in others)
