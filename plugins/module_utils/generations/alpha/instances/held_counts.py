# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Makes the counts of slices that run already their minimums.

When the load falls, the autoscaler unloads an instance of each slice that is above its minimum, and
that deletes the slice's subscriptions (docs/product.md 6). Only a blueprint sets a minimum. So it
is applied again with the counts that run, and no instance starts or unloads.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping

from ....basics.errors import AetherError
from ....basics.findings import Finding
from ....cluster.blueprint_text import undecided_minimums
from ....cluster.blueprints import Blueprint, Document, made_of, with_counts
from ....cluster.placement import wanted_numbers
from ....cluster.refusals import unsafe_to_write
from ....cluster.report import short, some
from ....operations.applications.released import keep_file, noted_file, read_documents
from ....operations.session import Session
from ....operations.via_leader import key_refusals
from .applying import set_minimums
from .route_tables import names

MAY_LOWER = "Aether's autoscaler may lower the count of {}."


def hold_counts(session: Session, counts: Mapping[str, int]) -> tuple[list[str], list[str]]:
    """Raise the minimums that the user has not written. Returns remarks, and warnings."""
    remarks: list[str] = []
    warnings: list[str] = []
    for document, minimums in _unheld(session, counts):
        try:
            _raise_minimums(session, _file_to_hold(session, document, minimums), minimums)
        except AetherError as error:  # the slices run as before
            warnings.append(f"{MAY_LOWER.format(names(minimums))} {error.message}")
        else:
            verb = "would become" if session.check_mode else "is now"
            remarks.append(
                f"The count of {names(minimums)} {verb} the minimum for Aether's autoscaler."
            )
    return remarks, warnings


def unheld_counts(session: Session, counts: Mapping[str, int]) -> list[Finding]:
    """Find what ``hold_counts`` would change, or warn of. The codes are those of remedies.py."""
    unheld = []
    for document, minimums in _unheld(session, counts):
        sentence = MAY_LOWER.format(names(minimums))
        try:
            _file_to_hold(session, document, minimums)
        except AetherError as error:
            why = f"{sentence} {error.message}"
            needs_file = error.data.get("needs_file")
            unheld.append(Finding("unknown_minimum" if needs_file else "slice_instances", why))
        else:
            unheld.append(Finding("unheld_count", f"{sentence} Its minimum is lower."))
    return unheld


def _unheld(
    session: Session, counts: Mapping[str, int]
) -> Iterator[tuple[Document, dict[str, int]]]:
    """Yield each blueprint with the minimums that it lacks, unless they are surely the user's."""
    exposed = _above_minimum(session, counts)
    for document in read_documents(session) if exposed else ():
        file = noted_file(session, document)
        written = {s.artifact for s in file.slices if not s.default_minimum} if file else set()
        written -= undecided_minimums(file.text) if file else set()
        if minimums := {a: exposed[a] for a in (document.slices.keys() & exposed) - written}:
            yield document, minimums


def _above_minimum(session: Session, counts: Mapping[str, int]) -> dict[str, int]:
    """Return the counts that the minimums do not hold, as far as they have been reached."""
    numbers = wanted_numbers(session.last)
    reached = {a: min(count, numbers[a][0]) for a, count in counts.items() if a in numbers}
    return {
        artifact: count for artifact, count in reached.items() if 0 < numbers[artifact][1] < count
    }


def _file_to_hold(session: Session, document: Document, artifacts: Collection[str]) -> Blueprint:
    """Return the blueprint's file if it can get these minimums without harm. Raises AetherError."""
    file = noted_file(session, document)
    if file and undecided_minimums(file.text).intersection(artifacts):
        raise AetherError(
            "cannot",
            f"The minAvailable in the cluster's copy of {document.id} may be yours, or that of an"
            " earlier collection version. Run the playbook deploy with your file once.",
            needs_file=True,
        )
    if file is None or (file.more and file.counts != document.slices):
        raise AetherError(
            "cannot",
            f"The cluster does not keep the file of {document.id}, so its minAvailable may be"
            " yours. Run the playbook deploy with that file once.",
            needs_file=True,
        )
    targets = session.last.layout.targets
    if scaled := [short(a) for a in sorted(document.dependencies) if targets.get(a, 0) > 1]:
        raise AetherError(
            "cannot",
            f"A new minimum would reset {some(scaled)} to one instance, because {document.id} calls"
            " that slice and does not list it.",
        )
    return file if file.more else made_of(file.id, file.slices)


def _raise_minimums(session: Session, file: Blueprint, minimums: Mapping[str, int]) -> None:
    """Apply the blueprint, and wait until the members show the minimums. Raises AetherError."""
    if refusals := unsafe_to_write(session.last) or key_refusals("OPERATOR", session):
        raise AetherError("cannot", refusals[0].sentence)
    held = with_counts(file, minimums, minimums)
    if any(entry.minimum < minimums.get(entry.artifact, 0) for entry in held.slices):
        raise AetherError("cannot", "Begin each slice of the blueprint with [[slices]].")
    if not file.more:  # any other is kept as it is applied
        keep_file(session, file.id, held.text)
    set_minimums(session, minimums)
