# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Builds a member's complete step from the plan, the hosts' facts and the inventory."""

from __future__ import annotations

import time
from dataclasses import replace
from types import MappingProxyType

from ...module_utils.basics.standby import Standby
from ...module_utils.basics.times import utc
from ...module_utils.cluster.members.member_step import Graceful, MemberStep
from ...module_utils.cluster.members.plan import Step
from ...module_utils.cluster.members.serving_capacity import needs_each_instance, restores_counts
from ...module_utils.cluster.members.unfinished_step import AFTER_HOOK, BALANCER, UnfinishedStep
from ...module_utils.generations.nodes import api_of
from ...module_utils.host.notes.maintenance import MARK
from ...module_utils.operations.members.plan.old_member import its_stop
from ..inventory.graceful import is_graceful
from ..inventory.variables import Variables, value_of
from ..run_state import HeldLock, HostResults, RunState
from .steps_left import needs_window

# Where nodes look for slices: in a new cluster, and in one that an earlier release formed.
NEW_ORDER = ("local", "builtin")
FORMER_ORDER = ("builtin", "local")
# Seconds for which the plan's check counts. As much may pass between a step's check and its stop.
JARS_CHECKED_FOR = 60.0
DEFAULTS: Variables = MappingProxyType({})
STATES = {"join": "started", "stop": "stopped"}  # all other actions restart


def build_step(run: RunState, planned: Step, variables: Variables = DEFAULTS) -> MemberStep:
    """Decide everything about the step of ``run.host``. ``variables``: those of its task."""
    plan = run.plan
    lock = run.own.lock
    adoption = run.own.adopted_nodes.get(run.host, {}) if plan.change == "adopt" else {}
    waits = _waits(variables)
    tries_scratch_node = _tries_scratch_node(planned, variables)
    graceful = graceful_of(variables) if _may_be_graceful(run, planned) else None
    joins_seats = bool(planned.seats) and planned.action == "join"  # it may run without a seat
    is_serving = planned.node in planned.running and not joins_seats
    leaves_balancer = graceful is not None and is_serving
    stays_out = planned.action == "restart" and _leaves(run)
    waits_for_balancer = leaves_balancer and planned.action != "stop" and not stays_out
    before_hook = "" if planned.only_resizes else _hook(run, "aether_before_member", variables)
    after_hook = "" if planned.only_resizes else _hook(run, "aether_after_member", variables)
    hook_action = _hook_action(planned, variables)
    reboot = hook_action == "reboot"
    runs_now = planned.node in plan.baseline or not variables.get("ansible_check_mode")
    drains_first = planned.drain and runs_now and _drains_first(run, variables)
    stops_soon = not (waits or tries_scratch_node or reboot or before_hook or drains_first)
    noted_parts = UnfinishedStep.from_line(run.own.state.unfinished_step).parts
    own_parts = _parts(after_hook, waits_for_balancer)
    checks_quorum = _checks_quorum(run, planned, variables)
    starts_keeper = _starts_keeper(run, planned, variables)
    gets_first_traffic = starts_keeper and not planned.awaits_partner
    keeps_capacity = graceful is not None and _restores_counts(run, planned)
    drains_next = planned.drain and not (before_hook or drains_first or reboot)
    is_busy = needs_each_instance(planned, plan.steps, plan.change)
    leaves_during_drain = leaves_balancer and is_busy and drains_next
    return MemberStep(
        **vars(planned),
        api=api_of(plan.generation, plan.api),
        group=run.own.state.default_group,
        repositories=tuple(adoption.get("repositories", repositories_of(run))),
        adoption=adoption,
        stays_member=planned.node in plan.members,
        lock=lock.on(run.host) if lock else {},
        lost=_lost_hosts(variables),
        has_jars=planned.drain and stops_soon and _has_just_found_jars(run),
        shows_number=not HostResults(variables).stage,
        waits=waits,
        quorum_before=planned.running if checks_quorum else (),
        quorum_after=planned.running_after if checks_quorum else (),
        renews_lock=lock is not None and (waits or tries_scratch_node or _is_old(lock, variables)),
        tries_scratch_node=tries_scratch_node,
        graceful=graceful,
        leaves_balancer=leaves_balancer and not leaves_during_drain,
        leaves_during_drain=leaves_during_drain,
        before_hook=before_hook,
        drains_first=drains_first,
        requires_drain=value_of("aether_drain", variables) == "always",
        state=STATES.get(planned.action, "restarted"),
        reboot=reboot,
        counts_probes=bool(variables.get("aether_check_path")),
        starts_keeper=starts_keeper,
        after_hook=after_hook,
        hook_action=hook_action,
        restores_counts_among=planned.running_after if keeps_capacity else (),
        returns_to_balancer=graceful is not None and not stays_out,
        waits_for_balancer=waits_for_balancer or (gets_first_traffic and graceful is not None),
        built_at=utc(),
        unfinished_at_start=UnfinishedStep(hook_action, noted_parts | own_parts).as_line(),
        unfinished_at_end=UnfinishedStep(hook_action, noted_parts - own_parts).as_line(),
        ends_paused_restart=bool(run.own.state.restart_since),
    )


