# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the members remember of blueprints and slices (docs/product.md 9)."""

from __future__ import annotations

import time
from collections.abc import Sequence
from contextlib import suppress

from ...basics.times import seconds_of, utc
from ...cluster.applications.failures import (
    APPLIED,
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
from .own_answers import member_name

# Seconds back, if all events are more than the client takes: a failure has a stack trace.
RECENT = 1800
EVENTS = "/api/v1/events"
MOST_EVENTS = 10_000
SECONDS = len("2026-01-31T12:00:00")
COUNTER_BITS = 16  # of an event's time, below the milliseconds
ANY_NODE = "a-member"


class Events:
    def events(self, client: Client, endpoint: Endpoint) -> Entries:
        return [event.shown() for event in self._events(client, endpoint)]

    def _events(self, client: Client, endpoint: Endpoint, since: str = "") -> list[Fields]:
        """With a ``timestamp``, and the member's name in ``details``, as operations read them."""
        after = since and _query_after(since[:SECONDS] + "Z")
        found = read_list(client, endpoint, EVENTS + after, MOST_EVENTS)
        for event in found:
            milliseconds = int(event.inner("at").number("packed") or 0) >> COUNTER_BITS
            second = utc(milliseconds // 1000).rstrip("Z")
            event.plain["timestamp"] = "%s.%03dZ" % (second, milliseconds % 1000)
            details = event.inner("details")
            if details.text("nodeId"):
                details.plain["nodeId"] = member_name(client, details.node("nodeId"))
        return [event for event in found if event.text("timestamp") > since]

    def slice_events(self, client: Client, endpoint: Endpoint, since: str = "") -> list[Event]:
        """The events about slices. Raises EndpointTrouble.

        ``since``: the time of an event; only later ones are read.
        """
        found = self._recent_events(client, endpoint, since)
        return [self._event(e, e.inner("details")) for e in found if e.text("type") in KINDS]

    def _recent_events(self, client: Client, endpoint: Endpoint, since: str = "") -> list[Fields]:
        """Leave out older events if all of them are too large."""
        try:
            return self._events(client, endpoint, since)
        except EndpointTrouble as error:
            if since or error.trouble.kind != "not_aether":
                raise
            return self._events(client, endpoint, utc(time.time() - RECENT))

    def all_slice_events(self, client: Client, endpoints: Sequence[Endpoint]) -> list[Event]:
        """Ask the first of these members that answers. All have the same log."""
        for endpoint in endpoints:
            with suppress(EndpointTrouble):
                return self.slice_events(client, endpoint)
        return []

    def operator_warnings(self, client: Client, endpoint: Endpoint) -> list[OperatorWarning]:
        """Read the warnings of all members, the oldest first. Raises EndpointTrouble."""
        events = self._recent_events(client, endpoint)
        return [_warning(event) for event in events if event.text("type") == "OPERATOR_WARNING"]

    def _event(self, event: Fields, details: Fields) -> Event:
        """A failure shows only its artifact. Without a node, it is that of any."""
        details = Fields({"nodeId": ANY_NODE, **details.plain}, details.source, details.field)
        at = event.text("timestamp")
        kind = event.text("type")
        if kind in (APPLIED, DELETED):
            name = "artifactCoords" if kind == APPLIED else "artifactId"
            return Event(at, kind, blueprint=details.artifact(name))
        reason = short_reason(event.cleaner.text(details.exact("reason"))) if kind == FAILED else ""
        instance = details.artifact("artifact"), details.node("nodeId")
        return Event(at, kind, "", *instance, reason)


def _query_after(instant: str) -> str:
    """Ask for later events. 1.0.0-rc4 reads only the first parameter, its successor the second."""
    return "?sinceSeq=%d&since=%s" % (seconds_of(instant) * 1000, instant)


def _warning(event: Fields) -> OperatorWarning:
    details = event.inner("details")
    return OperatorWarning(
        code=details.sentence("code"),
        subject=details.sentence("subject"),
        member=details.text("nodeId"),
        node_id=event.inner("at").inner("nodeId").text("id"),
        summary=event.sentence("summary"),
        is_critical=event.text("severity") == "CRITICAL",
    )
