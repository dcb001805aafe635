# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What clients of a cluster need, and follows from its secret. These are filters."""

from __future__ import annotations

import shlex
from collections.abc import Mapping, Sequence
from typing import Any

from ...module_utils.api.admin_key import admin_key
from ...module_utils.api.minting import authority_certificate
from ..inventory.cluster import members_of
from ..inventory.variables import HostVariables

Groups = Mapping[str, Sequence[str]]


def authority(hostvars: Any, groups: Groups, group: str) -> str:
    """Return the certificate of the cluster's CA. Raises ValueError."""
    return authority_certificate(_first_member(hostvars, groups, group)["aether_cluster_secret"])


def cli_environment(hostvars: Any, groups: Groups, group: str, trust_store: str) -> str:
    """Return shell lines with which Aether's CLI verifies a member, and signs in as ADMIN."""
    member = _first_member(hostvars, groups, group)
    variables = {
        "AETHER_ENDPOINT": members_of([member])[0]["endpoint"].partition("=")[2],
        "AETHER_API_KEY": admin_key(member["aether_cluster_secret"]),
        "JAVA_TOOL_OPTIONS": f'-Djavax.net.ssl.trustStore="{trust_store}"',
    }
    return "".join(f"export {name}={shlex.quote(value)}\n" for name, value in variables.items())


def _first_member(hostvars: Any, groups: Groups, group: str) -> HostVariables:
    if not groups.get(group):
        raise ValueError(f"The group {group} has no host. Name the cluster with aether_group.")
    member = HostVariables(hostvars, groups[group][0])
    if not member.get("aether_cluster_secret"):
        raise ValueError(f"aether_cluster_secret is not set for {member.host}.")
    return member
