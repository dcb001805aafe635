# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keywords and options with which a role cannot keep its promises. It refuses before the lock."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from ansible import context

from ...module_utils.basics.names import LOOPBACK
from ..ansible_compat.connections import LOCAL
from ..ansible_compat.keywords import play_keywords
from ..inventory.cluster import Inventory, members_of
from .play_hosts import batches_of, is_order_unknown

CHANGING_ROLES = ("aether_plan", "aether_roll")
# One host judges what all hosts of the batch have found in the task before.
LOCKSTEP_ROLES = ("aether_lock", "aether_plan")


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
