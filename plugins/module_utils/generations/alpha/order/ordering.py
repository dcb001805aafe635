# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds an order in which members restart, join and stop, and the cluster works at every moment.

docs/product.md 2 has the rules, and the orders that were tested on the product. Only the running
members, their peer lists and the leader count.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection
from dataclasses import dataclass, replace
from functools import cache, reduce
from itertools import product

from ....cluster.plan import Step
from ....cluster.quorum import needed
from ....cluster.situation import Lists


@dataclass(frozen=True)
class Change:
    """All changes to make. The ids are in the order of the inventory.

    ``peers``: the peer list of all members at the end. Members with another one restart.
    ``restart``: members that restart in any case. ``join``: nodes that start. Those that are
    members already come first. ``stop``: members that leave. ``turns``: if given, the order of
    the members that stay. The leader's turn then comes after the stops.
    """

    peers: tuple[str, ...]
    restart: tuple[str, ...] = ()
    join: tuple[str, ...] = ()
    stop: tuple[str, ...] = ()
    turns: tuple[str, ...] = ()

    def new(self, running: Lists) -> list[str]:
        """The nodes that join and are no members yet."""
        members = members_of(running, self.peers)
        return [i for i in self.join if i not in members]

    def steps(self, running: Lists, leader: str) -> tuple[Step, ...]:
        """The preferred order: members that are down, restarts, joins, the leader, stops.

        So there are always as many members as possible. If the leader's peer list does not name a
        node that starts, the leader restarts first. Then nodes join until at most one is missing,
        in a cluster that does not grow until none is: it has lost a member and none to spare.

        Beside a node with a short peer list, the cluster is busy. Then all nodes join as early as
        they can. That node restarts last, because its drain would erase the address by which
        members with the old list dial it.
        """
        new, peers = self.new(running), set(self.peers)
        restart = [i for i in self.turns or self.peers if i in running and i not in self.stop]
        restart = [i for i in restart if i in self.restart or running[i] != peers]
        missing = len([i for i in self.peers if i not in running])
        grows = len(self.peers) > min(map(len, running.values()))
        short = short_lists(running, self.peers)
        early = missing if short else max(0, missing - grows)
        restart.sort(key=lambda node: node in short)
        join = [Step(i, "join", self.peers) for i in new]
        steps = [Step(i, "restart", self.peers) for i in restart]
        steps = join[:early] + steps + join[early:]
        starting = {*self.join, *restart}
        leader_first = leader in restart and (bool(short) or not running[leader] >= starting)
        steps.sort(key=lambda step: (step.node == leader) != leader_first)
        back = [Step(i, "join", self.peers) for i in self.join if i not in new]
        stop = sorted(self.stop, key=lambda node: node == leader)
        steps += [Step(i, "stop", self.peers) for i in stop]
        if self.turns:
            steps.sort(key=lambda step: step.node == leader)
        return (*back, *steps)


def short_lists(running: Lists, peers: Collection[str]) -> dict[str, frozenset[str]]:
    """Find the nodes that have joined with a short peer list (growth.py), and whom each list lacks.

    Such a list has an even length, and lacks one of ``peers`` that all other lists name.
    """
    lacking = {}
    for node, listed in running.items():
        others = [other for i, other in running.items() if i != node]
        if others and len(listed) % 2 == 0:
            lacking[node] = frozenset(peers).intersection(*others) - listed
    return {node: members for node, members in lacking.items() if members}


def members_of(running: Lists, peers: Collection[str]) -> frozenset[str]:
    """Return the nodes that every peer list names, also those that are down.

    A short list counts as if it were complete.
    """
    return frozenset.intersection(*running.values()).union(*short_lists(running, peers).values())


def find_order(running: Lists, change: Change, leader: str) -> list[Step] | None:
    """The steps in a safe order, each node once. None if no step is safe at some point.

    The next step is the first safe one of the preferred order. For up to 15 members, a search
    through all orders found one in only a few more cases, all of interrupted changes. There a size
    in between helps.
    """
    lists, left, steps = running, list(change.steps(running, leader)), list[Step]()
    while left:
        step = next((step for step in left if not unsafe(lists, step, leader)), None)
        if step is None:
            return None
        left.remove(step)
        steps.append(step)
        lists = after(lists, step)
    return steps


