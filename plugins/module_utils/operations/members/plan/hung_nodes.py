# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Nodes that run and do not answer: they hang, or only this controller does not reach them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from ....cluster.look import Look
from ....cluster.members.host import Host
from ....cluster.members.plan import Plan, Step
from ....cluster.model import Trouble, View
from ....saving.keepers import ask_keepers, may_stop_hung_nodes
from ....saving.versions import Report
from ...session import Session

HANGS = "the node hangs, also on its own host."
ONLY_COPY = (
    "It may have the only copy of the state: the others have no majority, and most hosts show no"
    " saved state. To give that copy up, stop its service, and run site."
)
SILENT = (
    "The service runs, and the node does not hang. Unless it has just started, correct"
    " aether_management_port, or open that port in the firewall."
)


def hung(hosts: Sequence[Host], look: Look) -> list[str]:
    """Find the members that answer neither on their own hosts nor here."""
    silent = set(look.ids).difference(view.id for view in look.answering)
    return [host.id for host in hosts if host.state.hangs and host.id in silent]


def safe_to_stop(session: Session, hosts: Sequence[Host], looks: Sequence[Look]) -> list[str]:
    """Find the members that have hung at each of these looks, if the state outlasts them."""
    nodes = [i for i in hung(hosts, looks[-1]) if all(i in hung(hosts, look) for look in looks)]
    if not nodes:
        return []
    return nodes if may_stop_hung_nodes(keeper_reports(session, hosts), looks[-1]) else []


def keeper_reports(session: Session, hosts: Sequence[Host]) -> dict[str, Report]:
    """Ask the keepers at the port that the inventory gives them."""
    port = next((host.settings.keeper_port for host in hosts if host.settings.keeper_port), 0)
    return ask_keepers(session.endpoints, port) if port else {}


def stopped_first(order: Plan, nodes: Sequence[str]) -> Plan:
    """Add the stops to a plan that takes these nodes for down. A full restart has its own."""
    if order.anew or not order.steps:
        return order
    peers = order.steps[-1].peers
    stops = [Step(node, "stop", peers, f"{node} stops: it hangs.") for node in nodes]
    return replace(order, steps=(*stops, *order.steps))


def with_causes(look: Look, hosts: Sequence[Host], reports: Mapping[str, Report]) -> Look:
    """Add what the hosts show to the troubles of members that do not answer."""
    states = {host.id: host.state for host in hosts if host.is_reached}
    may_stop = may_stop_hung_nodes(reports, look)

    def with_cause(view: View) -> View:
        if view.trouble is None or view.trouble.kind not in ("down", "hanging"):
            return view
        state = states.get(view.id)
        trouble = view.trouble
        if state and state.hangs:
            trouble = Trouble("hanging", HANGS)
        elif state and state.active:
            trouble = replace(trouble, kind="silent", problem=f"{trouble.problem} {SILENT}")
        if trouble.kind == "hanging" and not may_stop:
            trouble = replace(trouble, kind="hung", problem=f"{trouble.problem} {ONLY_COPY}")
        return replace(view, trouble=trouble)

    empty = [node for node, state in states.items() if not (state.peers or state.active)]
    return replace(look, views=tuple(map(with_cause, look.views)), empty_hosts=empty)
