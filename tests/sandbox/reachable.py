# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks every route on every member. It shares no code with the collection, which it judges."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping

from client import send

MANAGEMENT_PORT = 8080
APPLICATION_PORT = 8070
NO_ROUTE = "No route found"  # the node's own 404; a slice may answer 404, too


def loaded_routes(addresses: Mapping[str, str]) -> list[str]:
    """Return "METHOD /path" of each route of the slices that the members have loaded."""
    routes = set()
    for member, address in addresses.items():
        answer = send(f"{address}:{MANAGEMENT_PORT}", "GET", "/api/topology")
        assert answer.is_success, f"{member} does not tell its slices: {answer}"
        vertices = json.loads(answer.text).get("nodes", [])
        routes |= {vertex["label"] for vertex in vertices if vertex["type"] == "ENDPOINT"}
    return sorted(routes)


def lost_routes(addresses: Mapping[str, str], routes: list[str]) -> Iterator[str]:
    """Yield each route with a member on which it reaches no slice.

    The requests have no body, so a slice's refusal counts as an answer.
    """
    for route in routes:
        method, path = re.sub(r"\{[^}]*\}", "1", route).split()
        for member, address in addresses.items():
            answer = send(f"{address}:{APPLICATION_PORT}", method, path)
            if answer.status in (0, 503, 504) or NO_ROUTE in answer.text:
                yield f"{route} on {member}: {answer.status or answer}"
