# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which clusters a host of aether_monitoring watches: its own, and the other side of its pair."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import Any

from ansible.errors import AnsibleError

from ...module_utils.basics.errors import with_code
from ..ansible_compat.variables import raw_variables
from .cluster_group import GROUP, Groups, given_by_command, own_group
from .variables import HostVariables, as_list

MONITORING = "aether_monitoring"
NAMED = "aether_monitoring_groups"
OPPOSITE = {"blue": "green", "green": "blue"}
COLOUR = re.compile(r"(?<![a-z])(blue|green)(?![a-z])")


def watched_groups(hostvars: Any, host: str, group: str = "", named: Any = ()) -> list[str]:
    """See plugins/filter/_watched_groups.yml."""
    groups = _groups(hostvars, host)
    names = list(dict.fromkeys(as_list(named or [])))
    for name in names:
        if not groups.get(name):
            message = f"No changes were made. {NAMED} names {name}, and that group has no host."
            raise AnsibleError(with_code(message, "bad_monitoring"))
    if names:
        return sorted(names, key=lambda name: name != group)
    if not group:
        group = "blue" if groups.get("blue") and not groups.get(GROUP) else GROUP
    other = other_side(hostvars, groups, group)
    is_ours = other and other not in watched_elsewhere(hostvars, host)
    return [group, other] if is_ours else [group]


def other_side(hostvars: Any, groups: Groups, group: str) -> str:
    """Find the other cluster of a blue-green pair by its name. Empty if there is none."""
    if group == GROUP:  # a group green may also hold hosts that have nothing to do with Aether
        hosts = groups.get("green", ())
        is_cluster = any(
            _group_of(hostvars, host) == "green"
            or "aether_instance" in raw_variables(hostvars, host)
            for host in hosts
        )
        names = ["green"] if is_cluster else []
    else:
        opposite = COLOUR.sub(lambda colour: OPPOSITE[colour[0]], group)
        names = [opposite, GROUP] if group == "green" else [opposite]
    own = set(groups.get(group, ()))
    return next((name for name in names if groups.get(name) and own.isdisjoint(groups[name])), "")


def watched_elsewhere(hostvars: Any, host: str) -> list[str]:
    """List the groups that the inventory gives to other monitoring hosts, and not to this one."""
    hosts = _groups(hostvars, host).get(MONITORING, ())
    names = {_group_of(hostvars, name) or GROUP for name in hosts}
    return sorted(names - {_group_of(hostvars, host) or GROUP})


def watching(hosts: Iterable[str], hostvars: Any, group: str = "") -> list[str]:
    """See plugins/filter/_watching.yml."""

    def watches(host: str) -> bool:
        own = own_group(hostvars, host) or group
        if host not in _groups(hostvars, host).get(MONITORING, ()):
            return bool(own == group)
        named = HostVariables(hostvars, host).get(NAMED)
        return group in (named or watched_groups(hostvars, host, own))

    return [host for host in hosts if not group or watches(host)]


def secret_suffix(group: str) -> str:
    """Return the end of the names of a side's secrets, in the environment of its exporter."""
    return "_" + re.sub(r"[^A-Z0-9]", "_", group.upper())


def _groups(hostvars: Any, host: str) -> Groups:
    return raw_variables(hostvars, host).get("groups") or {}


def _group_of(hostvars: Any, host: str) -> str:
    """Return the aether_group that the inventory has for a host, whatever ``-e`` says."""
    if given_by_command():
        return str(own_group(hostvars, host) or "")
    return str(HostVariables(hostvars, host).get("aether_group") or "")
