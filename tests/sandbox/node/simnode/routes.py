# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A member's own table of routes, and how it loses them (docs/product.md 6)."""

from __future__ import annotations

from typing import Any

from .application import Route
from .http import Request


class RouteTable:
    """Follows the decisions about instances. An instance is (artifact, host)."""

    def __init__(self, node):
        self.node = node
        self._published: set[tuple[str, str]] = set()  # as in the cluster's state
        self._known: set[tuple[str, str]] = set()  # what this member has not forgotten of that
        self._routes: dict[str, list[Route]] = {}

    def rebuild(self) -> None:
        """Fill the table from a state that the member has just taken over."""
        self._published.clear()
        self._known.clear()
        for key, entry in self.node.store.items("instance/"):
            artifact, host = key.rsplit("/", 1)
            self.follow(artifact, host, entry)

    def follow(self, artifact: str, host: str, entry: dict[str, Any] | None) -> None:
        """Take note of an instance's new entry. Its routes go at the end of unloading."""
        instance = (artifact, host)
        runs = entry is not None and "ghost" not in entry
        if runs and entry["state"] in ("ACTIVE", "UNLOADING"):
            if instance not in self._published:
                self._routes.pop(artifact, None)  # the JAR may be another one by now
                self._published.add(instance)
                self._known.add(instance)
        elif instance in self._published:
            self._published.remove(instance)
            self._known.discard(instance)
            if self.node.switches.forgets_routes and self.of_slice(artifact):
                self.forget(host)

    def forget(self, host: str) -> None:
        """Drop a host from the routes of all slices."""
        self._known = {instance for instance in self._known if instance[1] != host}

    def of_slice(self, artifact: str) -> list[Route]:
        if not self._routes.get(artifact):
            self._routes[artifact] = self.node.application.declared_routes(artifact)
        return self._routes[artifact]

    def find(self, request: Request) -> Route | None:
        """Return the route of an own instance, or else one that the member can forward to."""
        own = [artifact for artifact in self._loaded() if self._is_published_here(artifact)]
        remote = sorted(artifact for artifact, host in self._known if host != self.node.id)
        for artifact in own + remote:
            for route in self.of_slice(artifact):
                if route.matches(request):
                    return route
        return None

    def shown(self) -> dict[str, Any]:
        """Answer GET /api/node/routes: one entry for each method and prefix."""
        entries: dict[tuple[str, str], dict[str, Any]] = {}
        for artifact, host in sorted(self._known):
            for route in self.of_slice(artifact):
                prefix = route.path.partition("{")[0].rstrip("/") + "/"
                empty = {"method": route.method, "path": prefix, "nodes": []}
                entry = entries.setdefault((route.method, prefix), empty)
                kind, colon, role = route.security.partition(":")
                entry.setdefault("security", kind.upper() + colon + role)
                entry["nodes"] = sorted({*entry["nodes"], host})
        return {"routes": list(entries.values())} if entries else {}

    def topology(self) -> dict[str, Any]:
        """Answer GET /api/topology, which has only the slices that this member has loaded."""
        vertices: dict[str, dict[str, str]] = {}
        edges = []
        for artifact in self._loaded():
            slice_id = f"slice:{artifact}"
            vertices[slice_id] = _vertex(slice_id, "SLICE", artifact.split(":")[1], artifact)
            for route in self.of_slice(artifact):
                endpoint = f"endpoint:{route.method}:{route.path}"
                label = f"{route.method} {route.path}"
                vertices.setdefault(endpoint, _vertex(endpoint, "ENDPOINT", label, artifact))
                edges.append({"from": endpoint, "to": slice_id, "style": "SOLID"})
            for vertex in self._topics(artifact):
                vertices[vertex["id"]] = vertex
                ends = (slice_id, vertex["id"])
                source, target = ends if vertex["type"] == "TOPIC_PUB" else reversed(ends)
                edges.append({"from": source, "to": target, "style": "SOLID"})
        edges += _topic_edges(list(vertices.values()))
        graph = {"nodes": list(vertices.values()), "edges": edges}
        return {name: entries for name, entries in graph.items() if entries}

    def _topics(self, artifact: str) -> list[dict[str, str]]:
        application = self.node.application
        sections = {
            "pub": application.published_sections(artifact),
            "sub": [section for section, _ in application.subscribed_sections(artifact)],
        }
        return [
            _vertex(f"topic-{side}:{artifact}:{name}", f"TOPIC_{side.upper()}", name, artifact)
            for side, names in sections.items()
            for name in names
        ]

    def _is_published_here(self, artifact: str) -> bool:
        return (artifact, self.node.id) in self._published

    def _loaded(self) -> list[str]:
        return self.node.duties.slices.loaded()


def _topic_edges(vertices: list[dict[str, str]]) -> list[dict[str, str]]:
    """Connect publishers and subscribers by their section, whatever the subscriptions are."""
    publishers = [vertex for vertex in vertices if vertex["type"] == "TOPIC_PUB"]
    subscribers = [vertex for vertex in vertices if vertex["type"] == "TOPIC_SUB"]
    return [
        {"from": pub["id"], "to": sub["id"], "style": "DOTTED", "topicConfig": pub["label"]}
        for pub in publishers
        for sub in subscribers
        if pub["label"] == sub["label"]
    ]


def _vertex(identity: str, kind: str, label: str, artifact: str) -> dict[str, str]:
    return {"id": identity, "type": kind, "label": label, "sliceArtifact": artifact}
