# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How members of 1.0.0-alpha and the April candidate change: by restarts with peer lists."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from ...basics.errors import Data, Options
from ...basics.findings import Finding
from ...cluster.delivery import Delivery
from ...cluster.host import Host
from ...cluster.look import Look
from ...cluster.placement import given_up
from ...cluster.plan import Plan, Step, Want
from ...cluster.refusals import found
from ...cluster.routes import Routing
from ...operations.best_effort import best_effort
from ...operations.members.quorum_check import restarts_for_slices
from ...operations.session import Session
from .dialect.api import v1
from .drains import drain
from .drains.lowered_counts import lowered_counts
from .drains.required_drains import refused_drains
from .drains.undrained_stops import undrained_stops
from .instances import missing_instances
from .instances.lost_subscriptions import read_delivery
from .instances.owner import owner_of
from .node_change import NodeChange
from .order.changes import plan_changes
from .order.leaving import once_drained
from .order.lost_majority import oldest_without_leader
from .order.steps import with_peer_lists


class Members:
    """See operations/generation.py."""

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

    def delivery(self, session: Session, routing: Routing) -> Delivery:
        return read_delivery(session, routing)

    def once_drained(self, session: Session, look: Look, members: Sequence[str]) -> list[str]:
        return once_drained(session, look, members)

    def refused_drains(
        self, session: Session, look: Look, steps: Sequence[Step], hosts: Sequence[Host]
    ) -> list[Finding]:
        return refused_drains(session, look, steps, hosts)

    def undrained_stops(
        self, session: Session, steps: Sequence[Step], hosts: Sequence[Host]
    ) -> dict[str, bool]:
        return undrained_stops(session, steps, hosts)

    def stuck(self, look: Look) -> str | None:
        return oldest_without_leader(look)

    def worth_restarting(self, members: Iterable[str]) -> list[str]:
        return list(members)

    def restarts_for_slices(self, session: Session) -> list[str]:
        return restarts_for_slices(session)

    def staying_down(self, ended: Iterable[str]) -> set[str]:
        return set()

    def probe_connections(self, session: Session, look: Look) -> None:
        if session.dialect is not v1:
            return
        for view in look.answering:
            session.ask(view.id, v1.make_it_send)

    def may_still_form(self, look: Look) -> bool:
        return False

    def refusals(self, want: Want) -> list[Finding]:
        return []

    def start_missing(self, session: Session, look: Look) -> list[str]:
        if any(count > look.layout.targets[artifact] for artifact, count in given_up(look).items()):
            # A blueprint would unload them, and their subscriptions.
            with best_effort(session, "unload surplus instances"):
                owner_of(session).unload_surplus()
            look = session.observe()
        return missing_instances.start_missing(session, look)

    def lowered_counts(self, session: Session) -> list[str]:
        return lowered_counts(session)

    def data_findings(self, session: Session, look: Look, stopping: Sequence[str]) -> list[Finding]:
        return []

    def data_names(self, session: Session, look: Look) -> list[str] | None:
        return []

    def downgraded(self, session: Session) -> dict[str, str]:
        return missing_instances.downgraded(session)
