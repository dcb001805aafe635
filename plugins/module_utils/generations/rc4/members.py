# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How members of 1.0.0-rc4 change (docs/product-rc4.md 3 to 6)."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from ...basics.errors import Data, Options
from ...basics.findings import Finding
from ...cluster.applications.delivery import Delivery
from ...cluster.applications.routes import Routing
from ...cluster.look import Look
from ...cluster.members.host import Host
from ...cluster.members.plan import Plan, Step, Want
from ...cluster.members.planner import plan_members
from ...operations.applications import subscriptions
from ...operations.applications.released import read_documents, rolled_back
from ...operations.data.copy_reading import read_names, watch_of
from ...operations.members.plan.comparison import needs_restart
from ...operations.members.step import draining as drain
from ...operations.members.step.node_change import NodeChange
from ...operations.session import Session


class Members:
    """See operations/generation.py. What is wrong with slices is reported, and not repaired."""

    def order(self, look: Look, want: Want) -> Plan:
        return plan_members(look, want)

    def with_peer_lists(
        self, steps: Sequence[Step], look: Look, hosts: Sequence[Host], replaced: str
    ) -> Iterator[Step]:
        by_name = {host.id: host for host in hosts}
        founders = {step.node: step.node_id for step in steps}
        for step in steps:
            peers = [by_name[name] for name in step.peers if name in by_name]
            is_founder = step.action == "form"
            entries = [f"{founders[h.id] if is_founder else h.id}:{h.socket}" for h in peers]
            has_new_files = step.action == "restart" and needs_restart(by_name[step.node], hosts)
            # A drain ends the process, so it is part of the stop.
            yield replace(step, entries=tuple(entries), drain=False, has_new_files=has_new_files)

    def change(self, params: Options, session: Session) -> Data:
        return NodeChange(params, session).run()

    def drain(self, params: Options, session: Session) -> Data:
        return drain.run(params, session)

    def delivery(self, session: Session, routing: Routing) -> Delivery:
        return Delivery(subscriptions.lost_subscriptions(session))

    def once_drained(self, session: Session, look: Look, members: Sequence[str]) -> list[str]:
        return []  # a drain ends the process

    def refused_drains(
        self, session: Session, look: Look, steps: Sequence[Step], hosts: Sequence[Host]
    ) -> list[Finding]:
        return []  # aether_drain has no effect

    def undrained_stops(
        self, session: Session, steps: Sequence[Step], hosts: Sequence[Host]
    ) -> dict[str, bool]:
        return {}  # a drain needs no free member

    def stuck(self, look: Look) -> str | None:
        return None

    def worth_restarting(self, members: Iterable[str]) -> list[str]:
        return []

    def restarts_for_slices(self, session: Session) -> list[str]:
        return []

    def staying_down(self, ended: Iterable[str]) -> set[str]:
        return set(ended)

    def probe_connections(self, session: Session, look: Look) -> None:
        """Its members notice a silent node by themselves."""

    def may_still_form(self, look: Look) -> bool:
        return all(view.answers and not view.core_nodes for view in look.views)

    def refusals(self, want: Want) -> list[Finding]:
        return []

    def start_missing(self, session: Session, look: Look) -> list[str]:
        return []

    def lowered_counts(self, session: Session) -> list[str]:
        return []

    def data_findings(self, session: Session, look: Look, stopping: Sequence[str]) -> list[Finding]:
        copies = watch_of(session).poll(look)
        return copies.blocking_stop_of(*stopping) if stopping else copies.findings()

    def data_names(self, session: Session, look: Look) -> list[str] | None:
        return read_names(session, look)

    def downgraded(self, session: Session) -> dict[str, str]:
        return rolled_back(read_documents(session)) if session.last.reliable else {}
