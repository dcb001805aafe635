# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tells the two meanings of the variable aether_group apart.

It names the group of the inventory that holds the cluster. In release 0.1.0 it was the Unix group
of the node, which aether_user_group names now.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from ansible.errors import AnsibleError

from ...module_utils.basics.errors import with_code
from ..ansible_compat.variables import extra_variables, inventory_value

GROUP = "aether_nodes"
UNIX_GROUP = "aether"
Groups = Mapping[str, Collection[str]]

UNCLEAR = (
    "aether_group is '%s'. If that is the Unix group of the node, call the variable"
    " aether_user_group. If it is the group of the inventory that holds the cluster, put all hosts"
    " of the cluster into it and no others, and set aether_user_group, too (the default is aether)."
)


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


def cluster_group(value: Any, groups: Groups, host: str = "", has_unix_group: bool = True) -> str:
    """The inventory's group of the cluster, from the variable aether_group of ``host``.

    ``has_unix_group``: whether the host has the variable aether_user_group.

    Raises AnsibleError if both meanings are possible. Otherwise a host that is no member of the
    cluster could be counted as one.
    """
    name = str(value or GROUP)
    if name == GROUP or given_by_command():
        return name
    if groups.get(GROUP) and name not in groups:  # the Unix group
        return GROUP
    default, named = set(groups.get(GROUP, ())), set(groups.get(name, ()))
    has_strangers = default & named and named - default
    is_same = named == default and name != UNIX_GROUP and not has_unix_group
    if has_strangers or is_same or host in default - named:
        raise AnsibleError(with_code(UNCLEAR % name, "unclear_group"))
    return name
