# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds what the blueprints' own counts ask of the slices that run. Nothing here writes.

Aether's autoscaler changes counts in both directions (docs/product-rc4.md 9). These rules hold for
each slice that aether_slice_instances leaves alone.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from ...cluster.applications.blueprints import Slice, default_minimum_of
from ...cluster.applications.failures import changed_by_autoscaler
from ...saving.blueprint_files import as_written
from ..routes import read_routing
from ..session import Session
from ..via_leader import ask
from .released import read_documents


def declared_slices(session: Session) -> dict[str, Slice]:
    """Return the slices of all blueprints. Without a kept file, a slice has the minimum 0."""
    documents = read_documents(session)
    overrides = ask(session, session.dialect.overrides)
    # Called slices come first, because another blueprint may list them with more instances.
    slices = [Slice(called, 1, 1) for document in documents for called in document.dependencies]
    for document in documents:
        in_file = as_written(overrides, document.id)
        for artifact, count in document.slices.items():
            entry = in_file.get(artifact, Slice(artifact, count, 0))
            # A count that people have scaled down is only in the cluster's blueprint.
            slices.append(replace(entry, written_instances=min(count, entry.own_instances)))
    return {entry.artifact: entry for entry in slices}


def fitted_counts(
    slices: Mapping[str, Slice], running: Mapping[str, int], members: int
) -> dict[str, int]:
    """Lower the counts that were raised beyond so many members, but not below their blueprints."""
    return {
        artifact: members
        for artifact, entry in slices.items()
        if entry.own_instances <= members < running.get(artifact, 0)
    }


def counts_to_hold(
    session: Session, slices: Mapping[str, Slice], running: Mapping[str, int]
) -> dict[str, int]:
    """Find the counts that the autoscaler may lower, or has lowered, without a minAvailable."""
    if not session.dialect.FLOOR.holds_counts:
        return {}
    minimums = session.last.layout.minimums
    own = {a: s.own_instances for a, s in slices.items() if s.default_minimum and running.get(a)}
    unheld = {a: running[a] for a in own if 0 < minimums.get(a, 0) < running[a]}
    lower = {artifact for artifact, count in own.items() if running[artifact] < count}
    fallen = lower & changed_by_autoscaler(session.events()) if lower else set()
    return {**unheld, **{artifact: own[artifact] for artifact in fallen}}


def doubtful_subscribers(session: Session) -> dict[str, int]:
    """Find the counts of subscribers whose lower minimum may be Aether's default, or the user's.

    Only the blueprint's file tells, and the cluster does not keep it.
    """
    layout = session.last.layout
    exposed = {a for a, count in layout.targets.items() if 0 < layout.minimums.get(a, 0) < count}
    if not (exposed and session.dialect.FLOOR.holds_counts):
        return {}
    doubtful = {
        artifact
        for artifact, entry in declared_slices(session).items()
        if artifact in exposed and not entry.minimum
        if layout.minimums[artifact] == default_minimum_of(entry.instances)
    }
    subscribers = read_routing(session).subscribers if doubtful else {}
    return {artifact: layout.targets[artifact] for artifact in doubtful.intersection(subscribers)}
