# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Three healthy members with one blueprint, for which time stands still.

They answer as the simulated node does. A write is accepted, and changes nothing.
"""

from __future__ import annotations

import json
from functools import cache
from typing import Any

from simrc4.world import World

MEMBERS = ("n1", "n2", "n3")
BLUEPRINT = "org.example:shop:1.0.0"
SLICE = "org.example:cart:1.0.0"
TEXT = f'id = "{BLUEPRINT}"\n[[slices]]\nartifact = "{SLICE}"\ninstances = 3\n'
KEY = "admin-key-0001"
STORED = {"size": 4, "sha1": "9069ca78e7450a285173431b3e52c5c25299e473", "isDeployed": True}


@cache
def _world() -> World:
    world = World(artifacts="org.example")
    world.form(len(MEMBERS))
    assert world.request("n1", "POST", "/api/v1/blueprints", TEXT).status == 200
    world.advance(60)
    return world


class Cluster:
    def answer(self, member: str, method: str, path: str) -> tuple[int, Any]:
        """Return the status, and a JSON document or a text."""
        if path.startswith("/repository/info/org/example/cart/"):
            return 200, dict(STORED)
        if path.startswith("/repository/info/"):
            return (
                (200, dict(STORED)) if "/cart/" in path else (404, {"error": "Artifact not found"})
            )
        if path.startswith("/repository/"):
            return (200, "\0\0\0\0") if method == "GET" else (201, {})
        if method != "GET":
            return 200, {"status": "applied", "valid": True}
        response = _world().request(member, method, path)
        content = response.content().decode()
        return response.status, json.loads(content) if "json" in response.content_type else content
