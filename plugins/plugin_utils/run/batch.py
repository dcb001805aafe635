# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the roles aether_plan and aether_roll do in one batch of a user's play."""

from __future__ import annotations

import hashlib
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace

from ...module_utils.cluster.members.host import read_hosts
from ...module_utils.operations.members.plan.hosts import change_for, differing
from ..ansible_compat.keywords import play_keywords
from ..hosts.facts import for_plan
from ..inventory.cluster import Inventory, members_of
from ..inventory.role_scope import node_settings
from ..inventory.variables import HostVariables, value_of
from ..run_state import HostResults, RunState
from .play_hosts import hosts_of_role
from .run_end import requirement

APPLY = "apply"


@dataclass(frozen=True)
class Demand:
    """Of the ``members`` to ask, those in ``healthy`` must be so. Without any, nothing is asked."""

    members: Sequence[str] = ()
    healthy: Sequence[str] = ()

    def without(self, node: str) -> Demand:
        return Demand(self.members, [other for other in self.healthy if other != node])


def demand_after(run: RunState, later_hosts: Collection[str]) -> Demand:
    """Demand those that were healthy in the plan or have had their step, unless they leave.

    A majority is not enough: the user's own tasks come next, and may restart a node unchecked.
    """
    plan = run.plan
    done = []
    for step in plan.steps:
        if step.host in later_hosts or run.of(step.host).steps_left:
            break
        done.append(step)
    pending = plan.steps[len(done) :]
    healthy = set(run.own.healthy_in_plan)
    lacks_majority = not healthy or any(step.action == "form" for step in plan.steps)
    if lacks_majority and pending:
        return Demand()
    stopped = {step.node for step in done if step.action == "stop"}
    started = {step.node for step in done if step.action != "stop"}
    if done and done[-1].awaits_partner:  # it has no seat yet
        started.remove(done[-1].node)
    joining = {step.node for step in pending if step.new}
    baseline = plan.before.baseline
    members = {*plan.members, *baseline} - joining - stopped.difference(plan.members)
    expected = set(baseline) if lacks_majority else healthy
    demanded = ((expected - stopped) | started).intersection(plan.members)
    return Demand(sorted(members), sorted(demanded))


@dataclass(frozen=True)
class Wanted:
    """What the planner is asked for."""

    change: str  # for apply, the inspection of the hosts decides
    order: Sequence[str]  # the ids of the hosts that are left, if the plan has to follow them
    differing: Sequence[str] = ()


@dataclass(frozen=True)
class Planned:
    """What the plan means for the hosts."""

    group: str
    hosts: Sequence[str]  # those with a step first
    idle_member: str  # the host's node, if it is in sync and has no step
    has_step: bool


@dataclass(frozen=True)
class End:
    """What follows the host's step."""

    demand: Demand
    checks_members: bool  # after the last step, aether_verify does that, and may repair one
    is_last: bool  # this host ends the run, and unlocks
    left_down: Sequence[str]  # the run ends before these members start: `when` may skip them
    verifies: bool  # whether aether_verify ends the run


@dataclass(frozen=True)
class Batch:
    """Tasks read it as ``aether__batch``, and build it again when they know more."""

    requested: str  # aether_change
    is_serial: bool  # one host plans for all, in the play that changes them
    play: str
    hosts: Sequence[str]  # those that the plan is for, in the order of the play
    lost: Sequence[str]  # they have failed, or are unreachable
    others: Sequence[str]  # the hosts that are not in this batch
    hosts_left: Sequence[str]  # from this batch on
    needs_plan: bool
    needs_preparation: bool
    settings: Mapping[str, str]  # a checksum of each, to compare two plays
    before: Demand  # what the previous host has left
    wanted: Wanted
    planned: Planned
    end: End
    needs_nothing: bool = False  # an earlier host has planned, and this one is still in order


def build_batch(inventory: Inventory, rolls: bool) -> Batch:
    """``rolls``: whether role aether_roll asks, directly or through aether_plan."""
    variables = inventory.here
    run = RunState(inventory.hostvars, variables.host)
    due = run.own.due
    is_certain = hosts_of_role(inventory)
    of_role = list(is_certain)
    batch = variables["ansible_play_batch"]
    active = variables["ansible_play_hosts"]
    is_serial = due.is_serial if due and rolls else rolls or len(batch) < len(active)
    position = of_role.index(variables.host) if rolls or is_serial else 0
    passed = of_role[:position]
    hosts_left = of_role[position:]
    # Like --limit, a new plan leaves out the hosts whose batches are over.
    hosts = [host for host in passed if due and host in run.plan.everyone] + hosts_left
    rescued = [host for host in passed if run.of(host).is_rolling]
    ids = {member["host"]: member["id"] for member in members_of(inventory.nodes)}
    node = ids.get(variables.host, "")
    requested = variables.get("aether_change") or APPLY
    order = [ids[host] for host in hosts_left if host in ids] if is_serial else []
    return Batch(
        requested=requested,
        is_serial=is_serial,
        play=play_keywords().id,
        hosts=hosts,
        lost=[host for host in of_role if host not in active or host in rescued],
        others=[host for host in hosts if host in active and host not in batch],
        hosts_left=hosts_left,
        needs_plan=not (due and is_serial),
        needs_preparation=not (due and due.is_prepared),
        settings={} if is_serial else checksums(inventory.variables_of(variables.host)),
        before=_last_demand(passed, run).without(node),  # a new plan starts the own node
        wanted=Wanted(requested, order),
        planned=_planned(run, inventory.group, node),
        end=_end(run, hosts_left[1:], is_certain, is_serial),
    )


