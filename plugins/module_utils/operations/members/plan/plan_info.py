# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module _aether_plan_info: plans a change of members, or refuses it. Changes nothing."""

from __future__ import annotations

import time
from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from ....basics.errors import Data, Options
from ....basics.findings import Finding
from ....basics.options import options
from ....basics.times import utc
from ....basics.waiting import Polled
from ....cluster.applications.placement import active_counts
from ....cluster.load.member_load import Load
from ....cluster.look import Look
from ....cluster.members.drain_plan import ended_drains
from ....cluster.members.host import Host, read_hosts
from ....cluster.members.plan import Plan, Want
from ....cluster.members.serving_capacity import worst_moment
from ....cluster.model import View
from ....cluster.report import slices_per_node
from ....cluster.standby import standby_notes, standby_of, standby_refusals
from ....host.config.config_rules import KEY_ROLES
from ...applications.count_plan import RULE_SPEC, rule_of
from ...data.whole_copies import damaged_members
from ...generation import Generation
from ...measuring import estimate, measure, measure_again
from ...route_security import CONSENT_SPEC
from ...session import Session, common_result
from ...status.capacity_info import PROFILE_SPEC, capacity_report, machines_of
from ...via_leader import key_refusals, refused
from ..adopting import adoption_notes, as_it_runs, lost_jars
from ..dead_nodes import without_dead
from ..public_start import opened_by_steps
from ..step.traffic import effect_on_clients
from ..step.trial import describe_trial
from .applying import in_order
from .compared_plan import drift
from .hosts import (
    as_steps_treat,
    disk_lists,
    moves_while_growing,
    rules_out_drains,
    wanted,
    with_drains,
)
from .hung_nodes import safe_to_stop, stopped_first
from .later_refusals import refused_later
from .lost_data import data_lost_by
from .new_access import changes_for_clients
from .old_member import after_its_stop, its_stop, with_next_leader
from .old_nodes import running_elsewhere
from .other_releases import later_releases, other_releases
from .plan_checks import (
    interrupted,
    migrating,
    obstacles,
    overloaded_by,
    silent,
    too_busy,
    with_certificate_problems,
)
from .planned_counts import planned_counts
from .previous_build import previous_release, rollback_notes
from .refusal_advice import member_refusals
from .resume import restart_began, seconds_since, unmaintained
from .steps import UPGRADES, changed_jars, generation_to_start, steps_for

CHANGES = ["start", "add", "remove", "replace", "restart", "upgrade", "full_restart", "adopt"]
ARGUMENT_SPEC: Data = {
    "change": {"required": True, "choices": CHANGES},
    **options("dict", hosts=[]),
    **CONSENT_SPEC,
    "profile": PROFILE_SPEC,
    **RULE_SPEC,
    **options(remove=[], remove_dead=False, keep_lists=False, purge=False, replace=""),
    **options(confirmed_dead=[], to_fence=False, since="", phase="", recover=False),
    **options(allow_even=False, allow_small=False, allow_large=False, allow_overload=False),
    **options(new_node_first=False, differing=[], order=[]),
    **options(trial_seconds=0.0, key_role=KEY_ROLES, on_refusal=("fail", "report")),
    **options(command="ansible-playbook", allow_data_loss=False),
    **options("path", state_dir=""),
}

# Refusals that often pass -> what the plan waits for. A dead member leaves the views after 18 s,
# and a new leader is elected within the same time (docs/product.md 2).
PASSING = {
    "still_alive": "Waiting for the members to lose their connection to a node that must not run.",
    "connected_stranger": "Waiting for a node that is no member to disconnect.",
    "no_majority": "Waiting for a healthy majority.",
    "silent": "Waiting for a running node to answer.",
    "hung": "Waiting for a node that hangs to answer.",
    "migrating": "Waiting for a migration to end.",
    "in_between": "Waiting for a running node to become a healthy member, or to halt.",
}
PATIENCE = 30.0
NEW_RESTART = (
    "If this run ends early, continue with -e aether_since={0}. That leaves out the members that"
    " are done."
)
RESUMED_RESTART = (
    "This restart began at {0}, and members that were done since then are left out. If this run"
    " ends early, continue with -e aether_since={0}. To restart every member again, give the"
    " present time there."
)


