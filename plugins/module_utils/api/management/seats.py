# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Requests that change the members: seats, auto-heal and drains (docs/product.md 4 to 6)."""

from __future__ import annotations

from ..client import Client, Endpoint, Write
from ..reading import (
    FLAG,
    below,
    read,
    read_list,
)
from .views import CLUSTER_CONFIG

AUTO_HEAL = "/api/v1/cluster/topology/auto-heal"


class Seats:
    def config_version(self, client: Client, endpoint: Endpoint) -> int:
        return read(client, endpoint, CLUSTER_CONFIG).whole("configVersion") or 0

    def resize(self, seats: int, config_version: int) -> Write:
        body = {"role": "core", "count": seats, "expectedVersion": config_version}
        return "POST", "/api/v1/cluster/scale", body

    def heals_itself(self, client: Client, endpoint: Endpoint) -> bool:
        """Tell whether the leader asks its provider for a node when one is missing."""
        return bool(read(client, endpoint, AUTO_HEAL).get("enabled", FLAG))

    def disable_auto_heal(self) -> Write:
        return "POST", f"{AUTO_HEAL}/disable", {}

    def is_drainable(self, client: Client, endpoint: Endpoint, node_id: str) -> bool:
        """The leader knows the state of a new node only after some seconds."""
        entries = read_list(client, endpoint, "/api/v1/nodes/lifecycle")
        states = {entry.text("nodeId"): entry.text("state") for entry in entries}
        return states.get(node_id) == "READY"

    def drain(self, node: str) -> Write:
        """``node``: the id of a process. It cannot be undone (docs/product.md 6).

        Without ``force``, a slice at its minimum would make the node stop without a drain.
        """
        return "POST", below("/api/v1/nodes/drain", node) + "?force=true", None
