# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where instances run, and what they serve (docs/product-rc4.md 9; else as in April)."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from typing import TYPE_CHECKING

from simnode.application import HOLDING, ROUTE, Route
from simnode.http import Request, Response

from . import repository, seats
from .answers import problem
from .state import Table, without

if TYPE_CHECKING:
    from .node import Node

ACTIVATION, MIGRATION = 1.0, 1.0  # seconds
RETRY, GIVES_UP = 4.0, 31.0  # for a JAR that no repository has


def load(node: Node) -> None:
    """Each node loads its own instances, from its own repositories."""
    mine = [a for a, placed in node.state.instances.items() if node.id in placed]
    node.loaded = {artifact: _loaded(node, artifact) for artifact in mine}


def _loaded(node: Node, artifact: str) -> Table:
    known = node.loaded.get(artifact)
    if known and ("retry" not in known or not node.is_due(known["retry"])):
        return known
    found = repository.find(node, artifact, node.settings.repositories)
    if found is None:
        node.is_due(node.now + RETRY)
        return {"error": "Artifact not found: %s" % artifact, "retry": node.now + RETRY}
    if node.switches.slice_fail and node.switches.slice_fail in artifact:
        return {"error": "The slice cannot start (simulated)"}
    routes: Table = {}
    for name, text in found.items():
        for number, key, value in ROUTE.findall(text):
            routes.setdefault(name + number, {})[key] = value.replace("\\", "").strip()
    return {"routes": [{"security": "public", **route} for route in routes.values()]}


def place(node: Node) -> None:
    """The leader's duty."""
    _migrate(node)
    state = node.state
    if not state.targets and not state.instances:
        return
    may_stay = seats.protected(node).intersection(node.membership.having("Member", "Suspect"))
    hosts = [peer for peer in node.ready() if peer in state.voters]
    if not node.switches.replacements_get_slices:
        hosts = [peer for peer in hosts if peer in state.founders]
    load_of = Counter(host for placed in state.instances.values() for host in placed)
    instances = {}
    for artifact, target in state.targets.items():
        known = state.instances.get(artifact, {})
        staying = [host for host in known if host in may_stay][: target["instances"]]
        free = sorted((host for host in hosts if host not in known), key=lambda h: load_of[h])
        added = free[: target["instances"] - len(staying)]
        load_of.update(added)
        instances[artifact] = {h: _advanced(node, artifact, h, known[h]) for h in staying}
        instances[artifact].update({h: {"state": "LOADING", "since": node.now} for h in added})
    routes = {a: found for a, found in node.state.routes.items() if a in instances}
    node.write(instances=instances, routes=routes)
    for identity, blueprint in state.blueprints.items():
        if not blueprint["succeeded"]:
            _judge(node, identity, blueprint)


def _advanced(node: Node, artifact: str, host: str, instance: Table) -> Table:
    beacon = node.membership.heard.get(host)
    loaded = (node.loaded if host == node.id else beacon.loaded if beacon else {}).get(artifact)
    if instance["state"] == "ACTIVE" or loaded is None:
        return instance
    if "error" in loaded:
        if not node.is_due(instance["since"] + (GIVES_UP if "retry" in loaded else ACTIVATION)):
            return instance
        return dict(instance, state="FAILED", reason=loaded["error"])
    is_due = node.is_due(instance["since"] + ACTIVATION + node.switches.slice_delay)
    if not is_due or _is_held(node, artifact):
        return {"state": "LOADED", "since": instance["since"]}
    node.write(routes={**node.state.routes, artifact: loaded["routes"]})
    return {"state": "ACTIVE", "since": instance["since"]}


def _is_held(node: Node, artifact: str) -> bool:
    schemas = node.state.schemas.values()
    return any(artifact in held_by(node, schema) for schema in schemas)


def held_by(node: Node, schema: Table) -> list[str]:
    """The slices that cannot become active because of a migration."""
    if schema["status"] not in (*HOLDING, "FAILED"):
        return []
    owner = base_of(schema["owningBlueprint"])
    return [a for a, target in node.state.targets.items() if base_of(target["owner"]) == owner]


def base_of(artifact: str) -> str:
    return artifact.rpartition(":")[0]


def _judge(node: Node, identity: str, blueprint: Table) -> None:
    """A failure costs the whole blueprint, unless it has run before."""
    state = node.state
    artifacts = [entry["artifact"] for entry in blueprint["slices"]]
    for artifact in artifacts:
        for host, instance in state.instances.get(artifact, {}).items():
            if instance["state"] == "FAILED":
                cause = instance["reason"]
                details = {"artifact": artifact, "nodeId": host, "reason": cause}
                node.event("DEPLOYMENT_FAILED", "%s failed" % artifact, "WARNING", **details)
                remove_blueprint(node, identity)
                outcome = {"cause": cause, "slice": artifact, "at": node.now}
                node.write(outcomes={**state.outcomes, identity: outcome})
                return
    counts = [(len(having(node, a, "ACTIVE")), len(state.instances.get(a, ()))) for a in artifacts]
    if all(0 < active == placed for active, placed in counts):
        node.write(blueprints={**state.blueprints, identity: dict(blueprint, succeeded=True)})


def remove_blueprint(node: Node, identity: str) -> None:
    targets = {a: t for a, t in node.state.targets.items() if t["owner"] != identity}
    node.write(blueprints=without(node.state.blueprints, identity), targets=targets)


def _migrate(node: Node) -> None:
    for name, schema in node.state.schemas.items():
        is_running = schema["status"] == "MIGRATING" and not node.switches.stuck_migration
        if is_running and node.is_due(schema["since"] + MIGRATION):
            bad = node.switches.bad_migration
            status = "FAILED" if bad and bad in schema["lastMigration"] else "COMPLETED"
            node.write(schemas={**node.state.schemas, name: dict(schema, status=status)})


def having(node: Node, artifact: str, state: str) -> list[str]:
    placed = node.state.instances.get(artifact, {})
    return sorted(host for host, instance in placed.items() if instance["state"] == state)


def routes(node: Node) -> Iterator[tuple[Route, list[str]]]:
    """Each route with the nodes that serve it."""
    for artifact, entries in node.state.routes.items():
        hosts = having(node, artifact, "ACTIVE")
        for entry in entries if hosts else ():
            yield Route(artifact, **entry), hosts


def serve(node: Node, request: Request) -> Response:
    """The application's port."""
    if (request.method, request.path) == ("GET", "/health"):
        return Response(200, {"status": "UP", "nodeId": node.id})
    matching = [(route, hosts) for route, hosts in routes(node) if route.matches(request)]
    if not matching:
        return problem(404, "No route found for %s %s" % request[:2], request.path)
    ready = set(node.ready())
    served = [route.artifact for route, hosts in matching if ready.intersection(hosts)]
    if not served or node.runtime != "ACTIVE":
        return problem(503, "No instance takes requests", request.path)
    if node.switches.app_errors and node.switches.app_errors in served[0]:
        return problem(500, "it broke (simulated)", request.path)
    return Response(200, {"from": served[0]})
