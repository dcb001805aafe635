# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which release a running node is (docs/product.md 1)."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from functools import partial

from ..basics.names import is_node_id
from ..basics.release import ALPHA, NONE, RC4, Release, of_version, refusal
from .client import Client, Endpoint, EndpointTrouble

# Their nodes give the same answers.
OF_APRIL = Release("1.0.0-alpha or the April candidate", ALPHA)
# Where a node shows its version -> the name if it has that path, and its build has no version.
STATUS_PATHS = {
    "/api/v1/nodes/status/": "1.0.0-rc3 or later",
    "/api/nodes/status/": "1.0.0-rc1 or 1.0.0-rc2",
}
# All that a node shows without a key. Taken for rc4, it is reported as one that refuses the key.
PUBLISHED = Release("1.0.0-rc1 or later", RC4)


def of_node(client: Client, endpoint: Endpoint) -> Release | None:
    """None if nothing answers there, or not as a node of Aether 1.0 does."""
    with suppress(EndpointTrouble):
        return shown_by(client, endpoint)
    return None


def shown_by(client: Client, endpoint: Endpoint) -> Release | None:
    """None if it is no node of Aether 1.0. Raises EndpointTrouble if nothing answers."""
    with client.within():
        live = client.read(endpoint, "/health/live", accept=(200, 404, 503), retries=0)
        node = live.get("nodeId")
        if not (isinstance(node, str) and is_node_id(node)):
            return None
        if live.get("state") is None and live.get("ready") is None:
            return OF_APRIL
        with suppress(EndpointTrouble):
            for path, name in STATUS_PATHS.items():
                status = client.read(endpoint, path + node, accept=(200, 404), retries=0)
                if status.status == 200:
                    return of_version(str(status.get("buildVersion"))) or Release(name, NONE)
        return PUBLISHED


def releases_of(client: Client, endpoints: Sequence[Endpoint]) -> dict[Endpoint, Release]:
    """Ask each endpoint for its release. Those that show none are left out."""
    found = zip(endpoints, client.ask_all(partial(of_node, client), endpoints))
    return {endpoint: release for endpoint, release in found if release}


def refusal_of(found: dict[Endpoint, Release]) -> str:
    """One refusal for each release, with its nodes."""
    nodes: dict[Release, list[str]] = {}
    for endpoint, release in found.items():
        nodes.setdefault(release, []).append(endpoint.name or endpoint.url)
    return " ".join(
        refusal(", ".join(names) + (" run" if names[1:] else " runs"), release)
        for release, names in nodes.items()
    )
