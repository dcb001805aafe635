# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Members as the plan of a full restart sees them."""

from __future__ import annotations

from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.plan import Want
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.order.changes import (  # noqa: E501
    plan_changes,
)

from support.clusters.builders import cluster, member

THREE, FIVE = ["n1", "n2", "n3"], ["n1", "n2", "n3", "n4", "n5"]


def healthy(everyone, ids=None, **differs):
    return cluster(*[member(i, everyone, **differs) for i in ids or everyone])


def plan_restart(seen, remove=(), gone=(), **more):
    want = Want("full_restart", remove=tuple(remove), gone=tuple(gone), **more)
    return plan_changes(seen, want)


def codes(plan):
    return [r.code for r in plan.refusals]


def started(plan):
    return [step.node for step in plan.steps]
