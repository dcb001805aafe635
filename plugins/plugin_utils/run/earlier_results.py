# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The filter results_of: what roles and plays read of a RunState."""

from __future__ import annotations

from typing import Any

from ...module_utils.basics.errors import Data
from ..inventory.variables import HostVariables
from ..run_state import RunState
from .build_step import build_step
from .keeper_service import needs_of_keeper
from .once_per_task import once_per_task
from .run_end import members_at_end
from .state_choice import may_lack_state
from .steps_left import is_open


@once_per_task
def results_of(hostvars: Any, host: str) -> Data:
    """See plugins/filter/_results_of.yml."""
    run = RunState(hostvars, host)
    variables = HostVariables(hostvars, host)
    planned = run.plan.step_of(host)
    return {
        "plan": {"members": members_at_end(run)},
        "is_planned": run.is_planned,
        "step": build_step(run, planned).as_data() if planned else {},
        "group": run.own.state.default_group,
        "full_restart": run.own.state.full_restart,
        "brings_state": run.brings_state,
        "may_lack_state": may_lack_state(run),
        "is_in_window": is_open(variables),
        "inspected": needs_of_keeper(run),
    }
