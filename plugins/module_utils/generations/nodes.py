# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which kind of node a release is. For the controller and for hosts, so without an API client."""

from __future__ import annotations

from collections.abc import Sequence

from ..host.config import rc4_node as rc4
from ..host.config.node import Node

# By the option ``api``.
NODES: dict[str, Node] = {"rc4": rc4.Node()}


def api_of(generation: str, otherwise: str = "auto") -> str:
    """The API of a release of this generation, which is empty if unknown.

    ``otherwise``: what the cluster speaks, or the inventory says. No JAR shows the runbook's API.
    """
    return "rc4"


def api_started_with(generation: str, peers: Sequence[str]) -> str:
    """The API of a node with this ``--peers``. Those of the runbook have no ids."""
    return "rc4"
