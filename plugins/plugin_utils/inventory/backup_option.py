# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads from a host's variables whether and where its node keeps Aether's own backup."""

from __future__ import annotations

from ansible.errors import AnsibleError
from ansible.utils.vars import merge_hash

from ...module_utils.archive.processes import OWN_BACKUP
from ...module_utils.cluster.data.own_backup import OwnBackup, enabled_backup
from .variables import Variables, value_of


def backup_of(variables: Variables) -> OwnBackup | None:
    """Return None if Aether itself makes no backup on this node."""
    names = ("aether_config", "aether_host_config", "aether_extra_env")
    config, of_host, environment = (value_of(name, variables) for name in names)
    return enabled_backup(merge_hash(config, of_host).get("backup"), environment)


def node_backup(variables: Variables) -> OwnBackup | None:
    """Return the user's backup, or else the one that the archive of data needs."""
    for_archive = OwnBackup(OWN_BACKUP) if value_of("aether_keeper", variables) else None
    return backup_of(variables) or for_archive


def restores_data(variables: Variables) -> bool:
    """Tell whether a new cluster reads the declarations of its streams from a backup."""
    backup = node_backup(variables)
    return backup is not None and backup.restore != "fresh"


def backup_option(variables: Variables) -> dict[str, str]:
    """Return the option ``backup_dir``, or nothing. The plan names variables that are wrong."""
    try:
        backup = backup_of(variables)
        data_dir = value_of("aether_data_dir", variables)
    except (AnsibleError, ValueError):  # those who only watch may lack the password of a vault
        return {}
    return {"backup_dir": backup.folder(data_dir)} if backup else {}
