# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Who belongs to the cluster now? The members' peer lists say that, not the configuration.

The configuration is as old as the last run of the playbook monitoring. It only says whom to ask
first.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Sequence, Set
from dataclasses import dataclass, replace

from aether.cluster.look import Look
from aether.cluster.model import View
from aether.cluster.quorum import majority
from aether.saving.versions import Report


def named_by_most(answers: Iterable[Collection[str]]) -> set[str]:
    """Find what more than half of the answers have. One wrong answer must not decide."""
    sets = [set(answer) for answer in answers]
    counts = Counter(name for names in sets for name in names)
    return {name for name, count in counts.items() if count >= majority(len(sets))}


@dataclass(frozen=True)
class KeepersWord:
    """What most keepers say. All is empty without keepers, or with those of an old release."""

    members: Set[str]
    endpoints: Set[str]  # each as ID=URL
    is_locked: bool  # a playbook changes the cluster
    leaving: Set[str]  # the members that it removes or replaces

    @classmethod
    def of(cls, reports: Iterable[Report]) -> KeepersWord:
        telling = [report for report in reports if report.endpoints]
        ids = [[text.partition("=")[0] for text in report.endpoints] for report in telling]
        return cls(
            members=named_by_most(ids),
            endpoints=named_by_most(report.endpoints for report in telling),
            is_locked=sum(report.is_locked for report in telling) >= majority(len(telling)),
            leaving=named_by_most(report.leaving for report in telling),
        )


class Roster:
    """Follows the members from poll to poll.

    A node that runs counts as soon as one peer list names it. A node that is silent counts if it
    has joined, and is not leaving. So a change of members has no silent member: the lists name a
    new node before it starts, and some still name an old one after it has stopped.
    """

    def __init__(self, configured: Sequence[str]):
        self._configured = tuple(configured)
        self._joined = set(configured)
        self._lists: dict[str, frozenset[str]] = {}  # the last one of each member
        self._dropped: dict[str, frozenset[str]] = {}  # by member, what its earlier lists had
        self._stopping: set[str] = set()  # they ran when a playbook announced that they leave
        self._stopped: set[str] = set()  # and they are still in the lists
        self._running: set[str] = set()

    @property
    def listed(self) -> frozenset[str]:
        """The ids that any member's peer list has."""
        return frozenset().union(*self._lists.values())

    @property
    def members(self) -> tuple[str, ...]:
        leaving = self._stopping.union(self._stopped, *self._dropped.values())
        return tuple(sorted(self._running | (self._joined - leaving))) or self._configured

    def follow(self, views: Sequence[View], keepers: KeepersWord) -> None:
        """Take in one poll."""
        answering = [view for view in views if view.answers and view.node_id == view.name]
        deciding = list(filter(_has_quorum, answering))
        present = {view.id for view in answering} | named_by_most(v.peers for v in deciding)
        if deciding and all(map(_names_each_member, deciding)):
            # A playbook stops a new node again if its step fails.
            self._follow_lists(
                deciding, {*keepers.members, *(() if keepers.is_locked else present)}
            )
        known = self.listed or frozenset(self._configured)
        self._running = present & known
        if keepers.members:
            self._stopped |= self._stopping.difference(keepers.members)
            self._stopping = (self._stopping | self._running).intersection(keepers.leaving)
        self._stopped -= self._running

    def _follow_lists(self, views: Sequence[View], arrived: set[str]) -> None:
        agreed = named_by_most(view.core_nodes for view in views)
        if not self._lists:  # whether a silent node has ever joined cannot be known now
            self._joined = set(agreed)
        for view in views:
            earlier = self._lists.get(view.id, frozenset()).union(self._dropped.get(view.id, ()))
            self._dropped[view.id] = earlier - view.core_nodes
            self._lists[view.id] = view.core_nodes
        named = frozenset().union(*(view.core_nodes for view in views))
        self._joined = (self._joined | (agreed & arrived)) & named
        self._lists = {node: peers for node, peers in self._lists.items() if node in named}
        self._dropped = {node: self._dropped[node] & named for node in self._lists}


def _has_quorum(view: View) -> bool:
    """Only such a member's list counts. A node that runs by mistake must not remove the others."""
    size = len(view.core_nodes)
    return bool(size) and view.ready and len(view.peers) >= majority(size)


def _names_each_member(view: View) -> bool:
    """A node that returns may take another dead member's seat. That member has not left."""
    return view.processes is None or len(view.core_nodes) == view.cluster_size


def with_hearsay(look: Look, unasked: Collection[str]) -> Look:
    """Count the ``unasked`` members as healthy while most members in sync are connected to them."""
    witnesses = [view for view in look.views_with_state if view.ready]
    connected = named_by_most(view.peers for view in witnesses).intersection(unasked)
    if not connected:
        return look
    model = max(witnesses, key=lambda view: len(view.core_nodes))
    peers_by_node = {
        node: connected | {view.id for view in witnesses if node in view.peers}
        for node in sorted(connected)
    }
    heard = [
        replace(model, endpoint="", name=node, node_id=node, peers=frozenset(peers))
        for node, peers in peers_by_node.items()
    ]
    return replace(look, views=(*(v for v in look.views if v.name not in connected), *heard))
