# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keeps the instance counts of a change that is under way out of a saved state."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import replace

from ..basics.errors import Data
from ..basics.text_files import toml
from . import stored
from .blueprint_files import from_note, note_of
from .state import State


def lowered_slices(drain_notes: Iterable[str]) -> frozenset[str]:
    """Name the slices that a drain has lowered. The note of one that has ended names none."""
    slices: set[str] = set()
    for note in stored.parse_each(drain_notes):
        if stored.fits(note, {"restore": {str: {}}}):
            slices.update(note["restore"])
    return frozenset(slices)


def with_saved_counts(
    shown: State, saved: State, lowered: Collection[str], are_moving: bool
) -> State:
    """Give the slices their saved counts and minimums, where the shown ones are temporary.

    ``lowered``: see ``lowered_slices``. ``are_moving``: a playbook may change any count again.
    """
    if shown.counts is None or saved.counts is None:
        return shown
    temporary = {
        artifact
        for artifact in shown.counts.keys() & saved.counts.keys()
        if are_moving or (artifact in lowered and shown.counts[artifact] <= saved.counts[artifact])
    }
    counts = {**shown.counts, **{artifact: saved.counts[artifact] for artifact in temporary}}
    blueprints = {blueprint.id: blueprint for blueprint in shown.blueprints}
    overrides = dict(shown.overrides)
    for before in saved.blueprints:
        now = blueprints.get(before.id)
        if now is None or now.artifacts != before.artifacts or temporary.isdisjoint(now.own):
            continue
        changed = {part.artifact for part in set(now.slices) ^ set(before.slices)}
        note = note_of(before.id)
        is_same_file = sections_of(overrides.get(note)) == sections_of(saved.overrides.get(note))
        # A blueprint and its kept file must have the same numbers, so both go back or neither.
        if changed <= temporary and is_same_file:
            blueprints[before.id] = before
            overrides.pop(note, None)
            if note in saved.overrides:
                overrides[note] = saved.overrides[note]
    return replace(shown, blueprints=tuple(blueprints.values()), counts=counts, overrides=overrides)


def sections_of(note: str | None) -> Data:
    """Return a kept file without its numbers. Empty if it has nothing but slices."""
    file = from_note(note)
    if not (file and file.more):
        return {}
    content: Data = toml.loads(file.text)
    for entry in content["slices"]:
        entry.pop("instances", None)
        entry.pop("minAvailable", None)
    return content
