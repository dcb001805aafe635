# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the group of the inventory that holds the cluster, which aether_group names."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from ansible.errors import AnsibleError

from ...module_utils.basics.errors import with_code
from ..ansible_compat.variables import extra_variables, inventory_value

GROUP = "aether_nodes"
Groups = Mapping[str, Collection[str]]


def given_by_command(name: str = "aether_group") -> Any:
    """What -e sets the variable to. Plays need aether_group there to choose the cluster."""
    known: Mapping[str, Any] = extra_variables()
    return known.get(name)


def own_group(hostvars: Any, host: str) -> Any:
    """The variable aether_group that the inventory has for ``host``, None without one.

    With -e, it has the same value on every host, also on those of other clusters.
    """
    group = inventory_value(hostvars, host, "aether_group") if given_by_command() else None
    return None if "{{" in str(group) else group


def cluster_group(value: Any, groups: Groups, host: str) -> str:
    """Return the inventory's group of the cluster, from the variable aether_group of ``host``.

    Raises AnsibleError if a host of aether_nodes names a group that it is not in. Its playbooks
    would take other hosts, or none, for the members.
    """
    name = str(value or GROUP)
    is_outside = host in groups.get(GROUP, ()) and host not in groups.get(name, ())
    if is_outside and not given_by_command():
        text = (
            f"aether_group of {host} is '{name}', but the inventory has no group of that name with"
            " this host. Correct the name. The Unix group of the node is aether_user_group."
        )
        raise AnsibleError(with_code(text, "no_hosts"))
    return name
