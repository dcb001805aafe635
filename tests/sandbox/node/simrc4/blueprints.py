# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The requests about blueprints, slices and schemas (docs/product.md 9)."""

from __future__ import annotations

import re
import tomllib
from typing import TYPE_CHECKING, Any
from urllib.parse import quote

from . import database, preflight, repository, slices, targets
from .answers import Failure, body_of, number_in_query
from .http import Request
from .slices import base_of, having
from .state import Table, without

if TYPE_CHECKING:
    from .node import Node

COORDINATES = re.compile(r"[a-z][\w.-]*:[a-z0-9][a-z0-9-]*:\d+\.\d+\.\d+(-[\w.-]+)?")


def apply(node: Node, request: Request) -> Table:
    return _publish(node, *_parsed(node, request.body.decode(errors="replace")))


def deploy(node: Node, request: Request) -> Table:
    """A blueprint in a JAR, with its migrations."""
    artifact = body_of(request, artifact=str)["artifact"]
    _check_coordinates(artifact.removesuffix(":blueprint"))
    name = artifact.removesuffix(":blueprint") + ":blueprint"
    found = repository.find(node, name, node.settings.repositories) or {}
    if "META-INF/blueprint.toml" not in found:
        raise Failure(500, "Artifact not found: %s" % artifact)
    identity, entries = _parsed(node, found["META-INF/blueprint.toml"])
    answer = _publish(node, identity, entries)
    schemas = dict(node.state.schemas)
    databases = dict(node.state.databases)
    entries = {name: text.encode() for name, text in found.items()}
    for section, scripts in database.scripts_in(entries).items():
        databases[section] = dict(databases.get(section, database.EMPTY), scripts=scripts)
        record = database.record_of(scripts)
        schemas[section] = dict(record, owningBlueprint=identity, since=node.now)
    node.write(schemas=schemas, databases=databases)
    is_active = answer["activeInstances"] >= answer["targetInstances"]
    status = "degraded" if answer["failedInstances"] else "deployed" if is_active else "pending"
    return dict(answer, status=status)


def validate(node: Node, request: Request) -> Table:
    try:
        identity, entries = _parsed(node, request.body.decode(errors="replace"))
    except Failure as failure:
        return {"valid": False, "sliceCount": 0, "errors": [str(failure)]}
    return {"valid": True, "id": identity, "sliceCount": len(entries)}


def listed(node: Node, request: Request) -> Table:
    known = node.state.blueprints.items()
    return {"blueprints": [{"id": i, "sliceCount": len(b["slices"])} for i, b in known]}


def one(node: Node, request: Request, identity: str) -> Table:
    shown = [dict(without(e, "min", "max"), isDependency=False) for e in _entries(node, identity)]
    return {"id": identity, "slices": shown}


def delete(node: Node, request: Request, identity: str) -> Table:
    _check_coordinates(identity)
    targets.remove_blueprint(node, identity)
    node.event("BLUEPRINT_DELETED", "Blueprint deleted: %s" % identity, artifactId=identity)
    return {"status": "deleted", "id": identity}


def status(node: Node, request: Request, identity: str) -> Table:
    outcome = node.state.outcomes.get(identity)
    if outcome:
        failed = {"cause": outcome["cause"], "failingSlices": outcome["slices"]}
        at = node.milliseconds(outcome["at"])
        return {"id": identity, "overallStatus": outcome["status"], **failed, "timestampMs": at}
    shown = [_slice_status(node, entry) for entry in _entries(node, identity)]
    found = {entry["status"] for entry in shown}
    overall = "DEPLOYED" if found == {"DEPLOYED"} else "IN_PROGRESS"
    overall = next((word for word in ("FAILED", "PENDING") if word in found), overall)
    return {"id": identity, "overallStatus": overall, "slices": shown, "timestampMs": 0}


def cluster_slices(node: Node, request: Request) -> Table:
    """Without those that have no instance."""
    state = node.state
    shown = [
        {
            "artifact": artifact,
            "targetInstances": target["instances"],
            "minInstances": target["min"],
            "version": artifact.rpartition(":")[2],
            "instances": [
                {"nodeId": host, "state": instance["state"]}
                for host, instance in state.instances[artifact].items()
            ],
        }
        for artifact, target in state.targets.items()
        if state.instances.get(artifact)
    ]
    return {"slices": shown}


def scale(node: Node, request: Request) -> Table:
    body, known = body_of(request, artifact=str, instances=int), node.state.targets
    count = body["instances"]
    _check_count(node, count)
    artifact = targets.running_as(node, body["artifact"])
    if not artifact:
        raise Failure(500, "Slice is not part of any active blueprint. Deploy via blueprint.")
    least = known[artifact]["min"]
    if count < least and not node.switches.accepts_few_instances:
        raise Failure(400, "Requested %d instances but minAvailable is %d" % (count, least))
    node.write(targets={**known, artifact: dict(known[artifact], instances=count)})
    return {"status": "scaled", "artifact": body["artifact"], "instances": count}


