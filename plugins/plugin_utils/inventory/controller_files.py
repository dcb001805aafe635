# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Files on the controller that a play reads or writes late, checked before it begins."""

from __future__ import annotations

import json
import os
import tempfile
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any

from ...module_utils.basics.errors import AetherError, Data, with_code
from ...module_utils.basics.findings import Finding, about
from ...module_utils.cluster.applications.blueprints import Blueprint, few_instances
from ...module_utils.cluster.applications.count_rule import VARIABLE
from ...module_utils.cluster.applications.predictions import conflicts, unloadable
from ...module_utils.host.system.writable import why_no_file
from ...module_utils.operations.applications.build import read_build
from ...module_utils.operations.applications.messages import refused
from ...module_utils.operations.applications.predictions import refusals_and_warnings
from ...module_utils.run_operation import failure
from ..ansible_compat.variables import raw_variables
from ..run_state import HostResults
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


def wrong_build(source: Path, here: HostVariables) -> Iterator[str]:
    """Yield the refusal of a blueprint and its JARs, and write it to aether_release_file."""
    try:
        _check_build(source, here)
    except AetherError as error:
        outcome = failure(error)
        _write_outcome(outcome, here)
        yield outcome["msg"]


def _check_build(source: Path, here: HostVariables) -> None:
    """Raises AetherError: ``bad_input``, ``refused``."""
    folders = [Path(os.path.expanduser(folder)) for folder in here.get("aether_jars") or ()]
    build = read_build(source, folders or [source.parent])
    findings = [
        *unloadable(build.manifests.values()),
        *conflicts(build.blueprint.counts, build.manifests),
    ]
    if not here.get(VARIABLE):  # its counts replace those in the file
        findings += _wrong_counts(build.blueprint)
    refusals, _warnings = refusals_and_warnings(findings, here.get("aether_deploy_allow") or ())
    if refusals:
        raise refused(refusals)


def _wrong_counts(blueprint: Blueprint) -> Iterator[Finding]:
    for entry in blueprint.slices:
        yield from few_instances(entry.artifact, entry.instances, entry.minimum)
        if 0 < entry.maximum < entry.instances:
            problem = f"has maxInstances = {entry.maximum}, below its {entry.instances} instances."
            yield about(entry.artifact, "invalid", problem)


def _write_outcome(outcome: Data, here: HostVariables) -> None:
    path = here.get("aether_release_file")
    if path and not here.get("ansible_check_mode"):
        with suppress(OSError):  # another check refuses a file that cannot be written
            text = json.dumps(outcome, indent=4, sort_keys=True)
            Path(path).expanduser().write_text(text, encoding="utf-8")
