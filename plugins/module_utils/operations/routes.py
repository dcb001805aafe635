# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks the members for their routes. No request goes to an application."""

from __future__ import annotations

from ..basics.waiting import SOON, Polled
from ..cluster.routes import Routing, routing_of
from .session import Session
from .via_leader import ask_members

# Seconds. An instance is active one write before the members know its routes.
ANNOUNCED_WITHIN = 1.5


def read_routing(session: Session) -> Routing:
    """Ask the members that were in sync at the last look."""
    look = session.last
    if not (session.dialect.TOPOLOGY and look.layout.targets):
        return Routing()
    answers, unread = ask_members(session, look.reliable_ids, session.dialect.member_routes)
    return routing_of(look, answers, unread)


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
