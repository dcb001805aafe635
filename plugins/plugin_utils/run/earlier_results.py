# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The filter results_of: a RunState as a dictionary, for roles and plays."""

from __future__ import annotations

import time
from typing import Any

from ...module_utils.basics.causes import once_each
from ...module_utils.basics.errors import Data
from ..inventory.variables import HostVariables
from ..report.closing_notes import closing_notes, closing_table
from ..run_state import RunState
from .build_step import build_step
from .once_per_task import once_per_task
from .steps_left import is_open

WATCH = "Now run pragmatica.aether.monitoring, so that Prometheus watches the right members."


@once_per_task
def results_of(hostvars: Any, host: str, play: int = 1) -> Data:
    """See results_of.yml."""
    run = RunState(hostvars, host)
    variables = HostVariables(hostvars, host)
    plan = run.plan
    lock = run.own.lock
    planned = plan.step_of(host, int(play))
    left = run.steps_left
    changes_members = plan.change in ("add", "remove", "replace") and bool(plan.steps)
    to_do = [left["msg"]] if left else []
    if changes_members and variables.data.get("groups", {}).get("aether_monitoring"):
        to_do.append(WATCH)
    members = left["members"] if left else plan.members  # new nodes may be no members yet
    return {
        "plan": {**plan.data, "members": list(members), "notes": [*plan.notes, *to_do]},
        "closing_notes": [*plan.remaining, *to_do, *closing_notes(run, variables)],
        "closing_table": closing_table(run, variables, is_paused=bool(left)),
        "unsettled": once_each(run.own.status.get("unsettled", ())),
        "is_planned": run.is_planned,
        "changes_members": changes_members,
        "require": "majority" if left else "complete",
        "step": build_step(run, planned).as_data() if planned else {},
        "lock": lock.on(host) if lock else {},
        "lock_age": time.time() - lock.at if lock else 0.0,
        "group": run.own.state.default_group,
        "full_restart": run.own.state.full_restart,
        "brings_state": plan.save or (plan.anew and bool(run.own.interrupted_phase)),
        "is_in_window": is_open(variables),
        "restart_since": run.own.state.restart_since,
        "has_states": any(run.of(step.host).state.has_states for step in plan.steps),
        "may_have_keeper": _may_have_keeper(run),
        "inspected": _inspected(run),
    }


def _inspected(run: RunState) -> Data:
    """Return what a keeper needs of its host. An upgrade of packages may have changed Python."""
    first = run.own.inspection
    if not first:
        return {}
    python = run.own.later_inspection.get("python") or first.get("python", "")
    return {"python": python, "default_group": first.get("default_group", "")}


def _may_have_keeper(run: RunState) -> bool:
    """A plan looks for one unit, that of the keeper. Its role may have written it since."""
    if not run.is_planned or "paths" not in run.own.inspection or run.own.has_keeper_role_run:
        return True
    return any(path.endswith(".service") for path in run.own.state.paths)
