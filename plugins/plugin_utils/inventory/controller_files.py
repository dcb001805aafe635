# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Files on the controller that a play reads or writes late, checked before it begins."""

from __future__ import annotations

import os
import tempfile
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path
from typing import Any

from ...module_utils.basics.errors import with_code
from ...module_utils.host.system.writable import why_no_file
from ..ansible_compat.variables import raw_variables
from ..run_state import HostResults
from .build_check import wrong_build
from .cluster import Inventory
from .play_variables import plays_for
from .variables import HostVariables

HOOKS = ("aether_before_member", "aether_after_member")
WRITTEN = ("aether_release_file", "aether_capacity_file")


def wrong_files(
    inventory: Inventory, plays: Sequence[str], given: Callable[[str], Any]
) -> Iterator[str]:
    """``plays``: of the command. ``given``: what -e sets a variable to.

    A variable of the inventory counts only for the plays that use it.
    """
    here = inventory.here
    own = raw_variables(inventory.hostvars, here.host)
    if HostResults(here).is_deployment:  # also in a playbook of the user
        plays = [*plays, "deploy"]
    yield from missing_task_files(inventory)
    for name in ("aether_blueprint", *WRITTEN):
        is_used = {*plays_for(name)} & {*plays} if plays else given(name) or name not in own
        path = os.path.expanduser(here.get(name) or "") if is_used else ""
        if path and name == "aether_blueprint":
            # undeploy has the id of an application. With aether_via, that host has the file.
            is_here = ":" not in path and not inventory.variable("aether_via")
            folder = here.get("playbook_dir") or ""
            places = [os.path.join(place, path) for place in ("", folder, folder + "/files")]
            source = next(filter(os.path.isfile, places), None)
            if is_here and not source:
                text = "No changes were made. The controller has no file %s. Correct %s."
                yield with_code(text % (path, name), "bad_input")
            elif is_here and source and "deploy" in plays:
                yield from wrong_build(Path(source), here)
        elif path and why_not_written(path):
            text = "No changes were made. %s is %s, and the controller cannot write that file: %s"
            yield with_code(text % (name, path, why_not_written(path)), "bad_input")


def missing_task_files(inventory: Inventory) -> Iterator[str]:
    """Each host may have its own."""
    change = inventory.variable("aether_change")
    names = list(HOOKS) if change else []
    if change == "full_restart" or HostResults(inventory.here).is_rolling_reboot:
        names.append("aether_maintenance_tasks")
    return missing_files(inventory.nodes, names)


def missing_files(nodes: Sequence[HostVariables], names: Sequence[str]) -> Iterator[str]:
    """Refuse the files of tasks that these variables name, and that the controller lacks."""
    for name in names:
        for path in (node.get(name) for node in nodes):
            if path and not os.path.isfile(os.path.expanduser(path)):
                text = "No changes were made. The controller has no file %s. Correct %s."
                yield with_code(text % (path, name), "no_hook")


def role_folders(inventory: Inventory, playbooks: Sequence[str]) -> list[str]:
    """Find ``roles`` in the working directory, and beside the user's tasks and playbooks."""
    names = (*HOOKS, "aether_maintenance_tasks", "aether_restart_hook")
    files = [
        variables[name]
        for variables in (inventory.here, *inventory.nodes)
        for name in names
        if not variables.wrong(name) and variables.get(name)
    ]
    beside = [os.path.dirname(os.path.expanduser(file)) for file in (*files, *playbooks)]
    folders = [os.path.abspath(os.path.join(place, "roles")) for place in (os.curdir, *beside)]
    return [folder for folder in dict.fromkeys(folders) if os.path.isdir(folder)]


def why_not_written(path: str) -> str:
    """Empty if the module copy can write it. That follows links, and makes no folder."""
    real = os.path.realpath(path)
    folder = os.path.dirname(real)
    if path.endswith("/") or os.path.isdir(real):
        return "it is a folder. Name a file in it."
    if not os.path.lexists(folder):
        return "the controller has no folder %s. Create it, or name another file." % folder
    try:
        why = why_no_file(real)
        if not why:  # only a try shows a name that is too long, a quota, or /proc
            with tempfile.TemporaryDirectory(dir=folder) as trial:
                open(os.path.join(trial, os.path.basename(real)), "x").close()
    except OSError as error:
        return "%s. Name another file." % error.strerror
    return why
