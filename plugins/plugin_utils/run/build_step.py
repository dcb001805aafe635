# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Builds a member's complete step from the plan, the hosts' facts and the inventory."""

from __future__ import annotations

import time
from collections.abc import Mapping
from dataclasses import replace
from types import MappingProxyType

from ...module_utils.basics.standby import Standby
from ...module_utils.basics.times import utc
from ...module_utils.cluster.members.member_step import (
    AFTER_HOOK,
    BALANCER,
    PARTS,
    PLAIN_PARTS,
    Graceful,
    MemberStep,
    UnfinishedStep,
)
from ...module_utils.cluster.members.plan import Step
from ...module_utils.host.notes.maintenance import MARK
from ...module_utils.operations.members.plan.old_nodes import its_stop
from ..inventory.variables import Variables, value_of
from ..run_state import HeldLock, HostResults, RunState
from .steps_left import needs_window

# Where nodes look for slices: in a new cluster, and in one that an earlier release formed.
NEW_ORDER = ("local", "builtin")
FORMER_ORDER = ("builtin", "local")
DEFAULTS: Variables = MappingProxyType({})


def build_step(run: RunState, planned: Step, variables: Variables = DEFAULTS) -> MemberStep:
    """Decide everything about the step of ``run.host``. ``variables``: those of its task."""
    lock = run.own.lock
    is_idle = planned.only_resizes
    step = MemberStep(
        planned,
        shows_number=not HostResults(variables).stage,
        lost=_lost_hosts(variables),
        group=run.own.state.default_group,
        repositories=repositories_of(run),
        stays_member=planned.node in run.plan.members,
        lock=lock.on(run.host) if lock else {},
        graceful=graceful_of(variables) if _may_be_graceful(run, planned) else None,
        before_hook="" if is_idle else _hook(run, "aether_before_member", variables),
        after_hook="" if is_idle else _hook(run, "aether_after_member", variables),
        hook_action=_hook_action(planned, variables),
        built_at=utc(),
    )
    noted = UnfinishedStep.from_line(run.own.state.unfinished_step).parts
    own = _parts_to_note(step.after_hook, _regains_traffic(step))
    step = replace(
        step,
        unfinished_at_start=UnfinishedStep(step.hook_action, noted | own).as_line(),
        unfinished_at_end=UnfinishedStep(step.hook_action, noted - own).as_line(),
    )
    return replace(step, parts=_parts(run, step, variables))


def _parts(run: RunState, step: MemberStep, variables: Variables) -> tuple[str, ...]:
    planned = step.planned
    lock = run.own.lock
    waits = _waits(variables)
    tries_scratch_node = _tries_scratch_node(planned, variables)
    leaves_balancer = _leaves_balancer(step)
    starts_keeper = _starts_keeper(run, planned, variables)
    gets_first_traffic = bool(step.graceful) and starts_keeper and not planned.awaits_partner
    checks_quorum = _checks_quorum(run, planned, variables)
    is_due = {
        "wait": waits,
        "renew_lock": lock and (waits or tries_scratch_node or _is_old(lock, variables)),
        "scratch_node": tries_scratch_node,
        "leave_balancer": leaves_balancer,
        "before_hook": step.before_hook,
        "balancer_delay": leaves_balancer and step.before_hook,
        "change": step.hook_action != "reboot",
        "reboot": step.hook_action == "reboot",
        "count_probes": variables.get("aether_check_path"),
        "start_keeper": starts_keeper,
        "after_hook": step.after_hook,
        "enter_balancer": step.graceful,
        "wait_for_traffic": _regains_traffic(step) or gets_first_traffic,
        "end_pause": run.own.state.restart_since,
        "quorum_after": checks_quorum and planned.running_after,
    }
    # A plain step begins with the check of aether_node, and leaves nothing to finish.
    if not PLAIN_PARTS.issuperset(_in_order(is_due)):
        is_noted = leaves_balancer or variables.get("ansible_check_mode")
        is_due["quorum_before"] = checks_quorum and planned.before.running
        is_due["note_start"] = step.unfinished_at_start and not is_noted
    return _in_order(is_due)


def _in_order(is_due: Mapping[str, object]) -> tuple[str, ...]:
    return tuple(sorted((part for part in is_due if is_due[part]), key=PARTS.index))


def _leaves_balancer(step: MemberStep) -> bool:
    """Tell whether the member has traffic to give up. A joiner may run, but has no seat."""
    planned = step.planned
    is_serving = planned.node in planned.before.running and planned.action != "join"
    return step.graceful is not None and is_serving


def _regains_traffic(step: MemberStep) -> bool:
    return _leaves_balancer(step) and step.planned.action != "stop"


