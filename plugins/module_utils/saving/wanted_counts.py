# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keeps temporary instance counts out of a saved state: those of a change, or of an outage."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace

from ..cluster.applications.blueprints import FEWEST_INSTANCES
from ..cluster.look import Look
from .state import State, declared_counts


def capped_slices(look: Look) -> frozenset[str]:
    """Name the slices that the autoscaler may have lowered because a member is away.

    It cuts each count that it touches down to the live members (docs/product.md 9).
    """
    live = len(look.layout.on_duty)
    if live >= look.witness.cluster_size:
        return frozenset()
    return frozenset(artifact for artifact, count in look.layout.targets.items() if count == live)


def with_wanted_counts(shown: State, look: Look) -> State:
    """Give capped slices the counts of their blueprints, as far as the cluster has seats."""
    if not shown.counts:
        return shown
    counts = dict(shown.counts)
    declared = declared_counts(shown)
    for artifact in capped_slices(look) & declared.keys() & counts.keys():
        wanted = min(declared[artifact], look.witness.cluster_size)
        counts[artifact] = max(counts[artifact], wanted)
    return with_lowest_counts(replace(shown, counts=counts))


def with_lowest_counts(state: State) -> State:
    """Raise the counts that no request may ask for, and that only the autoscaler sets."""
    if not state.counts:
        return state
    parts = (part for blueprint in state.blueprints for part in blueprint.slices)
    minimums = {part.artifact: part.own_minimum or 0 for part in parts}
    counts = {
        artifact: count and max(count, FEWEST_INSTANCES, minimums.get(artifact, 0))
        for artifact, count in state.counts.items()
    }
    return replace(state, counts=counts)


def with_saved_counts(
    shown: State, saved: State, capped: Collection[str], are_moving: bool
) -> State:
    """Give the slices their saved counts, where the shown ones are temporary.

    ``capped``: see ``capped_slices``. ``are_moving``: a playbook may change any count again.
    """
    if shown.counts is None or saved.counts is None:
        return shown
    temporary = {
        artifact
        for artifact in shown.counts.keys() & saved.counts.keys()
        if are_moving or (artifact in capped and shown.counts[artifact] <= saved.counts[artifact])
    }
    counts = {**shown.counts, **{artifact: saved.counts[artifact] for artifact in temporary}}
    return replace(shown, counts=counts)
