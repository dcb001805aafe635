# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Repairs lost routes and subscriptions by starting instances: only a start announces them.

A start also helps a member that calls an instance which is gone, if it is on that node.
"""

from __future__ import annotations

import time
from collections.abc import Collection, Mapping

from ....basics.waiting import Lasting
from ....cluster.extra_instances import Extra, wanted_counts
from ....cluster.report import short
from ....cluster.routes import Routing, hosts_of
from ....operations.best_effort import best_effort
from ....operations.repair_log import RepairLog
from ....operations.routes import confirmed_routing
from ....operations.session import Session
from .applying import align_blueprints
from .moves import Moves
from .route_tables import RouteTables, names
from .unloading import remove_left_overrides

# All in seconds.
STARTS_WITHIN = 30.0  # for a new instance
KNOWN_WITHIN = 5.0  # for its routes after that
UNLOADS_WITHIN = 2.0  # a repair waits for a removal, which would undo it
BLOCKED_AFTER = 3.0  # an entry that is not stale has changed by then
MISSED_AFTER = 1.0  # a member that only lags has removed an entry by then
NEVER = float("-inf")


class RouteRepair:
    def __init__(self, session: Session, tables: RouteTables, moves: Moves):
        self._session = session
        self._tables = tables
        self._moves = moves
        self._added_at: dict[str, float] = {}
        self._hosts_before: dict[str, frozenset[str]] = {}  # of slices that got an instance
        self._removing = Lasting()
        self._blocked = Lasting()
        self._calling = Lasting()

    def start(self, starting: Collection[str] = ()) -> list[str]:
        """Start an instance of each slice with lost routes at the last look, and return those."""
        planner = self._tables.planner()
        has_missed = self._calling.has_lasted(planner.called_in_vain(), MISSED_AFTER)
        damaged = planner.damaged() if has_missed else planner.routing.unreachable_slices()
        lost = damaged.difference(starting)
        loaded = {a for view in self._session.last.answering for a in view.loaded or ()}
        is_removing = lost and loaded.difference(planner.layout.targets)
        if not self._removing.has_lasted(is_removing, UNLOADS_WITHIN) and is_removing:
            return []
        untreated = [artifact for artifact in sorted(lost) if not self._is_starting(artifact)]
        blocked = list(filter(planner.is_blocked, untreated))
        if self._blocked.has_lasted(blocked, BLOCKED_AFTER):
            self._announce("Replacing an instance", planner.routing, blocked)
            self._replace(blocked)
            return blocked
        due = list(filter(planner.can_add, untreated))
        if due:
            self._announce("Starting one more instance", planner.routing, due)
            self.add(planner.order_of_adding(due, starting))
        return due

    def repairable(self) -> set[str]:
        """Find the slices with lost routes at the last look that a new instance would help."""
        planner = self._tables.planner()
        return set(filter(planner.can_repair, planner.damaged()))

    def complete(self, ignored: Collection[str] = ()) -> None:
        """Repair lost routes, and wait until they are known, or no instance can help."""

        def lacks() -> list[str]:
            self.start(ignored)
            planner = self._tables.planner()
            lost = planner.damaged().difference(ignored)
            awaited = [a for a in lost if planner.can_repair(a) or self._is_starting(a)]
            return [f"Waiting for {_damage(planner.routing, awaited)}."] if awaited else []

        if not self._tables.routing.problems():
            return
        routing = confirmed_routing(self._session)
        remove_left_overrides(self._session, routing.delivery.overridden)
        if routing.unreachable_slices().difference(ignored) or routing.delivery.stale_calls:
            self._moves.until(lacks, STARTS_WITHIN)

    def add(self, artifacts: Collection[str]) -> None:
        """Ask for one more instance of each slice."""
        planner = self._tables.planner()
        targets = planner.layout.targets
        self.raise_counts({a: max(planner.counted(a), targets[a]) + 1 for a in artifacts})
        for artifact in artifacts:
            self._expect_instance(artifact, planner.routing)

    def raise_counts(self, counts: Mapping[str, int]) -> None:
        """Set these counts in their order, and note the difference as extra instances."""
        if not counts:
            return
        self._note(counts)
        for artifact, count in counts.items():
            self._moves.set_count(artifact, count)

    def make_room(self, artifacts: Collection[str]) -> None:
        """Unload an extra instance of slices that are about to lose routes, if none could start.

        That costs nothing more now, and later it would delay the repair.
        """
        planner = self._tables.planner()
        wanted = wanted_counts(self._tables.noted())
        fewer = {}
        for artifact in sorted(filter(planner.is_blocked, wanted.keys() & set(artifacts))):
            lowest = max(wanted[artifact], planner.layout.minimums.get(artifact, 0))
            if planner.count_with_room(artifact) >= lowest:
                fewer[artifact] = planner.count_with_room(artifact)

        def lacks() -> list[str]:
            targets = self._session.last.layout.targets
            late = [a for a, count in fewer.items() if targets.get(a, 0) > count]
            if not late:
                return []
            return [f"Waiting for Aether to lower the number of instances of {names(late)}."]

        if not fewer:
            return
        self._session.say(f"Making room for the repair of {names(fewer)}.")
        for artifact, count in fewer.items():
            self._moves.set_count(artifact, count)
        self._moves.until(lacks, UNLOADS_WITHIN)

    def unfinished(self) -> dict[str, int]:
        """Read the wanted counts of slices that an interrupted repair has left with fewer."""
        noted = self._tables.noted()
        return {a: counts.wanted for a, counts in noted.items() if counts.running < counts.wanted}

    def restore_minimums(self) -> None:
        """Raise the minimums that a repair has lowered, unless they were set since."""
        lowered = self._tables.lowered_minimums()
        if not lowered:
            return
        now = self._session.observe().layout.minimums
        still_lowered = {a: pair for a, pair in lowered.items() if now.get(a) == pair.running}
        with best_effort(self._session, f"restore the minimum of {names(lowered)}"):
            align_blueprints(self._session, still_lowered, wanted_counts(still_lowered))
            self._tables.note(self._tables.noted(), minimums={})  # else the next task tries again

    def _announce(self, remedy: str, routing: Routing, artifacts: Collection[str]) -> None:
        self._session.say(f"{remedy} to repair {_damage(routing, artifacts)}.")
        for damage in damages(routing, artifacts):
            RepairLog(self._session.folder).note(damage)

    def _note(self, counts: Mapping[str, int], minimums: Mapping[str, int] | None = None) -> None:
        """Note what people want, before these counts are set."""
        noted = self._tables.noted()
        wanted = {**self._session.last.layout.targets, **wanted_counts(noted)}
        extras = {a: Extra(wanted[a], count) for a, count in counts.items()}
        lowered = {a: Extra(minimum, counts[a]) for a, minimum in (minimums or {}).items()}
        self._tables.note({**noted, **extras}, {**self._tables.lowered_minimums(), **lowered})

    def _replace(self, artifacts: Collection[str]) -> None:
        """Unload an instance of each slice, and ask for it again: it is announced when it starts.

        The unloading may cost further routes, which the repair then finds. If it leaves another
        stale entry, the slice is still blocked, and the next attempt need not wait.
        """
        planner = self._tables.planner()
        before = planner.layout
        fewer = {artifact: planner.count_with_room(artifact) for artifact in artifacts}
        minimums = {a: before.minimums[a] for a in fewer if before.minimums.get(a, 0) > fewer[a]}

        def lacks() -> list[str]:
            now = self._tables.planner()
            full = [artifact for artifact in artifacts if not now.free_for(artifact)]
            return [f"Waiting for an instance of {names(full)} to unload."] if full else []

        noted = self._tables.noted()
        self._note(fewer, minimums)
        self._moves.allow(fewer)
        try:
            for artifact, count in fewer.items():
                self._moves.set_count(artifact, count)
            self._moves.until(lacks, BLOCKED_AFTER)
        finally:
            reduced = self._tables.planner()
            for artifact in artifacts:
                self._moves.set_count(artifact, before.targets[artifact])
                if reduced.free_for(artifact):
                    self._expect_instance(artifact, reduced.routing)
            self._tables.note(noted)
            self.restore_minimums()

    def _expect_instance(self, artifact: str, before: Routing) -> None:
        self._added_at[artifact] = time.monotonic()
        self._hosts_before[artifact] = before.hosts.get(artifact, frozenset())

    def is_short(self, artifact: str) -> bool:
        """Whether the instance that was added is not active yet."""
        look = self._session.last
        running = hosts_of(look, artifact).intersection(look.layout.active(artifact))
        return running <= self._hosts_before.get(artifact, frozenset())

    def _is_starting(self, artifact: str) -> bool:
        """Whether an instance that was just added may still announce the routes."""
        age = time.monotonic() - self._added_at.get(artifact, NEVER)
        return age < (STARTS_WITHIN if self.is_short(artifact) else KNOWN_WITHIN)


def damages(routing: Routing, artifacts: Collection[str]) -> list[str]:
    """Say what these slices lack. Each subscriber is named: its messages may need sending again."""
    without_routes = routing.lost_slices().intersection(artifacts)
    unsubscribed = set(routing.delivery.unsubscribed).intersection(artifacts)
    called_in_vain = set(artifacts) - without_routes - unsubscribed
    parts = [f"the routes of {names(without_routes)}"] if without_routes else []
    parts += [f"the subscription of {short(artifact)}" for artifact in sorted(unsubscribed)]
    if called_in_vain:
        parts.append(f"the calls to {names(called_in_vain)}")
    return parts


def _damage(routing: Routing, artifacts: Collection[str]) -> str:
    return " and ".join(damages(routing, artifacts))
