# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads aether_slice_instances, and computes how many instances it gives each slice.

Thresholds that no load reaches keep the autoscaler from these slices.
"""

from __future__ import annotations

import math
import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from difflib import get_close_matches

from ...basics.errors import Data
from ...basics.findings import Finding
from ...basics.limits import NAME_LENGTH
from ...basics.names import base, is_artifact
from ..report import short, some
from .blueprint_text import with_lines
from .blueprints import FEWEST_INSTANCES, LOWEST_MINIMUM, Blueprint, Slice, from_toml

VARIABLE = "aether_slice_instances"
AMOUNT = re.compile(r"([0-9]{1,6})(?:\.0+)? ?(%?)")  # Jinja's round and / give 3.0
AMOUNTS = "a whole number from 1, or a share of the members from 1% to 100%"

# These hold whatever count a slice has, so scaling needs no new blueprint. maxInstances would: the
# autoscaler falls back to it from a higher count (docs/product.md 9).
THRESHOLDS = frozenset({"scaleUpThreshold", "scaleDownThreshold"})
# Part of stored files. Other words here would make the thresholds in those the user's.
HOLD = (
    "# pragmatica.aether holds the count against the autoscaler.\n"
    "scaleUpThreshold = 1e300\n"
    "scaleDownThreshold = -1e300\n"
)


@dataclass(frozen=True)
class Amount:
    """A number of instances, or a percentage of the members."""

    number: int
    is_share: bool

    def of(self, members: int) -> int:
        return math.ceil(self.number * members / 100) if self.is_share else self.number


@dataclass(frozen=True)
class CountRule:
    """One amount for all slices, or one for each name. It is false if the variable is not set."""

    for_all: Amount | None = None
    by_name: Mapping[str, Amount] = field(default_factory=dict)

    def __bool__(self) -> bool:
        return bool(self.for_all or self.by_name)

    def amount_for(self, artifact: str) -> Amount | None:
        return self.by_name.get(base(artifact), self.for_all)


@dataclass(frozen=True)
class RuledCounts:
    counts: Mapping[str, int] = field(default_factory=dict)  # without slices that it leaves alone
    notes: Sequence[str] = ()
    refusals: Sequence[Finding] = ()
    warnings: Sequence[str] = ()


def read_rule(value: object) -> CountRule:
    """Read the variable's value. Raises ValueError with what to write instead."""
    if value is None or value == "":
        return CountRule()
    if not isinstance(value, Mapping):
        advice = f"Use {AMOUNTS}, or a dictionary of these by GROUP:ARTIFACT"
        return CountRule(for_all=_read_amount(value, advice))
    by_name = {}
    for name, amount in value.items():
        _check_name(str(name))
        by_name[name] = _read_amount(amount, f"For {name}, use {AMOUNTS}")
    return CountRule(by_name=by_name)


def _check_name(name: str) -> None:
    if len(f"{name}:1.0.0") > NAME_LENGTH.most:
        raise ValueError(f"With a version, '{name[:40]}...' {NAME_LENGTH.exceeded}")
    lower = name.lower()
    if is_artifact(lower):
        raise ValueError(f"Name the slice without its version: {base(lower)}")
    if not is_artifact(f"{lower}:1.0.0"):
        raise ValueError(f"Write {name} as GROUP:ARTIFACT, such as org.example:cart")
    if name != lower:
        raise ValueError(f"Write {name} as {lower}: the names of slices have no capital letters")


def _read_amount(value: object, advice: str) -> Amount:
    match = AMOUNT.fullmatch(str(value).strip())
    if match is None:
        raise ValueError(advice)
    amount = Amount(int(match[1]), is_share=bool(match[2]))
    if amount.number == 0 or (amount.is_share and amount.number > 100):
        raise ValueError(advice)
    return amount


def called_slice(artifact: str) -> Slice:
    """Return a slice that no blueprint lists, with the numbers of BlueprintExpander.java."""
    return Slice(artifact, FEWEST_INSTANCES, LOWEST_MINIMUM)


