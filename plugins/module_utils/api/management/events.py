# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the members remember of blueprints and slices (docs/product-rc4.md 9)."""

from __future__ import annotations

import time
from collections.abc import Sequence

from ...basics.times import utc
from ...cluster.applications.failures import (
    APPLIED,
    AUTOSCALED,
    DELETED,
    FAILED,
    KINDS,
    Event,
    short_reason,
)
from ...cluster.operator_warnings import OperatorWarning
from ..client import Client, Endpoint, EndpointTrouble
from ..reading import (
    Entries,
    Fields,
    read_list,
)

# Seconds back, if all events are more than the client takes: a failure has a stack trace.
RECENT = 1800


class Events:
    EVENTS: str
    HAS_ONE_LOG = False  # else each member has only its own events

    def events(self, client: Client, endpoint: Endpoint) -> Entries:
        return [event.shown() for event in self._events(client, endpoint)]

    def _events(self, client: Client, endpoint: Endpoint, since: str = "") -> list[Fields]:
        return read_list(client, endpoint, self.EVENTS + (since and "?since=" + since))

    def slice_events(self, client: Client, endpoint: Endpoint, since: str = "") -> list[Event]:
        """The events of one member. Raises EndpointTrouble, also for an API without events.

        ``since``: the time of an event; only later ones are read.
        """
        found, _is_shortened = self._recent_events(client, endpoint, since)
        return [self._event(e, e.inner("details")) for e in found if _matters(e)]

    def _recent_events(
        self, client: Client, endpoint: Endpoint, since: str = ""
    ) -> tuple[list[Fields], bool]:
        """Return the events, and whether older ones are left out because of their size."""
        try:
            return self._events(client, endpoint, since), False
        except EndpointTrouble as error:
            if since or error.trouble.kind != "not_aether":
                raise
            return self._events(client, endpoint, utc(time.time() - RECENT)), True

    def all_slice_events(self, client: Client, endpoints: Sequence[Endpoint]) -> list[Event]:
        """The events of all members that tell theirs, as ``failures`` needs them."""

        def ask(endpoint: Endpoint) -> list[Event]:
            try:
                return self.slice_events(client, endpoint)
            except EndpointTrouble:
                return []

        return [event for told in client.ask_all(ask, endpoints) for event in told]

    def operator_warnings(self, client: Client, endpoint: Endpoint) -> list[OperatorWarning]:
        """Read the warnings of all members, the oldest first. Raises EndpointTrouble."""
        return []

    def removals(self, client: Client, endpoint: Endpoint, ids: Sequence[str]) -> list[Event]:
        """Why blueprints are gone, where the events may not tell. ``ids``: that were there."""
        return []

    def _event(self, event: Fields, details: Fields) -> Event:
        at, kind = event.text("timestamp"), event.text("type")
        if kind in (APPLIED, DELETED):
            name = "artifactCoords" if kind == APPLIED else "artifactId"
            return Event(at, kind, blueprint=details.artifact(name))
        if kind in AUTOSCALED:
            return Event(at, kind, artifact=details.artifact("artifact"))
        reason = short_reason(event.cleaner.text(details.exact("reason"))) if kind == FAILED else ""
        instance = details.artifact("artifact"), details.node("nodeId")
        return Event(at, kind, "", *instance, reason)


def _matters(event: Fields) -> bool:
    """The leader also calls it scaling when it starts a missing instance. That has a trigger."""
    kind = event.text("type")
    return kind in KINDS or kind in AUTOSCALED and not event.inner("details").text("trigger")
