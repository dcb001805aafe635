# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which generation of Aether a node starts with: that of the inventory's JAR, or of the hosts."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from statistics import mode
from typing import Any

from ...module_utils.host.jars.node_jar import generation_on
from ..hosts.installed_ids import installed_id, listed_members, with_names
from ..hosts.inventory_jar import release_of_inventory as of_inventory

__all__ = ["installed_id", "listed_members", "of_hosts", "of_inventory", "with_names"]
Seen = Mapping[str, Any]  # of _aether_host_info or _aether_preflight_info


def of_hosts(looks: Iterable[Seen]) -> str:
    """The generation of the nodes that run, else of those that were members. Else empty."""
    known = [seen for seen in looks if generation_on(seen)]
    running = [seen for seen in known if seen.get("active")]
    members = running or [seen for seen in known if seen.get("has_states")]
    return mode(map(generation_on, members)) if members else ""
