# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans every change of members: the ordered steps, or the reasons to refuse it.

The plan is computed from one look (docs/product.md 2). Its members are the nodes of the inventory,
in its order, with those that leave. Every run plans anew, so an interrupted change continues.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from ....basics.findings import Finding
from ....cluster.full_restart import plan_full_restart
from ....cluster.look import Look
from ....cluster.membership import unseen_by
from ....cluster.model import LOCKED
from ....cluster.placement import vanished
from ....cluster.plan import Plan, Step, Want, start_in_turn
from ....cluster.quorum import majority, needed
from ....cluster.refusals import (
    FOREIGN,
    SMALLEST,
    Refused,
    error_at_the_end,
    found,
    impossible_size,
    refuse,
    unwise_size,
    wrong_hosts,
    wrong_names,
    wrong_nodes,
    wrong_size,
)
from ....cluster.situation import Situation, shown_only_by
from .growth import NotFirst, lacks_room, with_new_node_first
from .leaving import connected_steps, leaving_during
from .lost_majority import oldest_without_leader, regain_majority, started_together
from .new_address import before_cut_off
from .ordering import Change, members_of, short_lists, unsafe
from .outdated_nodes import outdated_nodes

# Beside an outdated node, these refusals blame healthy members, or advise a needless downtime.
OF_OUTDATED_NODES = {"grow", "no_order", "no_margin", "no_majority"}
OF_OUTDATED_NODES |= {"only_copy", "not_in_inventory"}
WITH_DOWNTIME = (
    "The playbook full_restart removes the members with the same options, but stops every slice."
    " Without a downtime, the cluster first needs its other members."
)


def plan_changes(look: Look, want: Want) -> Plan:
    """The steps from the members as they run now to what the operator asked for."""
    cluster = Situation(look, want)
    try:
        if want.change == "full_restart":
            return plan_full_restart(cluster)
        _refuse_wrong_nodes(cluster)
        has_majority = bool(cluster.lists) and look.holds("majority")
        sizes: list[Finding] = []  # offered last, when their options are known to help
        if has_majority:
            steps = _change(cluster)
            sizes = unwise_size(cluster) if _changes_lists(cluster) else []
        elif cluster.lists:
            steps = regain_majority(cluster)
        else:
            refuse(wrong_size(cluster), no_cluster=want.change not in ("start", "upgrade"))
            why = "%s starts: the cluster forms."
            steps = start_in_turn(cluster.staying, cluster.peers, (), why)
        refuse(sizes + wrong_hosts(cluster, steps))
    except Refused as refused:
        return Plan(want.change, refusals=_with_cause(cluster, refused.args))
    left, size, notes = len(cluster.staying), len(cluster.peers), []
    if cluster.restarted:
        notes.append("Restarted already: %s." % ", ".join(cluster.restarted))
    if cluster.left_out:
        notes.append("Unreachable, and still down: %s." % ", ".join(cluster.left_out))
    notes += error_at_the_end(cluster)
    if left < size:
        text = "%d of the %d nodes in the peer lists run: the cluster can lose %d."
        notes.append(text % (left, size, left - majority(size)))
    plan = Plan(want.change, steps=tuple(steps), notes=tuple(notes))
    if want.change == "add" and has_majority and lacks_room(cluster, steps):
        return _keeping_capacity(cluster, plan)
    return plan


def _with_cause(cluster: Situation, refusals: Sequence[Finding]) -> tuple[Finding, ...]:
    """Name outdated nodes in the place of the refusals that follow from them."""
    cause = found(outdated_node=outdated_nodes(cluster.lists))
    others = [refusal for refusal in refusals if refusal.code not in OF_OUTDATED_NODES]
    return (*cause, *others) if cause and len(others) < len(refusals) else tuple(refusals)