class Ordered(NamedTuple):
    """``refusals``: of the order, and of the state that the cluster is in.

    ``began``: when the restart began. ``generation``: that of the nodes that start.
    """

    look: Look
    order: Plan
    refusals: list[Finding]
    began: str
    generation: Generation


def run(params: Options, session: Session) -> Data:
    """Look and plan. Raises AetherError (``refused``) with all refusals at once."""
    rule = rule_of(params)
    hosts = read_hosts(params["hosts"])
    want, adopted = wanted(params, hosts), []
    if standby_of(hosts).is_stopped:
        return _stays_stopped(session, want, hosts)
    if want.change == "adopt":
        hosts = [as_it_runs(host) for host in hosts]
        adopted = [host for host in hosts if host.adoption]
        want = replace(want, only=[host.id for host in adopted])
    session.client.names.update(want.gone, want.remove, [want.replace])
    session.disk_lists = disk_lists(hosts, want.replace)

    look, order, of_cluster, began, generation = _order(session, want, hosts, params["since"])
    hosts = as_steps_treat(hosts, look, want)
    want = with_drains(want, hosts)
    order = replace(order, steps=in_order(order.steps, look, params["order"]))
    counts = planned_counts(session, rule, want, order.steps)
    scaled = counts.during_steps(look)
    steps, fallback = (
        steps_for(generation.members, ordered, scaled, want, hosts)
        for ordered in (order.steps, order.fallback)
    )
    if session.dialect.CAN_APPLY:
        counts = counts.with_room(look, want, steps, hosts)
    steps = counts.in_steps(steps, want)
    fallback = counts.in_steps(fallback, want)
    if want.to_fence and session.check_mode:
        steps = after_its_stop(steps)
    drifted = drift(session, look, want, hosts, steps, order.anew)
    can_open_routes = generation.slice_rules(session).can_open_routes()
    loss = data_lost_by(session, look, order, hosts, params["allow_data_loss"])
    refusals = [
        *other_releases(hosts, steps),
        *drifted.refusals,
        *counts.ruled.refusals,
        *member_refusals(session, look, want, hosts, order, of_cluster),
        *lost_jars(list(active_counts(look)), adopted),
        *key_refusals(params["key_role"], session),
        *obstacles(hosts, steps, look),
        *standby_refusals(hosts, steps),
        *loss.refusals(),
        *(opened_by_steps(session, look, steps, hosts) if can_open_routes else ()),
        *(() if order.anew else refused_later(session, scaled, steps, hosts, want.remove)),
    ]
    refusals = with_certificate_problems(refusals, hosts, steps)
    warnings = [*later_releases(hosts, steps), *counts.ruled.warnings]
    more: Data = {"warnings": warnings} if warnings else {}
    loads: Sequence[Load] = ()
    if want.change != "full_restart":
        if not (order.anew and want.phase):  # else this plan finishes it
            refusals += interrupted(session, look, hosts, params["state_dir"])
        if steps and look.answering:
            may_refuse = want.change != "add" and not params["allow_overload"]
            answering = [view.id for view in look.answering]
            sample = measure if may_refuse else estimate
            loads = sample(session, look, answering, machines_of(hosts))
            if may_refuse and overloaded_by(order, want, loads):
                loads = measure_again(session, look, loads)
            more["capacity"], _findings = capacity_report(look, loads, params["profile"])
            if may_refuse:
                refusals += too_busy(scaled, order, want, loads, params["command"])

    remaining = [*order.notes, *adoption_notes(adopted), *drifted.remaining]
    remaining += rollback_notes(want.change, hosts) if steps else []
    has_only_drift = not steps and (drifted.copies or drifted.remaining or counts.last)
    changes = [*changed_jars(steps), *drifted.applied, *counts.lines(steps)]
    changes += changes_for_clients(session, look, order, hosts)
    plan = Plan(
        want.change,
        steps=() if refusals else steps,
        fallback=() if refusals else fallback,
        refusals=tuple(refusals),
        notes=(*loss.plan_lines(), *changes, *standby_notes(hosts), *drifted.copies, *remaining),
        story=order.story or (("No member changes.",) if has_only_drift else ()),
        save=order.save,
        restore=order.restore,
        anew=order.anew,
    )
    lost = [] if session.check_mode else loss.closing_lines()
    data = {
        **_as_data(session, want, plan, scaled, hosts, began, loads),
        "generation": generation.name,
        "remaining": [*remaining, *lost],
        "lost": " ".join(lost),
        "previous_release": previous_release(want.change, hosts, steps),
        "copies_jars": bool(drifted.copies),
        "moved": drifted.moved,
        "slice_instances": params["slice_instances"] if rule else None,
        "counts_first": counts.first,
        "counts_last": counts.last,
    }
    text = refused(refusals).message if refusals else " ".join(data["summary"])
    result = common_result(session, look, plan=data, slices=slices_per_node(look), msg=text, **more)
    if refusals and params["on_refusal"] == "fail":
        raise refused(refusals, result=result)
    return result


