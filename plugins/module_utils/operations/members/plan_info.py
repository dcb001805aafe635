# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module aether_plan_info: plans a change of members, or refuses it. Changes nothing."""

from __future__ import annotations

import time
from collections.abc import Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from ...basics.errors import Data, Options
from ...basics.findings import Finding
from ...basics.options import options
from ...basics.times import utc
from ...basics.waiting import Polled
from ...cluster.load import Load, overload
from ...cluster.look import Look
from ...cluster.model import View
from ...cluster.plan import Plan, Want
from ...cluster.report import slices_per_node
from ...host.config_rules import KEY_ROLES
from ..generation import Generation
from ..legacy_results import of_plan
from ..session import Session, common_result
from ..status.capacity_info import PROFILE_SPEC, advice_for, machines_of, measure, told
from ..via_leader import key_refusals, refused
from .adopting import as_they_run, for_adoption, to_adopt
from .compared_plan import with_comparison
from .dead_nodes import without_dead
from .hosts import (
    UPGRADES,
    Host,
    disk_lists,
    generation_to_start,
    interrupted,
    migrating,
    obstacles,
    running_twice,
    silent,
    wanted,
    with_hosts,
)
from .other_releases import later_releases, other_releases
from .resume import restart_began, seconds_since
from .traffic import effect_on_clients

CHANGES = ["start", "add", "remove", "replace", "restart", "upgrade", "full_restart", "adopt"]
ARGUMENT_SPEC: Data = {
    "change": {"required": True, "choices": CHANGES},
    **options("dict", hosts=[]),
    "profile": PROFILE_SPEC,
    **options(remove=[], remove_dead=False, keep_lists=False, purge=False, replace=""),
    **options(confirmed_dead=[], to_fence=False, since="", phase="", recover=False),
    **options(allow_even=False, allow_small=False, allow_large=False, allow_overload=False),
    **options(repeated_replacements=False),
    **options(trial_seconds=0.0, key_role=KEY_ROLES, on_refusal=("fail", "report")),
    **options("path", state_dir=""),
}

# Refusals that often pass: a dead member leaves the views after 18 s, and a new leader is elected
# within the same time (docs/product.md 2).
PASSING = {"still_alive", "connected_stranger", "no_majority", "silent", "migrating"}
PASSING |= {"in_between", "replacing"}
PATIENCE = 30.0
NO_ROLLING_REBOOT = (
    "On 1.0.0-rc4 a node does not rejoin after a reboot, so hosts cannot reboot one at a time. Run"
    " full_restart -e aether_reboot=always, which has a downtime."
)


class Planned(NamedTuple):
    """``began``: when the restart began. ``generation``: that of the nodes that start."""

    look: Look
    plan: Plan
    began: str
    generation: Generation


def run(params: Options, session: Session) -> Data:
    """Look and plan. Raises AetherError (``refused``) with all refusals at once."""
    hosts, want, more = params["hosts"], wanted(params), dict[str, Any]()
    if want.change == "adopt":
        hosts, want = as_they_run(hosts), replace(want, only=to_adopt(hosts))
    session.client.names.update(want.gone, want.remove, [want.replace])
    session.disk_lists = disk_lists(hosts, want.replace)
    look, plan, began, generation = _plan(session, want, hosts, params["since"])
    plan = with_hosts(plan, look, hosts, params["trial_seconds"])
    plan = generation.members.for_hosts(plan, look, hosts, want.replace)
    plan = for_adoption(plan, look, hosts) if want.change == "adopt" else plan
    plan, compared = with_comparison(session, look, hosts, plan, want.remove)
    refusals = [*other_releases(hosts, plan), *plan.refusals]
    refusals += key_refusals(params["key_role"], session)
    refusals += obstacles(hosts, plan) + running_twice(session, look, hosts)
    if want.change != "full_restart":
        if not (plan.anew and want.phase):  # else this plan finishes it
            refusals += interrupted(session, look, hosts, params["state_dir"])
        if plan.steps and look.answering:
            loads = measure(session, look, [v.id for v in look.answering], machines_of(hosts))
            more["capacity"] = told(advice_for(look, loads, params["profile"]), loads)
            if want.change != "add" and not params["allow_overload"]:
                refusals += too_busy(look, plan, want, loads)
    warnings = later_releases(hosts, plan)
    if warnings:
        more["warnings"] = warnings
    if refusals:
        plan = replace(plan, refusals=tuple(refusals), steps=())
    data = {**_as_data(want, plan, look, hosts, began or utc()), **compared}
    data["generation"] = generation.name
    data["everyone"] = [h["host"] for h in hosts if h["seen"]]
    text = refused(refusals).message if refusals else " ".join(data["summary"])
    result = common_result(session, look, plan=data, slices=slices_per_node(look), msg=text, **more)
    if refusals and params["on_refusal"] == "fail":
        raise refused(refusals, result=result)
    return result