def _keeping_capacity(cluster: Situation, plan: Plan) -> Plan:
    """Begin with a new node, and keep the given steps as the fallback. Or say why not."""
    new = tuple(i for i in cluster.staying if i not in cluster.running)
    try:
        steps = with_new_node_first(cluster, Change(cluster.peers, join=new))
    except NotFirst as reason:
        first, *later = plan.steps
        why = f"{first.reason} No new node can start before a member restarts: {reason}."
        return replace(plan, steps=(replace(first, reason=why), *later))
    explained = _with_reasons(cluster, steps, min(cluster.running))
    return replace(plan, steps=tuple(explained), fallback=plan.steps)


def _refuse_wrong_nodes(cluster: Situation) -> None:
    want, replaced = cluster.want, {cluster.want.replace}
    # A peer list on disk that names no ids still has the address of the host that is gone.
    gone = replaced | {i for i in cluster.not_in_inventory if want.replace and ":" in i}
    # The new host of a member may run already, under the same id.
    dead = {*want.gone, *replaced}.difference(cluster.lists if want.change == "replace" else ())
    alive = cluster.connected & (dead - (replaced if want.to_fence else set()))
    refuse(wrong_names(cluster) + wrong_nodes(cluster, gone, alive, FOREIGN + LOCKED))


def _changes_lists(cluster: Situation) -> bool:
    lists = cluster.running.values()
    return bool(cluster.want.remove) or any(peers != set(cluster.peers) for peers in lists)


def _change(cluster: Situation) -> list[Step]:
    """The cluster has its majority: find a safe order for all steps."""
    want, running, staying = cluster.want, cluster.running, cluster.staying
    refuse(only_copy=[i for i in cluster.look.out_of_sync if shown_only_by(cluster.look, i)])
    listed_by_all = frozenset.intersection(*running.values())
    if want.change not in ("add", "replace"):  # ``start`` changes no peer list
        named = listed_by_all if want.change == "start" else frozenset().union(*running.values())
        refuse(grow=[i for i in staying if i not in named])
    if _changes_lists(cluster):
        refuse(impossible_size(cluster))
    members = members_of(running, cluster.peers).union(cluster.lists)  # also those that are down
    present = [i for i in staying if i not in cluster.left_out]

    chosen = {"restart": want.only or staying, "upgrade": want.outdated, "replace": want.misled}
    chosen["adopt"] = want.only
    if want.maintenance:
        chosen["restart"] = [i for i in chosen["restart"] if want.maintenance.get(i) != ""]
    # A size in between has to take the nodes first that the peer lists name already.
    down = [i for i in present if i not in running]
    down.sort(key=lambda node: sum(node not in listed for listed in running.values()))
    change = Change(
        cluster.peers,
        restart=tuple(i for i in chosen.get(want.change, ()) if i not in cluster.restarted),
        join=tuple(down),
        stop=tuple(i for i in want.remove if i in running),
    )
    # Each node that starts proposes the lowest id of its own peer list (docs/product.md 2).
    leader = min(members.intersection(present), default="")
    spare = len(running) - max(map(needed, running.values()))
    steps = connected_steps(cluster, change, leader) if spare >= 0 else None
    if steps is None:
        raise Refused(*(found(no_order=True) if spare > 0 else _no_margin(cluster)))
    return _stops_first(cluster, before_cut_off(cluster, _with_reasons(cluster, steps, leader)))


def _no_margin(cluster: Situation) -> list[Finding]:
    """Refuse because no member can restart. A removal can do without them, in a downtime."""
    (refusal,) = found(no_margin=True)
    if not cluster.want.remove or len(cluster.staying) < SMALLEST:
        return [refusal]
    return [replace(refusal, problem=f"{refusal.problem} {WITH_DOWNTIME}")]


def _with_reasons(cluster: Situation, steps: Sequence[Step], leader: str) -> list[Step]:
    return [replace(s, reason=s.reason or _reason(cluster, s, leader, steps)) for s in steps]


def _has_short_list(cluster: Situation, steps: Sequence[Step]) -> bool:
    return steps[0].has_short_list or bool(short_lists(cluster.running, cluster.peers))


