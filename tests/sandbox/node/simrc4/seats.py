# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Who votes, and who is drained (docs/product.md 4 and 6). All of it runs on the leader."""

from __future__ import annotations

from typing import TYPE_CHECKING

from . import admission
from .answers import Failure, body_of, query
from .http import Request
from .state import Table

if TYPE_CHECKING:
    from .node import Node

CATCH_UP = 1.0  # seconds
RECHECK = 1.0  # seconds between two questions to the adapter about a waiting node
MOST_VOTERS = 15


def is_admitted(node: Node, peer: str) -> bool:
    is_known = peer in node.state.ever_voted or peer in node.settings.peers
    is_expected = is_known or admission.is_listed(peer, node.settings.members_file, node.disk)
    is_expected = is_expected or node.switches.admits_anybody
    is_core = node.membership.role_of(peer) == "core"
    return is_expected and is_core and not _has_spent_address(node, peer)


def ready_and_admitted(node: Node) -> list[str]:
    return [peer for peer in node.ready() if is_admitted(node, peer)]


def _has_spent_address(node: Node, peer: str) -> bool:
    members = node.membership.members
    if node.switches.address_reusable or peer in node.state.ever_voted or peer not in members:
        return False
    return any(m.address == members[peer].address for p, m in members.items() if p != peer)


def assign(node: Node) -> None:
    """Install the best voters, if there are enough and most of them vote already."""
    state = node.state
    if node.settings.members_file and set(node.membership.heard).difference(state.voters):
        node.is_due(node.now + RECHECK)
    if not node.is_due(state.settled_at) or node.switches.never_swaps:
        return
    dead = [voter for voter in state.voters if node.membership.state_of(voter) == "Dead"]
    if node.switches.drops_dead_voters and dead and len(state.voters) > 3:
        node.write(voters=sorted(set(state.voters) - {dead[0]}), epoch=state.epoch + 1)
        return
    ready = set(ready_and_admitted(node))
    ranked = sorted(ready.union(state.voters), key=lambda peer: (_rank(node, peer, ready), peer))
    chosen = sorted(ranked[: state.wanted])
    retained = set(chosen).intersection(state.voters)
    if len(chosen) == state.wanted and len(retained) > len(chosen) // 2 and chosen != state.voters:
        node.write(
            voters=chosen,
            epoch=state.epoch + 1,
            settled_at=node.now + CATCH_UP,
            ever_voted=sorted({*state.ever_voted, *chosen}),
        )


def _rank(node: Node, peer: str, ready: set[str]) -> int:
    """Order the claims to a seat: leader, ready voter, silent voter, joiner, failed voter."""
    if peer == node.id:
        return 0
    if peer in ready:
        return 1 if peer in node.state.voters else 3
    has_left = node.membership.state_of(peer) in ("", "Departing", "Dead")
    return 4 if has_left or peer in node.state.drains else 2


def drain_surplus(node: Node) -> None:
    """Drain previous voters, and the joiners beside a complete cluster."""
    state = node.state
    if node.switches.keeps_surplus or not node.is_due(state.settled_at):
        return
    is_complete = set(node.ready()).issuperset(state.voters) and len(state.voters) >= state.wanted
    for peer in sorted(set(node.membership.heard).difference(state.voters)):
        if node.membership.role_of(peer) == "core" and (is_complete or peer in state.ever_voted):
            command_drain(node, peer)


def mark_departures(node: Node) -> None:
    """Warn once of each previous voter that has ended, because no provider confirms its end."""
    state = node.state
    for peer in sorted(set(state.ever_voted).difference(state.voters, state.unconfirmed)):
        if node.membership.state_of(peer) in ("", "Dead"):
            node.write(unconfirmed={**node.state.unconfirmed, peer: True})
            _warn(node, "instance-termination-unconfirmed", peer, "WARNING")


def clear_mark(node: Node, request: Request, peer: str) -> Table:
    body = body_of(request, instance=str)
    if not node.state.unconfirmed.get(peer):
        raise Failure(404, f"Node {peer} has no unconfirmed-termination mark")
    if body.get("force") is not True:
        raise Failure(409, f"No provider can confirm the end of {peer}; use force")
    node.write(unconfirmed={**node.state.unconfirmed, peer: False})
    _warn(node, "instance-termination-confirmed", peer, "INFO")
    return {"node": peer, "instance": body["instance"], "operator": "unknown", "forced": True}


