# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Gives slices their number of instances back, and their version.

After a restart of the leader, a slice may stay on another number than wanted, for good. While
members change, the autoscaler may set another wanted one. It may also start a former version. The
blueprint, applied again, ends all that (docs/product.md 6).
"""

from __future__ import annotations

from ....basics.causes import shared_sentences
from ....basics.names import version_of
from ....cluster.blueprints import Document
from ....cluster.failures import changed_by_autoscaler, not_started, started_before
from ....cluster.look import Look
from ....cluster.placement import given_up, wanted_numbers
from ....cluster.succession import other_versions
from ....operations.applications.released import (
    read_documents,
)
from ....operations.best_effort import best_effort
from ....operations.session import Session
from .applying import apply_again


def start_missing(session: Session, look: Look) -> list[str]:
    """Apply the blueprints again whose slices stay on another number of instances than wanted.

    Returns sentences about these slices.
    """
    wrong = _may_start(session, given_up(look)) if session.dialect.CAN_APPLY else {}
    numbers = wanted_numbers(look)
    facts = {a: f"had {count} of {numbers[a][0]} instances." for a, count in wrong.items()}
    with best_effort(session, "start the missing instances"):  # the caller looks at them again
        return apply_again(session, numbers, shared_sentences(facts))
    return []


def before_deletion(session: Session, document: Document) -> None:
    """Apply the blueprint as it runs, if the autoscaler may have changed one of its slices.

    Otherwise that slice outlasts the deletion. A member forgets its events when it restarts, so
    every count that differs from the blueprint is suspect, too.
    """
    numbers = wanted_numbers(session.last)
    scaled = changed_by_autoscaler(session.events())
    facts = {
        artifact: "must go with its blueprint."
        for artifact, count in document.slices.items()
        if artifact in numbers and (artifact in scaled or numbers[artifact][0] != count)
    }
    with best_effort(session, "prepare the deletion"):  # its wait names a slice that stays
        apply_again(session, numbers, shared_sentences(facts))


def downgraded(session: Session) -> dict[str, str]:
    """Slices in whose place the autoscaler has started a version that had left -> a sentence.

    A later version counts only if it was rolled back. Else Aether's own rollout has brought it,
    which changes no blueprint.
    """
    running = session.last.layout.targets
    others = other_versions(read_documents(session), running) if running else {}
    events = session.events() if others else []
    sentences = {}
    for other in others.keys() & changed_by_autoscaler(events):
        wanted = others[other]
        is_older = version_of(other) < version_of(wanted)
        if is_older or started_before(events, other, wanted):
            version = f"{'previous' if is_older else 'rolled-back'} version {other}"
            sentences[wanted] = f"The autoscaler has started the {version} in place of {wanted}."
    return sentences


def _may_start(session: Session, short: dict[str, int]) -> dict[str, int]:
    """Without slices that cannot start: for those the product would remove the whole blueprint."""
    if all(short.values()):
        return short
    failures = not_started(session.events())
    lasting = {a for a, failure in failures.items() if not failure.is_race}
    return {a: count for a, count in short.items() if count or a not in lasting}