def find_steps(running: Lists, change: Change, leader: str) -> list[Step] | None:
    """The steps in a safe order. None if there is none, also not by way of a size in between.

    On the way from 3 to 7 members, for example, all members get a peer list of 5 nodes first.
    """
    stages = [_stage(change, count) for count in reversed(range(len(change.join + change.stop)))]
    stages.sort(key=lambda stage: len(stage[0].peers) % 2 == 0)
    for now, later in [(change, None), *stages]:
        # If many nodes join, a restart meanwhile may leave no member to spare.
        if len(now.new(running)) > 2 and needed(now.peers) >= len(running):
            continue
        steps = find_order(running, now, leader)
        if later is None and steps is not None:
            return steps
        if later and steps:
            then = reduce(after, steps, running)
            # A node that has joined may have the lowest id, and leads then.
            rest = find_steps(then, later, min(then.keys() & later.peers, default=leader))
            if rest is not None:
                return steps + rest
    return None


def _stage(change: Change, count: int) -> tuple[Change, Change]:
    """(the change with only the first ``count`` joins and stops, the rest)."""
    kept = len(change.stop) - max(0, count - len(change.join))  # the last one leaves first
    later = replace(change, join=change.join[count:], stop=change.stop[:kept])
    peers = [i for i in change.peers if i not in later.join]
    peers += [i for i in later.stop if i not in peers]
    return Change(tuple(peers), (), change.join[:count], change.stop[kept:]), later


def after(lists: Lists, step: Step) -> dict[str, frozenset[str]]:
    """The peer lists of the running members after ``step``."""
    rest = {i: peers for i, peers in lists.items() if i != step.node}
    return rest if step.action == "stop" else {**rest, step.node: frozenset(step.peers)}


def unsafe(lists: Lists, step: Step, leader: str) -> str:
    """Why this step cannot be the next one: ``leader_list``, ``no_margin`` or ``split``, or empty.

    The leader's peer list must name a node that joins, unless that node stays away from the leader.
    While the node is down, every member with a quorum keeps it, and more than half of the members
    run. Afterwards the cluster cannot split.
    """
    if step.action == "join" and not avoids_leader(lists, step, leader):
        named = lists[leader] if leader in lists else members_of(lists, step.peers)
        if step.node not in named:
            return "leader_list"
    others = [needed(peers) for i, peers in lists.items() if i != step.node]
    then = after(lists, step)
    if (
        2 * len(others) <= len(lists)
        or any(len(others) < n <= len(lists) for n in others)
        or step.action != "stop"
        and len(then) < needed(step.peers)  # the node would never get in sync
    ):
        return "no_margin"
    return "split" if can_split(then) and not can_split(lists) else ""


def avoids_leader(lists: Lists, step: Step, leader: str) -> bool:
    """Tell whether the node gets in sync from the followers, and then lets one of them lead.

    If it led itself, its short list would spoil the sync of the member that the list lacks.
    """
    return leader not in step.peers and proposed_leader(lists, step) != step.node


def proposed_leader(running: Collection[str], step: Step) -> str:
    """Return who leads once the node has started: the lowest id of its peer list that runs."""
    return min({*running}.intersection(step.peers) | {step.node})


def can_split(lists: Lists) -> bool:
    """True if a partition of these nodes can have two sides that both commit for good.

    Until the nodes notice the partition, no order rules that out (docs/product.md 2).
    """
    return _can_split(tuple(sorted(needed(peers) for peers in lists.values())))


@cache
def _can_split(quorums: tuple[int, ...]) -> bool:
    """Nodes with equal quorums are interchangeable, so only their number on each side counts."""
    alike = Counter(quorums)
    numbers = product(*(range(count + 1) for count in alike.values()))
    sides = (Counter(dict(zip(alike, some))) for some in numbers)
    return any(_commits(side) and _commits(alike - side) for side in sides)


def _commits(side: Counter) -> bool:
    """True if this side of a partition commits.

    A node must see enough nodes that themselves see enough others.
    """
    active = {n: count for n, count in side.items() if count and n <= sum(side.values())}
    return bool(active) and sum(active.values()) >= min(active)
