# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Would the API keys of the inventory lock out the plays, the keepers or an exporter?"""

from __future__ import annotations

import os
from base64 import b64decode
from collections.abc import Mapping
from typing import Any

from ...module_utils.api.admin_key import admin_key
from ...module_utils.cluster.refusals import ROTATION
from ...module_utils.host.configuration import values
from ...module_utils.host.systemd import read_environment
from ..render.node_files import NodeFiles
from ..run_state import HostResults
from .cluster import Inventory
from .cluster_group import own_group
from .monitoring import secret_suffix
from .variables import Variables


def changes_keys(seen: Mapping[str, Any], wanted: Mapping[str, Any]) -> bool:
    """Whether a member's file of secrets differs from what the inventory makes of it."""
    paths = [path for path in wanted["digests"] if path.endswith("/secrets.env")]
    return bool(seen["peers"]) and any(seen["digests"][p] != wanted["digests"][p] for p in paths)


def lockout(inventory: Inventory, variables: Variables) -> str:
    """The refusal, without any key in it. Empty if all keep their access to this member."""
    node = NodeFiles(variables)
    roles = {entry["key"]: entry.get("role") or "VIEWER" for entry in node["api_keys"]}
    in_config = any("api_keys" in path.replace("-", "_") for path, _value in values(node.wanted))
    if not roles or in_config or "AETHER_API_KEYS" in node["extra_env"]:
        return ""
    if node["cluster_secret"]:  # without a key, all three use the one that follows from it
        roles.update(dict.fromkeys(["", admin_key(node["cluster_secret"])], "ADMIN"))
    of_plays = inventory.access().get("api_key") or os.environ.get("AETHER_API_KEY", "")
    locked = ["the plays (aether_api_key)"] if roles.get(of_plays, "VIEWER") == "VIEWER" else []
    if node["keeper"] and (node["keeper_api_key"] or of_plays) not in roles:
        locked.append(
            "the keepers" + (" (aether_keeper_api_key)" if node["keeper_api_key"] else "")
        )
    exporters = _exporter_keys(inventory).items()
    locked += ["the exporter on %s" % host for host, key in exporters if key not in roles]
    text = "The new aether_api_keys would lock out %s. %s"
    return text % (" and ".join(locked), ROTATION) if locked else ""


def _exporter_keys(inventory: Inventory) -> dict[str, str]:
    """Host -> the key that its exporter runs with, as role aether_plan has read it."""
    found = {}
    for result in HostResults(inventory.here).exporter_secrets:
        if "content" in result:
            environment = read_environment(b64decode(result["content"]).decode())
            host = result["item"]
            of_side = "AETHER_API_KEY" + secret_suffix(inventory.group)
            if of_side in environment:
                found[host] = environment[of_side]
            elif own_group(inventory.hostvars, host) in (None, inventory.group):
                found[host] = environment.get("AETHER_API_KEY", "")
    return found
