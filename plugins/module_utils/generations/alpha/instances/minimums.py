# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tells the minimum that people gave a slice from one that was raised since."""

from __future__ import annotations

from collections.abc import Mapping

from ....cluster.failures import changed_by_autoscaler
from ....cluster.placement import wanted_numbers
from ....operations.applications.released import kept_file, read_documents, read_held_slices
from ....operations.session import Session
from ....operations.via_leader import ask
from ....saving.blueprint_files import as_written


def own_minimum(session: Session, artifact: str) -> int | None:
    """Find the minimum that people gave a slice. The autoscaler and held_counts.py raise it.

    None if the autoscaler has done so, and the cluster does not keep the blueprint's file.
    """
    count, shown = wanted_numbers(session.last)[artifact]
    document = next((d for d in read_documents(session) if artifact in d.slices), None)
    if document is None:  # only a blueprint that lists the slice can lower it
        return shown
    in_file = as_written(ask(session, session.dialect.overrides), document.id)
    if artifact in in_file:
        return min(in_file[artifact].own_minimum, shown)
    if shown > document.slices[artifact]:
        return None
    is_overwritten = shown == count and artifact in changed_by_autoscaler(session.events())
    return None if is_overwritten else shown


def forbidden_counts(session: Session, counts: Mapping[str, int]) -> dict[str, int]:
    """Return those of these counts that the minimums of the last look forbid."""
    shown = session.last.layout.minimums
    return {a: count for a, count in counts.items() if shown.get(a, 0) > count}


def fixed_minimums(session: Session, counts: Mapping[str, int]) -> list[str]:
    """List the slices whose minimum forbids these counts, and cannot be lowered.

    Only a blueprint that lists the slice can do that. In a file with further sections, the user's
    minAvailable is never changed.
    """
    forbidden = set(forbidden_counts(session, counts))
    for document in read_documents(session) if forbidden else ():
        file = kept_file(session, document)
        entries = file.slices if file and file.more else ()
        written = {s.artifact: s.minimum for s in entries if not s.default_minimum}
        forbidden -= {a for a in document.slices if written.get(a, 0) <= counts.get(a, 0)}
    return sorted(forbidden)


def minimums_for(session: Session, counts: Mapping[str, int]) -> dict[str, int]:
    """Find what replaces each minimum that forbids one of these counts.

    A held slice stays held, at its new count. Any other gets its blueprint's own minimum back.
    """
    forbidden = forbidden_counts(session, counts)
    held = read_held_slices(session) if forbidden else {}
    return {
        artifact: count if artifact in held else min(count, own_minimum(session, artifact) or count)
        for artifact, count in forbidden.items()
    }
