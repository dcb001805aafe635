# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Would the API keys of the inventory lock out the plays, the keepers or an exporter?"""

from __future__ import annotations

import os
from base64 import b64decode
from collections.abc import Mapping
from typing import Any

from ...module_utils.api.admin_key import admin_key, viewer_key
from ...module_utils.cluster.members.refusals import ROTATION
from ...module_utils.host.system.systemd import read_environment
from ..render.node_files import NodeFiles
from ..run_state import HostResults
from .cluster import Inventory
from .cluster_group import own_group
from .monitoring import secret_suffix
from .variables import Variables

NO_ACCESS = (
    "aether_api_keys would lock out {}. Use keys of that list: the playbooks need the role OPERATOR"
    " or ADMIN."
)
OVERRIDDEN = (
    "The environment variable AETHER_API_KEY differs from aether_api_key. The playbooks send the"
    " key of the environment, but the keepers do not get it. If that is not intended, unset"
    " AETHER_API_KEY."
)


def changes_keys(seen: Mapping[str, Any], wanted: Mapping[str, Any]) -> bool:
    """Whether a member has started with another file of secrets than the inventory makes."""
    paths = [path for path in wanted["digests"] if path.endswith(("/secrets.env", "/api-keys"))]
    differs = any(seen["digests"].get(path) != wanted["digests"][path] for path in paths)
    is_pending = any(path in seen.get("changed_since_start", ()) for path in paths)
    return bool(seen["peers"]) and (differs or is_pending)


def key_of_playbooks(inventory: Inventory) -> str:
    return os.environ.get("AETHER_API_KEY") or inventory.access().get("api_key", "")


def overridden_key(inventory: Inventory, of_environment: str | None) -> str:
    """Warn, without any key, if AETHER_API_KEY takes the place of another aether_api_key."""
    of_inventory = inventory.options_of(["api_key"], *inventory.nodes).get("api_key")
    is_overridden = of_environment and of_inventory and of_environment != of_inventory
    return OVERRIDDEN if is_overridden else ""


def lockout(inventory: Inventory, variables: Variables, is_rotation: bool = False) -> str:
    """The refusal, without any key in it. Empty if all have access to this member.

    ``is_rotation``: it runs with other keys.
    """
    node = NodeFiles(variables)
    roles = {entry["key"]: entry.get("role") or "VIEWER" for entry in node["api_keys"]}
    of_playbooks = key_of_playbooks(inventory)
    if not (roles and node["cluster_secret"]):  # another check demands the secret
        return ""
    # Without a key, all three use one that follows from the secret.
    roles.update(dict.fromkeys(["", admin_key(node["cluster_secret"])], "ADMIN"))
    roles[viewer_key(node["cluster_secret"])] = "VIEWER"
    locked = []
    if roles.get(of_playbooks, "VIEWER") == "VIEWER":
        source = "AETHER_API_KEY" if os.environ.get("AETHER_API_KEY") else "aether_api_key"
        locked.append(f"the playbooks ({source})")
    of_keepers = node["keeper_api_key"] or inventory.access().get("api_key") or of_playbooks
    if node["keeper"] and of_keepers not in roles:
        source = " (aether_keeper_api_key)" if node["keeper_api_key"] else ""
        locked.append(f"the keepers{source}")
    if not is_rotation:
        return NO_ACCESS.format(" and ".join(locked)) if locked else ""
    exporters = _exporter_keys(inventory).items()
    locked += [f"the exporter on {host}" for host, key in exporters if key not in roles]
    message = f"The new aether_api_keys would lock out {' and '.join(locked)}. {ROTATION}"
    return message if locked else ""


def _exporter_keys(inventory: Inventory) -> dict[str, str]:
    """Host -> the key that its exporter runs with, as role aether_plan has read it."""
    found = {}
    for result in HostResults(inventory.here).exporter_secrets:
        if "content" in result:
            environment = read_environment(b64decode(result["content"]).decode())
            host = result[result.get("ansible_loop_var", "item")]
            of_side = "AETHER_API_KEY" + secret_suffix(inventory.group)
            if of_side in environment:
                found[host] = environment[of_side]
            elif own_group(inventory.hostvars, host) in (None, inventory.group):
                found[host] = environment.get("AETHER_API_KEY", "")
    return found
