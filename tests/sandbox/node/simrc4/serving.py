# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The application's port, and the keys of both ports (docs/product.md 7 and 9)."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from . import slices
from .answers import Failure, problem
from .http import Request, Response
from .settings import Key, derived_key

if TYPE_CHECKING:
    from .node import Node

CountOn = Callable[[str, str, str], None]  # another node's id, artifact and method


def serve(node: Node, request: Request, count_on: CountOn) -> Response:
    if (request.method, request.path) == ("GET", "/health"):
        return Response(200, {"status": "UP", "nodeId": node.id})
    try:
        return Response(200, {"from": _answering_slice(node, request, count_on)})
    except Failure as failure:
        return problem(failure.status, str(failure), request.path)


def caller(node: Node, request: Request) -> Key:
    """Raises Failure without a key that this node knows."""
    key = request.headers.get("x-api-key")
    if key is None:
        raise Failure(401, "X-API-Key header required")
    if key in node.settings.keys:
        return node.settings.keys[key]
    is_registered = node.state.voters and not node.switches.no_derived_key
    if is_registered and key == derived_key(node.settings.secret):
        return Key("bootstrap-admin", role="ADMIN")
    raise Failure(403, "Invalid API key")


def _answering_slice(node: Node, request: Request, count_on: CountOn) -> str:
    if not node.has_majority:
        raise Failure(503, "The node has no quorum")
    matching = [(route, hosts) for route, hosts in slices.routes(node) if route.matches(request)]
    _check_access(node, request, matching[0][0].security if matching else "unspecified")
    if not matching:
        raise Failure(404, "No route found for %s %s" % request[:2])
    ready = set(node.ready())
    served = [(route, hosts) for route, hosts in matching if ready.intersection(hosts)]
    if not served or node.runtime != "ACTIVE":
        raise Failure(503, "No instance takes requests")
    route, hosts = served[0]
    if node.id in hosts:
        node.meter.count(route.artifact, route.slice_method)
    else:
        others = sorted(ready.intersection(hosts))
        node.forwarded_requests += 1
        count_on(others[node.forwarded_requests % len(others)], route.artifact, route.slice_method)
    for text in (node.switches.app_errors, node.switches.app_throws):
        if text and text in route.artifact:
            raise Failure(500, "it broke (simulated)")
    return route.artifact


def _check_access(node: Node, request: Request, security: str) -> None:
    mode = node.settings.app_mode
    if security == "public" or (security, mode) == ("unspecified", "none"):
        return
    if mode != "api-key":
        raise Failure(401, "Route requires authentication")
    roles = caller(node, request).app_roles
    kind, _, role = security.partition(":")
    if kind == "role" and role not in roles:
        raise Failure(403, "Access denied: role '%s' required" % role)
