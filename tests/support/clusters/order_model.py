# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A model of members and their peer lists, in which plans are followed step by step."""

from __future__ import annotations

from dataclasses import replace
from functools import cache
from itertools import groupby

from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.order import (
    changes,
)

from support.clusters.builders import cluster, gone, member, stateless

MANY = tuple("n%d" % n for n in range(1, 18))
NINE = MANY[:9]
THREE, FIVE, SEVEN = NINE[:3], NINE[:5], NINE[:7]
SIGNS = {"restart": "", "join": "+", "stop": "-", "form": "*"}


def plan_changes(seen, want):
    return changes.plan_changes(seen, want)


def check_step(seen, step):
    return changes.check_step(seen, step)


def codes(plan):
    return [r.code for r in plan.refusals]


def order(plan):
    """``n1 +n4 -n5 | n2``: restart n1, start n4, stop n5; then, with other lists, restart n2."""
    stages = groupby(plan.steps, key=lambda step: step.peers)
    return " | ".join(" ".join(SIGNS[s.action] + s.node for s in steps) for _peers, steps in stages)


@cache
def halves_both_commit(lengths):
    """Tries every partition of nodes whose peer lists have these lengths."""

    def commits(side):
        active = [length for length in side if len(side) > length / 2]
        return any(len(active) > length / 2 for length in active)

    sides = [
        [[n for k, n in enumerate(lengths) if bits >> k & 1 == side] for side in (0, 1)]
        for bits in range(2 ** (len(lengths) - 1))
    ]
    return any(commits(one) and commits(other) for one, other in sides)


class Model:
    """Nodes with their peer lists, which get in sync as docs/product.md 2 says."""

    def __init__(self, lists, leader="n1", empty=(), retired=()):
        self.lists, self.leader, self.empty, self.retired = (
            {i: tuple(peers) for i, peers in lists.items()},
            leader,
            set(empty),
            retired,
        )
        self.started, self.now = dict.fromkeys(self.lists, 0), 1000

    def observe(self, ids):
        views = []
        for i in ids:
            if i not in self.lists:
                views.append(gone(i))
                continue
            known = {j: "ON_DUTY" for j in self.lists if j not in self.empty}
            make, differs = (
                (stateless, {})
                if i in self.empty
                else (member, dict(leader=self.leader, lifecycle=known))
            )
            views.append(
                make(
                    i,
                    self.lists[i],
                    peers=frozenset(self.lists),
                    uptime=self.now - self.started[i],
                    **differs,
                )
            )
        return replace(cluster(*views, ids=ids), retired=tuple(self.retired))

    def splits(self):
        return halves_both_commit(tuple(sorted(len(peers) for peers in self.lists.values())))

    def follow(self, step):
        """Do it, and fail where a rule is broken."""
        could_split, in_sync = self.splits(), set(self.lists) - self.empty
        with_quorum = {i for i in in_sync if len(self.lists) > len(self.lists[i]) / 2}
        if step.action == "join":
            assert step.node not in self.lists
            assert self.may_join(step), "the leader's list lacks the new node"
        self.stop(step.node)
        assert all(len(self.lists) > len(self.lists[i]) / 2 for i in with_quorum - {step.node}), (
            "a member lost its quorum"
        )
        assert len(in_sync - {step.node}) > len(in_sync) / 2
        if step.action != "stop":
            assert not self.empty, "it would take the state of a node that has none"
            self.lists[step.node], self.started[step.node] = step.peers, self.now
            assert len(self.lists) > len(step.peers) / 2, "it would find no quorum"
        assert could_split or not self.splits()
        self.now += 30
        self.elect(() if step.action == "stop" else step.peers)

    def may_join(self, step):
        return self.leader not in self.lists or step.node in self.lists[self.leader]

    def stop(self, node):
        self.lists.pop(node, None)
        self.empty.discard(node)

    def elect(self, peers=()):
        """``peers``: the list of a node that has just started. It proposes the lowest id in it."""
        if peers:
            self.leader = min(set(self.lists) & set(peers))
        elif self.leader not in self.lists:
            self.leader = min(self.lists)
