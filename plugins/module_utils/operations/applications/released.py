# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the cluster knows about applications: their blueprints, and notes of this collection.

The notes are configuration overrides: the whole file of a blueprint, of which the API returns only
the slices, and a record of the releases.
"""

from __future__ import annotations

import hashlib
import json
import time
from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace

from ...api.redaction import to_show, without_queries
from ...basics.errors import Data
from ...basics.names import base
from ...cluster.applications.blueprints import (
    LOWEST_MINIMUM,
    Blueprint,
    Document,
    Slice,
    from_toml,
    made_of,
)
from ...saving.blueprint_files import after_rollbacks, as_note, from_note, note_of
from ..session import Session
from ..via_leader import ask, write_through

RECORD = "aether-former."  # how the name of each record begins
UNJUDGED_FOR = 86400  # seconds
LONGEST = 300  # characters of an outcome


def renamed(artifact: str, suffix: str) -> str:
    """Another artifact or blueprint of the same version."""
    group, name, version = artifact.split(":")
    return ":".join([group, name + suffix, version])


def read_documents(session: Session) -> list[Document]:
    """The blueprints of the cluster. Only they show which slice belongs to which of them."""
    return ask(session, session.dialect.documents, session.last.witness.blueprints)


def rolled_back(documents: Iterable[Document]) -> dict[str, str]:
    """Slices that the product has replaced by their previous version -> a sentence."""
    text = "The cluster has rolled %s back to %s, as it does when all instances throw errors."
    return {pair[0]: text % pair for d in documents for pair in d.rolled_back.items()}


def read_downgraded(session: Session) -> dict[str, str]:
    """Ask for the slices that Aether has rolled back. Empty if no member is in sync."""
    return rolled_back(read_documents(session)) if session.last.reliable else {}


@dataclass(frozen=True)
class Former:
    """What a change replaces. ``blueprint``: None if there was none.

    ``counts``: artifact -> wanted instances, which may have been scaled since it was applied.
    """

    blueprint: Blueprint | None = None
    counts: Mapping[str, int] = field(default_factory=dict)

    @property
    def scaled(self) -> dict[str, int]:
        """The counts that differ from those in the file."""
        slices = self.blueprint.slices if self.blueprint else ()
        in_file = {entry.artifact: entry.instances for entry in slices}
        return {a: count for a, count in self.counts.items() if in_file.get(a, count) != count}


def former_blueprint(session: Session, document: Document | None) -> Former:
    """Describe a blueprint of the cluster with the counts of the last look, before it changes."""
    if document is None or not document.slices:
        return Former()
    layout = session.last.layout
    counts = {a: layout.targets.get(a, count) for a, count in sorted(document.slices.items())}
    noted = noted_file(session, document)
    kept = noted if noted and noted.counts == document.slices else None
    if kept and kept.more:
        return Former(kept, counts)
    in_file = {entry.artifact: entry for entry in noted.slices} if noted else {}
    slices = []
    for artifact, count in counts.items():
        entry = in_file.get(artifact, Slice(artifact, 0, 0))
        # The API hides the minimum of a slice without instances.
        shown = layout.minimums.get(artifact, 0) if artifact in layout.targets else 0
        minimum = max(1, min(count, shown or (entry.minimum if kept else LOWEST_MINIMUM)))
        numbers = Slice(artifact, count, minimum, default_minimum=entry.default_minimum)
        slices.append(replace(numbers, written_instances=entry.own_instances))
    return Former(made_of(document.id, slices), counts)


def noted_file(session: Session, document: Document) -> Blueprint | None:
    """Read the kept file of a blueprint with these slices. Its counts may be outdated."""
    notes = after_rollbacks(ask(session, session.dialect.overrides), [document])
    file = from_note(notes.get(note_of(document.id)))
    return file if file and file.counts.keys() == document.slices.keys() else None


def kept_file(session: Session, document: Document) -> Blueprint | None:
    """The whole file, if the cluster keeps the one of just this blueprint (docs/keeper.md)."""
    file = noted_file(session, document)
    return file if file and file.counts == document.slices else None


def keep_file(session: Session, identity: str, text: str) -> None:
    """Store the file of a blueprint for saved states. An empty text removes it."""
    why = "the API does not return the whole file"
    write_note(session, note_of(identity), as_note(text), why)


def write_note(session: Session, key: str, value: str, why: str) -> None:
    """Store a note as a configuration override. An empty value removes it."""

    def is_there() -> bool:
        return (ask(session, session.dialect.overrides).get(key) or "") == value

    dialect = session.dialect
    if not is_there():
        request = dialect.set_override(key, value) if value else dialect.forget_override(key)
        write_through(session, request, why, is_there)


def unfinished_deployments(session: Session) -> list[str]:
    """Name the versions whose deployment has begun, and has neither succeeded nor been undone."""
    notes = session.ask_witness(session.dialect.overrides) or {}
    records = [_record_in(text) for key, text in notes.items() if key.startswith(RECORD)]
    return sorted(
        str(record.get("wanted", "an application")) for record in records if "text" in record
    )


def _record_in(note: str | None) -> Data:
    with suppress(ValueError):
        data = json.loads(note or "{}")
        if isinstance(data, dict):
            return data
    return {}


class Record:
    """What the cluster notes about the releases of an application.

    ``version`` runs since ``at``, and ``outcome`` is that of the last release. While a release goes
    on, ``text`` and ``counts`` are the blueprint and the numbers of instances to go back to. So a
    run that was interrupted can be run again, and still knows them.
    """

    def __init__(self, session: Session, name: str):
        """``name``: of the blueprint, in any version."""
        self.session = session
        # The API hides the values of overrides with certain words in their names.
        self.key = RECORD + hashlib.sha256(base(name).encode()).hexdigest()[:16]
        self.data: Data = {}

    @classmethod
    def read(cls, session: Session, name: str) -> Record:
        record = cls(session, name)
        record.data = _record_in(ask(session, session.dialect.overrides).get(record.key))
        if outcome := record.data.get("outcome"):  # until 0.14.0, it had the whole check_path
            record.data["outcome"] = without_queries(str(outcome))
        return record

    @property
    def former(self) -> Former | None:
        """What an interrupted release wanted to go back to."""
        found = from_toml(str(self.data.get("text", "")))[0]
        return Former(found, self.data.get("counts", {})) if found else None

    def begin(self, version: str, former: Former) -> None:
        """Note what the release of ``version`` goes back to, if there is anything."""
        if former.blueprint:
            back = {"text": former.blueprint.text, "counts": dict(former.counts)}
            self.write({**self.data, **back, "wanted": version, "began": int(time.time())})

    def to_go_back_to(self, version: str, current: Former) -> Former:
        """For the release of ``version``: what runs now, or what an interrupted run has replaced.

        What that run has left counts as released after a day, unless the same release goes on.
        """
        is_old = time.time() - self.data.get("began", time.time()) > UNJUDGED_FOR
        is_settled = is_old and current.blueprint and self.data.get("wanted") != version
        return current if is_settled else self.former or current

    def end(self, outcome: str, version: str = "") -> None:
        """``version``: that runs now. Empty if it is still the former one."""
        now = time.strftime("%Y-%m-%d %H:%M UTC", time.gmtime())
        new = {"version": version, "at": now} if version else {}
        known = {
            k: v for k, v in self.data.items() if k not in ("text", "counts", "wanted", "began")
        }
        outcome = to_show(self.session.client.cleaner.text(outcome))  # a message, not data
        self.write({**known, "outcome": outcome[:LONGEST], **new})

    def write(self, data: Data) -> None:
        """Empty if the application is removed, so that no later release brings it back."""
        self.data, value = data, json.dumps(data) if data else ""
        write_note(self.session, self.key, value, "note the deployment")
