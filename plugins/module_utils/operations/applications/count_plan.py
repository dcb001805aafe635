# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compares aether_slice_instances with the cluster, or with a blueprint. Nothing here writes."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace

from ...basics.errors import Data, Options
from ...cluster.blueprints import Blueprint, Slice, made_of, with_counts
from ...cluster.count_rule import (
    VARIABLE,
    CountRule,
    RuledCounts,
    counts_for,
    lowering_warnings,
    read_rule,
)
from ...cluster.extra_instances import wanted_counts
from ...cluster.look import Look
from ...cluster.slice_plan import Policy
from ...saving.blueprint_files import as_written
from ..session import Session
from ..via_leader import ask, bad_input, refused
from .released import read_documents

RULE_SPEC: Data = {"slice_instances": {"type": "raw"}}
NO_BLUEPRINTS = f"{VARIABLE} has no effect: the API of these members shows no blueprints."


@dataclass(frozen=True)
class CountPlan:
    """What the rule asks of the slices that run."""

    ruled: RuledCounts = field(default_factory=RuledCounts)
    running: Mapping[str, int] = field(default_factory=dict)  # without extra instances

    def to_raise(self, room: int) -> dict[str, int]:
        """Return the higher counts, as far as ``room`` members can run them."""
        possible = {artifact: min(count, room) for artifact, count in self.ruled.counts.items()}
        return {a: count for a, count in possible.items() if count > self.running[a]}

    def to_lower(self, above: int = 0) -> dict[str, int]:
        """Return the lower counts, of the slices that have more instances than ``above``."""
        counts = self.ruled.counts
        return {a: count for a, count in counts.items() if self.running[a] > max(count, above)}


def rule_of(params: Options) -> CountRule:
    """Read the option. Raises AetherError (``bad_input``)."""
    value = params.get("slice_instances")
    try:
        return read_rule(value)
    except ValueError as error:
        raise bad_input([f"'slice_instances' is {value!r}. {error}."]) from error


def count_members(look: Look) -> int:
    """Count the members, also those that are down. The inventory may have further hosts."""
    listed = {member for view in look.reliable for member in view.core_nodes}
    return len(listed.difference(look.retired) or look.ids)


def plan_counts(session: Session, rule: CountRule, members: int) -> CountPlan:
    """Compare the rule for so many members with the last look."""
    if not (rule and session.last.reliable):
        return CountPlan()
    if not session.dialect.CAN_APPLY:
        return CountPlan(RuledCounts(warnings=[NO_BLUEPRINTS]))
    running = _running_counts(session)
    slices = [_with_own_minimum(session, entry, rule, members) for entry in _deployed(session)]
    return CountPlan(counts_for(rule, slices, members, session.dialect.FLOOR, running), running)


def plan_given_counts(session: Session, counts: Mapping[str, int]) -> CountPlan:
    """Compare counts that a plan has fixed with the last look."""
    running = _running_counts(session)
    deployed = {artifact: count for artifact, count in counts.items() if artifact in running}
    return CountPlan(RuledCounts(deployed), running)


def with_ruled_counts(
    session: Session, rule: CountRule, blueprint: Blueprint, policy: Policy
) -> tuple[Blueprint, Policy, list[str]]:
    """Give a blueprint the rule's counts. Returns it with the policy for it, and remarks.

    Raises AetherError: ``refused``, ``bad_input``.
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
    remarks = [
        *ruled.notes,
        *(f"Warning: {sentence}" for sentence in ruled.warnings),
        *lowering_warnings(running, blueprint.slices, ruled.counts),
    ]
    minimums = ruled.counts if session.dialect.FLOOR.holds_counts else {}
    if minimums:  # only the file tells these from the user's
        policy = replace(policy, keep_file=True, ruled=frozenset(minimums))
    return _rewritten(blueprint, ruled.counts, minimums), policy, remarks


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


def _deployed(session: Session) -> list[Slice]:
    """List the slices that can be scaled, with the numbers of their blueprints."""
    layout = session.last.layout
    by_artifact = {entry.artifact: entry for entry in _declared(session)}
    return [
        replace(by_artifact[artifact], minimum=layout.minimums.get(artifact, 0))
        for artifact in sorted(by_artifact)
        if layout.targets.get(artifact)
    ]


def _declared(session: Session) -> Iterator[Slice]:
    """Called slices come first, because another blueprint may list them with more instances."""
    documents = read_documents(session)
    overrides = ask(session, session.dialect.overrides)
    for document in documents:
        yield from (Slice(artifact, 1, 1) for artifact in document.dependencies)
    for document in documents:
        in_file = as_written(overrides, document.id)
        for artifact, count in document.slices.items():
            yield in_file.get(artifact, Slice(artifact, count, 0))


def _with_own_minimum(session: Session, entry: Slice, rule: CountRule, members: int) -> Slice:
    """Look behind a minimum that is in the way: it may have been raised."""
    amount = rule.amount_for(entry.artifact)
    if amount is None or entry.minimum <= min(amount.of(members), members):
        return entry
    return replace(entry, minimum=session.slice_rules.own_minimum(entry.artifact) or 1)
