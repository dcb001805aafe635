# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What earlier plays of this run have found out about a host, for roles that come after them.

Roles register these results under names that the documentation of the modules has. Only this file
and ``hosts/facts.py`` read them for others.
"""

from __future__ import annotations

import time
from collections.abc import Mapping
from functools import cache
from typing import Any

from ...module_utils.basics.causes import once_each
from ...module_utils.generations.nodes import api_of
from ..report.closing_notes import closing_notes, closing_table
from .once_per_task import once_per_task
from .steps_left import NO_PLAN, is_open, plan_of, steps_left

# Where nodes look for slices: in a new cluster, and in one that an earlier release formed.
NEW_ORDER = ["local", "builtin"]
FORMER_ORDER = ["builtin", "local"]
# Seconds for which the plan's check counts. As much may pass between a step's check and its stop.
JARS_CHECKED_FOR = 60.0
WATCH = "Now run pragmatica.aether.monitoring, so that Prometheus watches the right members."


@once_per_task
def results_of(
    hostvars: Mapping[str, Mapping[str, Any]], host: str, play: int = 1
) -> dict[str, Any]:
    """See results_of.yml."""

    own = hostvars[host]  # each time, Ansible merges all variables of the host

    @cache
    def look(name: str) -> Mapping[str, Any]:
        """What aether_host_info has returned for a host."""
        return hostvars[name].get("aether__host") or {}

    plan, step = plan_of(hostvars, host, play)
    is_planned, group = plan is not NO_PLAN, look(host).get("default_group") or "aether"
    verdict = own.get("aether__lock_verdict")
    # As aether_service renews it. The boot of a host that was unreachable is "none".
    lock = {"run": verdict["run"], "boot": verdict["hosts"].get(host, "none")} if verdict else {}
    if step:
        looks = [look(name) for name in (host, *plan.get("everyone", ()))]
        # A cluster keeps its order: with "local" first, it would not find what was uploaded.
        order = FORMER_ORDER if any(known.get("peers") for known in looks) else NEW_ORDER
        order = next((known["repositories"] for known in looks if known.get("repositories")), order)
        # The files of a node are those of the release that it starts with.
        api = api_of(plan.get("generation", ""), plan["api"])
        step = {**step, "api": api, "group": group, "lock": lock, "repositories": order}
        if plan["change"] == "adopt":
            runs = own["aether__adoption"]["members"].get(host) or {}
            step.update(adoption=runs, repositories=runs.get("repositories", order))
        elif step.get("drain") and not plan.get("copies_jars", True):
            step["has_jars"] = time.time() - plan["at"] < JARS_CHECKED_FOR
    hours, saved = own.get("aether_window"), own.get("aether__seen") or {}
    left = steps_left(hostvars) if hours else {}
    remaining, to_do = plan.get("remaining", ()), []
    if left:  # the new nodes are no members yet
        plan = {**plan, "members": left["members"]}
        to_do.append(left["msg"])
    changes = plan["change"] in ("add", "remove", "replace") and bool(plan["steps"])
    if changes and own.get("groups", {}).get("aether_monitoring"):
        to_do.append(WATCH)
    return {
        "plan": {**plan, "notes": [*plan["notes"], *to_do]},
        "closing_notes": [*remaining, *to_do, *closing_notes(hostvars, host, plan)],
        "closing_table": closing_table(hostvars, host, plan, is_paused=bool(left)),
        "unsettled": once_each((own.get("aether__status") or {}).get("unsettled", ())),
        "is_planned": is_planned,
        "changes_members": changes,
        "require": "majority" if left else "complete",
        "step": step,
        "lock": lock,
        "lock_age": time.time() - verdict["at"] if verdict else 0.0,
        "group": group,
        "full_restart": look(host).get("full_restart") or "",
        "brings_state": bool(plan.get("save") or plan.get("anew") and saved.get("phase")),
        "is_in_window": not hours or is_open(hostvars, host),
        "restart_since": look(host).get("restart_since") or "",
        "has_states": any(look(s["host"]).get("has_states") for s in plan["steps"]),
        "may_have_keeper": not is_planned or _may_have_keeper(own),
    }


def _may_have_keeper(variables: Mapping[str, Any]) -> bool:
    """A plan looks for one unit, that of the keeper. Its role may have written it since."""
    paths = (variables.get("aether__host") or {}).get("paths")
    kept = variables.get("aether__kept")
    is_known = paths is not None and (kept is None or kept.get("skipped"))
    return not is_known or any(path.endswith(".service") for path in paths or ())
