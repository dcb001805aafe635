# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the unloads that a member may still carry out once more (docs/product.md 5).

If the slice has started on that member again by then, the new instance goes, and the subscription
with it. Nothing shows whether an unload will be repeated, so every recent one counts. The members'
own events tell them, also those of an earlier task, a keeper or the autoscaler. A restart ends both
the events and the risk.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass

from ...cluster.failures import STARTED
from ...operations.session import Session
from ...operations.via_leader import ask_members
from .api import v1

REPEATED_WITHIN = 33.0  # seconds; a node sends an unacknowledged write again after 30


@dataclass(frozen=True)
class Unload:
    member: str
    artifact: str
    second: int  # since the epoch, by the member's clock

    def seconds_at_risk(self, now: float) -> float:
        """Return for how long it may still be repeated. A clock that is ahead adds nothing."""
        age = max(0.0, now - self.second)
        return max(0.0, REPEATED_WITHIN - age)


def last_unloads(session: Session, artifacts: Collection[str]) -> set[Unload]:
    """Read when each slice has last left each member on which it could start again."""
    if not (artifacts and session.dialect.TOPOLOGY):
        return set()
    layout = session.last.layout
    vacancies = {
        (member, artifact)
        for artifact in artifacts
        for member in layout.on_duty.difference(layout.hosts.get(artifact, ()))
    }
    members = sorted({member for member, _artifact in vacancies})
    events_by_member, _silent = ask_members(session, members, v1.steps)
    unloads = set()
    for member, (events, _is_complete) in events_by_member.items():
        # An instance that unloads is told as started once more, so its last event is the unload.
        seconds = {e.subject: e.second for e in events if (e.kind, e.node) == (STARTED, member)}
        for artifact, second in seconds.items():
            if (member, artifact) in vacancies:
                unloads.add(Unload(member, artifact, second))
    return unloads
