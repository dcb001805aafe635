# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The host that ``aether_via`` names, and when a module has to run there.

Usually only the connections go through it (tunnel/routing.py).
"""

from __future__ import annotations

from ansible.errors import AnsibleActionFail
from ansible.module_utils.parsing.convert_bool import boolean

from ...module_utils.api.client import missing_httpx
from ...module_utils.basics.errors import Data, with_code
from ..ansible_compat.connections import (
    LOCAL,
    SSH,
    kind_of,
    variables_to_connect,
)
from ..inventory.cluster import Inventory
from ..inventory.variables import as_list

# Options that name what a task reads.
FILES, LISTS = ("src", "ca_path", "client_cert", "client_key"), ("jars", "blueprint_files")


def via_of(inventory: Inventory) -> str:
    """Empty if no host is named. From another cluster, the same addresses may lead elsewhere."""
    host = str(inventory.variable("aether_via") or "")
    if host and (
        host not in inventory.hostvars or inventory.cluster_of(host) not in ("", inventory.group)
    ):
        text = "aether_via names %s. Name a host of the inventory that is in no other cluster."
        raise AnsibleActionFail(with_code(text % host, "bad_inventory"))
    return host


def can_only_ask_there(inventory: Inventory, host: str, arguments: Data) -> bool:
    """Other kinds of connections carry no others, and a proxy is that of the host."""
    kind = kind_of(variables_to_connect(None, inventory, host))
    uses_proxy = boolean(arguments.get("use_proxy", False), strict=False)
    return kind not in (*SSH, *LOCAL) or uses_proxy or bool(missing_httpx())


def files_in(arguments: Data) -> list[str]:
    """List the files that the options name. The controller or the host may have them."""
    paths = [arguments.get(option) for option in FILES]
    paths += [path for option in LISTS for path in as_list(arguments.get(option) or [])]
    return [str(path) for path in paths if path]
