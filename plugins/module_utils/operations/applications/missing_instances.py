# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Gives slices their number of instances back.

After a restart of the leader, a slice may stay on another number than wanted, for good. While
members change, the autoscaler may set another wanted one. The blueprint, applied again, ends both
(docs/product.md 6).
"""

from __future__ import annotations

from collections.abc import Mapping

from ...cluster.failures import not_started
from ...cluster.look import Look
from ...cluster.model import AetherError
from ...cluster.placement import Numbers, autoscaled, given_up, wanted_numbers
from ..session import Session
from ..through import write_through
from .released import former_blueprint, read_documents

# The reason of a member that had just started, and could not write yet.
STARTED_EARLY = "Consensus operation timed out"


def start_missing(session: Session, look: Look) -> list[str]:
    """Apply the blueprints again whose slices stay on another number of instances than wanted.

    Returns a sentence for each of these slices.
    """
    wrong = _may_start(session, given_up(look)) if session.dialect.CAN_APPLY else {}
    return _apply_again(session, wanted_numbers(look), wrong, "%s had %d of %d instances.")


def undo_autoscaling(session: Session, before: Numbers, room: int) -> list[str]:
    """Restore the numbers of instances in ``before``. ``room``: how many members stay.

    Returns a sentence for each slice that has another number.
    """
    text = "While members changed, the autoscaler set %s to %d instances, not %d."
    now = wanted_numbers(session.last)
    wrong = autoscaled(before, session.last, room)
    return _apply_again(session, {**now, **{a: before[a] for a in wrong}}, wrong, text)


def _apply_again(
    session: Session, numbers: Numbers, counts: Mapping[str, int], text: str
) -> list[str]:
    """Apply the blueprints of some slices with these numbers.

    ``counts``: the numbers that the slices have instead, for ``text``. An error is only said.
    """
    dialect, done = session.dialect, list[str]()
    try:
        for document in read_documents(session) if counts else ():
            own = sorted(set(counts) & set(document.slices))
            said = [text % (a, counts[a], numbers[a][0]) for a in own]
            if said:
                whole, *scaled = former_blueprint(session, document, numbers).steps
                requests = [dialect.apply(whole["content"]), *(dialect.scale(**s) for s in scaled)]
                for request in requests:
                    write_through(session, request, " ".join(said), lambda: False)
            done += [sentence + " Its blueprint is applied again." for sentence in said]
    except AetherError as error:
        session.say(error.message)
    return done


def _may_start(session: Session, short: dict[str, int]) -> dict[str, int]:
    """Without slices that cannot start: for those the product would remove the whole blueprint."""
    if all(short.values()):
        return short
    failures = not_started(session.events())
    lasting = {a for a, failure in failures.items() if STARTED_EARLY not in failure.reason}
    return {a: count for a, count in short.items() if count or a not in lasting}