def schemas(node: Node, request: Request) -> Table:
    return {"datasources": [schema(node, request, name) for name in node.state.schemas]}


def schema(node: Node, request: Request, name: str) -> Table:
    known = _schema(node, name)
    held = [base_of(a) for a in slices.held_by(node, known) if having(node, a, "LOADED")]
    return dict(without(known, "since"), datasource=name, heldSlices=held)


def retry(node: Node, request: Request, name: str) -> Table:
    if _schema(node, name)["status"] != "FAILED":
        raise Failure(409, "Schema is not in FAILED state")
    _change_schema(node, name, status="MIGRATING", since=node.now)
    return {"success": True, "message": "Retry initiated for %s" % name}


def baseline(node: Node, request: Request, name: str) -> Table:
    version = number_in_query(request, "version", 1)
    if _schema(node, name)["status"] == "MIGRATING":
        raise Failure(409, "Schema migration lock held")
    if node.state.databases[name]["history"]:
        raise Failure(409, "Baseline conflict: versioned migrations are applied")
    last = "V%03d__baseline" % version
    _change_schema(node, name, status="COMPLETED", currentVersion=version, lastMigration=last)
    return {"success": True, "message": "Baselined %s at version %d" % (name, version)}


def _schema(node: Node, name: str) -> Table:
    if name not in node.state.schemas:
        raise Failure(404, "Schema status not found for datasource %s" % name)
    return node.state.schemas[name]


def _change_schema(node: Node, name: str, **changes: Any) -> None:
    node.write(schemas={**node.state.schemas, name: {**_schema(node, name), **changes}})


def _entries(node: Node, identity: str) -> list[Table]:
    if identity not in node.state.blueprints:
        raise Failure(500, "Blueprint not found")
    return node.state.blueprints[identity]["slices"]


def _slice_status(node: Node, entry: Table) -> Table:
    artifact, wanted = entry["artifact"], entry["instances"]
    active, failed = len(having(node, artifact, "ACTIVE")), len(having(node, artifact, "FAILED"))
    word = "DEPLOYED" if active == wanted else "DEPLOYING" if active < wanted else "SCALING_DOWN"
    return {
        "artifact": artifact,
        "targetInstances": wanted,
        "activeInstances": active,
        "failedInstances": failed,
        "status": "FAILED" if failed else word if active else "PENDING",
    }


def _check_coordinates(text: Any) -> None:
    if not isinstance(text, str) or not COORDINATES.fullmatch(text):
        raise Failure(400, "Invalid artifact format: %s" % text)


def _check_count(node: Node, count: Any) -> None:
    if not isinstance(count, int) or count < (1 if node.switches.accepts_few_instances else 3):
        raise Failure(400, "Requested %s instances; a slice must run at least 3 instances" % count)


def _parsed(node: Node, text: str) -> tuple[str, list[Table]]:
    try:
        document = tomllib.loads(text)
    except tomllib.TOMLDecodeError as error:
        raise Failure(400, "TOML parse error: %s" % error) from None
    _check_coordinates(document.get("id"))
    has_tables = re.search(r"(?m)^\s*\[\[\s*slices", text)  # inline tables are no slices
    given, entries = has_tables and document.get("slices"), []
    if not given or not isinstance(given, list) or not all(isinstance(e, dict) for e in given):
        raise Failure(400, "Slices list cannot be empty")
    for entry in given:
        count = entry.get("instances", 3)
        _check_coordinates(entry.get("artifact"))
        _check_count(node, count)
        least = entry.get("minAvailable", (count + 1) // 2)
        if least not in range(1 if node.switches.accepts_few_instances else 2, count + 1):
            raise Failure(400, "minAvailable must be from 2 to the instances, not %s" % least)
        most = entry.get("maxInstances")
        if most is not None and (not isinstance(most, int) or most < count):
            raise Failure(400, "maxInstances must be >= instances: %s" % most)
        entries.append(dict(artifact=entry["artifact"], instances=count, min=least, max=most))
    return document["id"], entries


def _publish(node: Node, identity: str, entries: list[Table]) -> Table:
    preflight.check(node, entries)
    targets.store_blueprint(node, identity, entries)
    node.event("BLUEPRINT_DEPLOYED", "Blueprint deployed: %s" % identity, artifactCoords=identity)
    shown = [_slice_status(node, entry) for entry in entries]
    counted = ("targetInstances", "activeInstances", "failedInstances")
    return {
        "status": "applied",
        "blueprint": identity,
        **{name: sum(entry[name] for entry in shown) for name in counted},
        "statusUrl": "/api/v1/blueprints/status/" + quote(identity, safe=""),
    }