def build_plain_restart(run: RunState, variables: Variables) -> MemberStep:
    """Build a restart without a plan. The node keeps its files, and is not drained."""
    node = str(variables.get("aether_node_id") or run.host)
    step = build_step(run, Step(node, "restart", host=run.host, running=(node,)), variables)
    return replace(step, repositories=None)


def build_step_of_old_host(run: RunState, variables: Variables) -> MemberStep:
    """Build the stop of the member that is replaced, which comes before the steps of the plan."""
    plan = RunState(run.hostvars, run.own.planned_on).plan
    stop = its_stop(str(variables["aether_replace"]), plan.baseline, plan.steps)
    return replace(build_step(run, replace(stop, host=run.host), variables), stays_member=False)


def build_rest_of_step(run: RunState, variables: Variables) -> MemberStep | None:
    """Build what an earlier run has left of the host's step. None if this run does none of it."""
    note = UnfinishedStep.from_line(run.own.state.unfinished_step)
    node = str(variables.get("aether_node_id") or run.host)
    is_member = node in run.plan.baseline
    has_left = note.action == "stop" and not run.own.state.active
    if not (is_member or has_left) or _first_step_goes_first(run):
        return None
    # The play site repairs keepers later, and without them no health check succeeds.
    may_wait = is_member and run.plan.change != "start" and _gets_traffic(run)
    graceful = graceful_of(variables) if BALANCER in note.parts and may_wait else None
    after_hook = _hook(run, "aether_after_member", variables) if AFTER_HOOK in note.parts else ""
    own_parts = _parts(after_hook, graceful is not None)
    if not own_parts:
        return None
    return MemberStep(
        node=node,
        action="",
        graceful=graceful,
        after_hook=after_hook,
        # A member that was to leave, and still runs, needs its traffic back.
        hook_action="start" if is_member and note.action == "stop" else note.action,
        returns_to_balancer=graceful is not None,
        waits_for_balancer=graceful is not None,
        unfinished_at_start=note.as_line(),
        unfinished_at_end=replace(note, parts=note.parts - own_parts).as_line(),
    )


def _leaves(run: RunState) -> bool:
    """Tell whether the host's node is in sync now, and no member after the plan."""
    leaving = set(run.plan.baseline).difference(run.plan.members)
    return any(step.host == run.host and step.node in leaving for step in run.plan.steps)


def _first_step_goes_first(run: RunState) -> bool:
    """Tell whether it is the host's own step, or the plan is a repair that must not wait."""
    steps = run.plan.steps
    if not steps:
        return False
    is_repair = not any(needs_window(step, run.plan.change) for step in steps)
    return is_repair or steps[0].host == run.host


def _parts(after_hook: str, waits_for_balancer: bool) -> frozenset[str]:
    is_due = {AFTER_HOOK: bool(after_hook), BALANCER: waits_for_balancer}
    return frozenset(part for part in is_due if is_due[part])


def _checks_quorum(run: RunState, planned: Step, variables: Variables) -> bool:
    """Tell whether the step has a majority before and after it. A repair or a start may lack it."""
    if variables.get("ansible_check_mode") or not planned.count:
        return False
    # Where the API shows no peer lists, only aether_node knows whom each member has to see.
    if any(set(peers) != set(planned.peers) for peers in planned.disk_lists.values()):
        return False
    if planned.seats and planned.action == "join":  # it may get its seat only with a later node
        return False
    return run.plan.change != "start" and planned.action != "form"


