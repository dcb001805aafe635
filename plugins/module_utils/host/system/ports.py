# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The ports of a node. This file is small, because modules take it to every host."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, NamedTuple

GOSSIP_OFFSET = 100  # the gossip port is always the cluster port + 100 (docs/product.md 2)
KEEPER = "keeper"  # the name of its port
# The process that holds the free ports for a preflight. Linux keeps 15 characters of a name.
LISTENER = "aether-listener"


class Port(NamedTuple):
    name: str
    protocol: str
    port: int


def named_ports(wants: Mapping[str, Any]) -> list[Port]:
    """The ports of a node with their protocols (docs/product.md 2), without invalid ones."""
    cluster = wants["cluster_port"]
    found = [
        Port("cluster", "udp", cluster),
        Port("gossip", "udp", cluster + GOSSIP_OFFSET),
        Port("management", "tcp", wants["management_port"]),
        Port("app-http", "tcp", wants["app_http_port"]),
    ]
    return [one for one in found if 1 <= one.port <= 65535]
