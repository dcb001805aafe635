# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Waits until a node is a member in sync, is connected to others, or is gone."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass, field

from ....api.client import EndpointTrouble
from ....basics.errors import Data
from ....basics.waiting import FIRST_PAUSE, SOON, Lasting, Polled, Waited
from ....cluster.applications.placement import only_host_of
from ....cluster.look import Look
from ....cluster.model import ON_DUTY
from ...session import Session

# Seconds if the task does not say.
SYNC_TIMEOUT = 60.0
CONNECTED_TIMEOUT = 20.0
OUT_OF_SYNC_AFTER = 4.0  # seconds after which a ready node that is out of sync stays so


@dataclass
class Arrival:
    """How a started node came up.

    ``restart``: why it has not: ``out_of_sync``, ``alone`` (it sees no other node),
    ``unconnected`` (it does not see all that run) or ``not_ready``. Else empty.
    """

    look: Look | None = None
    waited: Waited = field(default_factory=Waited)
    restart: str = ""

    @property
    def succeeded(self) -> bool:
        return self.waited.met and not self.restart


def wait_for_sync(session: Session, node: str, timeout: float) -> Arrival:
    """Wait until ``node`` is a member in sync, or stays out of sync, or the time is over."""
    arrival = Arrival()
    stuck = Lasting()

    def poll() -> Polled:
        look = session.observe()
        lacks = why_no_member(look, node)
        trouble = look.members[node].trouble
        if stuck.has_lasted(trouble == "out of sync", OUT_OF_SYNC_AFTER):
            arrival.restart = "out_of_sync"
            return True, " ".join(lacks)
        is_apart = look.survives({node}) and unseen_by(look, node)
        if trouble == "not ready":
            arrival.restart = "not_ready"
        else:
            arrival.restart = "unconnected" if is_apart else ""
        return not lacks, " ".join(lacks) or f"{node} is a member in sync."

    def purpose() -> str:
        return _next_stage(session.last, node)

    arrival.waited = session.wait(poll, timeout, longest_pause=SOON, purpose=purpose)
    arrival.look = session.last
    return arrival


def _next_stage(look: Look, node: str) -> str:
    """Say what a node that has started does next, if all goes well."""
    member = look.members[node]
    if not member.ready:
        return f"Waiting for {node} to become ready."
    if not look.leader:
        return "Waiting for the members to elect a leader."
    if not member.in_sync:
        return f"Waiting for {node} to get in sync."
    return f"Waiting for {node} to go on duty."


def wait_for_peers(
    session: Session, node: str, earlier: Collection[str], timeout: float
) -> Arrival:
    """While a cluster forms: wait until ``node`` sees all members that were started before it."""
    arrival, others = Arrival(), set(earlier) - {node}

    def poll() -> Polled:
        try:
            connected = session.dialect.connected_peers(session.client, session.endpoint_of(node))
        except EndpointTrouble as error:
            arrival.restart = "not_ready"
            return False, "%s does not answer yet: %s" % (node, error.trouble.text)
        count = len(others & connected)
        is_complete = count == len(others)
        arrival.restart = "" if is_complete else "unconnected" if count else "alone"
        seen = "sees %d of %d earlier members" % (count, len(others)) if others else "runs"
        return is_complete, "%s %s." % (node, seen)

    # The next node starts right afterwards.
    purpose = f"Waiting for {node} to {'connect to the other nodes' if others else 'answer'}."
    arrival.waited = session.wait(poll, timeout, longest_pause=FIRST_PAUSE, purpose=purpose)
    return arrival


def wait_until_gone(session: Session, node: str, timeout: float) -> Arrival:
    """Wait until no member sees the node.

    At least one member with a quorum must answer: an error proves nothing.
    """

    def poll() -> Polled:
        look = session.observe()
        members, holders = look.members.values(), held_by(look, node)
        asked = [m.id for m in members if m.id != node and m.has_state and m.has_quorum]
        if holders:
            return False, "%s is still in the views of %s." % (node, ", ".join(holders))
        text = "%s is gone from every view (asked %s)." % (node, ", ".join(asked))
        return bool(asked), text if asked else "No other member in sync with a quorum answers."

    purpose = f"Waiting for the other members to notice that {node} has stopped."
    waited = session.wait(poll, timeout, longest_pause=SOON, purpose=purpose)
    return Arrival(session.last, waited)


def node_result(look: Look | None, node: str, restart: str = "") -> Data:
    if look is None:
        return {"node": {"id": node}}
    member = look.members[node]
    shown = {"state": member.state, "healthy": member.healthy, "in_sync": member.has_state}
    return {
        "node": {"id": node, **shown},
        "needs_restart": bool(restart),
        "restart_reason": restart,
        "missing_in": missing_in(look, node),
        "held_by": held_by(look, node),
        "only_host_of": only_host_of(look, node) if restart else [],
    }


def why_no_member(look: Look, node: str) -> list[str]:
    """Say what the node lacks to be a member in sync. Empty when it is one."""
    view = look.view(node)
    member = look.members[node]
    if view is None or not member.answers:
        return [view.trouble.text if view and view.trouble else f"{node} does not answer yet."]
    found = [f"{node}: {member.trouble}."] if member.trouble else []
    if missing := missing_in(look, node):
        found.append(f"{node} is not on duty in the views of {', '.join(missing)}.")
    if unseen := unseen_by(look, node):
        found.append(f"{node} does not see {', '.join(unseen)}.")
    return found


def unseen_by(look: Look, node: str) -> list[str]:
    """List the members in sync to which ``node`` is not connected, though it is ready."""
    view = look.view(node)
    if not (view and view.ready):
        return []
    return [v.id for v in look.views_with_state if v.ready and v.id not in view.peers | {node}]


def missing_in(look: Look, node: str) -> list[str]:
    """List the members in sync that do not see ``node`` connected and on duty."""
    return [
        view.id
        for view in look.views_with_state
        if node not in view.peers | {view.id} or view.lifecycle.get(node) != ON_DUTY
    ]


def held_by(look: Look, node: str) -> list[str]:
    """Other members in whose view the node still is."""
    others = [view for view in look.answering if view.id != node]
    return [view.id for view in others if node in view.peers or node in view.lifecycle]
