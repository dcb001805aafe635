# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What do people want of the applications that the cluster shows, and of the saved ones?

* An application is known by its slices without their versions. A new version replaces the former
  one, whatever the ids of their blueprints are.
* It is wanted when each of its slices has run. Until then the former version is.
* It is not wanted any more when people have deleted it. The product also removes blueprints, of
  which a slice cannot start (docs/product.md 9). Nobody wanted that.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import dataclass, replace
from typing import Any

from ..api.management.scheduled_task import Task
from ..basics.names import base, version_of
from ..cluster.applications.failures import DELETED, FAILED, Event
from .blueprint_files import note_of
from .state import Kept, State, is_version_of

MOST = 200  # events to remember


@dataclass(frozen=True)
class Removals:
    """``by_product``: ids of saved blueprints that the product has removed, and nobody else.

    ``seen``: the deletions and failures that members told of at the last look. ``past``: those
    after which the application was there again. Clocks differ, so their order tells nothing.
    """

    by_product: frozenset[str] = frozenset()
    seen: frozenset[str] = frozenset()
    past: frozenset[str] = frozenset()


def removals(
    shown: State, saved: State, active: Collection[str], events: Iterable[Event], before: Removals
) -> Removals:
    """Who has removed the saved blueprints that the cluster lacks?

    ``active``: artifacts with an active instance. ``events``: of all members, which forget them
    when they stop. ``before``: what was known at the last look.
    """
    present = {b.id for b in shown.blueprints}
    told = list(events)
    given_up = {e.blueprint for e in told if e.kind == FAILED}
    # What an event is about: a blueprint, or a slice without its version.
    about = {
        "%s %s" % (e.at, e.blueprint or base(e.artifact)): e.blueprint or base(e.artifact)
        for e in told
        if e.kind == DELETED or e.kind == FAILED and not e.blueprint
    }
    there = present | set(map(base, active))
    past = before.past | {text for text in before.seen if about.get(text) in there}
    new = {subject for text, subject in about.items() if text not in past}
    starting = [b for b in shown.blueprints if not has_run(b, saved, active)]
    by_product = {
        b.id
        for b in saved.blueprints
        if b.id not in present | new
        and (
            b.id in before.by_product | given_up
            or new & set(map(base, b.own))
            or any(is_version_of(other, b) for other in starting)
        )
    }
    return Removals(frozenset(by_product), frozenset(about), frozenset(sorted(past)[-MOST:]))


def wanted(
    shown: State, saved: State, active: Collection[str], by_product: Collection[str] = ()
) -> State:
    """``shown`` with the applications that people want. See ``Removals`` for ``by_product``."""
    running: list[Kept] = []
    # One blueprint of each application: tools that make an id for each version may leave more.
    for blueprint in sorted(shown.blueprints, key=_release, reverse=True):
        is_newest = not any(is_version_of(blueprint, newer) for newer in running)
        if is_newest and has_run(blueprint, saved, active):
            running.append(blueprint)
    present = {b.id for b in shown.blueprints}
    former = [
        b
        for b in saved.blueprints
        if b.id in {*present, *by_product}
        and not any(b.id == other.id or is_version_of(b, other) for other in running)
    ]
    # The cluster also keeps the file of each blueprint (blueprint_files.py).
    notes = {note_of(b.id) for b in (*shown.blueprints, *former)}
    overrides = {key: value for key, value in shown.overrides.items() if key not in notes}
    counts: dict[str, int] = {}
    artifacts: dict[str, tuple[str, int]] = {}
    pauses: set[Task] = set()
    for blueprint, source in [*((b, shown) for b in running), *((b, saved) for b in former)]:
        names, note = sorted(blueprint.artifacts), note_of(blueprint.id)
        jars = {**saved.artifacts, **source.artifacts}  # the repository may have lost some
        counts.update({a: n for a, n in (source.counts or {}).items() if a in names})
        artifacts.update({a: jars[a] for a in names if a in jars})
        pauses.update(task for task in source.pauses if task.artifact in names)
        if note in source.overrides:
            overrides[note] = source.overrides[note]
    if {a for b in (*running, *former) for a in b.artifacts} == set(saved.names()):
        artifacts = {**saved.artifacts, **artifacts}  # the same slices need the same libraries
    return replace(
        shown,
        blueprints=tuple(sorted([*running, *former], key=lambda b: b.id)),
        counts=None if shown.counts is None else counts,
        artifacts=artifacts,
        overrides=overrides,
        pauses=frozenset(pauses),
    )


def has_run(blueprint: Kept, saved: State, active: Collection[str]) -> bool:
    own = blueprint.own
    return own <= set(active) or any(
        b.id == blueprint.id and b.own == own for b in saved.blueprints
    )


def _release(blueprint: Kept) -> Any:
    """Orders blueprints by their versions, and by those of their slices."""
    return version_of(blueprint.id), sorted(map(version_of, blueprint.own)), blueprint.id
