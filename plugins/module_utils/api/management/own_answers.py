# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a node says of itself, and under which name (docs/product.md 8)."""

from __future__ import annotations

from typing import Any

from ...cluster.members.ids import name_of
from ..client import Client, Endpoint
from ..reading import (
    Fields,
    below,
    read,
)

STATUS = "/api/v1/nodes/status"


def own_id(client: Client, endpoint: Endpoint, **options: Any) -> str:
    """Read the id of the process at this endpoint."""
    return read(client, endpoint, "/health/live", accept=(200, 503), **options).node("nodeId")


def of_node(client: Client, endpoint: Endpoint, path: str, **options: Any) -> Fields:
    """Read the node's own answer. Without its id in the path, it would ask the leader."""
    return read(client, endpoint, below(path, own_id(client, endpoint, **options)), **options)


def member_name(client: Client, node_id: str) -> str:
    return name_of(node_id, client.names)
