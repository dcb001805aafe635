# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The files of the cluster's blueprints, of which the API shows only the slices."""

from __future__ import annotations

import hashlib
import json
import math

from ..cluster.blueprints import Blueprint, Slice, from_toml, made_of
from .state import Kept, Part, State, is_same


def note_of(identity: str) -> str:
    """The configuration override in which aether_blueprint keeps a file that has more than slices.

    Its name has a hash, because the API hides the values of overrides with certain words in their
    names.
    """
    return "aether-blueprint." + hashlib.sha256(identity.encode()).hexdigest()[:16]


def as_note(text: str) -> str:
    """The text on one line, because the client removes line breaks from answers."""
    return json.dumps(text) if text else ""


def from_note(note: str | None) -> Blueprint | None:
    """The file in a note. None if somebody has written something else there."""
    try:
        text = json.loads(note or '""')
    except (ValueError, RecursionError):
        return None
    return from_toml(text)[0] if text and isinstance(text, str) else None


def fits(file: Blueprint, blueprint: Kept) -> bool:
    """Whether a file has the slices that the cluster shows."""
    parts = tuple(sorted(Part(s.artifact, s.instances, s.minimum) for s in file.slices))
    return file.id == blueprint.id and is_same(Kept(file.id, parts), blueprint)


def whole_file(state: State, blueprint: Kept) -> str:
    """The file that was applied. Empty if it is unknown, or of an earlier version."""
    found = from_note(state.overrides.get(note_of(blueprint.id)))
    return found.text if found and fits(found, blueprint) else ""


def text_of(blueprint: Kept) -> str:
    """A TOML text with the slices of the blueprint. An unknown minimum gets the usual one."""
    parts = [
        Slice(p.artifact, p.instances, p.own_minimum or math.ceil(p.instances / 2) or 1)
        for p in blueprint.slices
    ]
    return made_of(blueprint.id, parts).text
