# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Collects the secrets of the controller and the inventory, to remove them from what is written."""

from __future__ import annotations

import os

from ...module_utils.api.redaction import NAMED, secret_arguments, secret_values
from ..run_state import PRIVATE
from .cluster import Inventory

# Each of their values may be a secret, whatever its name is.
ALL_VALUES = ("aether_extra_env", "aether_overrides", "aether_check_headers")


def known_secrets(inventory: Inventory, results: bool = True) -> set[str]:
    """``results``: also look into what tasks have registered. Ansible warns when that is read."""
    own = {name: value for name, value in os.environ.items() if name not in ("PWD", "OLDPWD")}
    found = set(secret_values("", own))
    for variables in (inventory.here, *inventory.nodes):  # for a callback, only here has the play's
        # The collection's own variables may have a password inside, such as aether_jar_url.
        for name in [n for n in variables if n.startswith("aether_") or NAMED.search(n)]:
            if name.startswith(PRIVATE) and not results:
                continue
            try:
                value = variables[name]
            except Exception:  # the template needs a variable that this play does not have
                continue
            if name == "aether_java_options":
                found.update(secret_arguments(value or ()))
            found.update(secret_values(name, value, everything=name in ALL_VALUES))
    return found
