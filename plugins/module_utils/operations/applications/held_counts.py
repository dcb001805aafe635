# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Holds the counts of slices that run already against the autoscaler.

Only a blueprint sets the thresholds, so it is applied again. A slice keeps its running count then,
and no instance starts or unloads (docs/product.md 9).
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import dataclass

from ...basics.errors import AetherError
from ...basics.findings import Finding
from ...cluster.applications.blueprints import Blueprint
from ...cluster.applications.count_rule import with_holds
from ...cluster.members.refusals import unsafe_to_write
from ...cluster.report import short, some
from ..session import Session
from ..via_leader import key_refusals, write_through
from .released import keep_file, kept_file, read_documents

MAY_CHANGE = "Aether's autoscaler may change the count of {}."
NO_FILE = "The cluster does not keep the file of {}. Run the playbook deploy with that file once."


@dataclass(frozen=True)
class MissingHold:
    """The slices of one blueprint that are not held yet."""

    blueprint_id: str
    artifacts: Collection[str]
    held_file: Blueprint | None  # None if the cluster does not keep the file

    @property
    def names(self) -> str:
        return some(sorted(map(short, self.artifacts)))

    def as_finding(self) -> Finding:
        sentence = MAY_CHANGE.format(self.names)
        if self.held_file:
            return Finding("unheld_count", sentence)
        return Finding("unknown_minimum", f"{sentence} {NO_FILE.format(self.blueprint_id)}")


def missing_holds(session: Session, artifacts: Collection[str]) -> Iterator[MissingHold]:
    """Yield what each blueprint lacks to hold these slices."""
    for document in read_documents(session) if artifacts else ():
        listed = document.slices.keys() & set(artifacts)
        if not listed:
            continue
        file = kept_file(session, document)
        if file is None:
            yield MissingHold(document.id, listed, None)
        elif unheld := [a for a in listed if with_holds(file, [a]).text != file.text]:
            yield MissingHold(document.id, unheld, with_holds(file, unheld))


def unheld_counts(session: Session, artifacts: Collection[str]) -> list[Finding]:
    """Find those of these slices whose count the autoscaler may still change."""
    return [hold.as_finding() for hold in missing_holds(session, artifacts)]


def hold_counts(session: Session, artifacts: Collection[str]) -> tuple[list[str], list[str]]:
    """Hold these slices. Returns remarks, and warnings."""
    remarks = []
    warnings = []
    for missing in missing_holds(session, artifacts):
        try:
            _apply(session, missing)
        except AetherError as error:  # the slices run as before
            warnings.append(f"{MAY_CHANGE.format(missing.names)} {error.message}")
        else:
            verb = "would no longer change" if session.check_mode else "no longer changes"
            remarks.append(f"Aether's autoscaler {verb} the count of {missing.names}.")
    return remarks, warnings


def _apply(session: Session, missing: MissingHold) -> None:
    """Apply the held file, and then keep it, so that the next run repeats an interrupted try."""
    file = missing.held_file
    if file is None:
        raise AetherError("cannot", NO_FILE.format(missing.blueprint_id))
    if refusals := unsafe_to_write(session.last) or key_refusals("ADMIN", session):
        raise AetherError("cannot", refusals[0].sentence)
    why = f"hold the count of {missing.names}"
    write_through(session, session.dialect.apply(file.text), why, lambda: False)
    keep_file(session, file.id, file.text)