def _warn(node: Node, code: str, peer: str, severity: str) -> None:
    details = {"code": code, "subsystem": "deployment", "subject": peer, "nodeId": node.id}
    node.event("OPERATOR_WARNING", f"{code}: {peer}", severity, suppressedSince="0", **details)


def auto_heal(node: Node, request: Request) -> Table:
    return {"enabled": node.state.auto_heal}


def switch_auto_heal(node: Node, request: Request) -> Table:
    was_enabled = node.state.auto_heal
    node.write(auto_heal=request.path.endswith("/enable"))
    return {"enabled": node.state.auto_heal, "previousState": was_enabled}


def command_drain(node: Node, peer: str) -> None:
    if peer not in node.state.drains:
        node.write(drains=[*node.state.drains, peer])
        summary = "Node %s lifecycle: DRAINING" % peer
        node.event("NODE_LIFECYCLE_CHANGED", summary, nodeId=peer, transition="DRAINING")


def reported(node: Node) -> dict[str, str]:
    """The lifecycle states that the leader has collected; the others get them from it."""
    if not node.leader or not node.is_warm():
        return {}
    runtimes = {peer: beacon.runtime for peer, beacon in node.membership.heard.items()}
    runtimes[node.id] = node.runtime
    if not node.switches.leader_in_lifecycle:
        runtimes.pop(node.leader, None)
    names = {"JOINING": "SYNCING", "ACTIVE": "READY", "DRAINING": "DRAINING"}
    return {peer: names[runtime] for peer, runtime in sorted(runtimes.items()) if runtime in names}


def check_drain(node: Node, peer: str, needs_ready: bool = True, force: bool = False) -> None:
    """Raises Failure with the first of the product's refusals."""
    state = node.state
    if not state.voters:
        raise Failure(503, "Installed voter authority is unavailable")
    staying = set(node.membership.having("Member", "Suspect")) - {peer, *state.drains}
    voting = len(staying.intersection(state.voters))
    if voting < state.majority:
        text = "Disruption budget exceeded: draining %s would leave %d nodes, minimum is %d"
        raise Failure(409, text % (peer, voting, state.majority))
    lifecycle = reported(node).get(peer)
    if needs_ready and lifecycle is None:
        raise Failure(404, "Node lifecycle not found")
    if needs_ready and lifecycle != "READY":
        raise Failure(409, "Cannot drain node %s from %s (must be READY)" % (peer, lifecycle))
    for artifact, target in {} if force else state.targets.items():
        placed = state.instances.get(artifact, {})
        left = sum(i["state"] == "ACTIVE" for host, i in placed.items() if host in staying)
        if peer in placed and left < target["min"]:
            text = "Cannot drain node %s: it would leave %s with %d, below its minAvailable %d"
            raise Failure(409, text % (peer, artifact, left, target["min"]))


def drain(node: Node, request: Request, peer: str) -> Table:
    is_drain = "/nodes/drain/" in request.path
    check_drain(node, peer, is_drain, query(request, "force") == "true")
    command_drain(node, peer)
    state = "DRAINING" if is_drain else "STOPPED"
    return {"success": True, "nodeId": peer, "state": state, "message": "Command enqueued"}


def scale(node: Node, request: Request) -> Table:
    """Set the wanted number of voters. Whether the seats can follow is not checked."""
    body = body_of(request, count=int, expectedVersion=int)
    state = node.state
    count = body["count"]
    expected = body["expectedVersion"]
    if expected not in (0, state.config_version):
        versions = f"expected {expected}, actual {state.config_version}"
        raise Failure(409, f"Config version conflict: {versions}")
    if body.get("source") or (body.get("role") or "core") != "core":
        raise Failure(400, "Cluster topology declares no such source and role")
    _check_count(node, count)
    if expected == 0:
        raise Failure(409, "Refusing an unfenced push (expectedVersion=0)")
    node.write(wanted=count, config_version=state.config_version + 1)
    answer = {"success": True, "role": "core", "previousCount": state.wanted, "newCount": count}
    return dict(answer, configVersion=node.state.config_version)


def _check_count(node: Node, count: int) -> None:
    state = node.state
    if count >= 3 and count % 2 == 0:
        raise Failure(400, f"Invalid core count: {count}")
    if count < state.core_min:
        raise Failure(409, f"Quorum safety violation: {count} nodes, minimum is {state.core_min}")
    if count > state.core_max:
        raise Failure(400, f"Invalid core max: {state.core_max}")
