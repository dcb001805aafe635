# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How members of 1.0.0-alpha and the April candidate change: by restarts with peer lists."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from ...basics.errors import Data, Options
from ...cluster.blueprints import Document
from ...cluster.delivery import Delivery
from ...cluster.host import Host
from ...cluster.look import Look
from ...cluster.plan import Plan, Step, Want
from ...cluster.refusals import found
from ...cluster.routes import Routing
from ...operations import routes
from ...operations.session import Session
from . import drain, missing_instances
from .changes import plan_changes
from .lost_majority import oldest_without_leader
from .lost_subscriptions import read_delivery
from .lowered_counts import lowered_counts
from .node_change import NodeChange
from .route_guard import RouteGuard
from .steps import with_peer_lists


class Members:
    """See operations/generation.py."""

    RESTARTS_HELP = True

    def order(self, look: Look, want: Want) -> Plan:
        if want.crosses and want.change != "full_restart":
            return Plan(want.change, refusals=tuple(found(no_order=True)))
        return plan_changes(look, want)

    def with_peer_lists(
        self, steps: Sequence[Step], look: Look, hosts: Sequence[Host], replaced: str
    ) -> Iterator[Step]:
        return with_peer_lists(steps, look, hosts, replaced)

    def change(self, params: Options, session: Session) -> Data:
        return NodeChange(params, session).run()

    def drain(self, params: Options, session: Session) -> Data:
        return drain.run(params, session)

    def route_guard(self, session: Session) -> routes.RouteGuard:
        return RouteGuard(session) if session.dialect.TOPOLOGY else routes.RouteGuard(session)

    def delivery(self, session: Session, routing: Routing) -> Delivery:
        return read_delivery(session, routing)

    def stuck(self, look: Look) -> str | None:
        return oldest_without_leader(look)

    def start_missing(self, session: Session, look: Look) -> list[str]:
        return missing_instances.start_missing(session, look)

    def before_deletion(self, session: Session, document: Document) -> None:
        missing_instances.before_deletion(session, document)

    def lowered_counts(self, session: Session) -> list[str]:
        return lowered_counts(session)

    def downgraded(self, session: Session) -> dict[str, str]:
        return missing_instances.downgraded(session)
