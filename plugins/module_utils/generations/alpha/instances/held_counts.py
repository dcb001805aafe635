# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Makes the counts of aether_slice_instances the minimums of slices that run already.

When the load falls, the autoscaler unloads an instance of each slice that is above its minimum, and
that deletes the slice's subscriptions (docs/product.md 6). Only a blueprint sets a minimum. So it
is applied again with the counts that run, and no instance starts or unloads.
"""

from __future__ import annotations

from collections.abc import Mapping

from ....basics.errors import AetherError
from ....cluster.blueprints import Blueprint, Document, made_of, with_counts
from ....cluster.placement import wanted_numbers
from ....cluster.refusals import unsafe_to_write
from ....cluster.report import short, some
from ....operations.applications.released import keep_file, kept_file, noted_file, read_documents
from ....operations.session import Session
from ....operations.via_leader import key_refusals
from .missing_instances import apply_again
from .moves import Moves

SHOWN_WITHIN = 15.0  # seconds


def hold_counts(session: Session, counts: Mapping[str, int]) -> tuple[list[str], list[str]]:
    """Raise the minimums that the user has not written. Returns remarks, and warnings."""
    remarks: list[str] = []
    warnings: list[str] = []
    exposed = _above_minimum(session, counts)
    for document in read_documents(session) if exposed else ():
        file = _file_of(session, document)
        written = {s.artifact for s in file.slices if not s.default_minimum} if file else set()
        minimums = {a: exposed[a] for a in document.slices if a in exposed and a not in written}
        if not minimums:
            continue
        names = some([short(artifact) for artifact in sorted(minimums)])
        try:
            _raise_minimums(session, _checked(session, document, file), minimums)
        except AetherError as error:  # the slices run as before
            warnings.append(f"Aether's autoscaler may lower the count of {names}. {error.message}")
        else:
            verb = "would become" if session.check_mode else "is now"
            remarks.append(f"The count of {names} {verb} the minimum for Aether's autoscaler.")
    return remarks, warnings


def _above_minimum(session: Session, counts: Mapping[str, int]) -> dict[str, int]:
    """Return the counts that the minimums do not hold, as far as they have been reached."""
    numbers = wanted_numbers(session.last)
    reached = {a: min(count, numbers[a][0]) for a, count in counts.items() if a in numbers}
    return {
        artifact: count for artifact, count in reached.items() if 0 < numbers[artifact][1] < count
    }


def _file_of(session: Session, document: Document) -> Blueprint | None:
    file = noted_file(session, document)
    return made_of(file.id, file.slices) if file and not file.more else kept_file(session, document)


def _checked(session: Session, document: Document, file: Blueprint | None) -> Blueprint:
    """Return the file if it can be applied again without harm. Raises AetherError."""
    if file is None:
        raise AetherError(
            "cannot",
            f"The cluster does not keep the file of {document.id}, so its minAvailable may be"
            " yours. Run the playbook deploy with that file once.",
        )
    targets = session.last.layout.targets
    if scaled := [short(a) for a in sorted(document.dependencies) if targets.get(a, 0) > 1]:
        raise AetherError(
            "cannot",
            f"A new minimum would reset {some(scaled)} to one instance, because {document.id} calls"
            " that slice and does not list it.",
        )
    if refusals := unsafe_to_write(session.last) or key_refusals("ADMIN", session):
        raise AetherError("cannot", refusals[0].sentence)
    return file


def _raise_minimums(session: Session, file: Blueprint, minimums: Mapping[str, int]) -> None:
    """Apply the blueprint, and wait until the members show the minimums. Raises AetherError."""
    held = with_counts(file, minimums, minimums)
    if any(entry.minimum < minimums.get(entry.artifact, 0) for entry in held.slices):
        raise AetherError("cannot", "Begin each slice of the blueprint with [[slices]].")
    if not file.more:  # any other is kept as it is applied
        keep_file(session, file.id, held.text)
    numbers = wanted_numbers(session.last)
    numbers.update({a: [numbers[a][0], minimum] for a, minimum in minimums.items()})
    reasons = {a: f"The minimum of {a} becomes {minimum}." for a, minimum in minimums.items()}
    is_sent = apply_again(session, numbers, reasons)
    if session.check_mode:
        return

    def lacks() -> list[str]:
        return [reasons[artifact] for artifact in _above_minimum(session, minimums)]

    if is_sent:
        Moves(session).until(lacks, SHOWN_WITHIN)
    if lacks():
        raise AetherError("cannot", "The cluster has not taken the minimum. Run the playbook site.")
