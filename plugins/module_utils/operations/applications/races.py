# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Gets past the races that the product loses with itself when slices call each other.

It may start a caller too early, and takes that for a fault of the slice (docs/product.md 6).
"""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress

from ...basics.errors import AetherError
from ...basics.waiting import Lasting
from ...cluster.failures import BEGUN, Event, lasting_failures
from ..session import Session
from ..via_leader import write_through

MOST_TRIES = 5  # how often a blueprint is applied
# The same, while the version that it has replaced is gone. Such a try starts only what is missing,
# which is quicker than the way back.
TRIES_IN_AN_OUTAGE = 3
# Seconds without an event, after which no write of the former try is on its way any more. Each of
# them could fail the next try.
CALM_AFTER = 3.0
CALM_WITHIN = 12.0  # seconds; else the next try begins all the same


def keep_from_removal(session: Session, text: str) -> None:
    """Apply a blueprint a second time, right after the first.

    After a failure, the product goes back to the blueprint that was starting before. That is the
    same one now, so it removes nothing. An error does no harm: the first one counts.
    """
    if session.dialect.LOSES_RACES and not session.check_mode:
        why = "once more, so that a lost race does not remove it"
        with suppress(AetherError):
            write_through(session, session.dialect.apply(text), why, lambda: True)


def faults_in(events: Sequence[Event]) -> list[Event]:
    """Failures that are no races. A slice that cannot start makes others lose races, too."""
    return lasting_failures(event for event in events if not event.is_race)


class Races:
    """Follows the events of one try from look to look."""

    def __init__(self) -> None:
        self._calm, self._lost, self._newest = Lasting(), Lasting(), ""

    def lost(self, events: Sequence[Event]) -> list[Event]:
        """The failures after which the product has not begun anew, once the cluster is calm.

        None if a slice has a fault of its own.
        """
        begun = {event.artifact: event.at for event in sorted(events) if event.kind == BEGUN}
        failed = [] if faults_in(events) else lasting_failures(events)
        lost = [event for event in failed if event.at >= begun.get(event.artifact, "")]
        before, self._newest = self._newest, max((event.at for event in events), default="")
        is_calm = self._calm.has_lasted(lost and before == self._newest, CALM_AFTER)
        return lost if self._lost.has_lasted(lost, CALM_WITHIN) or is_calm else []
