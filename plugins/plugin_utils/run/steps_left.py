# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The newest plan, and what ``aether_window`` and ``aether_pause`` mean for its next step."""

from __future__ import annotations

from typing import Any

from ...module_utils.basics.errors import Data
from ...module_utils.cluster.members.plan import Step
from ..inventory.variables import HostVariables, Variables
from ..inventory.window import window
from ..run_state import RegisteredPlan, RunState

TEXT = (
    "It is outside of aether_window (%s). Left to do: %s. Run the same command when the window is"
    " open, or resume now with -e aether_window=''."
)


def needs_window(step: Step, change: str) -> bool:
    """Whether the step may do harm. A member that is down helps when it starts at any time."""
    if change == "full_restart" or step.action == "form" or step.all_stopped:
        return False
    if len(step.peers) == step.seats and step.action == "join":
        return False  # it completes a pair, and until then no dead seat heals
    if change == "start" and step.action == "stop" and step.node not in step.before.running:
        return False  # it hangs
    return step.action != "join" or (step.new and change != "replace")


def pauses(hostvars: Any, host: str, play: int = 1) -> bool:
    """Whether ``aether_pause`` comes before the step of ``host``.

    Nothing pauses while a cluster forms.
    """
    pause = HostVariables(hostvars, host).get("aether_pause")
    if pause in (None, "0") or steps_left(hostvars, host, play):
        return False
    plan = RunState(hostvars, host).plan
    step = plan.step_of(host, int(play))
    if step is None or plan.change == "full_restart":
        return False
    return step.number > 1 and step.action != "form"


def is_open(variables: Variables) -> bool:
    """Whether ``aether_window`` allows changes now."""
    hours = variables.get("aether_window")
    return not hours or window(hours).is_open()


def steps_left(hostvars: Any, host: str = "", play: int = 1, group: str = "") -> Data:
    """What is left of the plan if the step of ``host`` may not begin now. Empty if it may.

    Without ``host``: what was left of the newest plan, or of that for ``group``.
    """
    if not host:
        run = RunState.of_newest_plan(hostvars, group)
        return dict(run.steps_left) if run else {}
    variables = HostVariables(hostvars, host)
    plan = RunState(hostvars, host).plan
    step = plan.step_of(host, int(play))
    if step is None or is_open(variables) or not needs_window(step, plan.change):
        return {}
    nodes = dict.fromkeys(later.node for later in plan.steps if later.number >= step.number)
    return {
        "members": list(step.before.running),
        "since": plan.since if plan.change == "restart" else "",
        "msg": TEXT % (variables["aether_window"], ", ".join(nodes)),
    }


def planned(
    hostvars: Any,
    which: Any = 1,
    anew: bool | None = None,
    together: bool | None = None,
) -> list[str]:
    """``hostvars | default({}) | planned`` -> the hosts with a step in the newest plan, in order.

    ``which``: the number of the play (a host has one step in each), or ``all`` for every host that
    was reached. Empty as long as there is no plan, as in a syntax check.
    ``anew``: empty, too, unless the plan says the same about forming anew.
    ``together``: only the hosts whose nodes start at the same time, or only the others.
    """
    run = RunState.of_newest_plan(hostvars)
    if run is None or anew not in (None, run.plan.anew):
        return []
    plan = run.plan
    if which == "all":
        return list(plan.everyone)
    founders = [step.host for step in plan.steps if step.action == "form"]
    at_once = founders or _joining_pair(hostvars, plan)
    hosts = [step.host for step in plan.steps if step.play == which]
    hosts = [host for host in hosts if together in (None, host in at_once)]
    is_later_play = bool(hosts) and plan.steps[0].play != which
    if is_later_play and run.steps_left:  # aether_window has ended the changes
        return []
    return hosts


def _joining_pair(hostvars: Any, plan: RegisteredPlan) -> list[str]:
    """List the two hosts with which a growth begins. They get their seats only together."""
    pair = plan.steps[:2]
    if [step.awaits_partner for step in pair] != [True, False]:
        return []
    variables = [HostVariables(hostvars, step.host) for step in pair]
    if any(host.get("aether_pause") or host.get("aether_window") for host in variables):
        return []
    return [step.host for step in pair]
