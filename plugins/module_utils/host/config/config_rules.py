# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks what a node gets besides its ``aether.toml``: peer list, ports, secret and keys.

Each function yields sentences.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any

from ...api.minting import open_keys
from ...cluster.members.launch_rules import SIZES
from ..system.ports import GOSSIP_OFFSET

SHORTEST_SECRET = 16
KEY_ROLES = ("VIEWER", "OPERATOR", "ADMIN")
APP_ROLE = re.compile(r"[^:;,\"\s]+")
KEY_PART = re.compile(r"[^:;\"\s]+")


def list_findings(
    known: Collection[str], running_lists: Mapping[str, Sequence[str]]
) -> Iterator[str]:
    """Members that a running one has in its peer list, and that are not ``known``: ids that the
    new list has, or that leave.
    """
    for member, ids in sorted(running_lists.items()):
        lost = ", ".join(sorted(set(ids).difference(known)))
        if lost:
            yield (
                "peers: %s has %s in its peer list, but the inventory does not. Put its host back"
                " into the group aether_nodes, also if remove_node is to remove it. If the host is"
                " gone for good, run status, which prints the command that fits." % (member, lost)
            )


def port_findings(config: Any) -> Iterator[str]:
    """Ports that are out of range or used twice.

    Aether counts a port for each of ``cluster.nodes`` from those of management and cluster on.
    The cluster and gossip use UDP, the others TCP, so they may have the same number.
    """
    cluster, management = config["cluster_port"], config["management_port"]
    app, gossip = config["app_http_port"], cluster + GOSSIP_OFFSET
    if not all(1 <= port <= 65535 for port in (cluster, management, app, gossip)):
        yield (
            "aether_cluster_port is %d, aether_management_port %d and aether_app_http_port %d. Use"
            " ports from 1 to 65535. Gossip uses port %d, which follows from aether_cluster_port."
            % (cluster, management, app, gossip)
        )
    if app == management:
        yield (
            "aether_app_http_port and aether_management_port are both %d. Choose another port."
            % app
        )
    if abs(cluster - management) < max(SIZES):
        yield (
            "aether_management_port is %d and aether_cluster_port %d. They must be %d or more"
            " apart, else Aether refuses its configuration." % (management, cluster, max(SIZES))
        )


def secret_findings(config: Any) -> Iterator[str]:
    """Errors in the options for TLS and keys (docs/product.md 2), without secrets."""
    secret, api_keys = config["cluster_secret"], config["api_keys"]
    if not secret:
        yield (
            "aether_cluster_secret is not set, and no node of this version starts without it."
            f" Set it, from a vault, to {SHORTEST_SECRET} characters or more."
        )
    for path, mode in open_keys([config["client_key"]]).items():
        yield f"{path} has a private key, and other users can read it (mode {mode}). Run chmod 600."
    if secret and (len(secret) < SHORTEST_SECRET or re.search(r"\$\{|\n", secret)):
        yield (
            "aether_cluster_secret needs %d characters or more, else it can be guessed, without"
            " line breaks and placeholders, which Aether does not replace." % SHORTEST_SECRET
        )
    yield from ("aether_api_keys: %s." % wrong for wrong in _of_keys(api_keys))


def _of_keys(api_keys: Sequence[Mapping[str, Any]]) -> Iterator[str]:
    keys = set()
    for number, entry in enumerate(api_keys, 1):
        key = str(entry.get("key"))
        if len(key) < SHORTEST_SECRET or key in keys:
            text = "entry %d needs a key of its own with %d characters or more"
            yield text % (number, SHORTEST_SECRET)
        keys.add(key)
        if not all(map(KEY_PART.fullmatch, (key, str(entry.get("name") or "")))):
            yield "entry %d needs a key and a name without ':', ';', '\"' and white space" % number
        if entry.get("role", "VIEWER") not in KEY_ROLES:
            yield "entry %d needs one of the roles %s" % (number, ", ".join(KEY_ROLES))
        roles = entry.get("app_roles") or []
        if not all(map(_is_app_role, roles if isinstance(roles, list) else [roles])):
            text = "entry %d needs app_roles as a list of names without %s and white space"
            yield text % (number, "',', ':', ';', '\"'")
    if api_keys and not any(entry.get("role") == "ADMIN" for entry in api_keys):
        yield "it has no key with the role ADMIN, so none could apply a blueprint"


def _is_app_role(name: object) -> bool:
    return isinstance(name, str) and APP_ROLE.fullmatch(name) is not None
