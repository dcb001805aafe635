# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks the routes and subscriptions of the slices. No request goes to an application."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace

from ..basics.errors import AetherError
from ..basics.waiting import SOON, Polled
from ..cluster.extra_instances import Extra
from ..cluster.routes import Routing, routing_of
from .session import Session
from .via_leader import ask_members

# Seconds. An instance is active one write before the members know its routes.
ANNOUNCED_WITHIN = 1.5
REACHABLE_WITHIN = 10.0  # seconds after a change


def read_routing(session: Session) -> Routing:
    """Ask the members that were in sync at the last look."""
    look = session.last
    if not (session.dialect.TOPOLOGY and look.layout.targets):
        return Routing()
    answers, unread = ask_members(session, look.reliable_ids, session.dialect.member_routes)
    return with_delivery(session, routing_of(look, answers, unread))


def with_delivery(session: Session, routing: Routing) -> Routing:
    """Add what keeps messages from their subscribers."""
    return replace(routing, delivery=session.generation.members.delivery(session, routing))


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


class RouteGuard:
    """Stands before and after whatever unloads instances.

    This one only checks. A generation whose members forget routes overrides the other methods.
    """

    def __init__(self, session: Session):
        self.session = session

    def extras(self) -> dict[str, Extra]:
        """Read the slices that have more instances than wanted, for the sake of routes."""
        return {}

    def forecast(self, counts: Mapping[str, int]) -> list[str]:
        """Say what else may change on the way to these counts. 0 removes a slice."""
        return []

    def want(self, counts: Mapping[str, int]) -> None:
        """Note counts that people ask for. Running instances above them become extra ones."""

    def lower(self, counts: Mapping[str, int]) -> None:
        """Unload instances one at a time. Raises AetherError (``routes_at_risk``)."""

    def lower_at_once(self, counts: Mapping[str, int]) -> None:
        """Unload the instances that ``lower`` has left, although that may cost routes."""

    def shrink(self, artifacts: Collection[str], for_good: bool) -> None:
        """Scale slices down until their removal costs no other one its routes.

        They keep their minimums, unless they go ``for_good``, without a new version.
        """

    def before_removal(self, artifacts: Collection[str], fixed: Collection[str] = ()) -> bool:
        """Protect the other slices from the removal of these, or announce a gap and return True.

        ``fixed``: slices whose counts must not change.
        """
        return False

    def start_repair(self, starting: Collection[str] = ()) -> list[str]:
        """Start an instance of each slice with lost routes at the last look, and return those.

        ``starting``: slices whose routes may not be announced yet.
        """
        return []

    def repair(self) -> None:
        """Repair lost routes, and wait for that. Only ``finish`` judges the outcome."""

    def member_to_restart(self) -> str:
        """Name a member after whose restart extra instances can go. Empty if there is none."""
        return ""

    def finish(self) -> list[str]:
        """End a change, and return remarks. Raises AetherError (``lost_routes``)."""
        if self.session.check_mode:
            return []
        routing = confirmed_routing(self.session, REACHABLE_WITHIN)
        if routing.problems():
            problems = " ".join(routing.problems())
            message = (
                f"Requests or messages do not reach every slice. {problems} Run the play status."
            )
            raise AetherError("lost_routes", message, routes=routing.as_data())
        return []
