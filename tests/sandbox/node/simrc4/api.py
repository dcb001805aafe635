# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The management API: who may ask, and which node answers (docs/product.md 7)."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import asdict
from typing import Any, NamedTuple
from urllib.parse import unquote

from . import blueprints, handlers, records, repository, seats, streams, tuning, views
from .answers import Failure, body_of, problem, pruned
from .http import Request, Response
from .node import Node
from .serving import caller
from .settings import ROLES
from .state import Table

VIEWER, OPERATOR, ADMIN = ROLES
# Who answers: the node itself, the leader, the leader if there is one, the node in the path.
LOCAL, LEADER, OWNER, NAMED = "local", "leader", "owner", "named"
PROBES = {"/health/live": views.live, "/health/ready": views.ready}


class Endpoint(NamedTuple):
    target: str
    handler: Callable[..., Any]
    role: str = VIEWER


class Forward(NamedTuple):
    """The transport hands ``request`` to ``answer`` of that node."""

    peer: str
    request: Request


def _whoami(node: Node, request: Request) -> Table:
    if not _needs_key(node):
        return {"principal": "anonymous", "authorizationRole": VIEWER, "authenticated": False}
    key = caller(node, request)
    answer = {"principal": "api-key:" + key.name, "authorizationRole": key.role}
    return dict(answer, roles=list(key.app_roles), authenticated=True)


