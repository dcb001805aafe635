# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Chooses moves of instances that cost no slice its routes (docs/product.md 6).

When an instance with routes leaves a member, every table forgets that member for all slices. Only
an instance that starts is announced. The leader chooses which instance a lower count unloads, so
that is safe only if it is safe for each of them, or if the choice is known (unload_order.py).
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import cycle, islice, permutations
from typing import Literal

from ....cluster.look import Layout
from ....cluster.model import DRAINING
from ....cluster.routes import Routing
from .unload_order import listed_hosts

MOST_ORDERS = 120  # that are compared


@dataclass(frozen=True)
class Move:
    """Add or unload one instance of a slice, or drain a member and put it back on duty."""

    kind: Literal["add", "unload", "drain"]
    subject: str  # the artifact, or the member


@dataclass(frozen=True)
class RoutePlanner:
    routing: Routing
    layout: Layout  # with the entries that the leader goes by, also stale ones
    drainable: Collection[str] = ()  # members that may be drained
    leaving: Collection[str] = ()  # slices that are being removed, and need no protection
    unlisted: Collection[str] = ()  # slices without a blueprint, which cannot be scaled
    knows_order: bool = False  # a lower count unloads the instance that the layout lists last

    # --- which slices would lose routes?

    def exposed_by_unload(self, artifact: str) -> set[str]:
        exposed: set[str] = set()
        for member in self._may_unload(artifact):
            exposed |= self._newly_lost(self.routing_after_unload(artifact, member))
        return exposed

    def exposed_by_unloads(self, counts: Mapping[str, int]) -> set[str]:
        return set().union(*map(self.exposed_by_unload, self.above(counts)))

    def routing_after_unload(self, artifact: str, member: str) -> Routing:
        remaining = {**self.routing.hosts, artifact: self.routing.hosts[artifact] - {member}}
        return replace(self.routing, hosts=remaining).forgetting([member])

    def exposed_by_drain(self, member: str) -> set[str]:
        """A drain starts a slice elsewhere before it unloads it, so a single one is safe."""
        own_slices = [a for a in self.routing.routes if member in self.routing.hosts[a]]
        if len(own_slices) < 2:
            return set()
        return self._newly_lost(self.routing.forgetting([member]))

    def exposed_by_removal(self) -> set[str]:
        return self._newly_lost(self.routing.forgetting(self._hosts_of_leaving()))

    def can_lower_together(self, artifacts: Collection[str]) -> bool:
        """Tell whether each of these slices, which run on every member, may give up an instance.

        No member can be drained before the last one has, and each unloading may cost all of them
        another known host. Giving up halfway would leave the tables nearly empty. One host too few
        is worth a try: the leader tends to unload where it did before, on a forgotten host.
        """
        routed = self.routing.routes.keys() & set(artifacts)
        if len(routed) < 2:
            return True  # a refusal comes before the first change
        known = (self.routing.hosts[a] - self.routing.forgotten_hosts(a) for a in routed)
        return min(map(len, known)) >= len(routed)

    # --- the next move; None if no move helps

    def unloading(self, counts: Mapping[str, int]) -> Move | None:
        """Lower slices to these counts, by unloads alone."""
        for artifact in self.above(counts):
            if not self.exposed_by_unload(artifact):
                return Move("unload", artifact)
        return None

    def toward(self, counts: Mapping[str, int]) -> Move | None:
        """Lower slices to these counts, by unloads and drains."""
        return self.unloading(counts) or self.announcing(self.exposed_by_unloads(counts))

    def lowering(self, counts: Mapping[str, int], keep_room: bool = False) -> Move | None:
        """As ``toward``, but it also protects other slices with extra instances."""
        move = self.toward(counts)
        if move:
            return move
        for endangered in map(self.exposed_by_unload, self.above(counts)):
            has_room = all(self.can_add(artifact, keep_room) for artifact in endangered)
            if has_room and endangered.isdisjoint(counts):
                return Move("add", min(endangered))
        return None

    def before_drain(self, member: str, keep_room: bool) -> Move | None:
        exposed = self.exposed_by_drain(member)
        drain = self.announcing(exposed)
        if drain:
            return drain
        for artifact in sorted(exposed):
            if self.can_add(artifact, keep_room):
                return Move("add", artifact)
        return None

    def shrinking(self, minimums: Mapping[str, int]) -> Move | None:
        """Lower the leaving slices toward their minimums: the tables then forget fewer hosts.

        At the minimums, announce the instances that would outlast the removal.
        ``minimums``: those that count in place of the shown ones.
        """
        exposed = self.exposed_by_removal()
        if not exposed:
            return None
        routed = self.routing.routes.keys() & set(self.leaving)
        allowed = {**self.layout.minimums, **minimums}
        lowest = {artifact: allowed.get(artifact) or 1 for artifact in routed}
        erased = self._hosts_of_leaving()
        outlasting = [member for member in self._forgotten_hosts(exposed) if member not in erased]
        return self.toward(lowest) or self.draining(outlasting)

    def before_removal(self, fixed: Collection[str] = ()) -> Move | None:
        """Add an instance where it can outlast the removal. ``fixed``: counts that must stay.

        A slice on every member needs no table. But it takes a restart to leave that state, so only
        a slice that the repair would bring there anyway is protected this way.
        """
        for artifact in sorted(self.exposed_by_removal().difference(fixed)):
            free = self.free_for(artifact)
            # A member with a stale entry is not free, and does not run the slice either.
            would_run_everywhere = len(self.layout.on_duty - self.routing.hosts[artifact]) == 1
            can_outlast = would_run_everywhere or free - self._hosts_of_leaving()
            if can_outlast and self.can_add(artifact):
                return Move("add", artifact)
        return None

    def announcing(self, artifacts: Collection[str]) -> Move | None:
        """Drain a forgotten host of these slices: its instances are announced where they start.

        If that would expose further slices, a forgotten host of those goes first.
        """
        members = self._forgotten_hosts(artifacts)
        in_the_way = set().union(*map(self.exposed_by_drain, members))
        return self.draining([*members, *self._forgotten_hosts(in_the_way)])

    def announcing_on(self, members: Collection[str]) -> Move | None:
        """As ``announcing``, for the slices at risk whose forgotten hosts are all among these."""
        at_risk = self.routing.at_risk()
        return self.announcing(
            [a for a in at_risk if self.routing.forgotten_hosts(a).issubset(members)]
        )

    def clearing(self) -> Move | None:
        """Drain a member where the leader counts an instance that does not run.

        Else a slice lacks that instance for good, or the leader unloads another one later.
        """
        stale = {
            member
            for artifact in self.routing.routes.keys() - set(self.leaving)
            for member in self.layout.active(artifact)
            if member not in self.routing.hosts[artifact]
        }
        return self.draining(sorted(stale))

    def draining(self, members: Sequence[str]) -> Move | None:
        """Drain the first of these members for which that is possible and safe."""
        for member in members:
            has_room = all(map(self.free_for, self.layout.on(member)))
            if member in self.drainable and has_room and not self.exposed_by_drain(member):
                return Move("drain", member)
        return None

    def member_to_restart(self, counts: Mapping[str, int]) -> str:
        """Name the member whose restart brings these counts nearer. Empty if none does."""
        members = self._forgotten_hosts(self.exposed_by_unloads(counts))

        def harm(member: str) -> tuple[int, bool]:
            return len(self.exposed_by_drain(member)), member == self.layout.witness

        return min(members, key=harm, default="")

    # --- where the slices are

    def above(self, counts: Mapping[str, int]) -> list[str]:
        """List the slices with more instances than ``counts``, those that block drains first."""
        targets = self.layout.targets
        artifacts = [a for a, count in counts.items() if targets.get(a, 0) > count]
        listed = set(artifacts).difference(self.unlisted)
        return sorted(listed, key=lambda artifact: (-targets[artifact], artifact))

    def lacking(self) -> list[str]:
        """List the guarded slices that run less often than wanted, although there is room."""
        room = len(self.layout.on_duty)
        hosts = self.routing.hosts
        return [a for a in hosts if len(hosts[a]) < min(self.layout.targets[a], room)]

    def called_in_vain(self) -> set[str]:
        """Find the slices that some member calls on a node where they could start again."""
        calls = self.routing.delivery.stale_calls
        return {call.artifact for call in calls if call.node in self.free_for(call.artifact)}

    def damaged(self) -> set[str]:
        """Find the slices that a start repairs."""
        return self.routing.unreachable_slices() | self.called_in_vain()

    def free_for(self, artifact: str) -> frozenset[str]:
        return self.layout.on_duty.difference(self.layout.hosts[artifact])

    def can_add(self, artifact: str, keep_room: bool = False) -> bool:
        """``keep_room``: not on the last free member, which a drain needs."""
        has_room = self.layout.targets[artifact] < len(self.layout.on_duty)
        is_free = len(self.free_for(artifact)) > (1 if keep_room else 0)
        return has_room and is_free and artifact not in self.unlisted

    def is_blocked(self, artifact: str) -> bool:
        """Tell whether an instance can only start after another one has gone.

        The leader starts none on a member with an entry of the slice, also if that is stale.
        """
        is_draining = DRAINING in self.layout.states.values()
        has_spare = len(self.routing.hosts[artifact]) > 1
        can_shrink = has_spare and artifact not in self.unlisted
        return can_shrink and not (self.free_for(artifact) or is_draining)

    def count_with_room(self, artifact: str) -> int:
        """Return the count that makes the leader unload one instance."""
        return min(self.counted(artifact), self.layout.targets[artifact]) - 1

    def can_repair(self, artifact: str) -> bool:
        return self.can_add(artifact) or self.is_blocked(artifact)

    def counted(self, artifact: str) -> int:
        """Count the instances as the leader does."""
        return len(listed_hosts(self.layout, artifact))

    def with_surplus(self) -> list[str]:
        """List the guarded slices of which the leader counts more instances than it wants."""
        listed = [a for a in self.routing.hosts if a not in self.unlisted]
        return [a for a in listed if self.counted(a) > self.layout.targets[a]]

    def moved_by_drain(self, member: str) -> list[str]:
        """List the slices that the drain has just started, or that need their last free member."""
        waiting = [a for a in self.layout.on(member) if len(self.free_for(a)) == 1]
        return [*self.with_surplus(), *waiting]

    def order_of_adding(
        self, artifacts: Collection[str], started: Collection[str]
    ) -> Sequence[str]:
        """Order new instances so that they start on few members.

        The leader takes the members in turn. If each became the only known host of a slice, none
        could be drained any more. The next in turn is one that the ``started`` slices left free.
        """
        members = sorted(self.layout.on_duty)
        skipped = {m for a in started if a in self.layout.targets for m in self.free_for(a)}
        firsts = [members.index(member) for member in skipped or members]

        def members_used(order: Sequence[str], first: int) -> int:
            turns = islice(cycle(members), first, None)
            return len({next(m for m in turns if m in self.free_for(a)) for a in order})

        def worst_cases(order: Sequence[str]) -> list[int]:
            return sorted((members_used(order, first) for first in firsts), reverse=True)

        return min(islice(permutations(sorted(artifacts)), MOST_ORDERS), key=worst_cases)

    def _forgotten_hosts(self, artifacts: Collection[str]) -> list[str]:
        """Those that are forgotten for most of these slices first, and the leader last."""
        members = [m for artifact in artifacts for m in self.routing.forgotten_hosts(artifact)]
        return sorted(set(members), key=lambda m: (-members.count(m), m == self.layout.witness, m))

    def _hosts_of_leaving(self) -> set[str]:
        return {m for artifact in self.leaving for m in self._routed_hosts(artifact)}

    def _may_unload(self, artifact: str) -> Collection[str]:
        """Find the members that the tables may forget when the count falls by one."""
        hosts = self._routed_hosts(artifact)
        if not self.knows_order:
            return hosts
        listed = listed_hosts(self.layout, artifact)
        is_settled = hosts == set(listed) and len(listed) == self.layout.targets.get(artifact)
        return listed[-1:] if is_settled else hosts

    def _routed_hosts(self, artifact: str) -> frozenset[str]:
        """Only an instance with routes makes the tables forget its member."""
        return self.routing.hosts[artifact] if artifact in self.routing.routes else frozenset()

    def _newly_lost(self, after: Routing) -> set[str]:
        losses = set(after.lost()).difference(self.routing.lost())
        return {loss.artifact for loss in losses}.difference(self.leaving)
