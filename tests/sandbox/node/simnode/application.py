# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What slices serve, and the migrations of their databases (docs/product.md 6 and 9).

A slice serves the routes that the manifest in its JAR names. So only uploaded slices have any.
"""

from __future__ import annotations

import asyncio
import json
import re
import zipfile
from collections.abc import Iterator
from typing import Any, NamedTuple

from .calls import Calls
from .http import Request, Response

MIGRATES_FOR = 0.8  # seconds
ROUTE = re.compile(r"^route\.(\d+)\.(method|path|security)=(.*)$", re.M)
MIGRATION = re.compile(r"schema/(?:([^/]+)/)?(V(\d+)__[^/]+\.sql)")
PARAMETER = re.compile(r"\{[^}]*\}")
HOLDING = ("PENDING", "MIGRATING")  # slices do not become active meanwhile


class Route(NamedTuple):
    artifact: str
    method: str
    path: str
    security: str

    def matches(self, request: Request) -> bool:
        parts = map(re.escape, PARAMETER.split(self.path))
        return self.method == request.method and re.fullmatch("[^/]+".join(parts), request.path)


class Application:
    def __init__(self, node):
        self.node, self.calls = node, Calls(node)
        self._forgotten: set[tuple[str, str]] = set()  # (artifact, node)

    def placed(self, artifact: str, host: str, instance: dict[str, Any] | None) -> None:
        """When a slice with routes leaves a node, all routes of that node are forgotten."""
        if instance:
            self._forgotten.discard((artifact, host))
        elif self.node.switches.forgets_routes and ROUTE.search(self._manifest(artifact)):
            self._forgotten |= {(other, host) for other, _ in self.node.store.items("target/")}

    def _known(self, route: Route, hosts: list[str]) -> list[str]:
        return [host for host in hosts if (route.artifact, host) not in self._forgotten]

    def _called_by(self, artifact: str) -> list[str]:
        """The wanted version of each slice that it calls."""
        text = self._manifest(artifact, "META-INF/dependencies/").partition("[slices]")[2]
        names = {line.rsplit(":", 1)[0] for line in text.split()}
        return [a for a, _ in self.node.store.items("target/") if a.rsplit(":", 1)[0] in names]

    def routes(self) -> Iterator[tuple[Route, list[str]]]:
        """Each route with the nodes that serve it."""
        for artifact, _ in self.node.store.items("target/"):
            instances = self.node.duties.slices.instances(artifact)
            active = sorted(n for n, i in instances.items() if i["state"] == "ACTIVE")
            found: dict[str, dict[str, str]] = {}
            for number, name, value in ROUTE.findall(self._manifest(artifact)) if active else ():
                found.setdefault(number, {})[name] = value.replace("\\", "").strip()
            for entry in found.values():
                yield Route(artifact, **entry), active

    async def serve(self, request: Request) -> Response:
        """The application's port."""
        if (request.method, request.path) == ("GET", "/health"):
            return Response(200, {"status": "UP", "nodeId": self.node.id})
        for route, hosts in self.routes():
            if route.matches(request) and (self.node.id in hosts or self._known(route, hosts)):
                if self.node.leaving:
                    return _problem(500, "Internal Server Error", "Local router not found")
                for called in self._called_by(route.artifact):
                    if not await self.calls.succeeds(called):
                        return _problem(500, "Internal Server Error", "Target node departed")
                fails = self.node.switches.app_errors
                if fails and fails in route.artifact:
                    return _problem(500, "Internal Server Error", "it broke (simulated)")
                return Response(200, {"from": route.artifact})
        what = "No route found for %s %s" % (request.method, request.path)
        return _problem(404, "Not Found", what)

    def shown_routes(self) -> dict[str, Any]:
        """GET /api/node/routes"""
        shown = [
            {
                "method": route.method,
                "path": route.path.partition("{")[0].rstrip("/") + "/",
                "nodes": self._known(route, nodes),
                "security": route.security.upper(),
            }
            for route, nodes in self.routes()
            if self._known(route, nodes)
        ]
        return {"routes": shown} if shown else {}

    def schemas(self) -> dict[str, Any]:
        """GET /api/schema/status"""
        found = [dict(datasource=name, **s) for name, s in self.node.store.items("schema/")]
        return {"datasources": found} if found else {}

    def holds_slices(self) -> bool:
        return any(s["status"] in HOLDING for _, s in self.node.store.items("schema/"))

    def blueprint_of(self, artifact: str) -> tuple[str, dict[str, Any]]:
        """(blueprint, database -> its entry in the state) of an uploaded JAR. Raises KeyError."""
        found: dict[str, Any] = {}
        with self._jar(artifact, ":blueprint") as jar:
            for name in sorted(jar.namelist()):
                match = MIGRATION.fullmatch(name)
                if match:
                    section = "database.%s" % match[1] if match[1] else "database"
                    last = {"currentVersion": int(match[3]), "lastMigration": match[2]}
                    found["schema/" + section] = dict(last, status="MIGRATING")
            return jar.read("META-INF/blueprint.toml").decode(), found

    async def migrate(self, entries: dict[str, Any], write: Any) -> None:
        if self.node.switches.stuck_migration:
            return
        await asyncio.sleep(self.node.t(MIGRATES_FOR))
        bad = self.node.switches.bad_migration
        for key, entry in entries.items():
            failed = bad and bad in entry["lastMigration"]
            await write({key: dict(entry, status="FAILED" if failed else "COMPLETED")})

    def _manifest(self, artifact: str, folder: str = "META-INF/slice/") -> str:
        try:
            with self._jar(artifact) as jar:
                names = [n for n in jar.namelist() if n.startswith(folder)]
                return "\n".join(jar.read(name).decode() for name in names)
        except KeyError:
            return ""

    def _jar(self, artifact: str, classifier: str = "") -> zipfile.ZipFile:
        """Raises KeyError when the repository does not have its content."""
        try:
            return zipfile.ZipFile(self.node.repository.content(artifact, classifier))
        except zipfile.BadZipFile as error:
            raise KeyError(artifact) from error


def _problem(status: int, title: str, detail: str) -> Response:
    body = {"type": "about:blank", "title": title, "status": status, "detail": detail}
    return Response(status, json.dumps(body), "application/problem+json")
