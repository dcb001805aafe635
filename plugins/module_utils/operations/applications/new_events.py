# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What has happened to slices since a moment, as the leader tells it."""

from __future__ import annotations

from ...cluster.failures import Event
from ..session import Session


class NewEvents:
    """Events of slices since this was made. There are none for an API without events."""

    def __init__(self, session: Session):
        self._session, self._since = session, ""
        self._since = max((event.at for event in self.read()), default="")

    def read(self) -> list[Event]:
        return self._session.ask_witness(self._session.dialect.slice_events, self._since) or []
