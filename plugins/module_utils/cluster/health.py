# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Who runs, who is in sync, who leads, and how many members can the cluster lose?

A member is judged by its own answers, compared with those of the others (docs/product.md 8).

A single member that names another leader breaks no majority, and is not counted on either.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence, Set
from dataclasses import dataclass, replace
from functools import cached_property
from typing import NamedTuple, TypeVar

from .members.ids import name_in
from .model import View
from .quorum import Standing, majority

Self = TypeVar("Self", bound="Health")


class Member(NamedTuple):
    """One member, judged by its own answers. ``led``: it follows the leader that others name."""

    id: str
    answers: bool = False
    ready: bool = False
    has_quorum: bool = False
    has_state: bool = False
    led: bool = False
    state: str | None = None

    @property
    def trouble(self) -> str:
        """Why it is not healthy, in a few words. Empty if it is."""
        texts = ("does not answer", "not ready", "out of sync", "no quorum", "no leader")
        is_well = (self.answers, self.ready, self.has_state, self.has_quorum, self.led)
        return next((text for text, well in zip(texts, is_well) if not well), "")

    @property
    def in_sync(self) -> bool:
        return self.trouble in ("", "no leader")

    @property
    def healthy(self) -> bool:
        return not self.trouble


@dataclass(frozen=True)
class Health:
    """``ids``: node ids from the inventory, in its order. ``views``: one for each endpoint.

    ``baseline``: ids of the members that were in sync when the operation
    began. ``without``: check that the cluster survives losing these. ``empty_hosts``: members
    whose hosts answer, and have no node.

    ``presumes``: take the word of the others that the members of ``absent_running`` run. That is
    for reports only, because a dead node stays connected for a while (docs/product.md 3).
    """

    ids: tuple[str, ...]
    views: tuple[View, ...]
    baseline: Sequence[str] = ()
    without: Sequence[str] = ()
    empty_hosts: Sequence[str] = ()
    presumes: bool = False

    @property
    def listed(self) -> frozenset[str]:
        """The peer list that every member should have."""
        return frozenset(self.ids)

    def view(self, node: str) -> View | None:
        """The view of member ``node``, from the endpoint with its name.

        An endpoint without a name counts for the id that it answers.
        """
        named = [view for view in self.views if view.name == node]
        found = [view for view in named or self.views if view.node_id == node]
        return next(iter(found or [view for view in named if view.node_id is None]), None)

    @cached_property
    def answering(self) -> tuple[View, ...]:
        """Views of members that answer, one per id, in the members' order."""
        views = map(self.view, self.ids)
        return tuple(view for view in views if view and view.answers)

    @cached_property
    def uptimes(self) -> dict[str, float]:
        """For each member that answers, the seconds since its start."""
        return {v.id: float(v.uptime or 0) for v in self.answering}

    @cached_property
    def peer_lists(self) -> dict[str, frozenset[str]]:
        """The peer list of each member that answers. The inventory's, before it has formed."""
        return {v.id: v.core_nodes or self.listed for v in self.answering}

    @property
    def lists(self) -> dict[str, list[str]]:
        """For each member that answers, the peer list that it shows, sorted."""
        return {v.id: sorted(v.core_nodes) for v in self.answering}

    @property
    def in_peer_lists(self) -> frozenset[str]:
        """The members that any of these lists names."""
        return frozenset[str]().union(*self.peer_lists.values())

    @cached_property
    def absent(self) -> tuple[str, ...]:
        """Members that the peer lists name, and the inventory lacks. Nobody asks them."""
        answered = {view.node_id for view in self.views}  # under another name in the inventory
        return tuple(sorted(self.in_peer_lists - self.listed - answered))

    def member_behind(self, node: str) -> str:
        """Return the member's name for a node that the inventory lacks.

        A view has the name if the task knows it, and otherwise the id that a node has reported.
        """
        reports = (view.processes for view in self.views if view.processes)
        is_process = any(node in (report.own, *report.voters) for report in reports)
        return name_in(node) if is_process else node

    @cached_property
    def absent_running(self) -> tuple[str, ...]:
        """Those of ``absent`` to which a ready member is connected."""
        ready = [view for view in self.answering if view.ready]
        return tuple(node for node in self.absent if any(node in view.peers for view in ready))

    @property
    def presumed_running(self) -> frozenset[str]:
        return frozenset(self.absent_running if self.presumes else ())

    @cached_property
    def as_reported(self: Self) -> Self:
        """The same answers, judged as for a report."""
        return replace(self, presumes=True) if self.absent_running else self

    # --- who is in sync

    @cached_property
    def reference(self) -> View | None:
        """The view that shows the cluster's state. None if no member has any.

        It is a view of the largest group with equal evidence and equal lifecycle lists. A group
        that shows state always goes before one that shows nothing, even if that is larger: members
        that are out of sync all show nothing. Between groups of one size the
        longest list wins, for the same reason; then the first member.
        """
        shown = [view for view in self.answering if view.lifecycle]
        groups = [(view.evidence, frozenset(view.lifecycle)) for view in shown]
        weights = [(bool(group[0]), groups.count(group), len(group[1])) for group in groups]
        return shown[weights.index(max(weights))] if shown else None

    @cached_property
    def views_with_state(self) -> list[View]:
        """Views of the members that are in sync: they show the same state as the reference."""
        return [v for v in self.answering if self.reference and not self.differences(v)]

    @cached_property
    def with_state(self) -> tuple[str, ...]:
        return tuple(view.id for view in self.views_with_state)

    def differences(self, view: View) -> list[str]:
        """In what this view differs from the reference."""
        if self.reference is None:
            return []
        known = [v.id for v in self.answering if v.id in self.reference.lifecycle]
        evidence = {what for what, _value in {*view.evidence} ^ {*self.reference.evidence}}
        return ["lifecycle of %s" % i for i in known if i not in view.lifecycle] + sorted(evidence)

    # --- who leads

    @cached_property
    def running(self) -> set[str | None]:
        """Also members that answer nonsense, or with another id: they lead if the others say so."""
        views, ids = self.views, self.ids
        found = [v for v in views if v.trouble is None or v.trouble.kind == "not_aether"]
        asked = {name for view in found for name in (view.name, view.id) if name in ids}
        return asked | self.presumed_running

    @cached_property
    def leaders(self) -> Counter[str]:
        """Leader -> how many members in sync name it. A dead or foreign one does not count."""
        named = [view.leader for view in self.views_with_state]
        return Counter(leader for leader in named if leader and leader in self.running)

    @cached_property
    def leader(self) -> str | None:
        """The leader that most members in sync name. None on a tie."""
        most = max(self.leaders.values(), default=0)
        named = [leader for leader, count in self.leaders.items() if count == most]
        return named[0] if len(named) == 1 else None

    @cached_property
    def contradicting(self) -> list[str]:
        """Members in sync that name another leader than most."""
        others = {*self.leaders} - {self.leader} if self.leader else ()
        return [view.id for view in self.views_with_state if view.leader in others]

    # --- who is healthy, and how many may go

    @cached_property
    def standings(self) -> dict[str, Standing]:
        ready = {view.id for view in self.answering if view.ready}
        found = {}
        for view in self.answering:
            size = view.cluster_size
            seen = view.peers & ready | {view.id}
            found[view.id] = Standing(view.id, seen, size and majority(size))
        return found

    @cached_property
    def members(self) -> dict[str, Member]:
        members = {node: Member(node) for node in self.ids}
        for view in self.answering:
            standing = self.standings[view.id]
            seen = standing.seen | (view.peers & self.presumed_running)
            members[view.id] = Member(
                view.id,
                answers=True,
                ready=view.ready,
                has_quorum=standing._replace(seen=seen).holds_without(set()),
                has_state=view.id in self.with_state,
                led=view.leader is not None and view.leader == self.leader,
                state=view.lifecycle.get(view.id),
            )
        return members

    @property
    def healthy(self) -> tuple[str, ...]:
        return tuple(m.id for m in self.members.values() if m.healthy)

    @property
    def have(self) -> int:
        return len(self.healthy)

    @property
    def needed(self) -> int:
        """How many healthy members make a majority: of the baseline, or of the peer lists.

        While a cluster grows, some members have a shorter peer list than others. The shortest
        counts only if a second member has one of that size: one wrong answer must not lower the
        number. If only one member answers, the inventory counts, unless it lacks members.
        """
        sizes = sorted(v.cluster_size for v in self.answering if v.cluster_size)
        alone = max([len(self.listed), *(sizes if self.absent else ())])
        shortest = sizes[1] if len(sizes) > 1 else alone
        return majority(len(self.baseline) or shortest)

    @property
    def is_majority_unconfirmed(self) -> bool:
        """Whether too few members prove healthy only because the inventory lacks some that run."""
        healthy = self.as_reported.have
        return healthy > 0 and self.have < self.needed <= healthy + len(self.absent_running)

    @cached_property
    def views_with_quorum(self) -> list[View]:
        """Views of the members that are in sync and have a quorum now."""
        return [view for view in self.views_with_state if self.members[view.id].has_quorum]

    @property
    def quorate(self) -> bool:
        """True if enough members are in sync and have a quorum, even without a common leader."""
        return len(self.views_with_quorum) >= self.needed

    @cached_property
    def able(self) -> list[Standing]:
        """The members that are in sync and have a quorum now, and do not contradict the others."""
        views = self.views_with_quorum
        return [self.standings[v.id] for v in views if v.id not in self.contradicting]

    @property
    def had(self) -> int:
        return max(len(self.with_state), len(self.baseline))

    def survives(self, lost: Set[str]) -> bool:
        """True if the cluster survives losing these now (docs/product.md 3).

        Every remaining member in ``able`` must keep its quorum. They must be more than half of the
        members that are in sync, now or when the operation began.
        """
        rest = [s for s in self.able if s.id not in lost]
        return 2 * len(rest) > self.had and all(s.holds_without(lost) for s in rest)

    @property
    def can_lose(self) -> int:
        """How many members the cluster can lose, whichever they are. 0 also without a majority.

        The worst losses are those of members in ``able``, or of members that one of them sees. So
        not all combinations are tried.
        """
        left = (2 * len(self.able) - self.had - 1) // 2
        spare = [len(s.seen) - s.needed for s in self.able if s.needed > 1]
        return max(0, min([left, len(self.answering) - 1, *spare]))

    @cached_property
    def survives_without(self) -> dict[str, bool]:
        """For each member that answers, whether the cluster survives losing it."""
        return {view.id: self.survives({view.id}) for view in self.answering}

    @property
    def refusing_key(self) -> list[str]:
        """Members that reject the API key. They may be healthy."""
        return [v.id for v in self.views if v.trouble and v.trouble.kind == "unauthorized"]

    @property
    def is_locked_out(self) -> bool:
        return bool(self.refusing_key) and not self.answering

    @property
    def state_evidence(self) -> str:
        return "compared" if self.reference and self.reference.evidence else "none"
