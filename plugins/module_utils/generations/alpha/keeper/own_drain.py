# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A keeper drains its node before a restart, as calls to a stopping node hang (docs/product.md 5).

Nobody watches a keeper. So it lowers no instance counts, and never drains the leader, which can
cost the blueprint.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from ....api.client import EndpointTrouble
from ....basics.errors import AetherError
from ....cluster.model import ON_DUTY, View
from ....operations.session import Session
from ....operations.state.upkeep import KeeperHost, log
from ..dialect.api import v1
from ..instances.owner import Leeway, Owner, owner_of


def can_drain(view: View, node: str) -> bool:
    """Whether another member is free for each entry of the node. ``view``: the leader's."""
    on_duty = {i for i, state in view.lifecycle.items() if state == ON_DUTY}
    takers = on_duty & view.peers
    hosts_of_slices = [{i.node for i in instances} for instances in view.placed.values()]
    has_room = all(takers - hosts for hosts in hosts_of_slices if node in hosts)
    return has_room and node in on_duty and node != view.leader


def can_stop_unnoticed(session: Session, node: str) -> bool:
    """Whether the node runs nothing, or can be drained without costing a slice its routes."""
    view = session.ask(node, v1.read_view)
    if not view.loaded:
        return bool(view.answers)
    owner = owner_of(session)
    return can_drain(owner.moves.leaders_view(), node) and not owner.forecasts.of_drain(node)


@contextmanager
def drained(host: KeeperHost) -> Iterator[None]:
    """Move the node's slices away if that is possible. Without a restart, it is on duty again."""
    node = host.me
    with host.connect() as session, owner_of(session).asking_last(node):
        session.observe()
        owner = owner_of(session)
        moves = owner.moves
        if not (session.ask(node, v1.read_view).loaded and can_drain(moves.leaders_view(), node)):
            yield
            return
        try:
            _drain(owner, node)
            yield
        finally:
            if not host.restarts:
                session.observe()
                moves.activate(node)


def _drain(owner: Owner, node: str) -> None:
    log(f"The keeper drains {node}.")
    try:
        owner.before_drain(Leeway(node), keep_room=True)
        if not owner.empty(node):
            log(f"{node} still runs slices: no other member is free for them.")
    except (AetherError, EndpointTrouble) as error:
        log(f"{node} is not drained: {error}")
