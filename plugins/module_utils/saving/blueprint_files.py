# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The files of the cluster's blueprints, of which the API shows only the slices."""

from __future__ import annotations

import hashlib
import json
import math
from collections.abc import Iterable, Mapping
from contextlib import suppress

from ..basics.names import base
from ..basics.text_files import toml
from ..cluster.applications.blueprint_text import renamed_in, with_numbers
from ..cluster.applications.blueprints import (
    Blueprint,
    Document,
    Slice,
    from_toml,
    made_of,
    with_counts,
)
from ..cluster.applications.count_rule import without_holds
from ..cluster.applications.succession import with_id
from .state import Kept, Part, State, is_same

NOTE = "aether-blueprint."


def note_of(identity: str) -> str:
    """Name the configuration override in which the cluster keeps a blueprint's file.

    Its name has a hash, because the API hides the values of overrides with certain words in their
    names.
    """
    return NOTE + hashlib.sha256(identity.encode()).hexdigest()[:16]


def as_note(text: str) -> str:
    """Put the text on one line, as the notes in saved states have it."""
    return json.dumps(text) if text else ""


def from_note(note: str | None) -> Blueprint | None:
    """Read the file in a note. None if somebody has written something else there."""
    try:
        text = json.loads(note or '""')
    except (ValueError, RecursionError):
        return None
    return from_toml(text)[0] if text and isinstance(text, str) else None


def noted_ids(overrides: Mapping[str, str | None]) -> list[str]:
    """List the blueprints whose files the cluster keeps."""
    files = (from_note(note) for key, note in overrides.items() if key.startswith(NOTE))
    return [file.id for file in files if file]


def as_written(overrides: Mapping[str, str | None], identity: str) -> dict[str, Slice]:
    """Return a blueprint's slices as its kept file has them."""
    file = from_note(overrides.get(note_of(identity)))
    return {entry.artifact: entry for entry in file.slices} if file else {}


def after_rollbacks(
    overrides: Mapping[str, str | None], documents: Iterable[Document]
) -> dict[str, str | None]:
    """Update the files in the overrides to what runs after Aether has rolled slices back."""
    found = dict(overrides)
    for document in documents:
        key = note_of(document.id)
        if document.rolled_back and (file := from_note(found.get(key))):
            found[key] = as_note(renamed_in(file.text, "artifact", document.rolled_back))
    return found


def fits(file: Blueprint, blueprint: Kept) -> bool:
    """Whether a file has the slices that the cluster shows."""
    parts = tuple(sorted(Part(s.artifact, s.instances, s.minimum) for s in file.slices))
    return file.id == blueprint.id and is_same(Kept(file.id, parts), blueprint)


def whole_file(state: State, blueprint: Kept) -> str:
    """Find the file that was applied. Empty if it is unknown, or of an earlier version.

    It gets the numbers that the cluster has by now: scaling changes counts and minimums.
    """
    found = from_note(state.overrides.get(note_of(blueprint.id)))
    if found is None or {s.artifact for s in found.slices} != blueprint.own:
        return ""
    if fits(found, blueprint):
        return found.text
    if not found.more:
        return text_of(blueprint)
    minimums = {part.artifact: part.own_minimum for part in blueprint.slices if part.own_minimum}
    text = with_numbers(found.text, "minAvailable", lambda entry: minimums.get(entry["artifact"]))
    lowered = from_toml(text)[0]
    return lowered.text if lowered and fits(lowered, blueprint) else ""


def as_released(file: Blueprint, state: State) -> Blueprint:
    """Convert the user's file to the cluster's: deploy gives it the id of the version before."""
    if any(kept.id == file.id for kept in state.blueprints):
        return _as_kept(file, state)
    slices = {s.artifact for s in file.slices}
    for kept in state.blueprints:
        if base(kept.id) == base(file.id) and kept.own == slices:
            with suppress(ValueError):  # then the file is refused as it is
                return _as_kept(with_id(file, kept.id), state)
    return file


def _as_kept(file: Blueprint, state: State) -> Blueprint:
    """Prefer the cluster's copy of this file, which has the present numbers."""
    kept = next(b for b in state.blueprints if b.id == file.id)
    noted = from_note(state.overrides.get(note_of(file.id)))
    if noted is None or _without_counts(noted) != _without_counts(file):
        return file
    return from_toml(whole_file(state, kept))[0] or file


def _without_counts(file: Blueprint) -> object:
    """Make files comparable: a deployment may have taken the counts from the inventory."""
    file = without_holds(file)
    plain = file if file.more else made_of(file.id, file.slices)
    lowest = {entry.artifact: entry.own_minimum for entry in file.slices}
    return toml.loads(with_counts(plain, lowest).text)


def text_of(blueprint: Kept) -> str:
    """Write the blueprint's slices as TOML. An unknown minimum gets the usual one."""
    parts = [
        Slice(p.artifact, p.instances, p.own_minimum or math.ceil(p.instances / 2) or 1)
        for p in blueprint.slices
    ]
    return made_of(blueprint.id, parts).text
