# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Can a member answer the requests of applications?

A load balancer acts on the answer, so only evidence about the member itself counts against it. A
rejected key or a silent peer must not take all members out at once.
"""

from __future__ import annotations

import time
from collections import Counter
from collections.abc import Collection

from ....api.client import EndpointTrouble
from ....api.deadlines import within
from ....api.reading import Fields, fields
from ...session import Session
from ...via_leader import ask_members

QUESTION_TIMEOUT = 1.0  # seconds; a health check waits for the answer
PEER_TIMEOUT = 0.4  # seconds of those; a peer that hangs must not use them up
COMPARE_EVERY = 5.0  # seconds, while the own routes stay the same and are complete
HANGS = "the node does not answer"


def why_not_serving(
    session: Session, node: str, unknown: str = "", routes: RouteCheck | None = None
) -> str:
    """Empty if the member should get traffic. ``unknown``: the result without evidence.

    ``routes``: the same one each time, for a caller that asks often.
    """
    endpoint = session.endpoint_of(node)
    try:
        with within(QUESTION_TIMEOUT):
            ready = session.client.read(endpoint, "/health/ready", accept=(200, 503), retries=0)
    except EndpointTrouble as error:
        reasons = {"down": "the node is not running", "hanging": HANGS}
        return reasons.get(error.trouble.kind, unknown)
    if ready.status != 200:
        return "the node is not ready"
    try:
        if _lacks_quorum(fields(ready, endpoint, "/health/ready")):
            return "the node has no quorum"
        with within(QUESTION_TIMEOUT):
            lacking = (routes or RouteCheck()).lacking(session, node)
        return f"the node has no routes for {len(lacking)} of the known paths" if lacking else ""
    except EndpointTrouble:
        return unknown


def _lacks_quorum(readiness: Fields) -> bool:
    """A node stays ready without a majority, but serves no route (docs/product.md 8)."""
    states = {part.text("name"): part.text("status") for part in readiness.objects("components")}
    return states.get("quorum") == "DOWN"


class RouteCheck:
    """Compares a member's routes with those of the others.

    A node that lacks a route is ready, and answers 404.
    """

    def __init__(self) -> None:
        self._own: set[str] = set()
        self._expected: set[str] = set()
        self._complete_at = float("-inf")

    def lacking(self, session: Session, node: str) -> set[str]:
        """Find the routes that the others know, and it cannot serve. Raises EndpointTrouble."""
        api = session.dialect
        own = set(session.ask(node, api.route_table))
        if own == self._own and time.monotonic() - self._complete_at < COMPARE_EVERY:
            return set()
        others = [e.name for e in session.endpoints if e.name and e.name != node]
        with within(PEER_TIMEOUT):
            tables = ask_members(session, others, api.route_table)[0]
        if tables:
            self._expected = expected_routes([set(table) for table in tables.values()])
        lacking = self._expected - own
        if lacking:  # it serves its own slices without listing them
            latest = session.ask(node, api.member_routes)
            lacking = lacking.difference(latest.table, *latest.of_slices.values())
        self._own = own
        self._complete_at = float("-inf") if lacking else time.monotonic()
        return lacking


def expected_routes(tables: Collection[set[str]]) -> set[str]:
    """Find the routes that at least half of the other members know.

    Empty unless one of them knows all of these: some member must stay in the load balancer.
    """
    known_by = Counter(route for table in tables for route in table)
    common = {route for route, count in known_by.items() if 2 * count >= len(tables)}
    return common if any(common <= table for table in tables) else set()