def _plan(session: Session, want: Want, hosts: Sequence[Host], since: str) -> Planned:
    """The last look and its plan. Waits while a refusal may pass."""
    plans: list[Planned] = []
    dead = want.gone if want.change == "full_restart" else ()

    def poll() -> Polled:
        if plans and not plans[-1].look.answering:  # nodes that were starting show it only now
            session.generation = session.recognise()
        look = without_dead(session, session.look(), dead)
        began = restart_began(since, hosts, look)
        within = seconds_since(began) if want.change == "restart" else 0
        look, generation = _to_start(session, look, hosts, want.change)
        crosses = generation is not session.generation
        if want.maintenance and not generation.node.RETURNS:
            raise refused([Finding("no_rolling_reboot", NO_ROLLING_REBOOT)])
        plan = generation.members.plan(
            look, replace(want, restarted_within=within, crosses=crosses)
        )
        # A node that has ended during this wait does not run, whatever its host has shown before.
        ended = {v.id for v in look.views if v.id in session.places and _is_down(v)}
        stays_down = not generation.members.RESTARTS_HELP
        running = [host for host in hosts if not (stays_down and host["id"] in ended)]
        refusals = [*plan.refusals, *silent(running, look, plan)]
        if want.change not in ("start", "full_restart") and plan.steps:
            refusals += migrating(session)
        plans.append(Planned(look, replace(plan, refusals=tuple(refusals)), began, generation))
        passing = [refusal.sentence for refusal in refusals if refusal.code in PASSING]
        is_forming = stays_down and all(v.answers and not v.core_nodes for v in look.views)
        if is_forming and plan.steps and not plan.restore:
            passing.append("All nodes run, and may still form their cluster.")
        return not passing, " ".join(passing)

    session.wait(poll, PATIENCE)
    return plans[-1]


def _to_start(
    session: Session, look: Look, hosts: Sequence[Host], verb: str
) -> tuple[Look, Generation]:
    """The generation of the nodes that start. If none runs, look and session are of it, too."""
    is_down = all(map(_is_down, look.views))
    if not is_down and verb not in UPGRADES:
        return look, session.generation
    generation = session.generation_named(generation_to_start(hosts, verb, is_down))
    if is_down:
        session.generation, look = generation, replace(look, api=generation.api.NAME)
    return look, generation


def _is_down(view: View) -> bool:
    return view.trouble is not None and view.trouble.kind == "down"


def too_busy(look: Look, plan: Plan, want: Want, loads: Sequence[Load]) -> list[Finding]:
    """The members that are left would have too much to do, or too few places for slices."""
    stops = [s.node for s in plan.steps if s.action == "stop" and s.node in want.remove]
    restarts = any(s.action == "restart" for s in plan.steps)
    busy = overload(loads, stops, restarts) if stops or restarts else None
    return without_place(look, stops) + ([busy] if busy else [])


def without_place(look: Look, leaving: Sequence[str]) -> list[Finding]:
    """Slices that want more instances than members are left: each runs one at most."""
    seen = look.layout
    left = len(seen.on_duty - set(leaving))
    sentence = (
        "%s has %d instances, and %d members would be left, which run one each. Scale it first:"
        " scale_slices -e aether_artifact=%s -e aether_instances=%d. To remove them all the same:"
        " -e aether_allow_overload=true. The play then ends with an error about these instances."
    )
    crowded = sorted((a, n) for a, n in seen.targets.items() if left < n <= len(seen.on_duty))
    return [Finding("no_place", sentence % (a, n, left, a, left)) for a, n in crowded]


def _as_data(want: Want, plan: Plan, look: Look, hosts: Sequence[Host], began: str) -> Data:
    """The plan as roles and filters read it."""
    summary = plan.summary() + effect_on_clients(plan, hosts)
    if plan.steps and want.change == "restart":
        text = (
            "This restart began at %s, and members that have started since then are left out. If"
            " this run ends early, continue with -e aether_since=%s. To restart every member again,"
            " give the present time there."
        )
        summary.append(text % (began, began))
    forms = want.change != "full_restart" and not plan.anew
    return of_plan(
        {
            "change": want.change,
            "api": look.api,
            "at": time.time(),
            "steps": [step.as_data() for step in plan.steps],
            "members": [i for i in look.ids if i not in want.remove],
            "retired": [*look.retired, *(want.remove if want.keep_lists else ())],
            "new": [s.node for s in plan.steps if s.new or forms and s.action == "form"],
            "baseline": list(look.with_state),
            "leader": look.leader,
            "refusals": [r.as_data() for r in plan.refusals],
            "notes": list(plan.notes),
            "summary": summary,
            "since": began,
            "save": plan.save,
            "anew": plan.anew,
            "done": plan.done,
        }
    )
