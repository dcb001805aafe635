# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the routes that several slices match. Any one of them answers (docs/product.md 6)."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from pathlib import PurePosixPath

from ...basics.names import STAND_IN_SUFFIX, base
from ..report import short
from .blueprints import Document
from .needs import Manifest
from .routes import listed, route_name

SliceRoutes = Mapping[str, frozenset[str]]  # artifact -> its routes, as route_name gives them
ADVICE = (
    "Only one slice can serve a route, which includes all paths below it. Give each slice its own"
    " paths, in a new version."
)


def describe_shared_routes(routes: SliceRoutes) -> list[str]:
    """Return a sentence for each group of slices that have routes in common."""
    return [
        f"{' and '.join(map(base, slices))} share {listed(names)}. {ADVICE}"
        for slices, names in _shared(routes).items()
    ]


def taken_routes(
    new: Iterable[Manifest], staying: SliceRoutes, documents: Collection[Document]
) -> list[str]:
    """Warn of the routes that a new slice shares with a slice that stays, or with another new one.

    ``documents``: the blueprints in the cluster.
    """
    new_routes = {
        manifest.artifact: frozenset(route_name(r.method, r.path) for r in manifest.routes)
        for manifest in new
    }
    owners = {artifact: document.id for document in documents for artifact in document.slices}

    def with_application(artifact: str) -> str:
        if artifact in new_routes or artifact not in owners:
            return short(artifact)
        return f"{short(artifact)} of the running application {base(owners[artifact])}"

    warnings = []
    for slices, names in _shared({**staying, **new_routes}).items():
        if new_routes.keys().isdisjoint(slices):
            continue
        sharing = " and ".join(map(with_application, slices))
        warnings.append(f"Warning: {sharing} share {listed(names)}. {ADVICE}")
    return warnings


def _shared(routes: SliceRoutes) -> dict[tuple[str, ...], list[str]]:
    """Group the routes by the slices that share them.

    Versions of one slice, and the copy that serves during a deployment, are meant to share theirs.
    """
    copies = {base(artifact) + STAND_IN_SUFFIX for artifact in routes}
    slices_by_route: dict[str, list[str]] = defaultdict(list)
    for artifact, names in sorted(routes.items()):
        if base(artifact) not in copies:
            for name in names:
                slices_by_route[name].append(artifact)
    routes_by_slices: dict[tuple[str, ...], list[str]] = defaultdict(list)
    for name in sorted(slices_by_route):
        slices = {each for prefix in _prefixes(name) for each in slices_by_route.get(prefix, ())}
        if len(set(map(base, slices))) > 1:
            routes_by_slices[tuple(sorted(slices))].append(name)
    return routes_by_slices


def _prefixes(route: str) -> list[str]:
    """List the routes that also match the requests of this one, and itself."""
    method, _blank, path = route.partition(" ")
    return [route, *(f"{method} {parent}" for parent in PurePosixPath(path).parents)]
