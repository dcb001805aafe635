# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What role aether_tls checks before it writes the credentials of a node's next start."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from ...module_utils.basics.findings import Finding
from ...module_utils.cluster.members.refusals import ROTATION
from ...module_utils.generations.nodes import NODES, api_of, api_started_with
from ...module_utils.host.config.config_rules import secret_findings
from ...module_utils.host.config.description import digest
from ...module_utils.host.config.node import tls_files
from ...module_utils.host.jars.node_jar import generation_on
from ..inventory.cluster import Inventory
from ..inventory.key_rotation import key_of_playbooks, lockout
from ..render.generations import of_inventory
from ..render.node_files import NodeFiles
from .proof import Proof

Seen = Mapping[str, Any]  # of _aether_host_info


def generation_of(inventory: Inventory, seen: Seen) -> str:
    """Return that of the host's JAR, or else of the inventory's. Empty if neither is known."""
    return generation_on(seen) or str(of_inventory(inventory.here, [seen]).get("generation", ""))


def refusals(inventory: Inventory, seen: Seen, proof: Proof) -> Iterator[Finding]:
    """Only the first one counts: later checks rely on the earlier ones."""
    node = NodeFiles(inventory.here)
    generation = generation_of(inventory, seen)
    if errors := list(_wrong_settings(node, seen, generation)):
        yield Finding("configuration", " ".join(errors))
    # A playbook that only distributes files needs no certificate of its own.
    if problem := proof.problem(inventory.here, connects="client_cert" in proof.client_files):
        yield Finding("certificate", problem)
    if seen["secret_digest"] not in ("", digest(node["cluster_secret"])):
        yield Finding(
            "other_secret",
            "The node runs with another aether_cluster_secret, and could not join the others after"
            " its next start. Leave out this role: full_restart writes the new secret itself, while"
            " all nodes are stopped.",
        )
    if problem := _lockout(inventory, node, seen, generation):
        yield Finding("key_lockout", problem)


def _wrong_settings(node: NodeFiles, seen: Seen, generation: str) -> Iterator[str]:
    own_ca = node["tls_own_ca"] if node["tls"] else ""
    files = tls_files(node) if node["tls"] else []
    api = node["api"]
    if api == "auto" and seen["peers"]:
        api = api_started_with(generation, seen["peers"])
    if api in NODES or generation:
        return NODES[api_of(generation, api)].secret_findings(node, own_ca, files)
    return secret_findings(node, own_ca, files)  # the rules that v1 and rc4 share


def _lockout(inventory: Inventory, node: NodeFiles, seen: Seen, generation: str) -> str:
    """The key of the playbooks must work before the next start, and after it."""
    accepted = set(seen["credentials"].get("key_digests", ()))
    wanted = {digest(entry["key"]) for entry in node["api_keys"]}
    if not seen["active"] or accepted == wanted:
        return ""
    if accepted and digest(key_of_playbooks(inventory)) in wanted - accepted:
        return f"The running node does not accept the key of the playbooks yet. {ROTATION}"
    return lockout(inventory, inventory.here, generation, is_rotation=True)
