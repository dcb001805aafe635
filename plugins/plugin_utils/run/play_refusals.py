# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Why a role cannot keep its promises in a user's play. An empty message is no refusal."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

from ansible import context

from ...module_utils.basics.errors import with_code
from ...module_utils.basics.names import LOOPBACK
from ...module_utils.cluster.members.member_step import AFTER_HOOK, UnfinishedStep
from ..ansible_compat.connections import LOCAL
from ..ansible_compat.keywords import play_keywords
from ..inventory.cluster import Inventory, members_of
from ..run_state import RunState
from .batch import APPLY, Batch
from .play_hosts import batches_of, is_order_unknown

PLAYBOOKS = {
    "start": "site",
    "add": "add_node",
    "remove": "remove_node",
    "replace": "replace_node",
    "restart": "rolling_restart",
}
NEVER_ROLLED = ("replace", "full_restart")
TWO_PLAYS = """
- hosts: {group}
  become: true
  roles:
    - role: pragmatica.aether.aether_plan
      aether_change: apply

- hosts: {planned_group}
  become: true
  serial: 1
  roles:
    - pragmatica.aether.aether_roll
"""
CHANGING_ROLES = ("aether_plan", "aether_roll")
# One host judges what all hosts of the batch have found in the task before.
LOCKSTEP_ROLES = ("aether_lock", "aether_plan")


def wrong_start(inventory: Inventory) -> str:
    """Check that role aether_roll has begun with its first task."""
    if RunState(inventory.hostvars, inventory.here.host).own.is_rolling:
        return ""
    return with_code("Run this without --start-at-task.", "no_tasks")


def wrong_play(batch: Batch, inventory: Inventory) -> str:
    """Check the hosts of a play that changes members, before each of them."""
    for hosts in (*batches_of(inventory), inventory.here["ansible_play_batch"]):
        if len(hosts) > 1 and not set(hosts).isdisjoint(batch.hosts):
            message = f"This play would change {', '.join(hosts)} at once. Set serial: 1 in it."
            return with_code(f"{message} Their nodes were not changed.", "not_serial")
    if batch.lost:
        return _lost(batch.lost)
    if batch.is_serial and batch.requested in NEVER_ROLLED:
        return _needs_playbook(batch.requested, "needs all hosts in one play", inventory)
    return wrong_hosts(batch, inventory)


def wrong_hosts(batch: Batch, inventory: Inventory) -> str:
    """Check that the role runs only on hosts of the cluster."""
    strangers = [host for host in batch.hosts if host not in inventory.hosts]
    if not strangers:
        return ""
    message = (
        f"{', '.join(strangers)} is in this play, and not in the group {inventory.group}."
        " Correct the hosts of the play, or set aether_group."
    )
    return with_code(message, "bad_inventory")


def wrong_plan(batch: Batch, inventory: Inventory) -> str:
    """Check a new plan. With another change than apply, plays with aether_roll may follow."""
    run = RunState(inventory.hostvars, inventory.here.host)
    if run.plan.messages.refusals or not (batch.is_serial or batch.requested == APPLY):
        return ""
    lost = [host for host in batch.hosts if host not in run.plan.everyone]
    if lost and (batch.is_serial or run.plan.change != "remove"):
        return _lost(lost)
    refusal = _cannot_roll(run, inventory)
    if refusal or not batch.is_serial:
        return refusal
    # The members that leave, or that a hook must bring back, have work before the first step.
    needs_all = run.plan.change == "remove" or _has_late_hook(batch.hosts, run)
    if run.plan.steps and needs_all:
        return _needs_two_plays(batch, run, inventory)
    return _wrong_order(batch, run, inventory)


def wrong_step(batch: Batch, inventory: Inventory) -> str:
    """Check that the plan's next step is that of this host, with the settings of the plan."""
    run = RunState(inventory.hostvars, inventory.here.host)
    planned = run.own.due.settings if run.own.due else {}
    names = [name for name in planned if planned[name] != batch.settings.get(name)]
    if names:
        message = (
            f"{run.host} was not changed. {', '.join(names)} differs between this play and that of"
            " aether_plan. Set it for both, for example in group_vars."
        )
        return with_code(message, "bad_inventory")
    if run.steps_left:
        return ""
    return _cannot_roll(run, inventory) or _wrong_order(batch, run, inventory)


def _lost(hosts: Sequence[str]) -> str:
    message = (
        f"{', '.join(hosts)} failed or is unreachable, so no further node is changed. Fix the host,"
        " and run the same command again."
    )
    return with_code(message, "lost_host")


def _cannot_roll(run: RunState, inventory: Inventory) -> str:
    plan = run.plan
    if plan.anew:
        return _needs_playbook(plan.change, "restarts all nodes at once", inventory)
    if any(step.play > 1 for step in plan.steps):
        return _needs_playbook(plan.change, "needs several steps on one host", inventory)
    return ""


def _needs_playbook(change: str, reason: str, inventory: Inventory) -> str:
    playbook = f"pragmatica.aether.{PLAYBOOKS.get(change, change)}"
    message = (
        f"No node was changed. This change {reason}, which a role cannot do. Import the playbook"
        f" {playbook} with the same variables, or run: {inventory.command()} {playbook}"
    )
    return with_code(message, "needs_playbook")


