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

from ...api.client import EndpointTrouble
from ...basics.errors import AetherError
from ...basics.waiting import SOON, wait_until
from ...cluster.model import ON_DUTY, View
from ...operations.session import Session
from ...operations.state.upkeep import KeeperHost, log
from ...operations.via_leader import ask, write_through
from .api import v1

SECONDS_PER_SLICE = 10.0  # twice the usual time


def can_drain(view: View, node: str) -> bool:
    """Whether another member is free for each entry of the node. ``view``: the leader's."""
    on_duty = {i for i, state in view.lifecycle.items() if state == ON_DUTY}
    takers = on_duty & view.peers
    hosts_of_slices = [{i.node for i in instances} for instances in view.placed.values()]
    has_room = all(takers - hosts for hosts in hosts_of_slices if node in hosts)
    return has_room and node in on_duty and node != view.leader


@contextmanager
def drained(host: KeeperHost) -> Iterator[None]:
    """Move the node's slices away if that is possible. Without a restart, it is on duty again."""
    node = host.me
    with host.connect() as session:
        session.observe()
        if not (_loaded(session, node) and can_drain(ask(session, v1.read_view), node)):
            yield
            return
        try:
            _drain(session, node)
            yield
        finally:
            if not host.restarts:
                why = f"put {node} on duty"
                write_through(session, v1.activate(node), why, lambda: _is_on_duty(session, node))


def _drain(session: Session, node: str) -> None:
    log(f"The keeper drains {node}.")
    try:
        # One more for the stale entry, which the leader moves, too.
        timeout = SECONDS_PER_SLICE * (len(_loaded(session, node)) + 1)
        why = f"drain {node}"
        write_through(session, v1.drain(node), why, lambda: not _is_on_duty(session, node))
        waited = wait_until(lambda: (not _loaded(session, node), ""), timeout, longest_pause=SOON)
        if not waited.met:
            log(f"{node} still runs slices after {timeout:.0f} s.")
    except (AetherError, EndpointTrouble) as error:
        log(f"{node} is not drained: {error}")


def _loaded(session: Session, node: str) -> frozenset[str]:
    return frozenset(session.ask(node, v1.read_view).loaded or ())


def _is_on_duty(session: Session, node: str) -> bool:
    view: View = ask(session, v1.read_view)
    return view.lifecycle.get(node) == ON_DUTY
