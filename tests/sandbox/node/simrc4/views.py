# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a node tells about itself and its cluster (docs/product.md 8 and 9)."""

from __future__ import annotations

from datetime import datetime, timezone
from typing import TYPE_CHECKING

from . import copies, seats, slices
from .answers import Failure, number_in_query, query
from .http import Request, Response
from .state import Table, without

if TYPE_CHECKING:
    from .node import Node

BUILT = "2026-10-01T00:00:00Z"
EVENTS_LAST = 86400.0  # seconds
HEAP = float(2**28)


def live(node: Node) -> Response:
    is_up = node.runtime != "STOPPED"
    return Response(200 if is_up else 503, _probe(node, is_up))


def ready(node: Node) -> Response:
    is_up = _is_ready(node)
    parts = {
        "lifecycle": is_up,
        "consensus": bool(node.leader),
        "routes": is_up,
        "quorum": node.has_majority,
        "dht-admission": bool(node.state.voters) and not node.switches.never_ready,
    }
    shown = [{"name": name, "status": _word(up), "detail": name} for name, up in parts.items()]
    return Response(200 if is_up else 503, dict(_probe(node, is_up), components=shown))


def _is_ready(node: Node) -> bool:
    return node.runtime in ("ACTIVE", "DRAINING")


def _word(is_up: bool) -> str:
    return "UP" if is_up else "DOWN"


def _probe(node: Node, is_up: bool) -> Table:
    answer = {"status": _word(is_up), "nodeId": node.id}
    return dict(answer, state=node.runtime, ready=_is_ready(node))


def status(node: Node, request: Request, peer: str = "") -> Table:
    state, switches, leader = node.state, node.switches, node.leader or "none"
    lifecycle, present = seats.reported(node), node.membership.having("Member", "Departing")
    nodes = [
        {
            "id": other,
            "isLeader": other == leader,
            "kvState": lifecycle.get(other),
            "derivedStatus": lifecycle.get(other, "READY") if other in present else "UNKNOWN",
        }
        for other in node.membership.having("Observed", "Member", "Suspect", "Departing")
    ]
    stage = "STABLE" if node.now >= state.settled_at else "CATCHING_UP"
    return {
        "uptimeSeconds": int((node.now - node.started) * switches.time_factor),
        "cluster": {
            "nodeCount": len(nodes),
            "leaderId": leader,
            "quorate": bool(node.leader),
            "nodes": nodes,
        },
        "sliceCount": len(_loaded(node)),
        "metrics": {
            "requestsPerSecond": switches.requests,
            "successRate": 100.0,
            "avgLatencyMs": switches.request_latency,
        },
        "nodeId": node.id,
        "status": "running",
        "runtimeState": node.runtime,
        "lifecycleState": lifecycle.get(node.id),
        "clusterPhase": "NORMAL" if node.leader else "RECOVERING" if state.voters else "COLD_BOOT",
        "isLeader": leader == node.id,
        "leader": leader,
        "buildTimestamp": BUILT,
        "buildVersion": switches.build_version,
        "voterReconfiguration": {
            "stage": stage if state.voters else "GENESIS_PENDING",
            "installedEpoch": state.epoch if state.voters else None,
            "installedVoters": state.voters,
        },
    }


def membership(node: Node, request: Request) -> Table:
    view, voters = node.membership, node.state.voters
    states = {peer: view.state_of(peer) for peer in sorted([node.id, *view.members])}
    counted = [state for peer, state in states.items() if peer in voters or not voters]
    members = [
        {
            "nodeId": peer,
            "state": state,
            "incarnation": 0,
            "role": view.role_of(peer),
            "strictCore": state == "Member" and view.role_of(peer) == "core",
            "countsTowardEffective": state in ("Member", "Suspect"),
        }
        for peer, state in states.items()
    ]
    return {
        "nodeId": node.id,
        "strictCoreMemberCount": counted.count("Member"),
        "countedCoreMemberCount": counted.count("Member") + counted.count("Suspect"),
        "requiredThreshold": node.state.majority if voters else 0,
        "belowThreshold": bool(voters) and not node.has_majority,
        "armed": node.is_armed,
        "coreAbsence": {
            "armed": node.is_armed,
            "fenced": False,
            "sinceLastPingMs": 0,
            "remainingMs": 10000,
            "thresholdMs": 10000,
        },
        "members": members,
        "completeClusterView": True,
    }


def lifecycles(node: Node, request: Request) -> list[Table]:
    wanted = query(request, "state").upper()
    found = [lifecycle(node, request, peer) for peer in seats.reported(node)]
    return [without(entry, "version") for entry in found if wanted in ("", entry["state"])]


def lifecycle(node: Node, request: Request, peer: str) -> Table:
    state, beacon = seats.reported(node).get(peer), node.membership.heard.get(peer)
    if state is None and node.membership.state_of(peer) in ("", "Dead"):
        raise Failure(404, "Node lifecycle not found")
    if state is None:
        raise Failure(503, "readiness of %s is unknown" % peer)
    version = (beacon or node.switches).build_version
    return {"nodeId": peer, "state": state, "updatedAt": 0, "version": version}