def _planned(run: RunState, group: str, node: str) -> Planned:
    with_steps = [step.host for step in run.plan.steps]
    stays = node in run.plan.before.baseline and node in run.plan.members
    return Planned(
        group=f"{group}_planned",
        hosts=list(dict.fromkeys([*with_steps, *run.plan.everyone])),
        idle_member=node if stays and run.host not in with_steps else "",
        has_step=run.host in with_steps,
    )


def _end(run: RunState, later: list[str], is_certain: dict[str, bool], is_serial: bool) -> End:
    is_last = not later or (not is_certain[later[0]] and _may_end_before(later, run, is_serial))
    starts = [step.node for step in run.plan.steps if step.host in later and step.action == "join"]
    left_down = starts if is_last else []
    # Slices may need those members, and a failure now would keep the play from starting them.
    verifies = is_last and not left_down and not run.plan.stays_stopped
    has_step = any(step.host == run.host for step in run.plan.steps)
    is_verified = verifies and has_step and requirement(run) == "complete"
    demand = demand_after(run, later)
    checks_members = bool(demand.healthy) and not is_verified
    return End(demand, checks_members, is_last, left_down, verifies)


def _may_end_before(later: Sequence[str], run: RunState, is_serial: bool) -> bool:
    """Tell whether the steps of these hosts can wait. A host that comes plans anew."""
    steps = [step for step in run.plan.steps if step.host in later]
    if not steps:
        return True
    keeps_members = run.plan.change in ("start", "restart", "upgrade")
    can_wait = {"restart"} if run.plan.change != "start" else set()
    if run.own.healthy_in_plan:  # the majority runs without the members that are down
        can_wait.add("join")
    return is_serial and keeps_members and all(step.action in can_wait for step in steps)


def _last_demand(passed: Sequence[str], run: RunState) -> Demand:
    for host in reversed(passed):
        batch = run.of(host).finished_batch
        if batch.get("play") == play_keywords().id:
            return Demand(**batch["end"]["demand"])
    return Demand()


def compared(batch: Batch, inventory: Inventory) -> Batch:
    """Add what the inspected hosts need. The user's tasks may have changed one since the plan."""
    if batch.requested != APPLY:
        return batch
    variables = inventory.here
    hosts = read_hosts(for_plan(inventory, check=True))
    own = next(host for host in hosts if host.host == variables.host)
    step = RunState(inventory.hostvars, own.host).plan.step_of(own.host)
    drifted = differing(hosts)
    was_running = step.action == "restart" if step else bool(batch.planned.idle_member)
    has_stopped = was_running and not own.state.active
    has_drifted = bool(batch.planned.idle_member) and own.id in drifted
    is_stale = (has_stopped or has_drifted) and not variables.get("ansible_check_mode")
    change = change_for(hosts, removes=bool(variables.get("aether_remove")))
    wanted = replace(batch.wanted, change=change, differing=drifted)
    return replace(batch, wanted=wanted, needs_plan=batch.needs_plan or is_stale)


def decided_early(batch: Batch, inventory: Inventory) -> Batch:
    """Find out whether the host needs nothing, if role aether_install has just inspected it."""
    results = HostResults(inventory.here.data)
    if batch.needs_plan or not (batch.planned.idle_member and results.is_just_inspected):
        return batch
    has_work = results.state.unfinished_step or compared(batch, inventory).needs_plan
    is_filtered = results.state.firewall.get("is_in_order")
    lacks_filter = value_of("aether_firewall", inventory.here) and not is_filtered
    return replace(batch, needs_nothing=not (has_work or lacks_filter))


def checksums(variables: HostVariables) -> dict[str, str]:
    """They are short, so that none identifies a secret."""
    return {
        name: hashlib.sha256(str(value_of(name, variables)).encode()).hexdigest()[:6]
        for name in sorted(node_settings())
        if not variables.wrong(name)
    }