ENDPOINTS = {
    "GET /whoami": Endpoint(LOCAL, _whoami),
    "GET /health": Endpoint(LEADER, views.health),
    "GET /nodes": Endpoint(LEADER, views.nodes),
    "GET /nodes/live": Endpoint(LOCAL, views.live_nodes),
    "GET /nodes/status": Endpoint(LEADER, views.status),
    "GET /nodes/status/*": Endpoint(NAMED, views.status),
    "GET /nodes/slices": Endpoint(LEADER, views.own_slices),
    "GET /nodes/slices/*": Endpoint(NAMED, views.own_slices),
    "GET /nodes/routes": Endpoint(LEADER, views.routes),
    "GET /nodes/routes/*": Endpoint(NAMED, views.routes),
    "GET /routes": Endpoint(LEADER, views.routes),
    "GET /nodes/lifecycle": Endpoint(LEADER, views.lifecycles),
    "GET /nodes/lifecycle/*": Endpoint(LEADER, views.lifecycle),
    "POST /nodes/drain/*": Endpoint(OWNER, seats.drain, OPERATOR),
    "POST /nodes/shutdown/*": Endpoint(OWNER, seats.drain, ADMIN),
    "POST /nodes/unconfirmed/clear/*": Endpoint(LEADER, seats.clear_mark, OPERATOR),
    "GET /cluster/membership": Endpoint(LOCAL, views.membership),
    "GET /cluster/config": Endpoint(OWNER, views.cluster_config),
    "POST /cluster/scale": Endpoint(LEADER, seats.scale, OPERATOR),
    "GET /cluster/topology/auto-heal": Endpoint(LEADER, seats.auto_heal),
    "POST /cluster/topology/auto-heal/enable": Endpoint(LEADER, seats.switch_auto_heal, OPERATOR),
    "POST /cluster/topology/auto-heal/disable": Endpoint(LEADER, seats.switch_auto_heal, OPERATOR),
    "GET /ownership/stream": Endpoint(LOCAL, streams.ownership),
    "GET /streams/hydration": Endpoint(OWNER, streams.hydration),
    "GET /storage/retention": Endpoint(LOCAL, streams.retention),
    "GET /slices": Endpoint(LEADER, blueprints.cluster_slices),
    "GET /slices/topology": Endpoint(LEADER, views.topology),
    "POST /scale": Endpoint(OWNER, blueprints.scale, OPERATOR),
    "GET /blueprints": Endpoint(OWNER, blueprints.listed),
    "GET /blueprints/*": Endpoint(OWNER, blueprints.one),
    "GET /blueprints/status/*": Endpoint(OWNER, blueprints.status),
    "POST /blueprints": Endpoint(OWNER, blueprints.apply, ADMIN),
    "POST /blueprints/validate": Endpoint(OWNER, blueprints.validate, ADMIN),
    "POST /blueprints/deploy": Endpoint(OWNER, blueprints.deploy, OPERATOR),
    "DELETE /blueprints/*": Endpoint(OWNER, blueprints.delete, ADMIN),
    "GET /schema/status": Endpoint(OWNER, blueprints.schemas),
    "GET /schema/status/*": Endpoint(OWNER, blueprints.schema),
    "POST /schema/retry/*": Endpoint(OWNER, blueprints.retry, OPERATOR),
    "POST /schema/baseline/*": Endpoint(OWNER, blueprints.baseline, OPERATOR),
    "GET /scheduled-tasks": Endpoint(LEADER, handlers.tasks),
    "POST /scheduled-tasks/pause/*/*/*": Endpoint(LEADER, handlers.pause, OPERATOR),
    "POST /scheduled-tasks/resume/*/*/*": Endpoint(LEADER, handlers.resume, OPERATOR),
    "GET /streams/declarative-consumers": Endpoint(LOCAL, handlers.consumers),
    "GET /thresholds": Endpoint(LEADER, tuning.thresholds),
    "POST /thresholds": Endpoint(LEADER, tuning.set_threshold, OPERATOR),
    "DELETE /thresholds/*": Endpoint(LEADER, tuning.delete_threshold, OPERATOR),
    "GET /config": Endpoint(LEADER, tuning.config),
    "GET /config/overrides": Endpoint(LEADER, tuning.overrides),
    "POST /config": Endpoint(OWNER, tuning.set_override, OPERATOR),
    "DELETE /config/*": Endpoint(OWNER, tuning.delete_override, OPERATOR),
    "DELETE /config/nodes/*/*": Endpoint(OWNER, tuning.delete_override, ADMIN),
    "GET /logging/levels": Endpoint(LOCAL, tuning.levels),
    # The product commits these two from the node that is asked; here only the leader writes.
    "POST /logging/levels": Endpoint(OWNER, tuning.set_level, ADMIN),
    "DELETE /logging/levels/*": Endpoint(OWNER, tuning.delete_level, ADMIN),
    "GET /events": Endpoint(LOCAL, views.events),
    "GET /metrics": Endpoint(LOCAL, views.metrics),
    "GET /metrics/prometheus": Endpoint(LOCAL, views.prometheus),
    "GET /invocations/metrics": Endpoint(LOCAL, lambda node, request: node.meter.invocations()),
    "GET /certificates": Endpoint(LOCAL, views.certificate),
    "GET /alerts": Endpoint(LOCAL, views.alerts),
    "GET /alerts/active": Endpoint(LOCAL, views.alerts),
    "GET /alerts/history": Endpoint(LOCAL, views.alerts),
}
REPLICAS = Endpoint(LOCAL, streams.replicas)
GROUPS = Endpoint(LOCAL, handlers.groups)
# Below /streams/NAMESPACE/NAME/VERSION: the method, the next part, and the number of all parts.
RECORDS = {
    ("POST", 4): Endpoint(LEADER, records.create, OPERATOR),
    ("POST", "publish", 5): Endpoint(LEADER, records.publish, OPERATOR),
    ("GET", "read", 6): Endpoint(LEADER, records.read),
}
FOR_TESTS = {
    "GET /sim/streams": Endpoint(LEADER, streams.truth),
    "POST /sim/streams/declare": Endpoint(LEADER, streams.declare),
    "POST /sim/streams/write": Endpoint(LEADER, streams.write),
    "POST /sim/streams/damage": Endpoint(LEADER, streams.damage),
    "POST /sim/streams/log-fault": Endpoint(LEADER, streams.log_fault),
}
UPLOAD = Endpoint(OWNER, repository.upload, OPERATOR)
REPOSITORY = {"GET": Endpoint(OWNER, repository.download), "PUT": UPLOAD, "POST": UPLOAD}


