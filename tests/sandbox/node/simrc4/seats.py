# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Who votes, and who is drained (docs/product-rc4.md 4 and 6). All of it runs on the leader."""

from __future__ import annotations

from typing import TYPE_CHECKING

from simnode.http import Request

from .answers import Failure, body_of, query
from .state import Table

if TYPE_CHECKING:
    from .node import Node

CATCH_UP = 1.0  # seconds
NEW_LEADER_GRACE = 15.0  # a new leader takes all voters for ready
MOST_VOTERS = 15
FINISHED = ("DONE", "ROLLED_BACK")


def open_replacements(node: Node) -> Table:
    return {old: r for old, r in node.state.replacements.items() if r["phase"] not in FINISHED}


def protected(node: Node) -> set[str]:
    """The nodes that may run: voters, and both sides of an open replacement."""
    pairs = [(old, record["new"]) for old, record in open_replacements(node).items()]
    return set(node.state.voters).union(*pairs)


def is_admitted(node: Node, peer: str) -> bool:
    state = node.state
    is_expected = peer in state.ever_voted or peer in state.reserved or peer in node.settings.peers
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
    state = node.state
    if not node.is_due(state.settled_at):
        return
    ready = set(ready_and_admitted(node))
    if not ready.issuperset(state.voters) and not node.is_due(node.leads_since + NEW_LEADER_GRACE):
        ready.update(state.voters)

    def rank(peer: str) -> tuple[bool, bool, bool, str]:
        return peer != node.id, peer not in ready, peer not in state.voters, peer

    chosen = sorted(sorted(ready.union(state.voters), key=rank)[: state.wanted])
    if len(chosen) != state.wanted or node.switches.never_swaps:
        return
    if chosen == state.voters:
        chosen = _swapped(node, ready)
    if chosen != state.voters:
        node.write(
            voters=chosen,
            epoch=state.epoch + 1,
            settled_at=node.now + CATCH_UP,
            ever_voted=sorted({*state.ever_voted, *chosen}),
        )


def _swapped(node: Node, ready: set[str]) -> list[str]:
    voters = node.state.voters
    for old, record in open_replacements(node).items():
        swaps = {"SWAPPING": (old, record["new"]), "REVERTING": (record["new"], old)}
        leaves, comes = swaps.get(record["phase"], ("", ""))
        if leaves in voters and comes not in voters and comes in ready:
            return sorted(comes if voter == leaves else voter for voter in voters)
    return voters


def drain_surplus(node: Node) -> None:
    state, ready = node.state, node.ready()
    if node.switches.keeps_surplus or not node.is_due(state.settled_at):
        return
    is_whole = set(ready).issuperset(state.voters)
    awaited = node.settings.peers if state.wanted > len(state.voters) else ()
    for peer in sorted({node.id, *node.membership.heard} - protected(node) - set(awaited)):
        if node.membership.role_of(peer) == "core" and (is_whole or peer in state.ever_voted):
            command_drain(node, peer)


def command_drain(node: Node, peer: str) -> None:
    if peer not in node.state.drains:
        node.write(drains=[*node.state.drains, peer])
        summary = "Node %s lifecycle: DRAINING" % peer
        node.event("NODE_LIFECYCLE_CHANGED", summary, nodeId=peer, transition="DRAINING")


def reported(node: Node) -> dict[str, str]:
    """The lifecycle states that the leader has collected; the others get them from it."""
    if not node.leader:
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
    body, state = body_of(request, count=int, expectedVersion=int), node.state
    count = body["count"]
    if body["expectedVersion"] not in (0, state.config_version):
        raise Failure(409, "Version conflict: the version is %d" % state.config_version)
    if count % 2 == 0 or not len(state.founders) <= count <= MOST_VOTERS:
        raise Failure(400, "Invalid core count: %d" % count)
    node.write(wanted=count, config_version=state.config_version + 1)
    answer = {"success": True, "role": "core", "previousCount": state.wanted, "newCount": count}
    return dict(answer, configVersion=node.state.config_version)
