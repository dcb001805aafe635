# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks the rules of run_rules.py for one operation on a simulated cluster."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterable, Mapping
from pathlib import Path
from typing import Any

from simnode.testing import SimCluster

from support.clusters.run_rules import Count, Promises, check_nothing_written, check_success
from support.clusters.snapshots import snapshot

CHANGE_COUNTS = ("blueprint", "counts", "deploy", "drain", "node", "routes", "state")


def run_by_the_rules(
    operation: Any,
    params: Mapping[str, Any],
    cluster: Any,
    run: Callable[[], dict],
    check_mode: bool = False,
    folders_of_notes: Iterable[Path] = (),
) -> dict:
    """Return the result of ``run``. ``folders_of_notes``: those on hosts, if the task has any."""
    name = operation.__name__.rpartition(".")[2]
    if name not in CHANGE_COUNTS or not isinstance(cluster, SimCluster):
        return run()
    folders = [_folder_on_controller(params), *folders_of_notes]

    def look():
        return snapshot(cluster, [file for folder in folders for file in folder.glob("*.json")])

    is_dry_run = check_mode or bool(params.get("validate_only"))
    before = look()
    try:
        result = run()
    except Exception as error:
        if is_dry_run or _is_refusal(error):
            check_nothing_written(before, look(), is_dry_run)
        raise
    if is_dry_run:
        check_nothing_written(before, look(), is_dry_run)
    elif promises := _promises(name, params):
        is_put_off = not result["changed"] and len(before.routes) < len(cluster.nodes)
        if not is_put_off:  # until the members that are down have started
            check_success(before, look(), promises, _last_lines(result))
    return result


def _folder_on_controller(params: Mapping[str, Any]) -> Path:
    state_home = os.environ.get("XDG_STATE_HOME") or "~/.local/state"
    return Path(params.get("intent_path") or f"{state_home}/pragmatica.aether").expanduser()


def _last_lines(result: Mapping[str, Any]) -> str:
    """The message names each slice and member. Only what it says about routes is a reservation."""
    sentences = result.get("msg", "").split(". ")
    return " ".join([*result.get("warnings", ()), *(each for each in sentences if "route" in each)])


def _is_refusal(error: Exception) -> bool:
    """A drain can also be refused half way. It then says whether it was undone."""
    return getattr(error, "kind", "") == "refused" and "undone" not in error.data


def _promises(name: str, params: Mapping[str, Any]) -> Promises | None:
    """None for a part of a run, such as a step: it may leave its room and its notes to the next."""
    if name == "drain":
        member = [params["name"]]
        return Promises(
            counts=None if params["intents"] else {},
            on_duty=member if params["state"] == "active" else (),
            off_duty=member if params["state"] == "drained" else (),
        )
    if name == "blueprint" and params["instances"]:
        return Promises(counts={params["artifact"]: Count(params["instances"])})
    return None