def _stays_stopped(session: Session, want: Want, hosts: Sequence[Host]) -> Data:
    """The play site may run from a timer, so it succeeds. Other changes are refused."""
    sentence = f"{standby_of(hosts).sentence()} Only a switchover to this cluster starts it again."
    if want.change != "start":
        raise refused([Finding("standby", sentence)])
    look = session.look()
    data = _as_data(session, want, Plan(want.change, story=(sentence,)), look, hosts, "")
    data.update(generation="", remaining=[], copies_jars=False, moved=[], previous_release="")
    data.update(slice_instances=None, counts_first={}, counts_last={})
    return common_result(session, look, plan=data, slices={}, msg=sentence)


def _order(session: Session, want: Want, hosts: Sequence[Host], since: str) -> Ordered:
    """The last look, and the order of the changes by it. Waits while a refusal may pass."""
    polls: list[Ordered] = []
    dead = want.gone if want.change == "full_restart" else ()

    def poll() -> Polled:
        nonlocal want
        if polls and not polls[-1].look.answering:  # nodes that were starting show it only now
            session.generation = session.recognise()
        look = without_dead(session, session.look(), dead)
        want = replace(want, hung=[node for node in want.hung if not look.members[node].answers])
        for stopping in [want.replace] if want.to_fence else want.hung:
            look = with_next_leader(session, look, stopping)
        began = restart_began(since, hosts, look)
        within = seconds_since(began) if want.change == "restart" and not want.differing else 0
        look, generation = _to_start(session, look, hosts, want)
        crosses = generation is not session.generation
        if impossible := generation.members.refusals(want):
            raise refused(impossible)
        resumed = replace(want, restarted_within=within, unmaintained=unmaintained(began, hosts))
        drained = generation.members.once_drained(session, look, want.remove)
        must_drain = any(host.must_drain for host in hosts)
        resumed = replace(resumed, crosses=crosses, once_drained=drained, must_drain=must_drain)
        resumed = with_drains(resumed, as_steps_treat(hosts, look, want))
        if want.change in ("start", "restart") and look.leader and not crosses:
            resumed = replace(resumed, damaged=damaged_members(session, look))
        order = generation.members.order(look, resumed)
        order = stopped_first(order, want.hung)
        # A node that has ended during this wait does not run, whatever its host has shown before.
        ended = {v.id for v in look.views if v.id in session.places and _is_down(v)}
        stopped = {*want.hung, *generation.members.staying_down(ended)}
        running = [host for host in hosts if host.id not in stopped]
        refusals = [*order.refusals, *silent(running, look, order)]
        refusals += running_elsewhere(session, look, hosts, want) if order.steps else []
        if want.change not in ("start", "full_restart") and order.steps:
            refusals += migrating(session)
        polls.append(Ordered(look, order, refusals, began, generation))
        codes = {refusal.code for refusal in refusals}
        passing = [awaited for code, awaited in PASSING.items() if code in codes]
        if _waits_for_survivors(want, look, refusals):
            session.generation.members.probe_connections(session, look)
            passing = [f"Waiting for the members to notice that {', '.join(want.gone)} is gone."]
        if generation.members.may_still_form(look) and order.steps and not order.restore:
            passing.append("All nodes run, and may still form their cluster.")
        return not passing, " ".join(passing)

    has_passed = session.wait(poll, PATIENCE).met
    if want.change == "start" and not has_passed:  # so a hang is no mere pause
        want = replace(want, hung=safe_to_stop(session, hosts, [each.look for each in polls]))
        if want.hung:
            session.wait(poll, PATIENCE)
    return polls[-1]