def counts_for(
    rule: CountRule, slices: Sequence[Slice], members: int, others: Collection[str] = ()
) -> RuledCounts:
    """Compute the counts of these slices, which have the numbers of their blueprints.

    ``others``: further slices of the cluster, which the rule may name without a warning.
    """
    counts = {}
    notes = []
    refusals = []
    singletons = []
    for entry in slices:
        amount = rule.amount_for(entry.artifact)
        if amount is None:
            continue
        name = short(entry.artifact)
        if rule.for_all and entry.instances == 1:
            singletons.append(name)
            continue
        requested = amount.of(members)
        count, limit = _nearest_possible(entry, requested, members)
        if limit and not rule.for_all:
            sentence = f"{VARIABLE} sets {base(entry.artifact)} to {requested}, but {limit}."
            refusals.append(Finding("slice_instances", sentence))
        elif count > members:
            notes.append(f"{name} does not fit on {members} members: {limit}.")
        else:
            counts[entry.artifact] = count
            if limit:
                notes.append(f"The count of {name} is {count}, not {requested}: {limit}.")
    if singletons:
        notes.append(
            f"{VARIABLE} leaves {some(singletons)} alone: with one instance in its blueprint, a"
            " slice may be a singleton. Name it to scale it."
        )
    known = {*others, *(entry.artifact for entry in slices)}
    return RuledCounts(counts, notes, refusals, _unknown_names(rule, known))


def _nearest_possible(entry: Slice, requested: int, members: int) -> tuple[int, str]:
    """Return the nearest count that Aether takes, and what forbids the requested one."""
    count = requested
    limit = ""
    if count > members:
        count = members
        limit = f"each of the {members} members runs one instance at most"
    if entry.maximum and count > entry.maximum:
        count = entry.maximum
        limit = f"maxInstances of its blueprint is {count}"
    if count < entry.own_minimum:
        count = entry.own_minimum
        limit = f"the minimum of its blueprint is {count}"
    if count < FEWEST_INSTANCES:
        count = FEWEST_INSTANCES
        limit = f"this Aether version needs {count} instances or more"
    return count, limit


def _unknown_names(rule: CountRule, artifacts: Collection[str]) -> list[str]:
    """Warn of names that no slice has, unless nothing is deployed yet."""
    known = set(map(base, artifacts))
    return [
        f"{VARIABLE} names {name}, and there is no such slice. The nearest is {nearest}."
        for name in sorted(rule.by_name.keys() - known)
        for nearest in get_close_matches(name, sorted(known), n=1, cutoff=0)
    ]


def describe_changes(before: Mapping[str, int], after: Mapping[str, int]) -> str:
    """Name the slices with the same change together, such as "cart, tax 3 -> 5"."""
    names_by_change: dict[str, list[str]] = {}
    for artifact, count in sorted(after.items()):
        names_by_change.setdefault(f"{before[artifact]} -> {count}", []).append(short(artifact))
    return "; ".join(f"{some(names)} {change}" for change, names in names_by_change.items())


def scaled_counts(
    running: Mapping[str, int], declared: Iterable[Slice], slices: Iterable[Slice]
) -> dict[str, int]:
    """Find the counts that new ``slices`` keep, because they were scaled beyond their blueprint.

    ``declared``: the slices as they were deployed, in any version. ``maxInstances`` is the limit.
    """
    raised = {
        base(entry.artifact): running[entry.artifact]
        for entry in declared
        if running.get(entry.artifact, 0) > entry.own_instances
    }
    kept = {}
    for entry in slices:
        count = raised.get(base(entry.artifact), 0)
        count = min(count, entry.maximum or count)
        if count > entry.instances:
            kept[entry.artifact] = count
    return kept


def lowering_warnings(
    running: Mapping[str, int], slices: Sequence[Slice], ruled: Collection[str]
) -> list[str]:
    """Warn if a blueprint lowers counts that the rule does not set. Versions may differ."""
    by_name = {base(artifact): count for artifact, count in running.items()}
    before = {entry.artifact: by_name.get(base(entry.artifact), 0) for entry in slices}
    lowered = {
        entry.artifact: entry.instances
        for entry in slices
        if entry.instances < before[entry.artifact] and entry.artifact not in ruled
    }
    if not lowered:
        return []
    return [
        f"Warning: the blueprint lowers instance counts: {describe_changes(before, lowered)}. To"
        f" keep them, set {VARIABLE}."
    ]


def with_holds(blueprint: Blueprint, artifacts: Collection[str]) -> Blueprint:
    """Return the blueprint with these slices held, except those with a threshold of their own."""

    def needs_hold(entry: Data) -> bool:
        return entry.get("artifact") in artifacts and THRESHOLDS.isdisjoint(entry)

    return _with_text(blueprint, with_lines(blueprint.text, HOLD, needs_hold))


def without_holds(blueprint: Blueprint) -> Blueprint:
    """Return the blueprint without the thresholds of ``with_holds``."""
    return _with_text(blueprint, blueprint.text.replace(HOLD, ""))


def _with_text(blueprint: Blueprint, text: str) -> Blueprint:
    if text == blueprint.text:
        return blueprint
    return from_toml(text)[0] or blueprint
