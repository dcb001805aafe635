# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What operations ask of a generation of Aether. generations/ has the answers."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING, NamedTuple, Protocol

from ..api.management.api import Api
from ..basics.errors import Data, Options
from ..cluster.blueprints import Document
from ..cluster.delivery import Delivery
from ..cluster.host import Host
from ..cluster.look import Look
from ..cluster.plan import Plan, Step, Want
from ..cluster.routes import Routing
from ..host.node import Node

if TYPE_CHECKING:
    from .routes import RouteGuard
    from .session import Session
    from .status.attention import Advice


class Members(Protocol):
    """How the members change, and what repairs a cluster.

    ``RESTARTS_HELP``: whether a task may advise or make a restart of a member that is stuck.
    """

    RESTARTS_HELP: bool

    def order(self, look: Look, want: Want) -> Plan:
        """Which node changes when, from the members as they run now to the requested change."""

    def with_peer_lists(
        self, steps: Sequence[Step], look: Look, hosts: Sequence[Host], replaced: str
    ) -> Iterator[Step]:
        """Each with the peer list that its node starts with. ``replaced``: Want.replace."""

    def change(self, params: Options, session: Session) -> Data:
        """Start, restart or stop one member. ``params`` and the result are those of aether_node."""

    def drain(self, params: Options, session: Session) -> Data:
        """``params`` and the result are those of aether_drain."""

    def route_guard(self, session: Session) -> RouteGuard:
        """What keeps the routes reachable while instances unload."""

    def delivery(self, session: Session, routing: Routing) -> Delivery:
        """Find what keeps messages from the slices of the last look."""

    def stuck(self, look: Look) -> str | None:
        """The member whose restart would give the cluster a leader."""

    def start_missing(self, session: Session, look: Look) -> list[str]:
        """Start instances that the product has given up. Returns a sentence for each slice."""

    def before_deletion(self, session: Session, document: Document) -> None:
        """Make sure that the deletion of this blueprint removes all its slices."""

    def lowered_counts(self, session: Session) -> list[str]:
        """A sentence for each slice whose number of instances a drain has left lowered."""

    def downgraded(self, session: Session) -> dict[str, str]:
        """Slices in whose place the product has started a former version -> a sentence."""


class Generation(NamedTuple):
    """``name``: as basics/release.py calls it."""

    name: str
    api: Api
    members: Members
    advice: Advice
    node: Node
