# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tells the inspection of a host where its node is to keep Aether's own backup."""

from __future__ import annotations

from ansible.errors import AnsibleError
from ansible.utils.vars import merge_hash

from ...module_utils.cluster.data.own_backup import enabled_backup
from .variables import Variables, value_of


def backup_option(variables: Variables) -> dict[str, str]:
    """Return the option ``backup_dir``, or nothing. The plan names variables that are wrong."""
    try:
        names = ("aether_config", "aether_host_config", "aether_extra_env", "aether_data_dir")
        config, of_host, environment, data_dir = (value_of(name, variables) for name in names)
        backup = enabled_backup(merge_hash(config, of_host).get("backup"), environment)
    except (AnsibleError, ValueError):  # those who only watch may lack the password of a vault
        return {}
    return {"backup_dir": backup.folder(data_dir)} if backup else {}
