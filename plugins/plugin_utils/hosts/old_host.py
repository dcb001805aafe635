# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The old host of a member that is replaced: whether it is the right one, and its variables."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any

from ansible.errors import AnsibleError

from ...module_utils.host.installed.belonging import names_one_of
from ..ansible_compat.variables import Rendered, loader_of, raw_variables
from ..inventory.cluster import Inventory, members
from ..run_state import PRIVATE
from .installed_ids import installed_id

# Members may share one, behind a gateway. It would lead to another host.
ADDRESSES = ("ansible_host", "ansible_ssh_host")
SPELLINGS = {
    r"^ansible_(ssh|paramiko)_": "ansible_",
    r"^ansible_(sudo|su|doas)_": "ansible_become_",
    r"^(ansible_(become_)?)pass$": r"\1password",
}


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
    what _aether_host_info returned for the old host.
    """
    inventory = Inventory({"hostvars": hostvars, "groups": groups})
    cluster, node, peers = inventory.cluster_of(host), facts.get("node_id"), facts.get("peers")
    others = [m for m in members(hostvars, groups[group]) if m["id"] != replaced]
    sockets = [other["socket"] for other in others]
    if node and installed_id(facts) != replaced:
        return "%s runs %s, not %s." % (host, node, replaced)
    if cluster not in ("", group) or peers and not names_one_of(peers, sockets):
        return "The node on %s belongs to another cluster." % host
    if facts.get("active") and not (node and peers):
        return "The service on %s does not tell its node id and its peer list." % host
    return ""


def shared_variables(hostvars: Any, hosts: Sequence[str], old_host: str) -> list[str]:
    """Name the variables that ``old_host`` lacks, and that have one value on all ``hosts``."""
    of_hosts = [raw_variables(hostvars, host) for host in hosts]
    names = set(of_hosts[0]).intersection(*of_hosts)
    facts = of_hosts[0].get("ansible_facts", ())
    names -= {*facts, *(f"ansible_{name}" for name in facts), *ADDRESSES}
    own_settings = set(map(_setting_of, raw_variables(hostvars, old_host)))
    names = {name for name in names if _setting_of(name) not in own_settings}
    own_names = [name for name in sorted(names) if not name.startswith(PRIVATE)]
    rendered = [Rendered({**raw, "hostvars": hostvars}, loader_of(hostvars)) for raw in of_hosts]
    return [name for name in own_names if name.isidentifier() and _is_shared(name, rendered)]


def _setting_of(name: str) -> str:
    """Return one name for all spellings of a setting, because any of them may win in Ansible."""
    for pattern, usual in SPELLINGS.items():
        name = re.sub(pattern, usual, name)
    return name


def _is_shared(name: str, of_hosts: Sequence[Rendered]) -> bool:
    try:
        first, *others = [variables[name] for variables in of_hosts]
    except AnsibleError:  # it may be meant for other plays
        return False
    return first is not None and all(value == first for value in others)