def nodes(node: Node, request: Request) -> Table:
    found = sorted([node.id, *node.membership.heard])
    return {"nodes": [{"nodeId": p, "role": "CORE", "isLeader": p == node.leader} for p in found]}


def live_nodes(node: Node, request: Request) -> Table:
    """List the nodes that it has not given up, each with its cluster address."""
    view = node.membership
    states = seats.reported(node)
    present = view.having("Member", "Departing")
    entries = [
        {
            "nodeId": peer,
            "address": node.address if peer == node.id else view.members[peer].address,
            "role": "CORE",
            "swimAlive": peer in present,
            "reportedState": states.get(peer, ""),
        }
        for peer in view.having("Observed", "Member", "Suspect", "Departing")
    ]
    return {"nodes": entries, "liveCount": len(present), "zombieCount": len(entries) - len(present)}


def health(node: Node, request: Request) -> Table:
    peers = len(node.membership.heard)
    return {
        "status": "healthy" if _is_ready(node) and node.has_majority else "unhealthy",
        "ready": _is_ready(node),
        "quorum": node.has_majority,
        "nodeCount": peers + 1,
        "connectedPeers": peers,
        "metricsNodeCount": peers + 1,
        "sliceCount": len(_loaded(node)),
        "buildTimestamp": BUILT,
    }


def cluster_config(node: Node, request: Request) -> Table:
    state = node.state
    if not state.voters:
        raise Failure(404, "No cluster configuration stored")
    return {
        "clusterName": node.settings.cluster_name,
        "version": "1.0.0",
        "coreCount": state.wanted,
        "desiredTopology": [{"role": "core", "count": state.wanted}],
        "coreMin": state.core_min,
        "coreMax": state.core_max,
        "deploymentType": "bootstrap-seed",
        "configVersion": state.config_version,
        "updatedAt": node.milliseconds(state.formed_at),
    }


def _loaded(node: Node) -> list[str]:
    return [artifact for artifact, loaded in node.loaded.items() if "routes" in loaded]


def own_slices(node: Node, request: Request, peer: str = "") -> Table:
    return {"slices": _loaded(node)}


def routes(node: Node, request: Request, peer: str = "") -> Table:
    shown = [
        {
            "method": route.method,
            "path": route.path.partition("{")[0].rstrip("/") + "/",
            "nodes": hosts,
            "security": _policy(route.security),
        }
        for route, hosts in slices.routes(node)
    ]
    return {"routes": shown}


def topology(node: Node, request: Request) -> Table:
    """Of the slices that this node has loaded, and without the edges."""
    parts = []
    for artifact in _loaded(node):
        labels = [("SLICE", artifact)]
        for method, path, _security in node.loaded[artifact]["routes"]:
            labels.append(("ENDPOINT", f"{method} {path}"))
        parts += [{"type": kind, "label": text, "sliceArtifact": artifact} for kind, text in labels]
    return {"nodes": parts}


def _policy(security: str) -> str:
    kind, colon, role = security.partition(":")
    return kind.upper() + colon + role


def metrics(node: Node, request: Request) -> Table:
    loads = {peer: beacon.load for peer, beacon in node.membership.heard.items()}
    loads[node.id] = node.switches.load()
    shown = {
        peer: {"cpu.usage": cpu, "heap.used": heap * HEAP, "heap.max": HEAP, "heap.usage": heap}
        for peer, (cpu, heap) in loads.items()
    }
    shown[node.id].update(node.meter.gossiped())
    return {"load": shown}


def prometheus(node: Node, request: Request) -> Response:
    return node.meter.prometheus(HEAP)


def certificate(node: Node, request: Request) -> Table:
    own = node.certificate
    if own is None:
        return {"tlsEnabled": False, "secondsUntilExpiry": 0, "renewalStatus": "NOT_CONFIGURED"}
    return {
        "tlsEnabled": True,
        "expiresAt": own.expires_at.strftime("%Y-%m-%dT%H:%M:%SZ"),
        "secondsUntilExpiry": int((own.expires_at - datetime.now(timezone.utc)).total_seconds()),
        "lastRenewalAt": own.renewed_at.strftime("%Y-%m-%dT%H:%M:%SZ"),
        "renewalStatus": "HEALTHY",
    }


def alerts(node: Node, request: Request) -> Table | list[Table]:
    _check_event_log(node)
    return {} if request.path.endswith("/alerts") else []


def _check_event_log(node: Node) -> None:
    if not node.is_warm():
        raise Failure(500, f"Stream partition {copies.SYSTEM_STREAM}[0] is not yet promoted")


def events(node: Node, request: Request) -> list[Table]:
    _check_event_log(node)
    since = max(number_in_query(request, "sinceSeq", 0), node.milliseconds(node.now - EVENTS_LAST))
    return [event for event in node.state.events if event["at"]["packed"] >> 16 > since]
