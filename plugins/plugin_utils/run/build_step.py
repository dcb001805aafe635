# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Builds a member's complete step from the plan, the hosts' facts and the inventory."""

from __future__ import annotations

import time

from ...module_utils.cluster.member_step import MemberStep
from ...module_utils.cluster.plan import Step
from ...module_utils.generations.nodes import api_of
from ..run_state import RunState

# Where nodes look for slices: in a new cluster, and in one that an earlier release formed.
NEW_ORDER = ("local", "builtin")
FORMER_ORDER = ("builtin", "local")
# Seconds for which the plan's check counts. As much may pass between a step's check and its stop.
JARS_CHECKED_FOR = 60.0


def build_step(run: RunState, planned: Step) -> MemberStep:
    plan = run.plan
    lock = run.own.lock
    adoption = run.own.adopted_nodes.get(run.host, {}) if plan.change == "adopt" else {}
    return MemberStep(
        **vars(planned),
        api=api_of(plan.generation, plan.api),
        group=run.own.state.default_group,
        repositories=tuple(adoption.get("repositories", _repositories(run))),
        adoption=adoption,
        lock=lock.on(run.host) if lock else {},
        has_jars=planned.drain and _has_just_found_jars(run),
    )


def _repositories(run: RunState) -> tuple[str, ...]:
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