def receive(node: Node, request: Request) -> Response | Forward:
    """A request at the management port."""
    if request.path in PROBES:
        return PROBES[request.path](node)
    endpoint, names = _endpoint(node, request)
    try:
        if request.path == "/sim/switches":
            return _switches(node, request)
        if request.path.startswith("/sim/"):
            _check_own_host(request)
        else:
            _check_key(node, request, endpoint.role if endpoint else VIEWER)
    except Failure as failure:
        return problem(failure.status, str(failure), request.path)
    if endpoint is UPLOAD:
        request = repository.digested(request)
    peer = _answering(node, endpoint, names) if endpoint else node.id
    if peer == node.id:
        return answer(node, request)
    return Forward(peer, request) if peer in node.membership.heard else not_forwarded(request, peer)


def answer(node: Node, request: Request) -> Response:
    """On the node whose turn it is. The key has been checked."""
    endpoint, names = _endpoint(node, request)
    if endpoint is None:
        return Response(404, "File not found: %s" % request.path, "text/plain; charset=UTF-8")
    try:
        result = endpoint.handler(node, request, *names)
    except Failure as failure:
        return problem(failure.status, str(failure), request.path)
    if isinstance(result, Response):
        return result
    return Response(200, result if request.path.startswith("/sim/") else pruned(result))


def not_forwarded(request: Request, peer: str) -> Response:
    reason = "%s is not connected" % peer if peer else "no leader is elected"
    return problem(503, "Management forward failed: " + reason, request.path)


def _endpoint(node: Node, request: Request) -> tuple[Endpoint | None, list[str]]:
    path, switches = request.path, node.switches
    if path.startswith(repository.ROOT):
        return REPOSITORY.get(request.method), [path[len(repository.ROOT) :]]
    base = "/api/" if switches.is_one_of("rc1", "rc2") else "/api/v1/"
    if not path.startswith(base):
        return FOR_TESTS.get(f"{request.method} {path}"), []
    parts = path[len(base) :].split("/")
    if request.method == "GET" and parts[0] == "streams" and parts[3:] == ["replicas-local"]:
        return REPLICAS, [unquote(part) for part in parts[1:3]]
    if request.method == "GET" and parts[0] == "topics" and parts[4:] == ["groups"]:
        return GROUPS, [":".join(map(unquote, parts[1:4]))]
    if parts[0] == "streams" and (action := RECORDS.get((request.method, *parts[4:5], len(parts)))):
        return action, [":".join(parts[1:4]), *parts[5:]]
    for fixed in range(len(parts), 0, -1):
        pattern = "/".join(parts[:fixed] + ["*"] * (len(parts) - fixed))
        endpoint = ENDPOINTS.get("%s /%s" % (request.method, pattern))
        if endpoint and all(parts) and "*" not in parts[:fixed]:
            return endpoint, [unquote(part) for part in parts[fixed:]]
    return None, []


def _answering(node: Node, endpoint: Endpoint, names: list[str]) -> str:
    if endpoint.handler is views.status and node.switches.forwards_own_status and node.leader:
        return node.leader
    if endpoint.target == NAMED:
        return names[0]
    return {LOCAL: node.id, LEADER: node.leader, OWNER: node.leader or node.id}[endpoint.target]


def _needs_key(node: Node) -> bool:
    return node.settings.needs_key and not node.switches.ignores_keys


def _check_key(node: Node, request: Request, needed: str) -> None:
    role = caller(node, request).role if _needs_key(node) else ADMIN
    if ROLES.index(role) < ROLES.index(needed):
        raise Failure(403, "Access denied: role %s cannot access %s endpoint" % (role, needed))


def _check_own_host(request: Request) -> None:
    if request.peer != "127.0.0.1":
        raise Failure(403, "The switches of a simulated node are set from its own host.")


def _switches(node: Node, request: Request) -> Response:
    _check_own_host(request)
    values = body_of(request) if request.method == "POST" else {}
    if "time_factor" in values:
        raise Failure(400, "The time_factor of a running node cannot change.")
    node.meter.advance()
    try:
        return Response(200, asdict(node.switches.update(values)))
    except ValueError as error:
        raise Failure(400, str(error)) from None
