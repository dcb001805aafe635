# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Three rules that hold for every run of a playbook, and of an operation that changes a count.

1. A dry run, a refused run and an unconfirmed one have written nothing to the cluster.
2. After a run that succeeds, every count and minimum is the wanted one, and no note is left.
   The exceptions are a drain that the user holds, and what the last lines name.
3. What the plan has promised has happened. Only after a fault that the test has injected, it is
   enough that the last lines say what did not. The same holds for a task without a plan.

The rules compare two snapshots of a cluster (snapshots.py). They share no code with the collection.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field
from typing import NamedTuple

PLANNED_COUNTS = re.compile(r"Instances (?:before the first step|in step \d+|at the end): (.*)")
PROMISES_DRAINS = "is drained before it stops"
UNDRAINED = re.compile(r"((?:[\w.-]+, )*[\w.-]+) (will|may) stop without a drain")
LOWEST_COUNT = re.compile(r"only (\d+) of the \d+ instances")


class Count(NamedTuple):
    instances: int
    minimum: int = 0  # of a wanted count: the lowest that is right


@dataclass(frozen=True)
class Note:
    """The note of a drain. ``restores``, ``lowered_to``: by artifact."""

    is_held: bool
    restores: Mapping[str, Count]
    lowered_to: Mapping[str, int]


@dataclass(frozen=True)
class Snapshot:
    """A cluster at one moment.

    ``writes``: each entry that a client has written, with what tells its versions apart.
    ``notes``: of the drains that have not ended, by member. ``extras``: the slices that the cluster
    notes as changed for the sake of routes, with their own counts. ``routes``: the paths of
    each member that runs.
    """

    counts: Mapping[str, Count]
    writes: frozenset[tuple[str, object]]
    notes: Mapping[str, Note] = field(default_factory=dict)
    extras: Mapping[str, int] = field(default_factory=dict)
    off_duty: frozenset[str] = frozenset()
    routes: Mapping[str, frozenset[str]] = field(default_factory=dict)

    @property
    def has_debts(self) -> bool:
        """Whether an interrupted run has left something, which any later one may undo."""
        return bool(self.extras) or not all(note.is_held for note in self.notes.values())

    def without_debts(self, members: int) -> dict[str, Count]:
        """Return the counts as they are once every note is carried out, with so many members.

        A count that somebody has lowered further since then stays.
        """
        owed = [(artifact, Count(count)) for artifact, count in self.extras.items()]
        counts = {**self.counts, **{a: count for a, count in owed if a in self.counts}}
        for artifact, count in counts.items():
            notes = [note for note in self.notes.values() if artifact in note.restores]
            if any(note.lowered_to[artifact] <= count.instances for note in notes):
                highest = map(max, count, *(note.restores[artifact] for note in notes))
                counts[artifact] = Count(*(min(number, members) for number in highest))
        return counts


@dataclass(frozen=True)
class Promises:
    """What a run has announced, or was asked for.

    ``counts``: by artifact. None if the run may set any. The slices that it omits keep theirs.
    ``drained``: members that must stop without an instance.
    ``keeps_routes``: every member still serves the paths that all have served.
    ``are_planned``: a plan has announced them, so only a fault excuses one that is broken.
    """

    counts: Mapping[str, Count] | None = None
    drained: Collection[str] = ()
    on_duty: Collection[str] = ()
    off_duty: Collection[str] = ()
    keeps_routes: bool = False
    are_planned: bool = False


class Undrained(NamedTuple):
    """The members that a plan excepts from its drains."""

    will: frozenset[str]
    may: frozenset[str]


def check_nothing_written(before: Snapshot, after: Snapshot, is_dry_run: bool) -> None:
    """Rule 1. A run that is no dry run undoes an interrupted one before it plans."""
    if is_dry_run or not before.has_debts:
        written = sorted({key for key, _version in after.writes - before.writes})
        assert not written, f"Rule 1: a run that may change nothing has written {written}"


