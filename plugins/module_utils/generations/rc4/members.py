# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How members of 1.0.0-rc4 change (docs/product-rc4.md 3 to 6)."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from ...basics.errors import Data, Options
from ...basics.findings import Finding
from ...cluster.delivery import Delivery
from ...cluster.host import Host
from ...cluster.look import Look
from ...cluster.plan import Plan, Step, Want
from ...cluster.routes import Routing
from ...operations.applications.released import read_documents, rolled_back
from ...operations.session import Session
from . import drain, subscriptions
from .copy_reading import read_names, watch_of
from .node_change import NodeChange
from .planner import plan_members

NO_ROLLING_REBOOT = (
    "On 1.0.0-rc4 a node does not rejoin after a reboot, so hosts cannot reboot one at a time. Run"
    " full_restart -e aether_reboot=always, which has a downtime, or a switchover to other hosts."
)


class Members:
    """See operations/generation.py. What is wrong with slices is reported, and not repaired."""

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
        return [Finding("no_rolling_reboot", NO_ROLLING_REBOOT)] if want.maintenance else []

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
