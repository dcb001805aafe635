# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What slices serve, and the migrations of their databases (docs/product.md 6 and 9).

A slice has the routes and topics that the manifest in its JAR names. For those without a JAR, see
the switches ``routed``, ``publishers`` and ``subscribers``. A publisher sends one message for each
request: the request's query.
"""

from __future__ import annotations

import asyncio
import json
import re
import zipfile
from typing import Any, NamedTuple

from . import database
from .calls import Calls
from .http import Request, Response

MIGRATES_FOR = 0.8  # seconds
BLUEPRINT = "META-INF/blueprint.toml"
ROUTE = re.compile(r"^route\.(\d+)\.(method|path|security)=(.*)$", re.M)
PUBLISHED = re.compile(r"^publish\.topic\.(\d+)\.(config)=(.*)$", re.M)
SUBSCRIBED = re.compile(r"^topic\.subscription\.(\d+)\.(config|method)=(.*)$", re.M)
PARAMETER = re.compile(r"\{[^}]*\}")
RANGE = re.compile(r":[~^<>=]+")
HOLDING = ("PENDING", "MIGRATING")  # slices do not become active meanwhile


class Route(NamedTuple):
    artifact: str
    method: str
    path: str
    security: str

    @property
    def slice_method(self) -> str:
        return re.sub(r"\W", "", self.method.lower() + self.path)

    def matches(self, request: Request) -> bool:
        parts = map(re.escape, PARAMETER.split(self.path))
        return self.method == request.method and re.fullmatch("[^/]+".join(parts), request.path)


class Application:
    def __init__(self, node):
        self.node, self.calls = node, Calls(node)

    def dependencies(self, listed: list[str]) -> list[str]:
        """What these slices call, also through others, in versions that the list lacks."""
        found = list(listed)
        for artifact in found:
            found += [each for each in self._declared_calls(artifact) if each not in found]
        return found[len(listed) :]

    def _declared_calls(self, artifact: str) -> list[str]:
        """Each with the version that its range begins with."""
        text = self._manifest(artifact, "META-INF/dependencies/").partition("[slices]")[2]
        return [RANGE.sub(":", line) for line in text.split()]

    def _called_by(self, artifact: str) -> list[str]:
        """The wanted version of each slice that it calls."""
        names = {called.rsplit(":", 1)[0] for called in self._declared_calls(artifact)}
        return [a for a, _ in self.node.store.items("target/") if a.rsplit(":", 1)[0] in names]

    def declared_routes(self, artifact: str) -> list[Route]:
        """Read the routes of a slice from its JAR."""
        manifest = self._manifest(artifact)
        routed = self.node.switches.routed
        if not manifest and routed and routed in artifact:
            return [Route(artifact, "GET", "/" + artifact.split(":")[1], "public")]
        return [Route(artifact, **entry) for entry in _numbered(ROUTE, manifest)]

    def published_sections(self, artifact: str) -> list[str]:
        declared = [entry["config"] for entry in _numbered(PUBLISHED, self._manifest(artifact))]
        return declared or _sections_of(artifact, self.node.switches.publishers)

    def subscribed_sections(self, artifact: str) -> list[tuple[str, str]]:
        """Return the section and the method of each subscription."""
        entries = _numbered(SUBSCRIBED, self._manifest(artifact))
        declared = [(entry["config"], entry["method"]) for entry in entries if len(entry) == 2]
        pretended = _sections_of(artifact, self.node.switches.subscribers)
        return declared or [(section, f"on{number}") for number, section in enumerate(pretended)]

    def is_simple(self, request: Request) -> bool:
        """Whether this node answers a request without a call or a message to other slices."""
        route = self.node.routes.find(request)
        if route is None:
            return True
        return not self._called_by(route.artifact) and not self.published_sections(route.artifact)

    async def serve(self, request: Request) -> Response:
        """The application's port."""
        if (request.method, request.path) == ("GET", "/health"):
            return Response(200, {"status": "UP", "nodeId": self.node.id})
        route = self.node.routes.find(request)
        if refusal := self._refusal(request, route.security if route else "public"):
            return refusal
        if route is None:
            return _problem(404, "Not Found", f"No route found for {request.method} {request.path}")
        if self.node.leaving:
            return _problem(500, "Internal Server Error", "Local router not found")
        self.calls.count_request(route.artifact, route.slice_method)
        for called in self._called_by(route.artifact):
            if not await self.calls.succeeds(called):
                return _problem(500, "Internal Server Error", "Target node departed")
        fails = self.node.switches.app_errors
        if fails and fails in route.artifact:
            return _problem(500, "Internal Server Error", "it broke (simulated)")
        self.node.topics.publish(route.artifact, request.query)
        return Response(200, {"from": route.artifact})

    def _refusal(self, request: Request, security: str) -> Response | None:
        """Check the caller (docs/product.md 9). No token is valid here."""
        settings = self.node.settings
        key = request.headers.get("x-api-key")
        if settings.app_access == "none" and security in ("public", "unspecified"):
            return None
        if settings.app_access == "public":
            roles = ["admin", "service"]
        elif settings.app_access != "api_key" or key is None:
            return _problem(401, "Unauthorized", "Authentication failed")
        elif key in settings.app_roles:
            roles = settings.app_roles[key]
        else:
            return _problem(403, "Forbidden", "Invalid API key")
        role = security.partition(":")[2]
        if role and role not in roles:
            return _problem(403, "Forbidden", f"Access denied: role '{role}' required")
        return None

    def schemas(self) -> dict[str, Any]:
        """GET /api/schema/status"""
        found = [dict(datasource=name, **s) for name, s in self.node.store.items("schema/")]
        return {"datasources": found} if found else {}

    def holds_slices(self) -> bool:
        return any(s["status"] in HOLDING for _, s in self.node.store.items("schema/"))

    def blueprint_of(self, artifact: str) -> tuple[str | None, dict[str, Any]]:
        """(blueprint, entries for the state) of an uploaded JAR. Raises KeyError."""
        found: dict[str, Any] = {}
        content = self.node.repository.blueprint_jar(artifact)
        if not zipfile.is_zipfile(content):
            return None, found
        with zipfile.ZipFile(content) as jar:
            if BLUEPRINT not in jar.namelist():
                return None, found
            entries = {name: jar.read(name) for name in jar.namelist()}
        for section, scripts in database.scripts_in(entries).items():
            before = self.node.store.get("database/" + section, database.EMPTY)
            found["database/" + section] = dict(before, scripts=scripts)
            found["schema/" + section] = database.record_of(scripts)
        return entries[BLUEPRINT].decode(), found

    async def migrate(self, entries: dict[str, Any], write: Any) -> None:
        if self.node.switches.stuck_migration:
            return
        await asyncio.sleep(self.node.t(MIGRATES_FOR))
        while self.node.switches.locked_table:
            await asyncio.sleep(self.node.t(MIGRATES_FOR))
        for key, entry in entries.items():
            kind, _, section = key.partition("/")
            if kind == "schema":
                before = self.node.store.get("database/" + section)
                status, after = database.migrated(before, self.node.switches.bad_migration)
                await write({key: dict(entry, status=status), "database/" + section: after})

    def _manifest(self, artifact: str, folder: str = "META-INF/slice/") -> str:
        try:
            with self._jar(artifact) as jar:
                names = [n for n in jar.namelist() if n.startswith(folder)]
                return "\n".join(jar.read(name).decode() for name in names)
        except KeyError:
            return ""

    def _jar(self, artifact: str) -> zipfile.ZipFile:
        """Raises KeyError when the repository does not have its content."""
        try:
            return zipfile.ZipFile(self.node.repository.content(artifact))
        except zipfile.BadZipFile as error:
            raise KeyError(artifact) from error


def _numbered(pattern: re.Pattern, manifest: str) -> list[dict[str, str]]:
    """Group the lines ``KIND.NUMBER.NAME=VALUE`` of a manifest by their number."""
    entries: dict[str, dict[str, str]] = {}
    for number, name, value in pattern.findall(manifest):
        entries.setdefault(number, {})[name] = value.replace("\\", "").strip()
    return list(entries.values())


def _sections_of(artifact: str, switch: str) -> list[str]:
    pairs = (pair.split("=") for pair in switch.split())
    return [section for name, section in pairs if name == artifact.split(":")[1]]


def _problem(status: int, title: str, detail: str) -> Response:
    body = {"type": "about:blank", "title": title, "status": status, "detail": detail}
    return Response(status, json.dumps(body), "application/problem+json")
