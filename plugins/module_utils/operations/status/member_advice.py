# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What helps members that are down, unhealthy, or not those of the inventory."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from ...basics.findings import Finding
from ...cluster.look import Look
from ...cluster.members.host import FILTER_MISSING
from ...cluster.members.judgement import NEEDING_A_RESTART
from ...cluster.members.launch_rules import SIZES
from ...cluster.members.refusals import OUTDATED, way_without
from ...cluster.members.seats import Seats, are_founders_stuck
from ...cluster.members.turns import cure_delay
from ...cluster.remedies import REMEDIES, play_for
from ...saving.versions import Report
from .attention import flagged, of_nodes

ANEW = "site bootstraps the cluster, and restores the saved state."
HALTED = (
    "The cluster has halted: no node runs. It lost its majority, or its power. With keepers, it"
    " normally forms again by itself, with its data, once all hosts are up. Otherwise "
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
    *("split_views", "not_on_duty", "deposed"),
)
OF_SETUP = tuple(code for code in REMEDIES if not play_for(code) and code not in UNHEALTHY)

GONE = "%s: the member does not run, and the inventory lacks its host."
# The inventory and the peer lists differ. The playbook that ends this also renews the filters.
OTHER_MEMBERS = {
    *("not_added", "not_in_inventory", "not_removed", "not_replaced", "still_alive", "id_changed"),
    *("lost_hosts", "foreign", "wrong_id"),
}
# The code of a finding -> the codes that must be fixed first, because its playbook would refuse.
CAUSES = {
    "down": {"no_adapter"},
    "former_address": {"not_replaced"},
    "former_addresses": {"not_replaced"},
    "firewall": {*OTHER_MEMBERS, "former_addresses"},
}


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
    members = voters | Seats(look).dropped
    new = [node for node in look.ids if voters and node not in members]
    gone = [node for node in down if node not in new]
    absent = [
        *of_nodes("down", [node for node in gone if node in hosts_up], REBOOTED),
        *of_nodes("down", [node for node in gone if node not in hosts_up], SILENT),
    ]
    if look.absent_running:  # no command is advised that removes them
        names = ", ".join(map(look.member_behind, look.absent_running))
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
    if seats.wanted > seats.count:
        return [flagged("open_seats", OPEN_SEATS % (seats.wanted, len(seats.voters)))]
    return []


def with_cures(findings: Sequence[Finding], keepers: Mapping[str, Report]) -> list[Finding]:
    """Add to each fault what the keeper of its member does about it."""

    def with_cure(finding: Finding) -> Finding:
        report = keepers.get(finding.node or "")
        verdict = report and report.verdict
        if not (verdict and finding.code in verdict.faults and finding.code in NEEDING_A_RESTART):
            return finding
        remedy = f"Its launcher restarts it within {cure_delay(verdict.cures):.0f} s."
        if verdict.obstacle:
            remedy = f"Its launcher does not restart it yet. {verdict.obstacle}"
        elif verdict.cures:
            remedy = f"A restart has not helped. {remedy}"
        return replace(finding, remedy=remedy)

    return list(map(with_cure, findings))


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
    dead = sorted(map(look.member_behind, look.absent))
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


def outdated_line(look: Look) -> list[str]:
    """Build the line above the table, whose numbers leave these members out."""
    names = ", ".join(look.absent_running)
    line = f"The inventory lacks {names}, and may be outdated. Only the others were asked."
    return [line, ""] if names else []


def removal(dead: Sequence[str]) -> Finding:
    sentence = f"{GONE % ', '.join(dead)} {_if_it_returns(())} Otherwise remove the member."
    return flagged("not_removed", sentence, nodes=",".join(dead))


def replacement(dead: Sequence[str], new: Sequence[str]) -> Finding:
    """Advise to replace members that the inventory lacks. ``new``: hosts that are no members."""
    sentences = [
        GONE % ", ".join(dead),
        _if_it_returns(new),
        "Otherwise replace the member.",
        *_successors(dead, new),
    ]
    return flagged("not_replaced", " ".join(sentences), node=dead[0], nodes=",".join(dead))


def without_effects(to_fix: Sequence[Finding]) -> list[Finding]:
    """Leave out each finding whose cause is shown.

    A missing packet filter leaves the ports open, so its finding stays, after all others.
    """
    shown = {entry.code for entry in to_fix}
    effects = [entry for entry in to_fix if not shown.isdisjoint(CAUSES.get(entry.code, ()))]
    open_ports = [entry for entry in effects if entry.evidence == FILTER_MISSING]
    return [*(entry for entry in to_fix if entry not in effects), *open_ports]


def _if_it_returns(new: Sequence[str]) -> str:
    without_new = f" take {', '.join(new)} out of aether_nodes," if new else ""
    return f"If a host can come back, put it back into aether_nodes,{without_new} and run site."


def _successors(dead: Sequence[str], new: Sequence[str]) -> list[str]:
    if len(dead) == 1 and not new:
        return [f"To replace {dead[0]}, first add a new host to the inventory."]
    if len(dead) == 1:
        return [f"{', '.join(new)} is new and can replace it, without aether_node_id."]
    pairs = [
        f"{host} is new and can replace {member}: first give it 'aether_node_id: {member}' in the"
        " inventory."
        for member, host in zip(dead, new)
    ]
    lacking = [
        f"To replace {member}, first add a host with 'aether_node_id: {member}' to the inventory."
        for member in dead[len(new) :]
    ]
    return [*pairs, *lacking, *added_later(new[len(dead) :])]


def added_later(hosts: Sequence[str]) -> list[str]:
    names = ", ".join(hosts)
    sentence = f"Keep {names} out of aether_nodes until the replacement is done."
    return [sentence] if hosts else []
