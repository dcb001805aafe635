# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds out whether an old host runs the member that a new host replaces."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ...module_utils.generations.rc4.ids import name_of
from ...module_utils.host.belonging import names_one_of
from ..inventory.cluster import Inventory, members


def wrong_old_host(
    hostvars: Mapping[str, Any],
    groups: Mapping[str, Sequence[str]],
    group: str,
    host: str,
    replaced: str,
    facts: Mapping[str, Any],
) -> str:
    """``hostvars | wrong_old_host(groups, 'aether_nodes', 'old', 'n3', facts)`` -> a sentence.

    Why the node on the old host must not be stopped in place of n3. Empty if it may. ``facts``:
    what aether_host_info returned for the old host.
    """
    inventory = Inventory({"hostvars": hostvars, "groups": groups})
    cluster, node, peers = inventory.cluster_of(host), facts.get("node_id"), facts.get("peers")
    others = [m for m in members(hostvars, groups[group]) if m["id"] != replaced]
    sockets = [other["socket"] for other in others]
    if node and name_of(node, [replaced, *(other["id"] for other in others)]) != replaced:
        return "%s runs %s, not %s." % (host, node, replaced)
    if cluster not in ("", group) or peers and not names_one_of(peers, sockets):
        return "The node on %s belongs to another cluster." % host
    if facts.get("active") and not (node and peers):
        return "The service on %s does not tell its node id and its peer list." % host
    return ""
