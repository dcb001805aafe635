# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the roles aether_plan and aether_roll do in one batch of a user's play."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from ...module_utils.cluster.host import read_hosts
from ...module_utils.operations.members.applying import change_for, differing
from ..hosts.facts import for_plan
from ..inventory.cluster import Inventory, members_of
from ..inventory.role_scope import node_settings
from ..inventory.variables import HostVariables, value_of
from ..run_state import RunState

APPLY = "apply"


@dataclass(frozen=True)
class Batch:
    """Tasks read it as ``aether__batch``, and build it again when they know more."""

    requested: str  # aether_change
    is_serial: bool  # one host plans for all, in the play that changes them
    others: Sequence[str]  # the hosts of the play that are not in this batch
    hosts_left: Sequence[str]  # from this batch on
    order: Sequence[str]  # their ids, if the plan has to follow them
    is_last: bool
    needs_plan: bool
    needs_preparation: bool
    settings: Mapping[str, str]  # a checksum of each, to compare two plays

    # Once the hosts are inspected
    change: str
    differing: Sequence[str]

    # Once the change is planned
    planned_group: str
    planned_hosts: Sequence[str]  # those with a step first
    idle_member: str  # the host's node, if it is in sync and has no step
    awaits_repair: bool  # the majority may return only with a later host


def build_batch(inventory: Inventory, rolls: bool) -> Batch:
    """``rolls``: whether role aether_roll asks, directly or through aether_plan."""
    variables = inventory.here
    run = RunState(inventory.hostvars, variables.host)
    due = run.own.due
    hosts = inventory.play_hosts()
    batch = variables["ansible_play_batch"]
    hosts_left = hosts[hosts.index(batch[0]) :]
    others = [host for host in variables["ansible_play_hosts"] if host not in batch]
    is_serial = due.is_serial if due and rolls else rolls or bool(others)
    ids = {member["host"]: member["id"] for member in members_of(inventory.nodes)}
    node = ids.get(variables.host, "")
    requested = variables.get("aether_change") or APPLY
    with_steps = [step.host for step in run.plan.steps]
    stays = node in run.plan.baseline and node in run.plan.members
    return Batch(
        requested=requested,
        is_serial=is_serial,
        others=others,
        hosts_left=hosts_left,
        order=[ids[host] for host in hosts_left if host in ids] if is_serial else [],
        is_last=variables.host == hosts[-1],
        needs_plan=not (due and is_serial),
        needs_preparation=not (due and due.is_prepared),
        settings={} if is_serial else checksums(inventory.variables_of(variables.host)),
        change=requested,
        differing=[],
        planned_group=f"{inventory.group}_planned",
        planned_hosts=list(dict.fromkeys([*with_steps, *run.plan.everyone])),
        idle_member=node if stays and variables.host not in with_steps else "",
        awaits_repair=run.plan.change == "start" and any(host in hosts_left for host in with_steps),
    )


def compared(batch: Batch, inventory: Inventory) -> Batch:
    """Add what the inspected hosts need. The user's tasks may have changed one since the plan."""
    if batch.requested != APPLY:
        return batch
    variables = inventory.here
    hosts = read_hosts(for_plan(inventory, check=True))
    own = next(host for host in hosts if host.host == variables.host)
    step = RunState(inventory.hostvars, own.host).plan.step_of(own.host)
    drifted = differing(hosts)
    was_running = step.action == "restart" if step else bool(batch.idle_member)
    has_stopped = was_running and not own.state.active
    has_drifted = bool(batch.idle_member) and own.id in drifted
    is_stale = (has_stopped or has_drifted) and not variables.get("ansible_check_mode")
    return replace(
        batch,
        change=change_for(hosts, removes=bool(variables.get("aether_remove"))),
        differing=drifted,
        needs_plan=batch.needs_plan or is_stale,
    )


def checksums(variables: HostVariables) -> dict[str, str]:
    """They are short, so that none identifies a secret."""
    return {
        name: hashlib.sha256(str(value_of(name, variables)).encode()).hexdigest()[:6]
        for name in sorted(node_settings())
        if not variables.wrong(name)
    }