def _stops_first(cluster: Situation, steps: list[Step]) -> list[Step]:
    """Begin with the nodes that leave and are down, and with those that are out of sync.

    A member that restarts beside a node that is out of sync may take its state
    (docs/product.md 2). So these stop first, and start again one at a time.
    """
    want, unsynced = cluster.want, cluster.look.out_of_sync[::-1]
    no_stop = {*cluster.lists, *want.disabled, *(i for i in want.gone if i in want.unreachable)}
    why = "%s leaves the cluster. It is down, and must not come back: its service is disabled."
    stops = [Step(i, "stop", cluster.peers, why % i) for i in want.remove if i not in no_stop]
    why = "%s stops: it is out of sync, and a member that restarts beside it could take its state."
    stops += [Step(i, "stop", cluster.peers, why % i) for i in unsynced]
    if unsynced and steps and steps[0].node == unsynced[-1]:
        why = "%s restarts until it is in sync, before any other member does." % unsynced[-1]
        return stops[:-1] + [replace(steps[0], action="restart", reason=why)] + steps[1:]
    return stops + steps


def _reason(cluster: Situation, step: Step, leader: str, steps: Sequence[Step]) -> str:
    node, listed = step.node, cluster.running.get(step.node, frozenset())
    peers = "the peer list " + ", ".join(step.peers)
    if step.action == "stop":
        return "%s stops: it leaves the cluster." % node
    if cluster.want.maintenance.get(node):
        role = ", the leader" if node == leader else ""
        return "%s%s: stop, %s, start." % (node, role, cluster.want.maintenance[node])
    if step.action == "join":
        return "%s starts with %s, and joins." % (node, peers)
    if node not in cluster.running or node in short_lists(cluster.running, cluster.peers):
        return "%s restarts with %s, like the others." % (node, peers)
    is_ahead_of_join = any(s.action == "join" and s.node not in listed for s in steps)
    if node == leader and is_ahead_of_join and not _has_short_list(cluster, steps):
        why = "it leads, and new nodes get in sync only when the leader's list names them"
        return "%s restarts with %s: %s." % (node, peers, why)
    if listed != set(step.peers):
        return "%s restarts with %s." % (node, peers)
    reasons = {
        "remove": " before it leaves: otherwise the members that stay would not connect to it",
        "replace": ": its peer list has an old address of another member",
        "adopt": " with the collection's unit, and the same Aether version and configuration",
        "upgrade": " with the Aether version and the configuration of the inventory",
    }
    last = " last, because it leads" if node == leader else ""
    return "%s restarts%s." % (node, reasons.get(cluster.want.change, last))


def check_step(look: Look, step: Step) -> list[Finding]:
    """Refusals of this step now. To be called directly before the step.

    A new leader is elected within half a minute: try again until then.
    """
    node, lists = step.node, look.peer_lists
    # If all have fallen silent since the plan, the fault may be that of the controller.
    is_down = node not in lists and (look.answering or node not in step.running)
    if is_down and step.action == "stop" or node not in lists and step.action == "form":
        return []
    if not look.holds("majority"):
        is_oldest = step.action == "restart" and node == oldest_without_leader(look)
        if is_oldest or len(lists) > 1 and node in started_together(look):
            return []
        return found(no_majority=look.why_not("majority"))
    problem = unsafe(lists, step, look.leader or min(lists))
    rest = [s for s in look.able if s.id != node]
    leaving = leaving_during(look, step)
    members = {*step.peers, *leaving}
    losing = [s for s in rest if s.id in members and not s.holds_without(frozenset([node]))]
    cut_off = [i for i in leaving if set(unseen_by(look, i)) - {node}]
    if node in lists and (losing or 2 * len(rest) <= len(look.able)):
        problem = "no_margin"
    others = [
        i for i in look.out_of_sync if i != node and i in step.peers and step.action != "stop"
    ]
    is_only = node in lists and shown_only_by(look, node)
    return found(
        **{problem: True} if problem else {},
        only_copy=[node] if is_only else (),
        out_of_sync=others,
        cut_off=cut_off if step.action == "restart" else (),
        vanished=vanished(step.ran, look.layout.targets) if step.drain and look.reliable else (),
    )
