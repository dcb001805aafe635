# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keeps a count that has become a minimum since a save from counting as newer state."""

from __future__ import annotations

from dataclasses import replace

from .blueprint_files import as_written, note_of
from .state import Kept, State
from .wanted_counts import sections_of


def with_holds_of(now: State, saved: State) -> State:
    """Give a saved state the cluster's blueprints that differ only in such minimums."""
    shown = {blueprint.id: blueprint for blueprint in now.blueprints}
    held = {
        before.id: shown[before.id]
        for before in saved.blueprints
        if before.id in shown and _is_held_since(shown[before.id], now, before, saved)
    }
    notes = {note_of(identity): now.overrides[note_of(identity)] for identity in held}
    blueprints = tuple(held.get(before.id, before) for before in saved.blueprints)
    return replace(saved, blueprints=blueprints, overrides={**saved.overrides, **notes})


def _is_held_since(shown: Kept, now: State, before: Kept, saved: State) -> bool:
    file_now = as_written(now.overrides, shown.id)
    file_then = as_written(saved.overrides, before.id)
    if not file_now.keys() == file_then.keys() == shown.own == before.own:
        return False
    note = note_of(shown.id)
    if sections_of(now.overrides[note]) != sections_of(saved.overrides[note]):
        return False
    changed = [entry for artifact, entry in file_now.items() if entry != file_then[artifact]]
    return bool(changed) and all(
        entry.is_held
        and file_then[entry.artifact].default_minimum
        and entry.instances == (saved.counts or {}).get(entry.artifact)
        for entry in changed
    )
