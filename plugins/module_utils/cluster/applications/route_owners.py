# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which routes belong to which slice? The API tells only a part (docs/product.md 9)."""

from __future__ import annotations

import re
from collections.abc import Mapping

from .routes import RouteTable

BySlice = Mapping[str, frozenset[str]]
VERSION = re.compile(r"/v\d+(?=/|$)")


def routes_of_slices(declared: BySlice, hosts: BySlice, table: RouteTable) -> BySlice:
    """Name the routes of each slice as a member's table does.

    ``declared`` has only the slices that the leader runs. Any other slice gets the remaining routes
    that the table forwards to exactly its ``hosts``.
    """
    routes = {
        artifact: frozenset(_as_mounted(route, table) for route in own_routes)
        for artifact, own_routes in declared.items()
    }
    remaining = set(table).difference(*routes.values())
    for artifact in hosts.keys() - declared.keys():
        forwarded = frozenset(route for route in remaining if table[route] == hosts[artifact])
        if forwarded:
            routes[artifact] = forwarded
    return routes


def _as_mounted(route: str, table: RouteTable) -> str:
    """Leave out the version, if the node takes it from a header instead of the path."""
    unversioned = [route[: part.start()] + route[part.end() :] for part in VERSION.finditer(route)]
    return next((name for name in (route, *unversioned) if name in table), route)
