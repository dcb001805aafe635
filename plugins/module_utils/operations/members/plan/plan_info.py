# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module _aether_plan_info: plans a change of members, or refuses it. Changes nothing.

1. Refuse hosts that must not be touched at all.
2. Ask the members, and order the steps (ordering.py).
3. Fit each step to its host (steps.py).
4. Collect all refusals. A plan that has one has no steps.
"""

from __future__ import annotations

import time
from collections.abc import Sequence
from dataclasses import replace

from ....basics.errors import Data, Options
from ....basics.findings import Finding
from ....basics.options import options
from ....basics.times import utc
from ....cluster.applications.placement import active_counts
from ....cluster.load.member_load import Load
from ....cluster.look import Look
from ....cluster.members.host import Host, read_hosts
from ....cluster.members.plan import Plan, Want
from ....cluster.report import slices_per_node
from ....cluster.standby import standby_notes, standby_of, standby_refusals
from ....host.config.config_rules import KEY_ROLES
from ...applications.count_plan import RULE_SPEC, rule_of
from ...measuring import measure, measure_again
from ...session import Session, common_result
from ...status.capacity_info import machines_of
from ...via_leader import key_refusals, refused
from ..step.trial import describe_trial
from .client_effects import changes_for_clients, effect_on_clients
from .compared_plan import drift
from .hosts import left_out_by_limit, observed, wanted
from .later_refusals import refused_later
from .lost_data import plan_data
from .old_nodes import after_its_stop, its_stop
from .ordering import find_order, in_order
from .other_releases import (
    april_builds,
    later_releases,
    other_releases,
    previous_release,
    rollback_notes,
    unreadable_backups,
)
from .plan_checks import can_overload, interrupted, obstacles, overloaded_by, too_busy
from .planned_counts import planned_counts
from .refusal_advice import member_refusals
from .steps import changed_jars, steps_for

CHANGES = ["start", "add", "remove", "replace", "restart", "upgrade", "full_restart"]
ARGUMENT_SPEC: Data = {
    "change": {"required": True, "choices": CHANGES},
    **options("dict", hosts=[]),
    **RULE_SPEC,
    **options(remove=[], remove_dead=False, purge=False, replace=""),
    **options(confirmed_dead=[], to_fence=False, since="", phase="", recover=False),
    **options(allow_overload=False, differing=[], order=[]),
    **options(trial_seconds=0.0, key_role=KEY_ROLES, on_refusal=("fail", "report")),
    **options(command="ansible-playbook", allow_data_loss=False),
}

NEW_RESTART = (
    "If this run ends early, continue with -e aether_since={0}. That leaves out the members that"
    " are done."
)
RESUMED_RESTART = (
    "This restart began at {0}, and members that were done since then are left out. If this run"
    " ends early, continue with -e aether_since={0}. To restart every member again, give the"
    " present time there."
)


def run(params: Options, session: Session) -> Data:
    """Look and plan. Raises AetherError (``refused``) with all refusals at once."""
    rule = rule_of(params)
    hosts = read_hosts(params["hosts"])
    want = wanted(params, hosts)
    if april := april_builds(hosts):
        raise refused(april)
    if standby_of(hosts).is_stopped:
        return _stays_stopped(session, want, hosts)

    session.client.names.update(want.gone, want.remove, [want.replace])
    ordered = find_order(session, want, observed(params, hosts), hosts, params["since"])
    look = ordered.look
    order = replace(ordered.order, steps=in_order(ordered.order.steps, look, params["order"]))
    counts = planned_counts(session, rule, want, order.steps)
    scaled = counts.with_fitted(look)
    steps = steps_for(order.steps, scaled, want, hosts)
    if want.to_fence and session.check_mode:
        steps = after_its_stop(steps)

    drifted = drift(session, look, want, hosts, steps, order.anew)
    of_data = plan_data(session, look, order, hosts, params["allow_data_loss"])
    refusals = [
        *other_releases(hosts, steps),
        *unreadable_backups(hosts, steps),
        *drifted.refusals,
        *counts.ruled.refusals,
        *member_refusals(session, look, want, hosts, order, ordered.refusals),
        *key_refusals(params["key_role"], session),
        *obstacles(hosts, steps, look),
        *standby_refusals(hosts, steps),
        *of_data.refusals(),
        *(() if order.anew else refused_later(session, steps, hosts, want.remove)),
    ]
    warnings = [*later_releases(hosts, steps), *counts.ruled.warnings]
    more: Data = {"warnings": warnings} if warnings else {}
    if want.change != "full_restart":
        if not (order.anew and want.phase):  # else this plan finishes it
            refusals += interrupted(look, hosts)
        checks_load = steps and look.answering and not params["allow_overload"]
        if checks_load and can_overload(session, look, order):
            loads = _loads(session, look, order, want, hosts)
            refusals += too_busy(scaled, order, want, loads, params["command"])

    remaining = [*order.notes, *drifted.remaining]
    remaining += rollback_notes(want.change, hosts) if steps else []
    has_only_drift = not steps and (drifted.copies or drifted.remaining or counts.last)
    changes = [*changed_jars(steps), *drifted.applied, *counts.lines()]
    changes += changes_for_clients(session, look, order, hosts)
    plan = replace(
        order,
        steps=() if refusals else steps,
        refusals=tuple(refusals),
        notes=(*of_data.lines(), *changes, *standby_notes(hosts), *drifted.copies, *remaining),
        story=order.story or (("No member changes.",) if has_only_drift else ()),
    )
    lost = [] if session.check_mode else of_data.loss.closing_lines()
    data = {
        **_as_data(session, want, plan, scaled, hosts, ordered.began),
        "remaining": [*remaining, *lost],
        "lost": " ".join(lost),
        "previous_release": previous_release(want.change, hosts, steps),
        "copies_jars": bool(drifted.copies),
        "slice_instances": params["slice_instances"] if rule else None,
        "counts_last": counts.last,
    }
    text = refused(refusals).message if refusals else " ".join(data["summary"])
    result = common_result(session, look, plan=data, slices=slices_per_node(look), msg=text, **more)
    if refusals and params["on_refusal"] == "fail":
        raise refused(refusals, result=result)
    return result


def _loads(
    session: Session, look: Look, order: Plan, want: Want, hosts: Sequence[Host]
) -> Sequence[Load]:
    """Return the load of the members. One that would refuse the plan is measured twice."""
    loads = measure(session, look, [view.id for view in look.answering], machines_of(hosts))
    return measure_again(session, look, loads) if overloaded_by(order, want, loads) else loads


def _stays_stopped(session: Session, want: Want, hosts: Sequence[Host]) -> Data:
    """The play site may run from a timer, so it succeeds. Other changes are refused."""
    sentence = f"{standby_of(hosts).sentence()} Only a switchover to this cluster starts it again."
    if want.change != "start":
        raise refused([Finding("standby", sentence)])
    look = session.look()
    data = _as_data(session, want, Plan(want.change, story=(sentence,)), look, hosts, "")
    data.update(remaining=[], copies_jars=False, previous_release="")
    data.update(slice_instances=None, counts_last={})
    return common_result(session, look, plan=data, slices={}, msg=sentence)


def _summary(
    session: Session, want: Want, plan: Plan, look: Look, hosts: Sequence[Host]
) -> list[str]:
    """Return the plan as lines for people."""
    lines = plan.summary()
    if want.to_fence and plan.steps:
        lines.append(its_stop(want.replace, look.with_state).reason)
    lines += effect_on_clients(session, plan, hosts)
    lines += describe_trial(plan.steps, hosts)
    if want.change == "add" and plan.done:
        names = ", ".join(host.host or host.id for host in hosts)
        lines.append(f"The cluster's group in the inventory has no new host. It has {names}.")
    return lines


def _as_data(
    session: Session, want: Want, plan: Plan, look: Look, hosts: Sequence[Host], began: str
) -> Data:
    """Return the plan as roles and filters read it. ``began``: of a restart that is resumed."""
    since = began or utc()
    summary = _summary(session, want, plan, look, hosts)
    if plan.steps and want.change == "restart" and not want.differing:
        summary.append((RESUMED_RESTART if began else NEW_RESTART).format(since))
    forms = want.change != "full_restart" and not plan.anew
    changed = {*want.remove, *(step.node for step in plan.steps)}
    down = [name for name in look.ids if not look.members[name].answers]
    limited = left_out_by_limit(hosts)
    return {
        "change": want.change,
        "at": time.time(),
        "steps": [step.as_data() for step in plan.steps],
        "members": [name for name in look.ids if name not in want.remove],
        "new": [s.node for s in plan.steps if s.new or forms and s.action == "form"],
        "everyone": [host.host for host in hosts if host.is_reached],
        "reached": [host.id for host in hosts if host.is_reached],
        "founders": [step.node for step in plan.steps if step.action == "form"],
        "baseline": list(look.with_state),
        "left_down": [name for name in limited if name in down],
        "stays_down": [name for name in down if name not in changed and name not in limited],
        "ran": active_counts(look),
        "leader": look.leader,
        "refusals": [refusal.as_data() for refusal in plan.refusals],
        "notes": list(plan.notes),
        "summary": summary,
        "since": since,
        "save": plan.save,
        "anew": plan.anew,
        "done": plan.done,
        "stays_stopped": standby_of(hosts).is_stopped,
    }
