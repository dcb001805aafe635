# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where instances run, and what they serve (docs/product.md 9)."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator
from typing import TYPE_CHECKING

from . import database, handlers, preflight, repository
from .routes import Route
from .state import Table

if TYPE_CHECKING:
    from .node import Node

ACTIVATION, MIGRATION = 1.0, 1.0  # seconds
PAUSES = (1, 2, 4, 8, 16)  # seconds before each retry; the next failure counts
OTHER_ENVELOPE = re.compile(r"(?m)^Envelope-Version: (?!(100[0-7]|dev)\s*$)")


def load(node: Node) -> None:
    """Each node loads its own instances, from its own repositories."""
    mine = [a for a, placed in node.state.instances.items() if node.id in placed]
    node.loaded = {artifact: _loaded(node, artifact) for artifact in mine}


def _loaded(node: Node, artifact: str) -> Table:
    known = node.loaded.get(artifact)
    if known and ("retry" not in known or not node.is_due(known["retry"])):
        return known
    found = repository.find(node, artifact, node.settings.repositories)
    attempt = known["attempt"] + 1 if known else 1
    if found is None:
        return _retried(node, attempt, "Artifact not found in any repository: %s" % artifact)
    if attempt <= node.switches.failed_loads:
        return _retried(node, attempt, node.switches.failed_load_reason)
    if node.switches.slice_fail and node.switches.slice_fail in artifact:
        return {"error": "The slice cannot start (simulated)", "attempt": attempt}
    if OTHER_ENVELOPE.search(found.get(repository.HEAD, "")):
        return {"error": "The envelope format is not supported", "attempt": attempt}
    for section in preflight.missing_sections(node, found):
        return {"error": "Failed to load config for resource: " + section, "attempt": attempt}
    routes = preflight.declared(found, "route")
    return {
        "routes": [[r["method"], r["path"], r.get("security", "unspecified")] for r in routes],
        "bindings": preflight.declared(found, "reactive"),
    }


def _retried(node: Node, attempt: int, error: str) -> Table:
    retry = node.now + PAUSES[(attempt - 1) % len(PAUSES)]
    node.is_due(retry)
    return {"error": error, "attempt": attempt, "retry": retry}


def place(node: Node) -> None:
    """The leader's duty."""
    _migrate(node)
    state = node.state
    if not state.targets and not state.instances:
        return
    may_stay = set(state.voters).intersection(node.membership.having("Member", "Suspect"))
    hosts = [peer for peer in node.ready() if peer in state.voters]
    if not node.switches.replacements_get_slices:
        hosts = [peer for peer in hosts if peer in state.founders]
    load_of = Counter(host for placed in state.instances.values() for host in placed)
    instances = {}
    unloaded = set()
    for artifact, target in state.targets.items():
        known = state.instances.get(artifact, {})
        staying = [host for host in known if host in may_stay][: target["instances"]]
        if may_stay.intersection(known).difference(staying):
            unloaded.add(artifact)
        free = sorted((host for host in hosts if host not in known), key=lambda h: load_of[h])
        added = free[: target["instances"] - len(staying)]
        load_of.update(added)
        instances[artifact] = {h: _advanced(node, artifact, h, known[h]) for h in staying}
        instances[artifact].update({h: {"state": "LOADING", "since": node.now} for h in added})
    routes = {a: found for a, found in node.state.routes.items() if a in instances}
    node.write(instances=instances, routes=routes)
    handlers.unregister(node, unloaded)


def _advanced(node: Node, artifact: str, host: str, instance: Table) -> Table:
    beacon = node.membership.heard.get(host)
    loaded = (node.loaded if host == node.id else beacon.loaded if beacon else {}).get(artifact)
    if instance["state"] == "ACTIVE" or loaded is None:
        return instance
    if "error" in loaded:
        is_noticed = node.is_due(instance["since"] + ACTIVATION / 2)
        return _failed(node, artifact, host, instance, loaded) if is_noticed else instance
    is_due = node.is_due(instance["since"] + ACTIVATION + node.switches.slice_delay)
    if _is_held(node, artifact):
        return {"state": "LOADED", "since": instance["since"]}
    if not is_due:  # its node lists it already
        return {"state": "ACTIVATING", "since": instance["since"]}
    node.write(routes={**node.state.routes, artifact: loaded["routes"]})
    handlers.register(node, artifact, loaded["bindings"])
    return {"state": "ACTIVE", "since": instance["since"]}


def _failed(node: Node, artifact: str, host: str, instance: Table, loaded: Table) -> Table:
    attempt, reason = loaded["attempt"], loaded["error"]
    if instance.get("attempt") != attempt:
        details = {"artifact": artifact, "nodeId": host, "reason": reason}
        node.event("DEPLOYMENT_FAILED", "%s failed" % artifact, "WARNING", **details)
    is_retried = "retry" in loaded and attempt <= len(PAUSES)
    state = "LOADING" if is_retried else "FAILED"
    return dict(instance, state=state, attempt=attempt, reason=reason)


def _is_held(node: Node, artifact: str) -> bool:
    schemas = node.state.schemas.values()
    return any(artifact in held_by(node, schema) for schema in schemas)


def held_by(node: Node, schema: Table) -> list[str]:
    """The slices that cannot become active because of a migration."""
    if schema["status"] not in (*database.HOLDING, "FAILED"):
        return []
    owner = base_of(schema["owningBlueprint"])
    return [a for a, target in node.state.targets.items() if base_of(target["owner"]) == owner]


def base_of(artifact: str) -> str:
    return artifact.rpartition(":")[0]


def version_of(artifact: str) -> str:
    return artifact.rpartition(":")[2]


def _migrate(node: Node) -> None:
    for name, schema in node.state.schemas.items():
        is_running = schema["status"] == "MIGRATING" and not node.switches.stuck_migration
        if is_running and node.is_due(schema["since"] + MIGRATION):
            status, after = "FAILED", node.state.databases[name]
            if preflight.has_section(node, name):
                status, after = database.migrated(after, node.switches.bad_migration)
            node.write(
                schemas={**node.state.schemas, name: dict(schema, status=status)},
                databases={**node.state.databases, name: after},
            )


def having(node: Node, artifact: str, state: str) -> list[str]:
    placed = node.state.instances.get(artifact, {})
    return sorted(host for host, instance in placed.items() if instance["state"] == state)


def routes(node: Node) -> Iterator[tuple[Route, list[str]]]:
    """Each route with the nodes that serve it."""
    for artifact, entries in node.state.routes.items():
        hosts = having(node, artifact, "ACTIVE")
        if node.switches.forgets_routes:
            hosts = [host for host in hosts if host == node.id]
        for entry in entries if hosts else ():
            yield Route(artifact, *entry), hosts
