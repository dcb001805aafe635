# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The API key that playbooks, keepers and exporters use if the user names none."""

from __future__ import annotations

import os
from collections.abc import Iterable

from .variables import HostVariables


def default_key(hosts: Iterable[HostVariables]) -> str:
    """Return the first key of aether_api_keys with the role ADMIN. Empty if none is to be used.

    With a cluster secret, 1.0.0-rc4 has a key that outlasts every change of the list.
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
