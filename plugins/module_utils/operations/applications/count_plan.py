# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compares the wanted counts with the cluster, or with a blueprint. Nothing here writes."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace

from ...basics.errors import Data, Options
from ...basics.option_names import named
from ...cluster.applications.blueprints import Blueprint, Slice, with_counts, with_scaled_counts
from ...cluster.applications.count_rule import (
    CountRule,
    RuledCounts,
    called_slice,
    counts_for,
    lowering_warnings,
    read_rule,
    scaled_counts,
    with_holds,
)
from ...cluster.applications.slice_plan import Policy
from ...cluster.look import Look
from ...cluster.report import short
from ...saving.blueprint_files import as_written
from ..session import Session
from ..via_leader import ask, bad_input, refused
from .released import read_documents

RULE_SPEC: Data = {"slice_instances": {"type": "raw"}}


@dataclass(frozen=True)
class CountPlan:
    """What the rule and the blueprints ask of the slices that run."""

    ruled: RuledCounts = field(default_factory=RuledCounts)
    running: Mapping[str, int] = field(default_factory=dict)
    own: Mapping[str, int] = field(default_factory=dict)  # of other slices, in a removal

    @property
    def counts(self) -> dict[str, int]:
        return {**self.own, **self.ruled.counts}

    def to_raise(self, room: int) -> dict[str, int]:
        """Return the higher counts, as far as ``room`` members can run them."""
        possible = {artifact: min(count, room) for artifact, count in self.counts.items()}
        return {a: count for a, count in possible.items() if count > self.running[a]}

    def to_lower(self, above: int = 0) -> dict[str, int]:
        """Return the lower counts, of the slices that have more instances than ``above``."""
        counts = self.counts
        return {a: count for a, count in counts.items() if self.running[a] > max(count, above)}


def rule_of(params: Options) -> CountRule:
    """Read the option. Raises AetherError (``bad_input``)."""
    value = params.get("slice_instances")
    try:
        return read_rule(value)
    except ValueError as error:
        raise bad_input([f"{named('slice_instances')} is {value!r}. {error}."]) from error


def count_members(look: Look) -> int:
    """Count the members, also those that are down. The inventory may have further hosts."""
    listed = {member for view in look.reliable for member in view.core_nodes}
    return len(listed or look.ids)


def plan_counts(
    session: Session, rule: CountRule, members: int, shrinks: bool = False
) -> CountPlan:
    """Compare the counts for so many members with the last look. ``shrinks``: in a removal."""
    look = session.last
    running = look.layout.targets
    if not (look.reliable and (rule or (running and shrinks))):
        return CountPlan()
    declared = _declared_slices(session)
    ruled = counts_for(rule, _deployed(look, declared), members, running)
    others = {a: entry for a, entry in declared.items() if a not in ruled.counts}
    return CountPlan(ruled, running, _fitted_counts(others, running, members) if shrinks else {})


def with_ruled_counts(
    session: Session,
    rule: CountRule,
    blueprint: Blueprint,
    policy: Policy,
    keeps_scaled: bool = False,
) -> tuple[Blueprint, Policy, list[str]]:
    """Give a blueprint the rule's counts, and hold these against the autoscaler.

    ``keeps_scaled``: a slice that was scaled up keeps its count, unless the rule gives it one.
    Returns it with the policy for it, and remarks. Raises AetherError: ``refused``, ``bad_input``.
    """
    look = session.last
    running = session.last.layout.targets
    ruled = counts_for(rule, blueprint.slices, count_members(look), running)
    if ruled.refusals:
        raise refused(ruled.refusals)
    room = len(look.layout.on_duty)
    if all(entry.instances <= room for entry in blueprint.slices):
        # With 100%, one member that is down would refuse every deployment.
        policy = replace(policy, allowed=policy.allowed | {"unplaceable"})
    unruled = [entry for entry in blueprint.slices if entry.artifact not in ruled.counts]
    kept = {}
    if keeps_scaled and running:
        kept = scaled_counts(running, _declared_slices(session).values(), unruled)
    remarks = [
        *ruled.notes,
        *(f"Warning: {sentence}" for sentence in ruled.warnings),
        *(f"{short(a)} was scaled, and keeps {count} instances." for a, count in kept.items()),
        *lowering_warnings(running, with_scaled_counts(blueprint, kept).slices, ruled.counts),
    ]
    held = with_holds(_rewritten(blueprint, ruled.counts), ruled.counts)
    return with_scaled_counts(held, kept), policy, remarks


def _rewritten(blueprint: Blueprint, counts: Mapping[str, int]) -> Blueprint:
    """Write the counts into the text. One that has them all stays as it is."""
    has_them = counts.items() <= blueprint.counts.items()
    return blueprint if has_them else with_counts(blueprint, counts)


def _deployed(look: Look, declared: Mapping[str, Slice]) -> list[Slice]:
    """List the slices that can be scaled, with the numbers of their blueprints."""
    return [
        replace(declared[artifact], minimum=look.layout.minimums.get(artifact, 0))
        for artifact in sorted(declared)
        if look.layout.targets.get(artifact)
    ]


def _declared_slices(session: Session) -> dict[str, Slice]:
    """Return the slices of all blueprints. Without a kept file, a slice has the minimum 0."""
    documents = read_documents(session)
    overrides = ask(session, session.dialect.overrides)
    # Called slices come first, because another blueprint may list them with more instances.
    slices = [called_slice(called) for document in documents for called in document.dependencies]
    for document in documents:
        in_file = as_written(overrides, document.id)
        for artifact, count in document.slices.items():
            entry = in_file.get(artifact, Slice(artifact, count, 0))
            slices.append(replace(entry, written_instances=min(count, entry.own_instances)))
    return {entry.artifact: entry for entry in slices}


def _fitted_counts(
    slices: Mapping[str, Slice], running: Mapping[str, int], members: int
) -> dict[str, int]:
    """Lower the counts that were raised beyond so many members, but not below their blueprints."""
    return {
        artifact: members
        for artifact, entry in slices.items()
        if entry.own_instances <= members < running.get(artifact, 0)
    }
