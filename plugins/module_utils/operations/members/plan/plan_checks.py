# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What on the hosts or in the cluster stands in the way of a plan."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from ....api.client import EndpointTrouble
from ....api.deadlines import leave
from ....basics.findings import LABEL, Finding, Opening, about
from ....cluster.applications.migrations import in_effect, still_migrating
from ....cluster.load.capacity import SCALE_SLICE
from ....cluster.load.member_load import Load, growth_overload, overload
from ....cluster.look import Look
from ....cluster.members.host import Host
from ....cluster.members.plan import Plan, Step, Want
from ....cluster.members.refusals import MAY_BE_ONLY_COPY, found
from ....cluster.members.seats import Seats
from ....cluster.model import View
from ....cluster.remedies import command_for
from ....cluster.report import short
from ....cluster.symptoms import wrong_identity
from ....host.installed.belonging import names_one_of
from ....saving import restart_journal
from ...data.copy_reading import read_names
from ...session import SHORTEST_LOOK, Session
from .comparison import is_disk_full
from .hung_nodes import hung


def silent(hosts: Sequence[Host], look: Look, plan: Plan) -> list[Finding]:
    """Steps of nodes that run and do not answer: one may have the only copy of the state."""
    answering = {v.id for v in look.answering}
    unknown = {s.node for s in plan.steps} - answering if answering else {h.id for h in hosts}
    is_locked = {r.code for r in look.reasons} & {"unauthorized", "tls"}
    if plan.change == "full_restart" or is_locked and not answering:  # the plan says what is wrong
        return []
    hanging = hung(hosts, look)
    running = [host.id for host in hosts if host.id in unknown and host.state.active]
    running = [node for node in running if node not in hanging]
    answers = {view.name: _unusable_answer(look, view) for view in look.views}
    unheard = [node for node in running if not answers.get(node)]
    return [*filter(None, map(answers.get, running)), *found(hung=hanging, silent=unheard)]


def _unusable_answer(look: Look, view: View) -> Finding | None:
    """Say what an endpoint has answered instead of its member. No firewall is at fault then."""
    if view.trouble is None:
        return wrong_identity(look, view)
    if view.trouble.kind in ("down", "hanging", "out_of_reach"):
        return None
    label = Opening("{names}: the service runs, but its answer cannot be used:")
    return replace(view.trouble.of(view.id, label), code="silent", remedy=MAY_BE_ONLY_COPY)


def migrating(session: Session) -> list[Finding]:
    """A restart of members during a migration stops its application (docs/product.md 9).

    Without a leader no migration goes on, and a restart may bring one.
    """
    look = session.last
    if not (look.leader and look.reliable):
        return []
    leave(SHORTEST_LOOK)  # the look may have used up the time of a wait
    try:
        schemas = session.ask(look.witness.id, session.dialect.schemas)
        return still_migrating(in_effect(schemas, look.witness.blueprints))
    except EndpointTrouble as error:
        text = "It is unknown whether a migration of a database runs: %s"
        return [Finding("migrating", text % error.trouble.text)]


def obstacles(hosts: Sequence[Host], steps: Sequence[Step], look: Look) -> list[Finding]:
    """Hosts on which a node could not start, or would start wrongly.

    Role aether_preflight checks more, but only if there are new nodes.
    """
    releases = {s.node: s.start.release for s in steps if s.action != "stop"}
    starting = [h for h in hosts if h.id in releases]
    reached = [h for h in starting if h.is_reached]
    # With aether_release, the hosts must have it.
    named = [
        h for h in reached if h.settings.installed and h.settings.wanted_release == releases[h.id]
    ]
    refusals = found(
        no_release=[h.id for h in named if h.settings.wanted_release not in h.state.releases],
        disk=[h.id for h in reached if is_disk_full(h)],
        another_cluster=[i for i in strangers(hosts) if not _is_known(i, hosts, look)],
    )
    for host in reached:
        for obstacle in host.state.obstacles:
            refusals.append(about(host.id, obstacle["code"], obstacle["message"], LABEL))
    lockouts = dict.fromkeys(host.problems.lockout for host in starting if host.problems.lockout)
    refusals += [Finding("key_lockout", sentence) for sentence in lockouts]
    for error in dict.fromkeys(error for host in starting for error in host.problems.errors):
        ids = [host.id for host in starting if error in host.problems.errors]
        sentence = error if len(ids) == len(starting) else f"{', '.join(ids)}: {error}"
        refusals.append(Finding("configuration", sentence))
    return refusals


