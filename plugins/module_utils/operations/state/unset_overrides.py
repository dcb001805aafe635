# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Remembers the secret configuration overrides that a restore could not bring back.

A restore leaves a note in the cluster for each. While the override is not set, the note stands for
it in the state. So the next saved state names it, too, and the next restore leaves the note again.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Optional

from ..session import Session
from ..via_leader import ask, write_through

Overrides = Mapping[str, Optional[str]]  # None is a value that the API hides
NOTE = "aether-unset."  # before the name of the override


def unset_in(shown: Overrides) -> list[str]:
    """Name the overrides of which a member shows only the note."""
    noted = {key.removeprefix(NOTE) for key in shown if key.startswith(NOTE)}
    return sorted(noted - shown.keys())


def as_state(shown: Overrides) -> dict[str, str | None]:
    """Put a hidden value in the place of each note."""
    own = {key: value for key, value in shown.items() if not key.startswith(NOTE)}
    return {**dict.fromkeys(unset_in(shown)), **own}


def read_unset(session: Session) -> list[str]:
    """Name the overrides that wait for their values. Empty without an answer."""
    return unset_in(session.ask_witness(session.dialect.overrides) or {})


def note_unset(session: Session, keys: Collection[str]) -> None:
    """Leave a note for each of these overrides that the cluster lacks. Raises AetherError."""
    if not keys:
        return
    known = as_state(ask(session, session.dialect.overrides))
    for key in sorted(set(keys) - known.keys()):
        _set(session, NOTE + key, "true", "note a secret override that is not restored")


def set_unset(session: Session, values: Mapping[str, object]) -> list[str]:
    """Set those of these overrides that wait for their values, and return their names."""
    keys = [key for key in read_unset(session) if key in values] if values else []
    for key in keys:
        _set(session, key, str(values[key]), "an earlier restore had no value for it")
    return keys


def _set(session: Session, key: str, value: str, why: str) -> None:
    def is_there() -> bool:
        return key in ask(session, session.dialect.overrides)

    write_through(session, session.dialect.set_override(key, value), why, is_there)
