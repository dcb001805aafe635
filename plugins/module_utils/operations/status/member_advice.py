# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What helps members that are down, unhealthy, or not those of the inventory."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace

from ...basics.findings import Finding
from ...cluster.look import Look
from ...cluster.members.ids import name_in
from ...cluster.members.launch_rules import SIZES
from ...cluster.members.lost_hosts import way_without
from ...cluster.members.refusals import OUTDATED
from ...cluster.members.seats import Seats
from ...cluster.members.stuck_nodes import are_founders_stuck
from ...cluster.remedies import REMEDIES, play_for
from .attention import flagged, of_nodes
from .lost_members import removal, replacement

ANEW = "site bootstraps the cluster, and restores the saved state."
HALTED = (
    "The cluster has halted: no node runs. It lost its majority, or its power. It forms again by"
    " itself only if all hosts are up, and no application keeps data in the nodes. Otherwise "
) + ANEW
FORMING = "The cluster waits to form, and needs every member for that. Waiting: %s."
STUCK = "The cluster has not formed, because its nodes do not become ready: %s. site restarts them."
HALTS = "The cluster has no majority, so %s will halt. Then " + ANEW
REBOOTED = (
    "The host of %s is up, and its node does not run. It returns by itself within a minute, unless"
    " a playbook has stopped or drained it."
)
SILENT = (
    "%s does not answer. Start its host. If that is lost for good, put a new host in its place in"
    " aether_nodes, under another name. Then status prints the command of replace_node."
)
OPEN_SEATS = (
    "A growth is unfinished: the cluster is to have %d members, and has %d. Until it ends, a member"
    " that stops cannot return."
)
NO_SEAT = "%s is in the inventory, and has no seat in the cluster."
ENDS = "The node ends after its drain."
STOP_IT = "If it stays so, stop its service, and run site."
# Troubles of a node that answers. Other findings without a playbook are mistakes of the setup.
UNHEALTHY = (
    *("not_ready", "no_state", "no_quorum", "no_leader", "dead_leader", "two_leaders"),
    *("split_views", "not_on_duty"),
)
OF_SETUP = tuple(code for code in REMEDIES if not play_for(code) and code not in UNHEALTHY)


def of_members(look: Look, hosts_up: Collection[str]) -> list[Finding]:
    """Advise on the members. ``hosts_up``: those whose hosts answer, with or without a node."""
    wrong = [reason for reason in look.reasons if reason.code in OF_SETUP]
    down, running = _down(look), [view.id for view in look.answering]
    if lost := _lost_hosts(look, hosts_up):
        sentence = way_without(lost, len(look.ids) - len(lost), is_down=True)
        return [*wrong, flagged("lost_hosts", sentence, nodes=",".join(lost))]
    if is_halted(look):
        return [flagged("halted", HALTED)]
    voters = frozenset[str]().union(*(view.core_nodes for view in look.answering))
    new = [node for node in look.ids if voters and node not in voters]
    gone = [node for node in down if node not in new]
    absent = [
        *of_nodes("down", [node for node in gone if node in hosts_up], REBOOTED),
        *of_nodes("down", [node for node in gone if node not in hosts_up], SILENT),
    ]
    if look.absent_running:  # no command is advised that removes them
        names = ", ".join(map(name_in, look.absent_running))
        outdated = flagged("not_in_inventory", OUTDATED % names)
        return [outdated, *wrong, *absent, *_unhealthy(look, new)]
    if not look.holds("majority"):
        whole = of_nodes("forming", running, FORMING)
        if are_founders_stuck(look):
            whole = of_nodes("forming", running, STUCK)
        elif voters:
            whole = of_nodes("halting", [] if wrong or look.quorate else running, HALTS)
        return [*wrong, *whole, *absent] or _unhealthy(look, new)
    seats = [_of_absent(look, new)] if look.absent else of_nodes("not_added", new, NO_SEAT)
    return [*wrong, *absent, *_unhealthy(look, new), *seats]


def of_changes(look: Look) -> list[Finding]:
    """Find a change of members that the cluster has begun, and not ended."""
    seats = Seats(look)
    if seats.wanted > len(seats.voters):
        return [flagged("open_seats", OPEN_SEATS % (seats.wanted, len(seats.voters)))]
    return []


def ended(look: Look, hosts_up: Collection[str]) -> dict[str, bool]:
    """Tell for each member whether its node is known to have ended."""
    seats = Seats(look)
    dead = {seats.name(voter) for voter in seats.dead if voter in seats.leaders.dead}
    ended = dead.union(hosts_up).intersection(_down(look))
    return {node: node in ended for node in look.ids}


def is_halted(look: Look) -> bool:
    """Tell whether every node has ended."""
    return len(_down(look)) == len(look.ids)


def _lost_hosts(look: Look, hosts_up: Collection[str]) -> list[str]:
    """Name the silent hosts of a cluster that is down. Empty if no host is known to answer."""
    may_have_majority = look.quorate or look.absent_running or look.refusing_key
    if may_have_majority or not hosts_up:
        return []
    return [node for node in _down(look) if node not in (*hosts_up, *look.empty_hosts)]


def _of_absent(look: Look, new: Sequence[str]) -> Finding:
    """Advise on dead members that the inventory lacks."""
    dead = sorted(map(name_in, look.absent))
    if len(look.ids) in SIZES and not new:
        return removal(dead)
    return replacement(dead, new)


def _down(look: Look) -> list[str]:
    down = {reason.node for reason in look.reasons if reason.code == "down"}
    return [node for node in look.ids if node in down]


def _unhealthy(look: Look, new: Collection[str]) -> list[Finding]:
    """The first finding of each member that runs, because it causes the others."""
    causes: dict[str | None, Finding] = {}
    for reason in look.reasons:
        code = reason.code
        remedy = ""
        if code not in REMEDIES or code in (*OF_SETUP, "down"):
            continue
        if not play_for(code):
            remedy = ENDS if code == "not_on_duty" else STOP_IT
        if reason.node not in new:
            causes.setdefault(reason.node, replace(reason, remedy=remedy))
    return list(causes.values())
