# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The files from which a node reads the cluster's secret and the API keys.

Aether shows its environment and its aether.toml to every API key, and so these have only the paths.
"""

from __future__ import annotations

from collections.abc import Mapping

from ..system.machine import read_text

SECRET, KEYS = "AETHER_CLUSTER_SECRET", "AETHER_API_KEYS"
# The variable that a file stands for -> its name in aether_config_dir.
KEY_FILES = {SECRET: "cluster-secret", KEYS: "api-keys"}
# The names of the keys that follow from the secret, by role.
DERIVED_KEYS = {"ADMIN": "cluster-admin", "VIEWER": "cluster-viewer"}


def with_key_files(environment: Mapping[str, str]) -> dict[str, str]:
    """Return a node's environment as the node reads it, with the contents of these files."""
    paths = {name: environment.get(f"{name}_FILE") for name in KEY_FILES}
    return {**environment, **{name: read_text(path) for name, path in paths.items() if path}}
