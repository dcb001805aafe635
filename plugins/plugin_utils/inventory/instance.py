# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The settings that follow from ``aether_instance``, for two clusters on the same hosts."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

# The instance blue has the defaults, so an existing cluster is blue.
GREEN: Mapping[str, Any] = {
    "aether_app_http_port": 8270,
    "aether_management_port": 8280,
    "aether_cluster_port": 8290,
    "aether_keeper_port": 9386,
    "aether_service_name": "aether-green",
    "aether_keeper_service_name": "aether-green-keeper",
    "aether_install_dir": "/opt/aether-green",
    "aether_config_dir": "/etc/aether-green",
    "aether_data_dir": "/var/lib/aether-green",
    "aether_keeper_dir": "/var/lib/aether-green-state",
    "aether_lock_path": "/run/aether-green.lock",
}


def instance_settings(instance: str | None, given: Mapping[str, Any]) -> dict[str, Any]:
    """Return the settings of the instance that are not among the ``given`` variables."""
    if instance != "green":
        return {}
    return {name: value for name, value in GREEN.items() if given.get(name) in (None, "")}
