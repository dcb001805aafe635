# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The API key that playbooks, keepers and exporters use if the user names none."""

from __future__ import annotations

import os
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from ...module_utils.host.config.config_rules import KEY_ROLES
from .variables import HostVariables


def default_key(hosts: Iterable[HostVariables]) -> str:
    """Return the first key of aether_api_keys with the role ADMIN. Empty if none is to be used.

    With a cluster secret, a node has a key that outlasts every change of the list.
    """
    if os.environ.get("AETHER_API_KEY"):
        return ""
    for variables in hosts:
        # Those who only watch a cluster may lack the password of the vault.
        if variables.wrong("aether_api_keys") or variables.get("aether_cluster_secret"):
            continue
        for entry in variables.get("aether_api_keys") or ():
            if entry.get("role") == "ADMIN":
                return str(entry["key"])
    return ""


def least_key(hosts: Sequence[HostVariables], usual_key: str, has_secret: bool) -> str:
    """Return the key with the fewest rights that all hosts accept, or else ``usual_key``.

    Of equal ones it takes the last, because a rotation appends the key that stays.
    ``has_secret``: a VIEWER key follows from it, so the result is empty instead of a stronger key.
    """
    roles = (None, "VIEWER") if has_secret else (None, "VIEWER", "OPERATOR")
    fallback = "" if has_secret else usual_key

    def rights(entry: Mapping[str, Any]) -> tuple[int, bool, bool]:
        role = KEY_ROLES.index(entry.get("role") or "VIEWER")
        return role, bool(entry.get("app_roles")), entry["key"] != usual_key

    if any(variables.wrong("aether_api_keys") for variables in hosts):
        return fallback
    lists = [variables.get("aether_api_keys") or () for variables in hosts]
    common = [entry for entry in lists[0] if all(entry in keys for keys in lists)]
    weaker = [entry for entry in common if entry.get("role") in roles]
    return str(min(reversed(weaker), key=rights)["key"]) if weaker else fallback
