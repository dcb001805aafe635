# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the files on the controller that variables name by a relative path."""

from __future__ import annotations

import os
from pathlib import Path
from typing import Any

from ansible import context

from ..ansible_compat.running_task import running_task

ROOT = Path(__file__).resolve().parents[3]
# Files and folders that exist before a run. What a run writes is relative to the working directory.
INPUTS = frozenset(
    {
        "aether_after_member",
        "aether_before_member",
        "aether_blueprint",
        "aether_blueprint_files",
        "aether_ca_path",
        "aether_client_cert",
        "aether_client_key",
        "aether_jar",
        "aether_jars",
        "aether_maintenance_tasks",
        "aether_monitoring_ca_path",
        "aether_monitoring_client_cert",
        "aether_monitoring_client_key",
        "aether_restart_hook",
        "aether_tls_ca",
        "aether_tls_cert",
        "aether_tls_key",
        "aether_tls_own_ca",
    }
)


def with_located_files(name: str, value: Any) -> Any:
    """Return the value of a variable, with paths that can be opened."""
    if name not in INPUTS or not value:
        return value
    return [located(path) for path in value] if isinstance(value, list) else located(value)


def located(path: str) -> str:
    """Look in the working directory, and then as ``copy`` does. A missing path stays as it is."""
    if not path or path.startswith(("/", "~")) or os.path.exists(path):
        return path
    places = (place / path for folder in _folders() for place in (folder / "files", folder))
    return str(next(filter(os.path.exists, places), path))


def _folders() -> list[Path]:
    """List those of the user's roles and playbooks.

    In an imported playbook, Ansible's own search path has only the folders of this collection.
    """
    running = running_task()
    playbooks = filter(os.path.isfile, context.CLIARGS.get("args") or ())
    names = [*(running.search_path if running else ()), *map(os.path.dirname, playbooks)]
    folders = (Path(name).resolve() for name in names)
    return [folder for folder in folders if not _is_ours(folder)]


def _is_ours(folder: Path) -> bool:
    return folder.is_relative_to(ROOT / "roles") or folder.is_relative_to(ROOT / "playbooks")