def build_step_of_old_host(run: RunState, variables: Variables) -> MemberStep:
    """Build the stop of the member that is replaced, which comes before the steps of the plan."""
    plan = RunState(run.hostvars, run.own.planned_on).plan
    stop = its_stop(str(variables["aether_replace"]), plan.before.baseline)
    return replace(build_step(run, replace(stop, host=run.host), variables), stays_member=False)


def build_rest_of_step(run: RunState, variables: Variables) -> MemberStep | None:
    """Build what an earlier run has left of the host's step. None if this run does none of it."""
    note = UnfinishedStep.from_line(run.own.state.unfinished_step)
    node = str(variables.get("aether_node_id") or run.host)
    is_member = node in run.plan.before.baseline
    has_left = note.action == "stop" and not run.own.state.active
    if not (is_member or has_left) or _first_step_goes_first(run):
        return None
    # The play site repairs keepers later, and without them no health check succeeds.
    may_wait = is_member and run.plan.change != "start" and _gets_traffic(run)
    graceful = graceful_of(variables) if BALANCER in note.parts and may_wait else None
    after_hook = _hook(run, "aether_after_member", variables) if AFTER_HOOK in note.parts else ""
    own_parts = _parts_to_note(after_hook, graceful is not None)
    if not own_parts:
        return None
    is_due = {"after_hook": after_hook, "enter_balancer": graceful, "wait_for_traffic": graceful}
    return MemberStep(
        Step(node, action=""),
        parts=_in_order(is_due),
        graceful=graceful,
        after_hook=after_hook,
        # A member that was to leave, and still runs, needs its traffic back.
        hook_action="start" if is_member and note.action == "stop" else note.action,
        unfinished_at_start=note.as_line(),
        unfinished_at_end=replace(note, parts=note.parts - own_parts).as_line(),
    )


def _first_step_goes_first(run: RunState) -> bool:
    """Tell whether it is the host's own step, or the plan is a repair that must not wait."""
    steps = run.plan.steps
    if not steps:
        return False
    is_repair = not any(needs_window(step, run.plan.change) for step in steps)
    return is_repair or steps[0].host == run.host


def _parts_to_note(after_hook: str, waits_for_balancer: bool) -> frozenset[str]:
    """List what a run that resumes would have to do for the step."""
    is_due = {AFTER_HOOK: bool(after_hook), BALANCER: waits_for_balancer}
    return frozenset(part for part in is_due if is_due[part])


def _checks_quorum(run: RunState, planned: Step, variables: Variables) -> bool:
    """Tell whether the step has a majority before and after it. A repair or a start may lack it."""
    if variables.get("ansible_check_mode") or not planned.count:
        return False
    # A joiner may get its seat only together with a later node.
    return run.plan.change != "start" and planned.action not in ("form", "join")


def _starts_keeper(run: RunState, planned: Step, variables: Variables) -> bool:
    """Tell whether a host joins that has had no member. Load balancers ask its keeper."""
    if variables.get("ansible_check_mode") or not value_of("aether_keeper", variables):
        return False
    is_successor = run.plan.change == "replace" and has_graceful_steps(run, variables)
    is_joining = planned.action == "join" and not (planned.all_stopped or planned.only_resizes)
    return is_joining and (planned.new or is_successor)


def _waits(variables: Variables) -> bool:
    if variables.get("ansible_check_mode"):
        return False
    return bool(variables.get("aether_pause") or variables.get("aether_window"))


def _is_old(lock: HeldLock, variables: Variables) -> bool:
    return time.time() - lock.at > float(value_of("aether_lock_seconds", variables)) / 2


def _tries_scratch_node(planned: Step, variables: Variables) -> bool:
    """Try new files before the member stops, where its return takes a while."""
    return planned.start.has_new_files and bool(value_of("aether_scratch_node", variables))


def has_graceful_steps(run: RunState, variables: Variables) -> bool:
    """Tell whether members leave the load balancer. Without a slice, there is no traffic."""
    return bool(value_of("aether_graceful", variables) and run.plan.before.ran)


def _may_be_graceful(run: RunState, planned: Step) -> bool:
    is_idle = planned.action == "form" or planned.only_resizes or run.plan.anew
    has_slices = bool(run.plan.before.ran) or not run.is_planned
    return has_slices and _gets_traffic(run) and not is_idle


def graceful_of(variables: Variables) -> Graceful | None:
    if variables.get("ansible_check_mode") or not value_of("aether_graceful", variables):
        return None
    has_keeper = value_of("aether_keeper", variables)
    return Graceful(
        mark=f"{value_of('aether_install_dir', variables)}/{MARK}",
        keeper_port=value_of("aether_keeper_port", variables) if has_keeper else 0,
        delay=value_of("aether_balancer_delay", variables),
        checks=value_of("aether_balancer_checks", variables),
    )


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