def _waits_for_survivors(want: Want, look: Look, refusals: Sequence[Finding]) -> bool:
    """Whether the state is saved, and the members have yet to notice their lost majority."""
    is_connected = any(refusal.code == "still_alive" for refusal in refusals)
    return want.phase == "saved" and is_connected and not look.holds("majority")


def _to_start(
    session: Session, look: Look, hosts: Sequence[Host], want: Want
) -> tuple[Look, Generation]:
    """The generation of the nodes that start. If none runs, look and session are of it, too."""
    is_down = all(_is_down(view) or view.id in want.hung for view in look.views)
    if not is_down and want.change not in UPGRADES:
        return look, session.generation
    generation = session.generation_named(generation_to_start(hosts, want.change, is_down))
    if is_down:
        session.generation, look = generation, replace(look, api=generation.api.NAME)
    return look, generation


def _is_down(view: View) -> bool:
    return view.trouble is not None and view.trouble.kind == "down"


def _as_data(
    session: Session,
    want: Want,
    plan: Plan,
    look: Look,
    hosts: Sequence[Host],
    began: str,
    loads: Sequence[Load] = (),
) -> Data:
    """The plan as roles and filters read it. ``began``: empty unless a restart is resumed."""
    since = began or utc()
    old_stops = []
    if want.to_fence and plan.steps:
        stop = its_stop(want.replace, look.with_state, plan.steps)
        old_stops.append(replace(stop, numbers=plan.steps[0].numbers))
    summary = plan.summary() + [stop.reason for stop in old_stops]
    summary += effect_on_clients(session, plan, hosts, old_stops, moves_while_growing(look, want))
    summary += describe_trial(plan.steps, hosts)
    summary += ended_drains(look, plan.steps, want.remove)
    if not plan.anew:
        cpus = [load.cpu for load in loads if load.cpu is not None]
        summary += worst_moment(plan, active_counts(look), hosts, cpus)
    if plan.steps and want.change == "restart" and not want.differing:
        summary.append((RESUMED_RESTART if began else NEW_RESTART).format(since))
    if want.change == "add" and plan.done:
        names = ", ".join(host.host or host.id for host in hosts if not host.retired)
        summary.append(f"The cluster's group in the inventory has no new host. It has {names}.")
    forms = want.change != "full_restart" and not plan.anew
    changed = {*want.remove, *(step.node for step in plan.steps)}
    down = [i for i in look.ids if not look.members[i].answers]
    return {
        "change": want.change,
        "api": look.api,
        "at": time.time(),
        "steps": [step.as_data() for step in plan.steps],
        "fallback": [step.as_data() for step in plan.fallback],
        "members": [i for i in look.ids if i not in want.remove],
        "retired": [*look.retired, *(want.remove if want.keep_lists else ())],
        "new": [s.node for s in plan.steps if s.new or forms and s.action == "form"],
        "everyone": [host.host for host in hosts if host.is_reached],
        "baseline": list(look.with_state),
        "left_down": [i for i in want.limited if not look.members[i].answers],
        "stays_down": [i for i in down if i not in changed and i not in want.limited],
        "skips_drains": rules_out_drains(look, want),
        "ran": active_counts(look),
        "leader": look.leader,
        "refusals": [r.as_data() for r in plan.refusals],
        "notes": list(plan.notes),
        "summary": summary,
        "since": since,
        "save": plan.save,
        "anew": plan.anew,
        "done": plan.done,
        "stays_stopped": standby_of(hosts).is_stopped,
    }
