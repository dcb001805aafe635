# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What has happened to slices since a moment, as the leader tells it."""

from __future__ import annotations

from dataclasses import dataclass

from ...cluster.applications.failures import Event
from ..session import Session


@dataclass(frozen=True)
class NewEvents:
    """``since``: the time of the last event that is not new."""

    session: Session
    since: str = ""

    @classmethod
    def from_now(cls, session: Session) -> NewEvents:
        return cls(session, max((event.at for event in cls(session).read()), default=""))

    def read(self) -> list[Event]:
        return self.session.ask_witness(self.session.dialect.slice_events, self.since) or []