def _has_late_hook(hosts: Sequence[str], run: RunState) -> bool:
    """Tell whether a member would stop while a later one still waits for its after-hook."""
    first = next((step for step in run.plan.steps if step.action in ("restart", "stop")), None)
    later = hosts[hosts.index(first.host) + 1 :] if first and first.host in hosts else ()
    notes = (UnfinishedStep.from_line(run.of(host).state.unfinished_step) for host in later)
    return any(AFTER_HOOK in note.parts for note in notes)


def _wrong_order(batch: Batch, run: RunState, inventory: Inventory) -> str:
    if inventory.variable("ansible_check_mode") and is_order_unknown(inventory):
        return ""  # the role has warned that a real run is refused
    is_new = run.own.due is None
    planned = [step.host for step in run.plan.steps if is_new or run.of(step.host).due]
    if planned == [host for host in batch.hosts_left if host in planned]:
        return ""
    hosts = inventory.play_hosts()
    skipped = [host for host in planned if host in hosts and host not in batch.hosts_left]
    if not skipped:
        return _needs_two_plays(batch, run, inventory)
    message = (
        f"The plan has a step for {', '.join(skipped)}, but this play does not run aether_roll"
        " there, so no further node is changed. Let the role run on each host of the plan."
    )
    return with_code(message, "unsafe_order")


def _needs_two_plays(batch: Batch, run: RunState, inventory: Inventory) -> str:
    order = ", ".join(step.host for step in run.plan.steps)
    message = (
        f"No node was changed. This change must be planned in a play of its own, and is safe in the"
        f" order {order}. Use these two plays. Carry over the variables of your play to both, and"
        " its other roles to the second: a restart removes each setting that they lack."
    )
    plays = TWO_PLAYS.format(group=inventory.group, planned_group=batch.planned.group)
    return f"{with_code(message, 'unsafe_order')}\n{plays}"


def wrong_keywords(role: str, task: Any, inventory: Inventory) -> Iterator[str]:
    """Say what is wrong with the keywords that ``task``, the role's first one, has inherited."""
    yield from _wrong_strategy(role, inventory)
    is_shared = len(inventory.here["ansible_play_batch"]) > 1
    if role in ("aether_lock", "aether_plan") and task.run_once and is_shared:
        yield f"{role} must run on each host. Remove run_once."
    if role in CHANGING_ROLES:
        if bool(task.check_mode) != bool(inventory.variable("ansible_check_mode")):
            yield f"{role} does not work with check_mode. Remove it, and use --check for a dry run."
        if not task.check_mode:
            yield from _unsafe_keywords(role, task, inventory)


def dry_run_warnings(role: str, task: Any, inventory: Inventory) -> list[str]:
    """A dry run stops no member, so it only names the keywords that a real run is refused for."""
    if role not in CHANGING_ROLES or not task.check_mode:
        return []
    sentences = _unsafe_keywords(role, task, inventory)
    return [f"Without --check, this run is refused. {sentence}" for sentence in sentences]


def _unsafe_keywords(role: str, task: Any, inventory: Inventory) -> Iterator[str]:
    yield from _wrong_place(role, task, inventory)
    yield from _wrong_course(role, inventory)


def _wrong_strategy(role: str, inventory: Inventory) -> Iterator[str]:
    strategy = play_keywords().strategy
    if play_keywords().is_in_lockstep:
        return
    batches = list(batches_of(inventory))
    needs_lockstep = role in LOCKSTEP_ROLES and any(len(batch) > 1 for batch in batches)
    # These strategies abort at the modules add_host and pause.
    publishes_group = role == "aether_plan" and len(batches) == 1
    advice = f"does not work with strategy: {strategy}. Set strategy: linear in this play."
    if needs_lockstep or publishes_group:
        yield f"{role} {advice}"
    if role in CHANGING_ROLES and inventory.variable("aether_pause") not in (None, "0"):
        yield f"aether_pause {advice}"


def _wrong_place(role: str, task: Any, inventory: Inventory) -> Iterator[str]:
    host = inventory.here.host
    if task.delegate_to and task.delegate_to != host:
        yield f"{role} must run on the member's own host. Remove delegate_to."
    if task.connection in LOCAL and "ansible_connection" not in inventory.variables_of(host):
        members = members_of(inventory.nodes)
        addresses = {each["address"] for each in members if each["host"] in inventory.play_hosts()}
        if len(addresses) > 1 and not any(map(LOOPBACK.fullmatch, addresses)):
            yield f"{role} would take the controller for each host. Remove connection: local."


def _wrong_course(role: str, inventory: Inventory) -> Iterator[str]:
    if context.CLIARGS.get("step"):
        yield (
            "With --step, an answer can leave out the cluster's lock or a quorum check. To confirm"
            " each member, use -e aether_pause=key."
        )
    if is_order_unknown(inventory):
        yield f"{role} must know the order of the hosts in advance. Remove order: shuffle."
