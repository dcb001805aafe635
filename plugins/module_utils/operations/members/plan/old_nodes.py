# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds members that still run on another host than the one that the inventory gives them.

Such a member looks as if it were down, and a step would start a second node with its id. If it is
to be replaced, the plan looks ahead to its stop.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from functools import partial
from urllib.parse import urlsplit

from ....api.client import Endpoint, EndpointTrouble
from ....basics.findings import Finding
from ....cluster.look import Look
from ....cluster.members.host import Host
from ....cluster.members.plan import Before, Step, Want
from ....cluster.model import View
from ....cluster.remedies import command_for, play_for
from ...session import Session
from ...status.attention import flagged
from ...status.member_advice import added_later
from .addresses import former_entries, former_host, moved_members
from .identities import ABOUT_HEALTH, ABOUT_LISTS

# Codes of findings and refusals that follow from such a member.
OF_OLD_NODES = {*ABOUT_LISTS, *ABOUT_HEALTH, "down", "dead", "unreachable", "not_saved"}
OF_OLD_NODES |= {"former_address", "former_addresses", "missing_jar", "no_keeper"}


def ask_former_addresses(session: Session, hosts: Sequence[Host]) -> list[View]:
    """Ask the addresses that peer lists on the hosts have, and the inventory has no longer."""
    by_id = {host.id: host for host in hosts}
    endpoints = []
    for node, place in sorted({entry for host in hosts for entry in former_entries(host, hosts)}):
        scheme = urlsplit(by_id[node].endpoint.partition("=")[2]).scheme
        url = f"{scheme}://{place.partition(':')[0]}:{by_id[node].settings.management_port}"
        endpoints.append(Endpoint(url, f"{node}:{place}"))
    if not endpoints:
        return []
    return session.client.ask_all(partial(session.dialect.read_view, session.client), endpoints)


def running_twice(look: Look, at_former_addresses: Sequence[View]) -> list[Finding]:
    """Find members that answer on both hosts. So one that was declared dead is back."""
    both = replace(look, views=(*look.views, *at_former_addresses))
    return [reason for reason in both.reasons if reason.code == "runs_twice"]


def old_nodes(look: Look, hosts: Sequence[Host], answering: Collection[str] = ()) -> list[str]:
    """Name the members that run, and not on their hosts. ``answering``: at a former address.

    Without the peer lists of other hosts, as with --limit, an empty host shows that it is new.
    """
    moved = moved_members(hosts)
    return [
        host.id
        for host in hosts
        if host.id in look.ids and not (look.members[host.id].answers or host.state.active)
        if host.id in moved or (host.is_reached and not host.state.peers)
        if host.id in answering or _is_connected(look, host.id)
    ]


def running_elsewhere(
    session: Session,
    look: Look,
    hosts: Sequence[Host],
    want: Want,
    at_former_addresses: Sequence[View] = (),
) -> list[Finding]:
    """Refuse a change beside such members, unless it stops the old node itself."""
    answering = [view.id for view in at_former_addresses if view.answers]
    nodes = old_nodes(look, hosts, answering)
    if want.change == "full_restart" and (want.recover or want.gone):
        # A survivor may stay connected to dead nodes for good, so only an answer counts.
        nodes = [node for node in nodes if node in answering]
    if want.replace in look.absent_running and _new_hosts(look, hosts):
        nodes.append(want.replace)
    if not nodes or (want.to_fence and nodes == [want.replace]):
        return []
    advice = way_to_move(nodes, look, hosts)
    play = play_for(advice.code).format(**advice.values)
    command = command_for(play, session.params["command"])
    return [Finding("still_alive", advice.sentence, remedy="Then run:", commands=(command,))]


def way_to_move(nodes: Sequence[str], look: Look, hosts: Sequence[Host]) -> Finding:
    """Say where these members run, and how the last of them gets to its new host."""
    *later, node = nodes
    address = former_host(node, hosts)
    place = f", at {address}" if address and not later else ""
    sentences = [
        f"{', '.join(nodes)} still runs on its previous host{place}, or died there less than two"
        " minutes ago. Two nodes with one id must never run."
    ]
    if not look.holds("majority"):
        sentences.append("If those hosts are gone for good, run recover.")
    new = _new_hosts(look, hosts)
    others = [other for other in look.ids if other not in (*nodes, *new)]
    down = [other for other in (*others, *look.absent) if not _is_connected(look, other)]
    if down and node in look.ids:
        sentences.append(
            f"The cluster cannot spare a member while {', '.join(down)} is down. So restore the"
            f" address of {', '.join(nodes)} in the inventory, and move it when all are healthy."
        )
        return flagged("down", " ".join(sentences))
    sentences.append("If the change of the inventory is a mistake, undo it.")
    if later:
        sentences.append(
            f"Members move one at a time, so first restore the address of {', '.join(later)}."
        )
    if node not in look.ids:
        successor, *new = new
        sentences.append(
            f"{successor} is new and can replace {node}: first give it 'aether_node_id: {node}'."
        )
    sentences += added_later(new)
    entry = f"{node}-old: {{ansible_host: {address or 'OLD_ADDRESS'}}}"
    sentences.append(
        f"To move {node} to its new host, add '{entry}' to the hosts of the group ungrouped in the"
        " inventory, so that the playbook can stop the old node."
    )
    return flagged("still_alive", " ".join(sentences), node=node)


def _is_connected(look: Look, node: str) -> bool:
    """Tell whether most members see the node. A single one may keep a dead connection."""
    ready = [view for view in look.answering if view.ready]
    return 2 * sum(node == view.id or node in view.peers for view in ready) > len(ready)


def _new_hosts(look: Look, hosts: Sequence[Host]) -> list[str]:
    members = look.in_peer_lists
    return [host.id for host in hosts if members and host.id not in members]


def with_next_leader(session: Session, look: Look, replaced: str) -> Look:
    """Predict the look after this member has stopped: if it leads, another one does then."""
    followers = [view for view in look.views_with_state if view.leader == replaced]
    if look.leader or not followers:
        return look
    first = min(followers, key=lambda view: view.id)
    try:
        leading = session.ask(first.id, session.dialect.as_leader, first)
    except EndpointTrouble:
        return look
    views = [leading if view is first else view for view in look.views]
    views = [replace(view, leader=first.id) if view.leader == replaced else view for view in views]
    return replace(look, views=tuple(views))


def its_stop(replaced: str, in_sync: Collection[str]) -> Step:
    """Make the stop on the old host, which comes before the steps of the plan."""
    running = tuple(sorted({replaced, *in_sync}))
    reason = f"{replaced} stops for good on its old host, before its successor starts."
    return Step(replaced, "stop", running, reason, before=Before(running=running))


def after_its_stop(steps: Sequence[Step]) -> tuple[Step, ...]:
    """Count that stop as the first step: check mode compares only the first with the cluster."""
    return tuple(replace(step, number=step.number + 1, count=step.count + 1) for step in steps)
