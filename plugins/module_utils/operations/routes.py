# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks the routes and subscriptions of the slices. No request goes to an application."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace

from ..basics.errors import AetherError
from ..basics.waiting import SOON, Polled
from ..cluster.applications.routes import Routing, routing_of
from .applications.messages import continued
from .applications.subscriptions import lost_subscriptions
from .session import Session
from .via_leader import ask_members

# Seconds. An instance is active one write before the members know its routes.
ANNOUNCED_WITHIN = 1.5
REACHABLE_WITHIN = 10.0  # seconds after a change


def read_routes(session: Session) -> Routing:
    """Ask the members that were in sync at the last look for their routes and topics."""
    look = session.last
    if not look.layout.targets:
        return Routing()
    answers, unread = ask_members(session, look.reliable_ids, session.dialect.member_routes)
    return routing_of(look, answers, unread)


def read_routing(session: Session) -> Routing:
    """Read the routes, and what keeps messages from their subscribers."""
    if not session.last.layout.targets:
        return Routing()
    return with_delivery(session, read_routes(session))


def with_delivery(session: Session, routing: Routing) -> Routing:
    """Add what keeps messages from their subscribers."""
    return replace(routing, unsubscribed=lost_subscriptions(session))


def confirmed_routing(session: Session, timeout: float = ANNOUNCED_WITHIN) -> Routing:
    """Read the routing. A problem only counts if it lasts for ``timeout`` seconds."""

    def poll() -> Polled:
        session.observe()
        return not read_routing(session).problems(), ""

    routing = read_routing(session)
    if not routing.problems():
        return routing
    session.wait(poll, timeout, longest_pause=SOON)
    session.observe()
    return read_routing(session)


def check_routes(session: Session) -> None:
    """End a change. Raises AetherError (``lost_routes``) unless every slice is reached."""
    if session.check_mode:
        return
    routing = confirmed_routing(session, REACHABLE_WITHIN)
    if routing.problems():
        problems = " ".join(routing.problems())
        message = (
            f"Requests or messages do not reach every slice. {problems} Run the playbook status."
        )
        raise AetherError("lost_routes", message, routes=routing.as_data())


@contextmanager
def checking_routes(session: Session) -> Iterator[None]:
    """Check the routes after a change, also after one that has failed. Raises AetherError."""
    try:
        yield
    except AetherError as error:
        try:
            check_routes(session)
        except AetherError as second:
            error.message = continued(error.message, second.message)
        raise
    check_routes(session)
