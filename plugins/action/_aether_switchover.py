# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks, plans and sums up a switchover, on the controller."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import asdict
from typing import Any

from ansible.plugins.action import ActionBase

from ..module_utils.basics.errors import AetherError, Data
from ..module_utils.operations.via_leader import refused
from ..module_utils.run_operation import failure
from ..plugin_utils.ansible_compat.support import lacking
from ..plugin_utils.inventory.cluster import Inventory
from ..plugin_utils.switchover.groups import Groups
from ..plugin_utils.switchover.planning import Planner
from ..plugin_utils.switchover.running import Run


class ActionModule(ActionBase):
    def run(self, tmp: Any = None, task_vars: Any = None) -> Data:
        super().run(tmp, task_vars)
        unsupported = lacking(self, task_vars.get("hostvars"))
        if unsupported:
            return {"failed": True, "msg": unsupported}
        step = STEPS[self._task.args["step"]]
        try:
            return {"changed": False, **step(Groups(Inventory(task_vars, self._templar.template)))}
        except AetherError as error:
            return {**failure(error), "failed": True}


def check_groups(groups: Groups) -> Data:
    _refuse_first(groups.wrong_names())
    return {"variables": list(groups.missing_variables())}


def plan(groups: Groups) -> Data:
    _refuse_first(groups.wrong_settings())
    planner = Planner(groups)
    refusals = list(planner.refusals())
    if refusals:
        raise refused(refusals)
    return {"switchover": asdict(planner.switchover()), "summary": planner.summary()}


def sum_up(groups: Groups) -> Data:
    inventory = groups.inventory
    run = Run(inventory.hostvars, inventory.here.host)
    if run.failure():
        raise AetherError("not_switched", run.failure())
    return {"table": list(run.outcome(inventory))}


def _refuse_first(sentences: Iterator[str]) -> None:
    sentence = next(sentences, "")
    if sentence:
        raise AetherError("bad_input", f"No changes were made. {sentence}")


STEPS = {"groups": check_groups, "plan": plan, "outcome": sum_up}
