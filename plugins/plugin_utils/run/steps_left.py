# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The newest plan, and what ``aether_window`` and ``aether_pause`` mean for its next step."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ...module_utils.basics.errors import Data
from ...module_utils.generations.nodes import NODES, api_of
from ..inventory.variables import HostVariables
from ..inventory.window import window

NO_PLAN: Data = {
    "api": "auto",
    "change": "",
    "members": [],
    "notes": [],
    "retired": None,
    "steps": [],
}
LEFT = "aether__left"
TEXT = (
    "It is outside of aether_window (%s). Left to do: %s. Run the same command when the window is"
    " open, or resume now with -e aether_window=''."
)


def plan_of(hostvars: Any, host: str, play: int = 1) -> tuple[Data, Data]:
    """(the plan, the step of ``host`` in this play). Both are empty without a plan."""
    plan = (hostvars[host].get("aether__plan") or {}).get("plan") or NO_PLAN
    steps = (s for s in plan["steps"] if s["host"] == host and s["play"] == int(play))
    return plan, next(steps, {})


def needs_window(step: Mapping[str, Any], change: str) -> bool:
    """Whether the step may do harm. A member that is down helps when it starts at any time."""
    if change == "full_restart" or step["action"] == "form":
        return False
    return step["action"] != "join" or (step["new"] and change != "replace")


def pauses(hostvars: Any, host: str, play: int = 1) -> bool:
    """Whether ``aether_pause`` comes before the step of ``host``.

    Nothing pauses while a cluster forms.
    """
    pause = HostVariables(hostvars, host).get("aether_pause")
    if pause in (None, "0") or steps_left(hostvars, host, play):
        return False
    plan, step = plan_of(hostvars, host, play)
    return step["number"] > 1 and step["action"] != "form" and plan["change"] != "full_restart"


def is_open(hostvars: Any, host: str) -> bool:
    """Whether ``aether_window`` allows changes now."""
    hours = HostVariables(hostvars, host).get("aether_window")
    return not hours or window(hours).is_open()


def steps_left(hostvars: Any, host: str = "", play: int = 1) -> Data:
    """What is left of the plan if the step of ``host`` may not begin now. Empty if it may.

    Without ``host``: what was left in this run.
    """
    if not host:
        return next((h[LEFT] for h in map(hostvars.get, hostvars) if h and h.get(LEFT)), {})
    hours = HostVariables(hostvars, host).get("aether_window")
    plan, step = plan_of(hostvars, host, play)
    if is_open(hostvars, host) or not needs_window(step, plan["change"]):
        return {}
    nodes = dict.fromkeys(s["node"] for s in plan["steps"] if s["number"] >= step["number"])
    since = plan["since"] if plan["change"] == "restart" else ""
    return {"members": step["running"], "since": since, "msg": TEXT % (hours, ", ".join(nodes))}


def planned(
    hostvars: Any,
    which: Any = 1,
    steps: Any = None,
    variable: str = "aether__plan",
    anew: bool | None = None,
) -> list[str]:
    """``hostvars | default({}) | planned`` -> the hosts with a step in the newest plan, in order.

    ``which``: 1, 2 or 3, the number of the play (a host has one step in each), or ``all`` for every
    host that was reached. Empty as long as there is no plan, as in a syntax check.
    ``steps``: kinds such as ``to_add``. Only release 0.1.0 had these, and ``variable``.
    ``anew``: empty, too, unless the plan says the same about forming anew.
    """
    plan = _newest(hostvars, variable)
    if plan is None or anew not in (None, plan.get("anew", False)):
        return []
    if steps:
        nodes = [n for kind in ([steps] if isinstance(steps, str) else steps) for n in plan[kind]]
        host_of = {step["node"]: step["host"] for step in plan["steps"]}
        return list(dict.fromkeys(host_of[node] for node in nodes))
    if which == "all":
        return list(plan["everyone"])
    # aether_window may have ended the changes.
    is_over = which != 1 and steps_left(hostvars)
    return [step["host"] for step in plan["steps"] if step["play"] == which and not is_over]


def starts_at_once(hostvars: Any) -> int:
    """See starts_at_once.yml."""
    plan = _newest(hostvars) or NO_PLAN
    node = NODES[api_of(plan.get("generation", ""), plan["api"])]
    actions = {step["action"] for step in plan["steps"]}
    return len(plan["steps"]) if actions == {"form"} and not node.FORMS_IN_TURN else 1


def _newest(hostvars: Any, variable: str = "aether__plan") -> Data | None:
    results = [hostvars[host].get(variable) or {} for host in hostvars or ()]
    return max((r["plan"] for r in results if "plan" in r), key=lambda p: p["at"], default=None)