def strangers(hosts: Sequence[Host]) -> list[str]:
    """Ids of running nodes that belong to another cluster.

    Their lists name no other host of this inventory. If no list does, the cluster has got new
    addresses. A node that is stopped may have left its cluster, and its host is used again.
    """
    known = {
        host.id: names_one_of(host.state.peers, [h.socket for h in hosts if h is not host])
        for host in hosts
        if host.state.active and len(host.state.peers) > 1
    }
    # If all others have moved, its list is still the same as theirs.
    lists = {host.id: frozenset(host.state.peers) for host in hosts}
    ours = {lists[node] for node in known if known[node]}
    return [node for node in known if lists[node] not in ours] if ours else []


def _is_known(node: str, hosts: Sequence[Host], look: Look) -> bool:
    """Tell whether another member has its address, and is connected to it.

    It may be the only one that has kept its host, and have the old addresses of all others.
    """
    own = next(host for host in hosts if host.id == node)
    naming = {host.id for host in hosts if host is not own and own.peer in host.state.peers}
    return any(node in view.peers for view in look.answering if view.id in naming)


def interrupted(look: Look, hosts: Sequence[Host]) -> list[Finding]:
    """Refuse a change if a full restart was interrupted, and the cluster lacks its state."""
    if any(view.blueprints for view in look.answering):
        return []
    run = restart_journal.interrupted_run(hosts)
    return found(interrupted=run.command) if run else []


def too_busy(
    look: Look, plan: Plan, want: Want, loads: Sequence[Load], command: str
) -> list[Finding]:
    """The members that are left would have too much to do, or too few places for slices."""
    busy = overloaded_by(plan, want, loads)
    return without_place(look, _leaving(plan, want), command) + ([busy] if busy else [])


def can_overload(session: Session, look: Look, plan: Plan) -> bool:
    """Tell whether the load counts. For add_node it does if a cluster with data gets new seats.

    Seats that are open already allow no stop, so nothing must keep them from being filled.
    """
    if plan.change != "add":
        return True
    seats = Seats(look)
    opens_seats = any(step.seats > max(seats.count, seats.wanted) for step in plan.steps)
    return opens_seats and bool(seats.voters) and not plan.anew and read_names(session, look) != []


def overloaded_by(plan: Plan, want: Want, loads: Sequence[Load]) -> Finding | None:
    if plan.change == "add":
        return growth_overload(loads)
    stops = _leaving(plan, want)
    restarts = any(s.action == "restart" for s in plan.steps)
    return overload(loads, stops, restarts) if stops or restarts else None


def _leaving(plan: Plan, want: Want) -> list[str]:
    return [s.node for s in plan.steps if s.action == "stop" and s.node in want.remove]


def without_place(look: Look, leaving: Sequence[str], command: str) -> list[Finding]:
    """Refuse slices that want more instances than members are left: each runs one at most.

    ``command``: the words before the name of a playbook.
    """
    seen = look.layout
    left = len(seen.on_duty - set(leaving))
    crowded = {name: n for name, n in sorted(seen.targets.items()) if left < n <= len(seen.on_duty)}
    if not crowded:
        return []
    slices = ", ".join(f"{short(artifact)} ({count})" for artifact, count in crowded.items())
    sentence = (
        f"{left} members would be left, which are too few for the instances of {slices}. To remove"
        " the members all the same, add -e aether_allow_overload=true: the playbook then ends with"
        " an error about these instances. Otherwise let the counts follow the members with"
        " aether_slice_instances, or scale down first:"
    )
    plays = [SCALE_SLICE.format(artifact, left) for artifact in crowded]
    commands = tuple(command_for(play, command) for play in plays)
    return [Finding("no_place", sentence, commands=commands)]
