# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Notes which migrations a database got last. The API shows only the highest number."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Collection
from contextlib import suppress

from ...cluster.applications.migrations import Files
from ..session import Session
from ..via_leader import ask
from .released import write_note


def read_sent(session: Session, sections: Collection[str]) -> Files:
    """Return the noted files of these databases, without those that have no readable note."""
    notes = ask(session, session.dialect.overrides) if sections else {}
    sent = {}
    for section in sections:
        with suppress(ValueError, TypeError):
            sent[section] = dict(json.loads(notes.get(_key(section), "")))
    return sent


def note_sent(session: Session, migrations: Files) -> None:
    for section, files in migrations.items():
        write_note(session, _key(section), json.dumps(files), "note the migrations")


def _key(section: str) -> str:
    """Name the note. The API hides the values of overrides with certain words in their names."""
    return f"aether-migrations.{hashlib.sha256(section.encode()).hexdigest()[:16]}"
