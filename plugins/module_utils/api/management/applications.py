# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the members tell about the applications on them (docs/product.md 9)."""

from __future__ import annotations

from ...cluster.applications.migrations import FAILED, Schema
from ...cluster.applications.needs import Route
from ...cluster.applications.routes import MemberRoutes, RouteTable, route_name, routes_of_slices
from ...cluster.model import ACTIVE
from ..client import Client, Endpoint, Write
from ..reading import (
    MOST_NODES,
    NODE,
    Fields,
    read,
)
from .blueprints import Blueprints
from .own_answers import member_name, of_node

MOST_ROUTES = 10_000


class Applications(Blueprints):
    ROUTES = "/api/v1/nodes/routes"
    SCHEMA = "/api/v1/schema"
    TOPOLOGY = "/api/v1/slices/topology"

    def configuration(self, client: Client, endpoint: Endpoint) -> dict[str, str]:
        """The values that a member shows. Raises EndpointTrouble."""
        found = read(client, endpoint, self.CONFIG)
        return {name: str(found.plain[name]) for name in found.names()}

    def served_routes(self, client: Client, endpoint: Endpoint) -> list[Route]:
        """The routes of all slices. Raises EndpointTrouble."""
        entries = of_node(client, endpoint, self.ROUTES).objects("routes")
        return [Route(e.text("method"), e.text("path"), e.text("security")) for e in entries]

    def route_table(self, client: Client, endpoint: Endpoint) -> RouteTable:
        """Read where this member forwards each route. Raises EndpointTrouble."""
        table = {}
        for entry in of_node(client, endpoint, self.ROUTES).objects("routes", MOST_ROUTES):
            route = route_name(entry.text("method"), entry.text("path"))
            node_ids = entry.entries("nodes", NODE, MOST_NODES)
            table[route] = frozenset(member_name(client, node_id) for node_id in node_ids)
        return table

    def member_routes(self, client: Client, endpoint: Endpoint) -> MemberRoutes:
        """Read the member's table, and its slices' routes and topics. Raises EndpointTrouble."""
        entries = read(client, endpoint, self.TOPOLOGY).objects("nodes", MOST_ROUTES)
        declared = {
            artifact: frozenset(map(_route_of, labels))
            for artifact, labels in _labels(entries, "ENDPOINT").items()
        }
        table = self.route_table(client, endpoint)
        hosts = {}
        for entry in read(client, endpoint, self.SLICES).objects("slices"):
            active = [one for one in entry.objects("instances") if one.text("state") == ACTIVE]
            names = frozenset(member_name(client, one.node("nodeId")) for one in active)
            hosts[entry.artifact("artifact")] = names
        of_slices = routes_of_slices(declared, hosts, table)
        subscribers = _labels(entries, "TOPIC_SUB")
        return MemberRoutes(table, of_slices, subscribers, _labels(entries, "TOPIC_PUB"))

    def schemas(self, client: Client, endpoint: Endpoint) -> dict[str, Schema]:
        """Section of a database -> its last migration. Raises EndpointTrouble."""
        return {
            e.text("datasource"): Schema(
                e.whole("currentVersion") or 0,
                e.text("lastMigration"),
                e.text("status"),
                self._held_by(e),
            )
            for e in read(client, endpoint, self.SCHEMA + "/status").objects("datasources")
        }

    def deploy(self, artifact: str) -> Write:
        """The write that applies the blueprint in a JAR, and runs its migrations."""
        return "POST", self.BLUEPRINT + "/deploy", {"artifact": artifact}

    def retry(self, section: str) -> Write:
        """The write that tries a failed migration again."""
        return "POST", "%s/retry/%s" % (self.SCHEMA, section), {}

    def _held_by(self, schema: Fields) -> str:
        """The blueprint whose slices cannot start, because this migration has failed."""
        is_held = schema.text("status") == FAILED
        return schema.sentence("owningBlueprint") if is_held else ""


def _labels(topology: list[Fields], kind: str) -> dict[str, frozenset[str]]:
    """Group the labels of one kind of entries by their slice."""
    labels: dict[str, frozenset[str]] = {}
    for entry in topology:
        if entry.text("type") == kind:
            artifact = entry.artifact("sliceArtifact")
            labels[artifact] = labels.get(artifact, frozenset()) | {entry.text("label")}
    return labels


def _route_of(label: str) -> str:
    method, _space, path = label.partition(" ")
    return route_name(method, path)
