# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the files that variables name, and keeps written ones out of the collection."""

from __future__ import annotations

import os
from pathlib import Path
from typing import Any

from ansible import context
from ansible.errors import AnsibleActionFail

from ...module_utils.basics.errors import with_code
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
    }
)
# What a run writes. The monitoring host may be the controller.
OUTPUTS = (
    "aether_access_dir",
    "aether_artifacts_dir",
    "aether_bundle_dir",
    "aether_capacity_file",
    "aether_download_dir",
    "aether_monitoring_config_path",
    "aether_monitoring_rules_path",
    "aether_monitoring_scrape_path",
    "aether_release_file",
    "aether_report_dir",
    "aether_state_dir",
)


def with_located_files(name: str, value: Any) -> Any:
    """Return the value of a variable, with paths that can be opened."""
    if name not in INPUTS or not value:
        return value
    return [located(path) for path in value] if isinstance(value, list) else located(value)


def path_list(value: Any) -> list[Any]:
    """Return the paths in a value. A string may have several, with commas between them.

    Blanks separate paths only if each of them exists, and the whole does not.
    """
    if not isinstance(value, str):
        return value if isinstance(value, list) else [value]
    if _exists(value):
        return [value]
    paths = []
    for part in map(str.strip, value.split(",")):
        words = part.split()
        paths += words if all(map(_exists, words)) and not _exists(part) else [part]
    return list(filter(None, paths))


def _exists(path: str) -> bool:
    return os.path.exists(os.path.expanduser(located(path)))


def located(path: str) -> str:
    """Look in the working directory, and then as ``copy`` does. A missing path stays as it is."""
    if not path or path.startswith(("/", "~")) or os.path.exists(path):
        return path
    places = (place / path for folder in _folders() for place in (folder / "files", folder))
    return str(next(filter(os.path.exists, places), path))


def absolute_path(path: str | None) -> str:
    """Return where ``located`` finds a file, without ~ and links. Empty without a path."""
    return os.path.realpath(os.path.expanduser(located(str(path)))) if path else ""


def checked_output(path: str) -> str:
    """Return a path that is written on the controller. Raises ValueError inside the collection.

    ansible-galaxy, which writes the manifest, replaces an installed collection as a whole. In a
    git clone, only the folders that playbook_dir and role_path lead to are mistakes.
    """
    place = Path(os.path.realpath(os.path.expanduser(os.path.expandvars(path))))
    is_installed = (ROOT / "MANIFEST.json").exists()
    if is_in_own_tasks(place) or (is_installed and place.is_relative_to(ROOT)):
        raise ValueError(
            "It is inside of the collection, where an update deletes it. In the collection's"
            " playbooks and roles, playbook_dir and role_path are its own folders. Begin the path"
            " with inventory_dir, or use a relative path from a folder of your own"
        )
    return path


def refuse_inside_collection(path: str) -> None:
    """Fail the task that would write to such a path."""
    try:
        checked_output(path)
    except ValueError as error:
        message = f"No changes were made. {path} is refused. {error}."
        raise AnsibleActionFail(with_code(message, "bad_input")) from None


def _folders() -> list[Path]:
    """List those of the user's roles and playbooks.

    In an imported playbook, Ansible's own search path has only the folders of this collection.
    """
    running = running_task()
    playbooks = filter(os.path.isfile, context.CLIARGS.get("args") or ())
    names = [*(running.search_path if running else ()), *map(os.path.dirname, playbooks)]
    folders = (Path(name).resolve() for name in names)
    return [folder for folder in folders if not is_in_own_tasks(folder)]


def is_in_own_tasks(path: Path) -> bool:
    """Tell whether a resolved path is in a role or among the playbooks of the collection."""
    return path.is_relative_to(ROOT / "roles") or path.is_relative_to(ROOT / "playbooks")
