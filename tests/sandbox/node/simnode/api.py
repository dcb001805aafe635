# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The management API: paths, bodies and refusals as recorded (docs/product.md 4 to 7).

Empty lists, maps and strings are omitted, failures are 500 with a sentence, unknown paths 404 in plain text.
"""

from __future__ import annotations

import asyncio
import base64
import hashlib
import json
import math
import os
import re
import time
from datetime import datetime, timezone
from typing import Any, Callable, List, Tuple
from urllib.parse import unquote, parse_qsl

from .http import HandWritten, Request, Response
from .repository import path_of
from .settings import HIDDEN, SENSITIVE, tomllib
from .store import DEFAULT_THRESHOLDS, WRITE_TIMEOUT, Inactive

ROLES = ["VIEWER", "OPERATOR", "ADMIN"]
OPEN = ("/", "/health/live", "/health/ready")
GROUP = r"[a-z][a-z0-9_-]*(?:\.[a-z][a-z0-9_-]*)+"
COORDINATES = re.compile(r"^%s:[a-z0-9]+(?:-[a-z0-9]+)*:\d+\.\d+\.\d+(?:-[A-Za-z0-9.-]+)?$" % GROUP)
INSTANT = re.compile(r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z$")
ADMIN_WRITES = ("/api/backup/restore",)  # beside all that no prefix of an OPERATOR covers
OPERATOR_WRITES = (
    "/api/blueprint/deploy", "/api/node/drain", "/api/node/activate", "/api/schema", "/api/canary", "/api/blue-green", "/api/rolling-update", "/api/ab-test", "/api/backup",
    "/api/scale", "/api/scheduled-tasks", "/api/controller", "/api/thresholds", "/api/alerts/clear", "/api/config", "/api/invocation-metrics/strategy", "/api/streams", "/repository/",
)
KEPT = 16384  # bytes of a JAR that can be downloaded again; the state of a simulated node goes to the others in one datagram
CHUNK = 65536  # bytes that an uploaded artifact is held in
LEVELS = ("TRACE", "DEBUG", "INFO", "WARN", "ERROR", "FATAL", "OFF")
CONTROLLER = {
    "cpuScaleUpThreshold": 0.8, "cpuScaleDownThreshold": 0.2, "callRateScaleUpThreshold": 2000.0, "evaluationIntervalMs": 1000,
    "warmUpPeriodMs": 30000, "sliceCooldownMs": 10000,
    "scalingConfig": {
        "windowSize": 10, "evaluationIntervalMs": 5000, "scaleUpThreshold": 1.5, "scaleDownThreshold": 0.5,
        "weights": {"CPU": 0.4, "ERROR_RATE": 0.0, "ACTIVE_INVOCATIONS": 0.4, "P95_LATENCY": 0.2}, "errorRateBlockThreshold": 0.1,
    },
}
# Paths whose answer in a cluster nobody uses for anything is always the same.
EMPTY_OBJECTS = ("/api/cluster/governors", "/api/deploy", "/api/storage", "/api/streams", "/api/ab-tests")
EMPTY_LISTS = ("/api/alerts/active", "/api/alerts/history", "/api/backups", "/api/traces", "/api/observability/depth")


class Failure(Exception):
    """Becomes 500 with this sentence, or another status where the product has one."""

    def __init__(self, text, status=500):
        super().__init__(text)
        self.status = status


class Api:
    def __init__(self, node):
        self.node = node
        self.routes: List[Tuple[str, re.Pattern, Callable]] = []
        for method, path, handler in self._table():
            self.routes.append((method, re.compile("^" + path + "$"), handler))
        self.exact = {(m, p.pattern[1:-1]): h for m, p, h in self.routes}

    def _table(self):
        yield "GET", "/", lambda r: Response(200, "<!DOCTYPE html><title>Aether</title>", "text/html; charset=UTF-8")
        yield "GET", "/health/live", lambda r: {"status": "UP", "nodeId": self.node.id}
        yield "GET", "/health/ready", self.ready
        yield "GET", "/api/health", self.health
        yield "GET", "/api/status", self.status
        yield "GET", "/api/nodes", self.nodes
        yield "GET", "/api/nodes/lifecycle", self.lifecycle_list
        yield "GET", "/api/node/lifecycle/([^/]+)", self.lifecycle_of
        yield "POST", "/api/node/(drain|activate|shutdown)/([^/]+)", self.transition
        yield "POST", "/api/node/(?:drain|activate|shutdown)/?", self.no_such_request
        yield "GET", "/api/slices", lambda r: omit({"slices": [s for s in (self.slice(a, t) for a, t in self.listed().items()) if "instances" in s]})
        yield "GET", "/api/slices/status", self.slices_status
        yield "GET", "/api/node/slices", self.node_slices
        yield "GET", "/api/cluster/topology", self.topology
        yield "POST", "/api/blueprint", self.apply_blueprint
        yield "POST", "/api/blueprint/deploy", self.deploy_blueprint
        yield "POST", "/api/blueprint/validate", self.validate_blueprint
        yield "GET", "/api/blueprints", lambda r: omit({"blueprints": [{"id": i, "sliceCount": len(b["slices"])} for i, b in self.node.store.items("blueprint/")]})
        yield "GET", "/api/blueprint/([^/]+)/status", self.blueprint_status
        yield "GET", "/api/blueprint/([^/]+)", self.blueprint
        yield "DELETE", "/api/blueprint/([^/]+)", self.delete_blueprint
        yield "POST", "/api/scale", self.scale
        yield "GET", "/repository/info/(.+)/([^/]+)/([^/]+)", self.artifact_info
        yield "PUT", "/repository/(.+)/([^/]+)/([^/]+)/[^/]+", self.upload
        yield "GET", r"/repository/(.+)/([^/]+)/([^/]+)/[^/]+\.jar\.(md5|sha1)", self.artifact_checksum
        yield "GET", r"/repository/(.+)/([^/]+)/([^/]+)/[^/]+\.jar", self.download
        yield "GET", "/api/artifact-metrics", self.artifact_metrics
        yield "GET", "/api/thresholds", lambda r: HandWritten(self.thresholds(), escaped="\n\r\t")
        yield "POST", "/api/thresholds", self.set_threshold
        yield "DELETE", "/api/thresholds/([^/]+)", self.delete_threshold
        yield "GET", "/api/logging/levels", lambda r: dict(self.node.store.items("level/"))
        yield "POST", "/api/logging/levels", self.set_level
        yield "DELETE", "/api/logging/levels/([^/]+)", self.delete_level
        yield "GET", "/api/controller/config", lambda r: dict(CONTROLLER, **self.node.controller)
        yield "POST", "/api/controller/config", self.set_controller
        yield "GET", "/api/controller/status", lambda r: {"enabled": True, "evaluationIntervalMs": CONTROLLER["evaluationIntervalMs"], "config": dict(CONTROLLER, **self.node.controller)}
        yield "POST", "/api/controller/evaluate", lambda r: {"status": "evaluation_triggered"}
        yield "GET", "/api/events", self.events
        yield "GET", "/api/certificate", lambda r: self.certificate()
        yield "GET", "/api/metrics", self.metrics
        yield "GET", "/api/metrics/prometheus", lambda r: self.node.meter.prometheus(self.node.switches.heap_mb * 2**20)
        yield "GET", "/api/invocation-metrics", lambda r: self.node.meter.invocations()
        yield "GET", "/api/node-metrics", lambda r: [{"nodeId": m, "cpuUsage": 0.0, "heapUsedMb": 0, "heapMaxMb": 0} for m in self.node.members()]
        yield "GET", "/api/alerts", lambda r: {"active": "[]", "history": "[]"}
        yield "POST", "/api/alerts/clear", lambda r: {"status": "alerts_cleared"}
        yield "POST", "/api/backup(?:/restore)?", lambda r: {"success": False, "message": "Backup is not enabled"}
        yield "GET", "/api/config", lambda r: HandWritten({**self.node.settings.shown, **self.node.repository.shown(), **self.overrides()})
        yield "GET", "/api/config/overrides", lambda r: HandWritten(self.overrides())
        yield "POST", "/api/config", self.set_override
        yield "DELETE", "/api/config/([^/]+)", self.delete_override
        yield "DELETE", "/api/config/node/([^/]+)/([^/]+)", self.delete_own_override
        yield "GET", "/api/node/routes", lambda r: self.node.routes.shown()
        yield "GET", "/api/topology", lambda r: self.node.routes.topology()
        yield "GET", "/api/schema/status", lambda r: self.node.application.schemas()
        yield "POST", "/api/schema/(retry|baseline)/([^/]+)", self.repair_schema
        yield "GET", "/api/scheduled-tasks", lambda r: {"activeTimers": 0}
        yield "GET", "/api/cluster/(?:config|status)", self.no_cluster_config
        yield "POST", "/api/cluster/upgrade", self.no_cluster_config
        yield "POST", "/api/cluster/scale", self.scale_cluster
        for path in EMPTY_OBJECTS:
            yield "GET", path, lambda r: {}
        for path in EMPTY_LISTS:
            yield "GET", path, lambda r: []

    async def __call__(self, request: Request) -> Response:
        node = self.node
        if request.path.startswith("/sim/"):
            return self.sim(request)
        while node.switches.hang and not request.path.startswith("/sim/"):
            await asyncio.sleep(0.05)
        if node.now() < node.failing_until:
            return Response(503, {"error": "Service Unavailable"})
        if node.switches.latency:
            await asyncio.sleep(node.t(node.switches.latency))
        refused = self.refuse(request)
        if refused is not None:
            return refused
        handler, groups = self.exact.get((request.method, request.path)), ()
        if handler is None:
            for method, pattern, candidate in self.routes:
                match = pattern.match(unquote(request.path))
                if method == request.method and match:
                    handler, groups = candidate, match.groups()
                    break
        if handler is None:
            return Response(404, "File not found: %s" % request.path, "text/plain; charset=UTF-8")
        try:
            answer = handler(request, *groups)
            if asyncio.iscoroutine(answer):
                answer = await answer
        except Failure as failure:
            answer = Response(failure.status, {"error": str(failure)})
        return answer if isinstance(answer, Response) else Response(200, answer)

    # --- who may -----------------------------------------------------------------------------------------------

    def refuse(self, request):
        keys = self.node.settings.keys
        if not keys or self.node.settings.open or request.path in OPEN:
            return None
        key = request.headers.get("x-api-key")
        if key is None:
            return Response(401, {"error": "X-API-Key header required"})
        if key not in keys:
            return Response(403, {"error": "Invalid API key"})
        needed = required_role(request.method, request.path)
        if ROLES.index(keys[key]) < ROLES.index(needed):
            return Response(403, {"error": "Access denied: role %s cannot access %s endpoint" % (keys[key], needed)})
        return None

    # --- views ---------------------------------------------------------------------------------------------------

    def ready(self, request):
        node = self.node
        peers = "Connected peers: %d" % len(node.links)
        parts = [
            ("consensus", node.active, "Cluster active" if node.active else "Consensus not established"),
            ("routes", node.consensus.had_quorum, "Route sync received" if node.consensus.had_quorum else "Awaiting initial route sync"),
            ("quorum", bool(node.links), peers),
        ]
        up = all(ok for _, ok, _ in parts)
        return Response(200 if up else 503, {"status": word(up), "nodeId": node.id, "components": [{"name": n, "status": word(ok), "detail": d} for n, ok, d in parts]})

    def health(self, request):
        node, count = self.node, len(self.node.members())
        quorum = count >= 2
        up = node.active and quorum
        return {"status": "healthy" if up else "unhealthy", "ready": up, "quorum": quorum, "nodeCount": count, "connectedPeers": count - 1, "metricsNodeCount": count, "sliceCount": self.local_count()}

    def status(self, request):
        node = self.node
        leader = None if node.switches.unled else node.leader()
        return {
            "uptimeSeconds": int(node.now() - node.started),
            "cluster": {"nodeCount": len(node.members()), "leaderId": leader or "none", "nodes": [{"id": m, "isLeader": m == leader} for m in node.members()]},
            "sliceCount": self.local_count(),
            "metrics": node.meter.lifetime_summary(),
            "nodeId": node.id, "status": "running", "isLeader": leader == node.id, "leader": leader or "none",
        }

    def nodes(self, request):
        leader = self.node.leader()
        return {"nodes": [{"nodeId": m, "role": "CORE", "isLeader": m == leader} for m in self.node.members()]}

    def lifecycle_list(self, request):
        return [{"nodeId": n, "state": e["state"], "updatedAt": e["at"]} for n, e in self.node.store.items("lifecycle/")]

    def lifecycle_of(self, request, peer):
        entry = self.node.store.get("lifecycle/" + peer)
        if entry is None:
            raise Failure("Node lifecycle not found")
        return {"nodeId": peer, "state": entry["state"], "updatedAt": entry["at"]}

    def topology(self, request):
        settings = self.node.settings
        return {"coreCount": len(settings.peers), "coreMax": settings.core_max, "coreMin": settings.size, "workerCount": 0, "clusterSize": settings.size, "coreNodes": list(settings.peers)}

    def metrics(self, request):
        node = self.node
        if node.switches.no_metrics:
            raise Failure("Metrics are not available")
        load = {p: link.load for p, link in node.links.items()}
        load[node.id] = node.load()
        return {"load": load}

    def local_count(self):
        return sum(1 for k, _ in self.node.store.items("instance/") if k.endswith("/" + self.node.id))

    def no_cluster_config(self, request):
        raise Failure("No cluster configuration stored")

    def scale_cluster(self, request):
        if not isinstance(self.json(request).get("expectedVersion"), int):
            raise Failure('Type mismatch: expected long, got unknown at org.pragmatica.aether.api.ManagementApiResponses$ScaleRequest["expectedVersion"]')
        raise Failure("No cluster configuration stored")

    def no_such_request(self, request):
        raise Failure("Composite:\n  Not Found: Unknown request path")

    def events(self, request):
        since = dict(parse_qsl(request.query)).get("since", "")
        if since and not INSTANT.match(since):
            raise Failure("Internal Server Error")
        seconds, _, fraction = since.rstrip("Z").partition(".")
        after = f"{seconds}.{fraction:0<9}Z" if since else ""
        return [e for e in self.node.events if e["timestamp"] > after]

    # --- lifecycle -------------------------------------------------------------------------------------------------

    async def transition(self, request, verb, peer):
        node = self.node
        entry = node.store.get("lifecycle/" + peer)
        if entry is None:
            raise Failure("Node lifecycle not found")
        state = entry["state"]
        allowed = {"drain": ("ON_DUTY",), "activate": ("DRAINING", "DECOMMISSIONED"), "shutdown": ("ON_DUTY", "DRAINING", "DECOMMISSIONED")}[verb]
        target = {"drain": "DRAINING", "activate": "ON_DUTY", "shutdown": "SHUTTING_DOWN"}[verb]
        if verb == "drain":
            self.check_budget(peer)
        if state not in allowed:
            return {"success": False, "nodeId": peer, "state": state, "message": "Cannot %s from %s (must be %s)" % (verb, state, " or ".join(allowed))}
        await self.write({"lifecycle/" + peer: dict(entry, state=target, at=self.node.wall_ms(), host="")})
        node.event("NODE_LIFECYCLE_CHANGED", "Node %s lifecycle: %s" % (peer, target), {"nodeId": peer, "transition": target, "requestedBy": "api"})
        return {"success": True, "nodeId": peer, "state": target, "message": "Transition to %s initiated" % target}

    def check_budget(self, peer):
        """The April candidate refuses a drain that leaves no majority. Only draining nodes count."""
        node = self.node
        states = {p: e["state"] for p, e in node.store.items("lifecycle/")}
        draining = sum(1 for s in states.values() if s == "DRAINING")
        left = len(states) - draining - 1
        if node.switches.drain_budget and draining and left < node.majority or node.switches.reject_drain:
            raise Failure("Conflict: Disruption budget exceeded: draining %s would leave %d operational nodes, minimum is %d" % (peer, left, node.majority), 409)

    # --- slices and blueprints ---------------------------------------------------------------------------------------

    def listed(self):
        """The wanted slices, and others that have an old entry or still unload."""
        found = dict(self.node.store.items("target/"))
        wanted = {artifact.rsplit(":", 1)[0]: artifact for artifact in found}
        for key, instance in self.node.store.items("instance/"):
            artifact = key.rsplit("/", 1)[0]
            if "phantom" in instance or "removed" in instance:
                found.setdefault(artifact, {"beside": wanted.get(artifact.rsplit(":", 1)[0])})
        return found

    def slice(self, artifact, target):
        slices = self.node.duties.slices
        placed = slices.instances(artifact)
        instances = [omit({"nodeId": h, "state": placed[h]["state"]}) for h in slices.in_hash_order(artifact, placed)]
        # One that came alive beside another version is shown with that one's numbers.
        told = target.get("beside", artifact)
        if told is None:  # no version of it is wanted
            return omit({"artifact": artifact, "targetInstances": len(instances), "minInstances": 1, "instances": instances})
        target = self.node.store.get("target/" + told, target)
        return omit({"artifact": artifact, "targetInstances": target["instances"], "minInstances": target["min"], "version": told.rsplit(":", 1)[1], "instances": instances})

    def slices_status(self, request):
        found = []
        for artifact, _ in self.node.store.items("target/"):
            instances = [{"nodeId": h, "state": i["state"], "health": "HEALTHY" if i["state"] == "ACTIVE" else "UNKNOWN"} for h, i in self.node.duties.slices.instances(artifact).items()]
            states = {i["state"] for i in instances}
            if not instances:
                continue
            found.append(omit({"artifact": artifact, "state": "ACTIVE" if states == {"ACTIVE"} else "PENDING", "instances": instances}))
        return omit({"slices": found})

    def node_slices(self, request):
        return omit({"slices": self.node.duties.slices.loaded()})

    def parse(self, body: bytes):
        """(id, slices) of a blueprint in TOML; raises Failure with the product's sentence."""
        text = body.decode("utf-8", "replace")
        try:
            document = tomllib.loads(text)
        except tomllib.TOMLDecodeError:
            raise Failure("TOML parse error: TOML syntax error at line 1: %s" % (text.splitlines() or [""])[0])
        if "id" not in document:
            raise Failure("Missing blueprint id")
        identity = str(document["id"])
        if not COORDINATES.match(identity):
            raise Failure("Invalid blueprint ID format: %s" % identity)
        if not document.get("slices"):
            raise Failure("Slices list cannot be empty")
        slices = []
        for entry in document["slices"]:
            artifact, count = str(entry.get("artifact", "")), entry.get("instances", 1)
            if not COORDINATES.match(artifact):
                raise Failure("Invalid artifact format: %s" % artifact)
            if count < 1:
                raise Failure("Instance count must be positive: %d" % count)
            least = entry.get("minAvailable", math.ceil(count / 2))
            if not 1 <= least <= count:
                raise Failure("minAvailable must be >= 1 and <= instances: minAvailable=%d, instances=%d" % (least, count))
            slices.append({"artifact": artifact, "instances": count, "min": least})
        return identity, slices

    async def apply_blueprint(self, request):
        if not self.node.active:
            raise Failure("Node %s is inactive" % self.node.id)
        identity, slices = self.parse(request.body)
        called = self.node.application.dependencies([entry["artifact"] for entry in slices])
        slices = [{"artifact": artifact, "instances": 1, "min": 1, "dependency": True} for artifact in called] + slices
        for entry in slices:
            if not self.node.repository.resolves(entry["artifact"]):
                place = " in local repository: %s at %s" % (entry["artifact"], os.path.join(self.node.settings.local or "/opt/aether/repository", path_of(entry["artifact"])))
                raise Failure("Artifact not found" + (place if self.node.settings.repositories[0] == "local" else ": %s" % entry["artifact"]))
        changes = {"blueprint/" + identity: {"slices": slices}}
        replaced = {e["artifact"].rsplit(":", 1)[0] for e in slices}
        for artifact, target in self.node.store.items("target/"):
            # Another version of a slice takes its place at once; one that is only left out stays deployed.
            if target["owner"] in (identity, None) and artifact.rsplit(":", 1)[0] in replaced and artifact not in {e["artifact"] for e in slices}:
                changes["target/" + artifact] = None
        # A slice that belongs to another blueprint is answered "applied" and not taken; it comes alive when the leader changes.
        owned = {a.rsplit(":", 1)[0] for a, t in self.node.store.items("target/") if t["owner"] not in (identity, None)}
        for entry in slices:
            if not (self.node.switches.reject_blueprint or entry["artifact"].rsplit(":", 1)[0] in owned):
                changes["target/" + entry["artifact"]] = {"instances": entry["instances"], "min": entry["min"], "owner": identity}
        await self.write(changes, timeout=WRITE_TIMEOUT)
        self.node.event("BLUEPRINT_DEPLOYED", "Blueprint deployed: %s" % identity, {"requestedBy": "api", "artifactCoords": identity})
        return {"status": "applied", "blueprint": identity, "slices": len(slices)}

    async def deploy_blueprint(self, request):
        """A blueprint in a JAR, perhaps with migrations. The id in its text counts, not the JAR's name."""
        name = self.json(request).get("artifact")
        if name is None:
            raise Failure("Missing 'artifact' field")
        name = str(name).removesuffix(":blueprint")
        if not COORDINATES.match(name):
            raise Failure("Invalid artifact coordinates: %s" % name)
        try:
            text, schemas = self.node.application.blueprint_of(name)
        except KeyError:
            raise Failure("Artifact not found: %s" % name)
        if text is None:
            raise Failure("Blueprint artifact missing META-INF/blueprint.toml")
        if schemas:
            await self.write(schemas)
        answer = await self.apply_blueprint(request._replace(body=text.encode()))
        asyncio.ensure_future(self.node.application.migrate(schemas, self.write))
        return dict(answer, status="deployed")

    async def repair_schema(self, request, action, name):
        key, known = "schema/" + name, self.node.store.get("schema/" + name)
        if known is None:
            raise Failure("Schema status not found for datasource")
        if action == "baseline":
            version = int(dict(parse_qsl(request.query)).get("version", 1))
            await self.write({key: {"currentVersion": version, "lastMigration": "V%03d__baseline" % version, "status": "COMPLETED"}})
            return {"success": True, "message": "Baselined %s at version %d" % (name, version)}
        if known["status"] != "FAILED":
            raise Failure("Schema is not in FAILED state — retry only applies to failed migrations")
        await self.write({key: dict(known, status="MIGRATING")})
        asyncio.ensure_future(self.node.application.migrate({key: known}, self.write))
        return {"success": True, "message": "Retry initiated for %s" % name}

    def validate_blueprint(self, request):
        try:
            identity, slices = self.parse(request.body)
        except Failure as failure:
            return {"valid": False, "sliceCount": 0, "errors": [str(failure)]}
        return {"valid": True, "id": identity, "sliceCount": len(slices)}

    def known_blueprint(self, identity):
        found = self.node.store.get("blueprint/" + identity)
        if found is None:
            raise Failure("Blueprint not found")
        return found

    def blueprint(self, request, identity):
        found = self.known_blueprint(identity)
        return {"id": identity, "slices": [{"artifact": e["artifact"], "instances": e["instances"], "isDependency": "dependency" in e} for e in found["slices"]]}

    def blueprint_status(self, request, identity):
        found, shown = self.known_blueprint(identity), []
        for entry in found["slices"]:
            active = sum(1 for i in self.node.duties.slices.instances(entry["artifact"]).values() if i["state"] == "ACTIVE")
            wanted = entry["instances"]
            state = "DEPLOYED" if active == wanted else "SCALING_DOWN" if active > wanted else "DEPLOYING" if active else "PENDING"
            shown.append({"artifact": entry["artifact"], "targetInstances": entry["instances"], "activeInstances": active, "status": state})
        states = {e["status"] for e in shown}
        overall = "DEPLOYED" if states == {"DEPLOYED"} else "PENDING" if "PENDING" in states else "IN_PROGRESS"
        return {"id": identity, "overallStatus": overall, "slices": shown}

    async def delete_blueprint(self, request, identity):
        if not COORDINATES.match(identity):
            raise Failure("Invalid blueprint ID format: %s" % identity)
        changes = {}
        if self.node.store.get("blueprint/" + identity) is not None:
            changes["blueprint/" + identity] = None
        for artifact, target in self.node.store.items("target/"):
            if target["owner"] == identity:
                changes["target/" + artifact] = None
        if changes:
            await self.write(changes)
        self.node.event("BLUEPRINT_DELETED", "Blueprint deleted: %s" % identity, {"requestedBy": "api", "artifactId": identity})
        return {"status": "deleted", "id": identity}

    async def scale(self, request):
        body = self.json(request)
        artifact, count = body.get("artifact"), body.get("instances")
        if artifact is None or count is None:
            raise Failure("Composite:\n  Missing 'artifact' or 'instances' field")
        if not COORDINATES.match(str(artifact)):
            raise Failure("Invalid artifact format %s" % artifact)
        if not self.node.active:
            raise Failure("Node %s is inactive" % self.node.id)
        target = self.node.store.get("target/" + artifact)
        least = target["min"] if target else 1
        if count < least:
            raise Failure("Requested instances is below blueprint minimum" if count < 1 else "Requested %d instances but blueprint minimum is %d" % (count, least))
        blueprints = [blueprint for _id, blueprint in self.node.store.items("blueprint/")]
        listed = {s["artifact"].rsplit(":", 1)[0] for b in blueprints for s in b["slices"]}
        if artifact.rsplit(":", 1)[0] not in listed:
            raise Failure("Slice is not part of any active blueprint. Deploy via blueprint.")
        if target is not None:
            await self.write({"target/" + artifact: dict(target, instances=count)})
        return {"status": "scaled", "artifact": artifact, "instances": count}

    async def upload(self, request, group, artifact, version):
        if not request.path.endswith(".jar"):
            return Response(201, "", "text/plain")
        name = "%s:%s:%s" % (group.replace("/", "."), artifact, version)
        entry = {"size": len(request.body), "md5": hashlib.md5(request.body).hexdigest(), "sha1": hashlib.sha1(request.body).hexdigest(), "at": self.node.wall_ms()}
        if len(request.body) <= KEPT:
            entry["bytes"] = base64.b64encode(request.body).decode()
        repository = self.node.repository
        if entry["sha1"] in repository.failed or repository.is_outdated(name, entry["at"]):
            return Response(201, "", "text/plain")
        entry["in"] = repository.holders(name, entry["sha1"], entry["size"])
        try:
            await self.write_to_owners(entry["sha1"])
        except Failure:
            repository.failed.add(entry["sha1"])
            raise
        await self.write_to_owners(name)
        try:
            await self.write({"artifact/" + name: entry})
        except Failure:
            repository.failed.add(entry["sha1"])
            raise
        await self.write_to_owners(name.rpartition(":")[0])  # the list of its versions
        return Response(201, "", "text/plain")

    async def write_to_owners(self, key):
        """Fail after the timeout if too few owners of a key of the repository answer."""
        if not self.node.repository.reaches_owners(key):
            await asyncio.sleep(self.node.t(WRITE_TIMEOUT))
            raise Failure("Promise timed out after %dms" % (WRITE_TIMEOUT * 1000))

    def known_artifact(self, group, artifact, version):
        name = "%s:%s:%s" % (group.replace("/", "."), artifact, version)
        entry = self.node.repository.get(name)
        if entry is None:
            raise Failure("Artifact not found: %s" % name)
        return name, entry

    def artifact_info(self, request, group, artifact, version):
        self.node.network.ask_owners(f"{group}:{artifact}:{version}")
        name, entry = self.known_artifact(group, artifact, version)
        deployed = self.node.store.get("target/" + name) is not None
        return {"artifact": name, "size": entry["size"], "chunkCount": chunks(entry), "md5": entry["md5"], "sha1": entry["sha1"], "deployedAt": entry["at"], "isDeployed": deployed}

    def artifact_checksum(self, request, group, artifact, version, kind):
        return Response(200, self.known_artifact(group, artifact, version)[1][kind], "text/plain")

    def download(self, request, group, artifact, version):
        """No recording has one; the path is that of the upload, as in any Maven repository."""
        name, entry = self.known_artifact(group, artifact, version)
        if "bytes" not in entry or self.node.switches.unreadable_jar and self.node.switches.unreadable_jar in name:
            raise Failure("Artifact content cannot be read: %s" % name)
        broken = bool(self.node.switches.broken_jar) and self.node.switches.broken_jar in name
        return Response(200, base64.b64decode(entry["bytes"])[1 if broken else 0 :], "application/java-archive")

    def artifact_metrics(self, request):
        stored = [entry for _, entry in self.node.store.items("artifact/")]
        held = sum(map(chunks, stored))
        deployed = [a for a, _ in self.node.store.items("target/")]
        return omit({
            "artifactCount": len(stored), "chunkCount": held, "memoryBytes": held * CHUNK, "memoryMB": "%.2f" % (held * CHUNK / 2**20),
            "deployedCount": len(deployed), "deployedArtifacts": deployed,
        })

    # --- settings of the cluster ---------------------------------------------------------------------------------------

    def thresholds(self):
        shown = dict(DEFAULT_THRESHOLDS)
        for key, (value, _) in self.node.store.entries.items():
            if key.startswith("threshold/"):
                metric = key.split("/", 1)[1]
                if value is None:
                    shown.pop(metric, None)
                else:
                    shown[metric] = value
        return shown

    async def set_threshold(self, request):
        body = self.json(request)
        metric, warning, critical = (body.get(k) for k in ("metric", "warning", "critical"))
        if metric is None or warning is None or critical is None:
            raise Failure("Missing metric, warning, or critical field")
        await self.write({"threshold/" + metric: {"warning": float(warning), "critical": float(critical)}})
        return {"status": "threshold_set", "metric": metric, "warning": float(warning), "critical": float(critical)}

    async def delete_threshold(self, request, metric):
        await self.write({"threshold/" + metric: None})
        return {"status": "threshold_removed", "metric": metric}

    async def set_level(self, request):
        body = self.json(request)
        if body.get("level") not in LEVELS:
            raise Failure("Invalid level. Must be one of: %s" % ", ".join(LEVELS))
        await self.write({"level/" + str(body.get("logger")): body["level"]})
        return {"status": "level_set", "logger": body.get("logger"), "level": body["level"]}

    async def delete_level(self, request, logger):
        await self.write({"level/" + logger: None})
        return {"status": "level_reset", "logger": logger}

    def certificate(self):
        """The node's own; without TLS there is none."""
        own = self.node.certificate
        if own is None:
            return {"expiresAt": "N/A", "secondsUntilExpiry": 0, "lastRenewalAt": "N/A", "renewalStatus": "NOT_CONFIGURED"}
        status = "FAILED" if self.node.switches.renewal_fails else "HEALTHY"
        left = int((own.expires_at - datetime.now(timezone.utc)).total_seconds())
        return {"expiresAt": own.expires_at.isoformat(), "secondsUntilExpiry": left, "lastRenewalAt": own.renewed_at.isoformat(), "renewalStatus": status}

    def overrides(self):
        return {k: HIDDEN if SENSITIVE.search(k.lower()) else v for k, v in self.node.duties.overrides.items()}

    async def set_override(self, request):
        body = self.json(request)
        if body.get("key") in (None, "") or body.get("value") in (None, ""):
            raise Failure("Missing key or value field")
        scope = "override-of/%s/" % body["nodeId"] if body.get("nodeId") else "override/"
        await self.write({scope + str(body.get("key")): str(body.get("value"))})
        self.config_changed("set", body.get("key"), body.get("nodeId"))
        return {"status": "config_set", "key": body.get("key"), "value": body.get("value")}

    async def delete_own_override(self, request, node, key):
        await self.write({"override-of/%s/%s" % (node, key): None})
        self.config_changed("remove", key, node)
        return {"status": "config_removed", "key": key}

    async def delete_override(self, request, key):
        await self.write({"override/" + key: None})
        self.config_changed("remove", key)
        return {"status": "config_removed", "key": key}

    def config_changed(self, action, key, node=None):
        scope = f"node:{node}" if node else "cluster"
        self.node.event("CONFIG_CHANGED", f"Config {action}: {key} ({scope})", {"scope": scope, "requestedBy": "api", "action": action, "key": key})

    def set_controller(self, request):
        body = {k: v for k, v in self.json(request).items() if k in CONTROLLER}
        for name in ("cpuScaleUpThreshold", "cpuScaleDownThreshold"):
            if not 0 <= body.get(name, 0) <= 1:
                raise Failure("Invalid threshold: %s=%s (must be between 0.0 and 1.0)" % (name, float(body[name])))
        merged = dict(CONTROLLER, **self.node.controller)
        merged.update(body)
        if merged["cpuScaleUpThreshold"] <= merged["cpuScaleDownThreshold"]:
            raise Failure("cpuScaleUpThreshold must be greater than cpuScaleDownThreshold")
        self.node.controller.update(body)
        return {"status": "updated", "config": merged}

    def json(self, request):
        text = request.body.decode("utf-8", "replace")
        try:
            document = json.loads(text)
        except ValueError:
            document = None
        if not isinstance(document, dict):
            token = (text.strip().strip('"').split() or [""])[0]
            raise Failure("Invalid JSON at line 1, column 1: Unrecognized token '%s': was expecting (JSON String, Number, Array, Object or token 'null', 'true' or 'false')\n at [Source: REDACTED (`StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION` disabled); byte offset: #0]" % token)
        return document

    async def write(self, changes, timeout=None):
        """Through the consensus; an error does not mean that it is not applied.

        Without a majority it hangs until this node notices that it has none; with ``timeout`` seconds it ends before.
        """
        node, switches = self.node, self.node.switches
        if switches.hang_writes == "before":
            await asyncio.sleep(3600)
        try:
            done = node.consensus.submit(changes)
            if switches.hang_writes == "after":
                await asyncio.sleep(3600)
            deadline = node.now() + node.t(timeout) if timeout else math.inf
            while not done.done():
                if node.now() >= deadline:
                    raise Failure("Promise timed out after %dms" % (timeout * 1000))
                await asyncio.wait([done], timeout=max(0.02, node.t(0.5)))
            done.result()
        except Inactive as inactive:
            raise Failure(str(inactive))
        if switches.error_but_applied:
            raise Failure("Promise timed out after %dms" % (WRITE_TIMEOUT * 1000))

    # --- for tests --------------------------------------------------------------------------------------------------------

    def sim(self, request):
        """Switches at run time, from the node's own host only."""
        node = self.node
        if request.peer not in ("127.0.0.1", "::1"):
            return Response(403, {"error": "the switches of a simulated node are set from its own host"})
        if request.path == "/sim/debug":
            inside = {"links": sorted(node.links), "forgotten": sorted(node.network.forgotten), "consensus": node.consensus.state, "phase": node.store.phase}
            return Response(200, dict(inside, pending=len(node.consensus.pending), state={k: v[0] for k, v in node.store.entries.items()}))
        if request.path != "/sim/switches":
            return Response(404, "File not found: %s" % request.path, "text/plain; charset=UTF-8")
        if request.method == "POST":
            try:
                values = json.loads(request.body)
                node.meter.advance()
                node.switches.update(values)
            except (KeyError, ValueError) as error:
                return Response(500, {"error": str(error)})
            if "http_503" in values:
                node.failing_until = node.now() + node.t(node.switches.http_503)
        return Response(200, node.switches.as_data())


def required_role(method, path) -> str:
    """docs/product.md 7; any key may read and validate."""
    if method == "GET" or path == "/api/blueprint/validate":
        return "VIEWER"
    return "OPERATOR" if path.startswith(OPERATOR_WRITES) and not path.startswith(ADMIN_WRITES) else "ADMIN"


def chunks(entry) -> int:
    return max(1, math.ceil(entry["size"] / CHUNK))


def omit(document: dict) -> dict:
    """Without what is empty: the product leaves empty lists, maps and strings out."""
    return {k: v for k, v in document.items() if v not in ([], {}, "", None)}


def word(ok: bool) -> str:
    return "UP" if ok else "DOWN"
