# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compares the wanted counts with the cluster, or with a blueprint. Nothing here writes."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace

from ...basics.errors import Data, Options
from ...basics.option_names import named
from ...cluster.applications.blueprints import (
    Blueprint,
    Slice,
    made_of,
    with_counts,
    with_scaled_counts,
)
from ...cluster.applications.count_holds import with_holds
from ...cluster.applications.count_rule import (
    VARIABLE,
    CountRule,
    RuledCounts,
    counts_for,
    lowering_warnings,
    read_rule,
    scaled_counts,
)
from ...cluster.applications.extra_instances import wanted_counts
from ...cluster.applications.slice_plan import Policy
from ...cluster.look import Look
from ...cluster.report import short
from ..session import Session
from ..via_leader import bad_input, refused
from .own_counts import counts_to_hold, declared_slices, doubtful_subscribers, fitted_counts

RULE_SPEC: Data = {"slice_instances": {"type": "raw"}}
NO_BLUEPRINTS = f"{VARIABLE} has no effect: the API of these members shows no blueprints."


@dataclass(frozen=True)
class CountPlan:
    """What the rule and the blueprints ask of the slices that run."""

    ruled: RuledCounts = field(default_factory=RuledCounts)
    running: Mapping[str, int] = field(default_factory=dict)  # without extra instances
    own: Mapping[str, int] = field(default_factory=dict)  # of other slices; see own_counts.py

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
    return len(listed.difference(look.retired) or look.ids)


def plan_counts(
    session: Session, rule: CountRule, members: int, shrinks: bool = False
) -> CountPlan:
    """Compare the counts for so many members with the last look. ``shrinks``: in a removal."""
    look = session.last
    floor = session.dialect.FLOOR
    has_own_counts = look.layout.targets and (shrinks or floor.holds_counts)
    if not (look.reliable and (rule or has_own_counts)):
        return CountPlan()
    if not session.dialect.CAN_APPLY:
        return CountPlan(RuledCounts(warnings=[NO_BLUEPRINTS] if rule else []))
    running = _running_counts(session)
    declared = declared_slices(session)
    slices = [_with_own_minimum(session, s, rule, members) for s in _deployed(look, declared)]
    ruled = counts_for(rule, slices, members, floor, running)
    others = {a: entry for a, entry in declared.items() if a not in ruled.counts}
    own = counts_to_hold(session, others, running)
    if shrinks:
        own.update(fitted_counts(others, running, members))
    return CountPlan(ruled, running, own)


def plan_given_counts(session: Session, counts: Mapping[str, int]) -> CountPlan:
    """Compare counts that a plan has fixed with the last look."""
    running = _running_counts(session)
    deployed = {artifact: count for artifact, count in counts.items() if artifact in running}
    return CountPlan(RuledCounts(deployed), running)


def with_ruled_counts(
    session: Session,
    rule: CountRule,
    blueprint: Blueprint,
    policy: Policy,
    keeps_scaled: bool = False,
) -> tuple[Blueprint, Policy, list[str]]:
    """Give a blueprint the rule's counts, and make each count its minimum where that is needed.

    ``keeps_scaled``: a slice that was scaled up keeps its count, unless the rule gives it one.
    Returns it with the policy for it, and remarks. Raises AetherError: ``refused``, ``bad_input``.
    """
    look = session.last
    running = _running_counts(session)
    ruled = counts_for(rule, blueprint.slices, count_members(look), session.dialect.FLOOR, running)
    if ruled.refusals:
        raise refused(ruled.refusals)
    room = len(look.layout.on_duty)
    if all(entry.instances <= room for entry in blueprint.slices):
        # With 100%, one member that is down would refuse every deployment.
        policy = replace(policy, allowed=policy.allowed | {"unplaceable"})
    unruled = [entry for entry in blueprint.slices if entry.artifact not in ruled.counts]
    kept = {}
    if keeps_scaled and running and not session.dialect.FLOOR.holds_counts:
        kept = scaled_counts(running, declared_slices(session).values(), unruled)
    remarks = [
        *ruled.notes,
        *(f"Warning: {sentence}" for sentence in ruled.warnings),
        *(f"{short(a)} was scaled, and keeps {count} instances." for a, count in kept.items()),
        *lowering_warnings(running, with_scaled_counts(blueprint, kept).slices, ruled.counts),
    ]
    if not session.dialect.FLOOR.holds_counts:
        held = with_holds(_rewritten(blueprint, ruled.counts, {}), ruled.counts)
        return with_scaled_counts(held, kept), policy, remarks
    unheld = [s for s in blueprint.slices if s.default_minimum and s.minimum < s.instances]
    counts = {**{entry.artifact: entry.instances for entry in unheld}, **ruled.counts}
    # Only the file tells these minimums from the user's.
    needs_file = frozenset({*ruled.counts, *doubtful_subscribers(session)})
    policy = replace(policy, keep_file=True, ruled=needs_file)
    return _rewritten(blueprint, counts, counts), policy, remarks


def _rewritten(
    blueprint: Blueprint, counts: Mapping[str, int], minimums: Mapping[str, int]
) -> Blueprint:
    slices = tuple(
        entry.with_count(
            counts.get(entry.artifact, entry.instances), minimums.get(entry.artifact, 0)
        )
        for entry in blueprint.slices
    )
    if slices == blueprint.slices:
        return blueprint
    rewritten = with_counts(blueprint, counts, minimums)
    if rewritten.slices == slices:
        return rewritten
    if blueprint.more and minimums:  # a minimum alone is no reason to refuse
        return _rewritten(blueprint, counts, {})
    if blueprint.more:
        raise bad_input([f"For {VARIABLE}, begin each slice of the blueprint with [[slices]]."])
    return made_of(blueprint.id, slices)


def _running_counts(session: Session) -> dict[str, int]:
    return {**session.last.layout.targets, **wanted_counts(session.slices.extra_instances())}


def _deployed(look: Look, declared: Mapping[str, Slice]) -> list[Slice]:
    """List the slices that can be scaled, with the numbers of their blueprints."""
    return [
        replace(declared[artifact], minimum=look.layout.minimums.get(artifact, 0))
        for artifact in sorted(declared)
        if look.layout.targets.get(artifact)
    ]


def _with_own_minimum(session: Session, entry: Slice, rule: CountRule, members: int) -> Slice:
    """Look behind a minimum that is in the way: it may have been raised."""
    amount = rule.amount_for(entry.artifact)
    if amount is None or entry.minimum <= min(amount.of(members), members):
        return entry
    return replace(entry, minimum=session.slice_rules.own_minimum(entry.artifact) or 1)