def _restores_counts(run: RunState, planned: Step) -> bool:
    """The old host's drain comes before the plan, and its counts may need the new host's room."""
    steps = run.plan.steps
    later_join = any(step.action == "join" for step in steps[planned.number :])
    awaits_new_host = run.plan.change == "replace" and later_join
    return restores_counts(planned, steps) and not awaits_new_host


def _starts_keeper(run: RunState, planned: Step, variables: Variables) -> bool:
    """Tell whether a host joins that has had no member. Load balancers ask its keeper."""
    if variables.get("ansible_check_mode") or not value_of("aether_keeper", variables):
        return False
    # A successor with the old id is cut off until the others restart (docs/product.md 2). Only a
    # graceful run, which moves instances there, delays that.
    takes_instances = run.plan.change == "replace" and _has_drains(run, variables)
    is_joining = planned.action == "join" and not (planned.all_stopped or planned.only_resizes)
    return is_joining and (planned.new or takes_instances)


def _waits(variables: Variables) -> bool:
    if variables.get("ansible_check_mode"):
        return False
    return bool(variables.get("aether_pause") or variables.get("aether_window"))


def _is_old(lock: HeldLock, variables: Variables) -> bool:
    return time.time() - lock.at > float(value_of("aether_lock_seconds", variables)) / 2


def _tries_scratch_node(planned: Step, variables: Variables) -> bool:
    """Try new files before the member stops, where its return takes a while."""
    return planned.has_new_files and bool(value_of("aether_scratch_node", variables))


def _has_drains(run: RunState, variables: Variables) -> bool:
    return is_graceful(variables) and not run.plan.skips_drains


def _may_be_graceful(run: RunState, planned: Step) -> bool:
    """A restart after the plan's steps may meet slices that were restored meanwhile."""
    follows_steps = planned.action == "restart" and not planned.count
    is_ruled_out = run.plan.skips_drains and not follows_steps
    is_idle = planned.action == "form" or planned.only_resizes or run.plan.anew
    return not is_idle and _gets_traffic(run) and not is_ruled_out


def graceful_of(variables: Variables) -> Graceful | None:
    if variables.get("ansible_check_mode") or not is_graceful(variables):
        return None
    has_keeper = value_of("aether_keeper", variables)
    return Graceful(
        mark=f"{value_of('aether_install_dir', variables)}/{MARK}",
        timeout=value_of("aether_drain_timeout", variables) or 0.0,
        keeper_port=value_of("aether_keeper_port", variables) if has_keeper else 0,
        delay=value_of("aether_balancer_delay", variables),
        checks=value_of("aether_balancer_checks", variables),
    )


def _drains_first(run: RunState, variables: Variables) -> bool:
    drain = value_of("aether_drain", variables)
    if drain == "when_possible":  # a graceful step does that by itself, if the API can scale slices
        return run.plan.api == "runbook" or not _has_drains(run, variables)
    return bool(drain == "always")


def _hook(run: RunState, name: str, variables: Variables) -> str:
    """Return the hook's file. While the whole cluster is down, there is no traffic to keep."""
    return "" if run.plan.anew or not _gets_traffic(run) else str(value_of(name, variables))


def _gets_traffic(run: RunState) -> bool:
    """A member in standby is in no load balancer, and no hook may put it there."""
    return Standby.from_data(run.own.state.standby).gets_traffic


def _hook_action(planned: Step, variables: Variables) -> str:
    if HostResults(variables).is_rolling_reboot and planned.action in ("restart", "join"):
        return "reboot"
    return planned.action if planned.action in ("restart", "stop") else "start"


def _lost_hosts(variables: Variables) -> tuple[str, ...]:
    active = variables.get("ansible_play_hosts") or ()
    return tuple(
        host for host in variables.get("ansible_play_hosts_all") or () if host not in active
    )


def repositories_of(run: RunState) -> tuple[str, ...]:
    """Keep a cluster's order: with "local" first, it would not find what was uploaded."""
    hosts = (run.host, *run.plan.everyone)
    for host in hosts:
        if run.of(host).state.repositories:
            return tuple(run.of(host).state.repositories)
    return FORMER_ORDER if any(run.of(host).state.peers for host in hosts) else NEW_ORDER


def _has_just_found_jars(run: RunState) -> bool:
    if run.plan.change == "adopt" or run.plan.copies_jars:
        return False
    return time.time() - run.plan.at < JARS_CHECKED_FOR
