# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks the rules of support/clusters/run_rules.py for a run of ansible-playbook on LocalHosts."""

from __future__ import annotations

import re

from support.clusters.run_rules import (
    PROMISES_DRAINS,
    Promises,
    check_nothing_written,
    check_success,
    planned_counts,
    planned_drains,
)

PLAN = "Show or refuse the plan"
END = "Check that every slice is active"
REFUSED = re.compile(r"\[(not_serial|locked)\]")
WARNING = re.compile(r"^(?:Warning|\[WARNING\]): .*", re.M)


def check_run(run, before, after, is_dry_run, stopped_with_instances, had_fault=False):
    if is_dry_run or _is_refused(run):
        check_nothing_written(before, after, is_dry_run)
    elif run.code == 0 and _accepted_plans(run) and run.of_task(END):  # else it is a part of a run
        last_lines = WARNING.findall(f"{run.of_task(END)[-1].message}\n{run.output}")
        promises = _promises("\n".join(_accepted_plans(run)), before, after)
        warnings = "\n".join(last_lines)
        check_success(before, after, promises, warnings, stopped_with_instances, had_fault)


def _accepted_plans(run):
    return [result.message for result in run.of_task(PLAN) if result.status == "ok"]


def _is_refused(run):
    """Any other refusal after a plan may follow the steps of an earlier host, or a first plan."""
    if any("[not_confirmed]" in failure.message for failure in run.failures):
        return True
    is_refusal = any(each.task == PLAN or REFUSED.search(each.message) for each in run.failures)
    return is_refusal and not _accepted_plans(run)


def _promises(plan, before, after):
    return Promises(
        counts=planned_counts(plan, before.counts),
        drained=planned_drains(plan, before.routes),
        on_duty=after.routes.keys() - before.off_duty,
        keeps_routes=PROMISES_DRAINS in plan,
        are_planned=True,
    )
