# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What role aether_tls checks before it writes the credentials of a node's next start."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from ...module_utils.basics.findings import Finding
from ...module_utils.cluster.members.refusals import ROTATION
from ...module_utils.host.config.config_rules import secret_findings
from ...module_utils.host.config.description import digest
from ..inventory.cluster import Inventory
from ..inventory.key_rotation import key_of_playbooks, lockout
from ..render.node_files import NodeFiles

Seen = Mapping[str, Any]  # of _aether_host_info


def refusals(inventory: Inventory, seen: Seen) -> Iterator[Finding]:
    """Yield why they must not be written. Later checks rely on the earlier ones."""
    node = NodeFiles(inventory.here)
    if errors := list(secret_findings(node)):
        yield Finding("configuration", " ".join(errors))
    if seen["secret_digest"] not in ("", digest(node["cluster_secret"])):
        yield Finding(
            "other_secret",
            "The node runs with another aether_cluster_secret, and could not join the others after"
            " its next start. Leave out this role: full_restart writes the new secret itself, while"
            " all nodes are stopped.",
        )
    if problem := _lockout(inventory, node, seen):
        yield Finding("key_lockout", problem)


def _lockout(inventory: Inventory, node: NodeFiles, seen: Seen) -> str:
    """The key of the playbooks must work before the next start, and after it."""
    accepted = set(seen["credentials"].get("key_digests", ()))
    wanted = {digest(entry["key"]) for entry in node["api_keys"]}
    if not seen["active"] or accepted == wanted:
        return ""
    if accepted and digest(key_of_playbooks(inventory)) in wanted - accepted:
        return f"The running node does not accept the key of the playbooks yet. {ROTATION}"
    return lockout(inventory, inventory.here, is_rotation=True)
