# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How members of 1.0.0-rc4 change (docs/product-rc4.md 3 to 6)."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from ...basics.errors import Data, Options
from ...cluster.blueprints import Document
from ...cluster.delivery import Delivery
from ...cluster.host import Host
from ...cluster.look import Look
from ...cluster.plan import Plan, Step, Want
from ...cluster.routes import Routing
from ...operations.applications.released import read_documents, rolled_back
from ...operations.routes import RouteGuard
from ...operations.session import Session
from . import drain, subscriptions
from .node_change import NodeChange
from .planner import plan_members


class Members:
    """See operations/generation.py. What is wrong with slices is reported, and not repaired."""

    RESTARTS_HELP = False

    def order(self, look: Look, want: Want) -> Plan:
        return plan_members(look, want)

    def with_peer_lists(
        self, steps: Sequence[Step], look: Look, hosts: Sequence[Host], replaced: str
    ) -> Iterator[Step]:
        sockets = {host.id: host.socket for host in hosts}
        for step in steps:
            listed = [
                (i, sockets[name]) for i, name in zip(step.ids, step.peers) if name in sockets
            ]
            entries = tuple("%s:%s" % entry for entry in listed)
            # A drain ends the process, so NodeChange sends it after the reservation.
            yield replace(step, entries=entries, drain=False)

    def change(self, params: Options, session: Session) -> Data:
        return NodeChange(params, session).run()

    def drain(self, params: Options, session: Session) -> Data:
        return drain.run(params, session)

    def route_guard(self, session: Session) -> RouteGuard:
        return RouteGuard(session)

    def delivery(self, session: Session, routing: Routing) -> Delivery:
        return Delivery(subscriptions.lost_subscriptions(session))

    def stuck(self, look: Look) -> str | None:
        return None

    def start_missing(self, session: Session, look: Look) -> list[str]:
        return []

    def before_deletion(self, session: Session, document: Document) -> None:
        pass

    def lowered_counts(self, session: Session) -> list[str]:
        return []

    def downgraded(self, session: Session) -> dict[str, str]:
        return rolled_back(read_documents(session)) if session.last.reliable else {}