def check_success(
    before: Snapshot,
    after: Snapshot,
    promises: Promises,
    last_lines: str,
    stopped_with_instances: Collection[str] = (),
    had_fault: bool = False,
) -> None:
    """Rules 2 and 3. ``last_lines``: the run's warnings, without tables that name everything."""
    faults = [
        *_wrong_counts(before, after, promises),
        *_notes_left(after, promises),
        *_broken_promises(before, after, promises, stopped_with_instances),
    ]
    if promises.are_planned and not had_fault:
        false_plan = [sentence for _subject, sentence in faults if sentence.startswith("Rule 3")]
        assert not false_plan, "\n".join([*false_plan, "No fault was injected: the plan is wrong."])
    unnamed = [sentence for subject, sentence in faults if not _names(last_lines, subject)]
    assert not unnamed, "\n".join([*unnamed, f"The last lines do not say so: {last_lines!r}"])


def planned_counts(plan: str, artifacts: Collection[str]) -> dict[str, Count] | None:
    """Read the counts with which a printed plan ends. None if it does not name every slice."""
    counts = {}
    for line in PLANNED_COUNTS.findall(plan):
        for names, instances in re.findall(r"([^;]+) \d+ -> (\d+)", line):
            if names.endswith(" more"):
                return None
            named = [artifact for artifact in artifacts if _names(names, _name_of(artifact))]
            counts.update(dict.fromkeys(named, Count(int(instances))))
    return counts


def planned_undrained(plan: str) -> Undrained:
    """Read from a printed plan which members will stop without a drain, and which may."""
    members: dict[str, set[str]] = {"will": set(), "may": set()}
    for names, verb in UNDRAINED.findall(plan):
        members[verb].update(names.split(", "))
    return Undrained(frozenset(members["will"]), frozenset(members["may"]))


def planned_drains(plan: str, members: Collection[str]) -> set[str]:
    """Find those of these members that a printed plan promises to drain."""
    return set(members).difference(*planned_undrained(plan)) if PROMISES_DRAINS in plan else set()


def planned_lowest_count(plan: str) -> int | None:
    """Read how few instances serve at the worst. None if the plan announces no loss."""
    found = LOWEST_COUNT.search(plan)
    return int(found[1]) if found else None


def _wrong_counts(
    before: Snapshot, after: Snapshot, promises: Promises
) -> Iterator[tuple[str, str]]:
    if promises.counts is None:
        return
    lowered = {a for note in _held_notes(after, promises).values() for a in note.restores}
    members = len(after.routes)
    promised = set(map(_name_of, promises.counts))  # another version of them is replaced
    others = {a: n for a, n in before.without_debts(members).items() if _name_of(a) not in promised}
    for artifact, wanted in {**others, **promises.counts}.items():
        found = after.counts.get(artifact, Count(0))
        if artifact in lowered:
            found = after.without_debts(members).get(artifact, found)
        if found.instances != wanted.instances or found.minimum < wanted.minimum:
            rule = 3 if artifact in promises.counts else 2
            yield _name_of(artifact), f"Rule {rule}: {artifact} has {found}, and not {wanted}."


def _held_notes(after: Snapshot, promises: Promises) -> dict[str, Note]:
    """A drain is held only while its member is off duty, or does not run."""
    serving = after.routes.keys() - after.off_duty
    return {
        member: note
        for member, note in after.notes.items()
        if member in promises.off_duty or (note.is_held and member not in serving)
    }


def _notes_left(after: Snapshot, promises: Promises) -> Iterator[tuple[str, str]]:
    for member in after.notes.keys() - _held_notes(after, promises).keys():
        yield member, f"Rule 2: the note of the drain of {member} is left."
    for artifact in after.extras:
        yield _name_of(artifact), f"Rule 2: the note of another count of {artifact} is left."


def _broken_promises(
    before: Snapshot, after: Snapshot, promises: Promises, stopped_with_instances: Collection[str]
) -> Iterator[tuple[str, str]]:
    for member in set(promises.drained).intersection(stopped_with_instances):
        yield member, f"Rule 3: {member} has stopped without its drain."
    for member in after.off_duty.intersection(promises.on_duty):
        yield member, f"Rule 3: {member} is not on duty."
    for member in set(promises.off_duty) - after.off_duty:
        yield member, f"Rule 3: {member} is still on duty."
    if promises.keeps_routes and before.routes:
        served = frozenset.intersection(*before.routes.values())
        for member, paths in after.routes.items():
            for path in served - paths:
                yield "routes?", f"Rule 3: {member} does not serve {path} any more."


def _name_of(artifact: str) -> str:
    return artifact.split(":")[1]


def _names(text: str, word: str) -> bool:
    return bool(re.search(rf"(?<![\w-]){word}(?![\w-])", text))
