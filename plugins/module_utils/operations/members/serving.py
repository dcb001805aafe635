# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Can a member answer the requests of applications?

A load balancer acts on the answer, so only evidence about the member itself counts against it. A
rejected key or a silent peer must not take all members out at once.
"""

from __future__ import annotations

from ...api.client import EndpointTrouble
from ...api.deadlines import within
from ...api.reading import Fields, fields
from ..session import Session
from ..via_leader import ask_members

QUESTION_TIMEOUT = 1.0  # seconds; a health check waits for the answer
HANGS = "the node does not answer"


def why_not_serving(session: Session, node: str, unknown: str = "") -> str:
    """Empty if the member should get traffic. ``unknown``: the result without evidence."""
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
            return "the node has no routes" if _lacks_routes(session, node) else ""
    except EndpointTrouble:
        return unknown


def _lacks_quorum(readiness: Fields) -> bool:
    """A node of rc4 stays ready without a majority, but serves no route (docs/product-rc4.md 8)."""
    states = {part.text("name"): part.text("status") for part in readiness.objects("components")}
    return states.get("quorum") == "DOWN"


def _lacks_routes(session: Session, node: str) -> bool:
    """A node that is out of sync is ready, and answers 404 (docs/product.md 5)."""
    api = session.dialect
    if session.ask(node, api.served_routes):
        return False
    if session.ask(node, api.read_view).loaded:  # it serves its own slices without listing them
        return False
    others = [e.name for e in session.endpoints if e.name and e.name != node]
    return any(ask_members(session, others, api.served_routes)[0].values())
