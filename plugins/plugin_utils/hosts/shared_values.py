# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Refuses variables that differ between hosts, although all members must have the same value."""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress

from ...module_utils.basics.errors import with_code
from ...module_utils.host.config.node import NAME
from ..inventory.cluster import cluster_name
from ..inventory.variables import BadInventory, HostVariables, value_of
from .inventory_jar import VARIABLES, jar_of, release_of_inventory

Reader = Callable[[HostVariables], object]

BUILD = "aether_jar, or the variable that names the build instead,"
BUILD_VARIABLES = (*VARIABLES, "aether_release")
REMEDY = (
    "All members must have the same value, so set it once for the group. Ansible evaluates a"
    " lookup for each host, so keep a generated value in a vault or a file."
)


def _api_keys(variables: HostVariables) -> list[str]:
    keys = value_of("aether_api_keys", variables) or ()
    return sorted(json.dumps(key, sort_keys=True, default=str) for key in keys)


def _build(variables: HostVariables) -> str:
    """Return the beginning of the JAR's checksum, because two paths may have one content."""
    return str(value_of("aether_release", variables) or jar_of(variables)["sha256"])[:12].lower()


SHARED: Mapping[str, Reader] = {
    "aether_cluster_secret": lambda variables: value_of("aether_cluster_secret", variables),
    "aether_api_keys": _api_keys,
    "aether_tls": lambda variables: value_of("aether_tls", variables),
    "aether_cluster_name": cluster_name,
    f"{NAME} in aether_extra_env": lambda variables: _extra_env(variables).get(NAME),
}


def _extra_env(variables: HostVariables) -> Mapping[str, str]:
    return value_of("aether_extra_env", variables) or {}


def refusal_of_differences(hosts: Sequence[HostVariables]) -> str:
    """Name each such variable with two hosts, and never a value. Empty if none differs."""
    readers = {**SHARED, BUILD: _build} if _may_mix_builds(hosts) else SHARED
    sentences = []
    for name, reader in readers.items():
        if pair := _differing_pair(hosts, reader):
            sentences.append(f"{name} differs between {pair[0]} and {pair[1]}.")
    if not sentences:
        return ""
    return with_code(" ".join(["No changes were made.", *sentences, REMEDY]), "bad_inventory")


def _differing_pair(hosts: Sequence[HostVariables], reader: Reader) -> tuple[str, str] | None:
    """Find two hosts with different values. Another check reports a value that cannot be used."""
    values = {}
    for variables in hosts:
        with suppress(BadInventory):
            values[variables.host] = reader(variables)
    first = next(iter(values), "")
    return next(((first, host) for host in values if values[host] != values[first]), None)


def _may_mix_builds(hosts: Sequence[HostVariables]) -> bool:
    """Tell whether the hosts name different JARs, of which one is known to be a node."""
    if not _differing_pair(hosts, lambda host: [value_of(name, host) for name in BUILD_VARIABLES]):
        return False
    with suppress(BadInventory):
        return any(release_of_inventory(variables, []) for variables in hosts)
    return False
