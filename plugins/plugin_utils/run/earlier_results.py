# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The filter results_of: a RunState as a dictionary, for roles and plays."""

from __future__ import annotations

import time
from typing import Any

from ...module_utils.basics.errors import Data
from ..inventory.variables import HostVariables
from ..report.closing_notes import closing_table
from ..run_state import RunState
from .build_step import build_step
from .keeper_service import may_have_keeper, needs_of_keeper
from .once_per_task import once_per_task
from .run_end import changes_members, last_notes, left_to_do, members_at_end, requirement, unsettled
from .state_choice import may_lack_state
from .steps_left import is_open


@once_per_task
def results_of(hostvars: Any, host: str, play: int = 1) -> Data:
    """See plugins/filter/_results_of.yml."""
    run = RunState(hostvars, host)
    variables = HostVariables(hostvars, host)
    plan = run.plan
    lock = run.own.lock
    planned = plan.step_of(host, int(play))
    notes = [*plan.notes, *left_to_do(run, variables)]
    return {
        "plan": {**plan.data, "members": members_at_end(run), "notes": notes},
        "closing_notes": last_notes(run, variables),
        "closing_table": closing_table(run, variables, is_paused=bool(run.steps_left)),
        "unsettled": unsettled(run),
        "is_planned": run.is_planned,
        "changes_members": changes_members(run),
        "require": requirement(run),
        "step": build_step(run, planned).as_data() if planned else {},
        "lock": lock.on(host) if lock else {},
        "lock_age": time.time() - lock.at if lock else 0.0,
        "group": run.own.state.default_group,
        "full_restart": run.own.state.full_restart,
        "brings_state": run.brings_state,
        "may_lack_state": may_lack_state(run),
        "is_in_window": is_open(variables),
        "restart_since": run.own.state.restart_since,
        "has_states": any(run.of(step.host).state.has_states for step in plan.steps),
        "without_states": [s.host for s in plan.steps if not run.of(s.host).state.has_states],
        "may_have_keeper": may_have_keeper(run),
        "inspected": needs_of_keeper(run),
    }
