# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Says in a dry run what the owner would do. Later moves depend on the leader's choices."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass

from ....operations.session import Session
from ....operations.via_leader import write_through
from .moves import Moves
from .route_plan import Move, RoutePlanner
from .route_repair import RouteRepair
from .route_tables import RouteTables, names
from .unloading import keeping_subscriptions

SIDE_EFFECTS = (
    "To keep routes reachable, members may be drained and put back on duty, and slices may get"
    " extra instances for a while."
)


@dataclass(frozen=True)
class Forecasts:
    """``planner_without``: returns the owner's planner, given the slices that are being removed."""

    session: Session
    tables: RouteTables
    repair: RouteRepair
    moves: Moves
    planner_without: Callable[[Collection[str]], RoutePlanner]

    def of_counts(self, counts: Mapping[str, int]) -> list[str]:
        """Say what else may change on the way to these counts. 0 removes a slice."""
        leaving = [artifact for artifact, count in counts.items() if not count]
        planner = self.planner_without(leaving)
        lowered = set(planner.above(counts)).intersection(planner.routing.routes) - set(leaving)
        sentences = self._of_repairs(planner)
        if lowered:
            sentences.append(
                f"{names(lowered)} would go down one instance at a time, which may need the"
                " restart of a member."
            )
        if exposed := planner.exposed_by_removal():
            sentences.append(
                f"{names(leaving)} may be scaled down first. If that is not enough, requests to"
                f" {names(exposed)} may fail for a few seconds."
            )
        if sentences:
            sentences.append(SIDE_EFFECTS)
        if lowered and not planner.lowering({a: counts[a] for a in lowered}):
            member = planner.member_to_restart(counts) or "a member"
            sentences.append(f"No instance can go safely before a restart of {member}.")
        return sentences

    def of_drain(self, member: str) -> list[str]:
        exposed = self.planner_without(()).exposed_by_drain(member)
        return [f"Only {member} is known to run {names(exposed)}.", SIDE_EFFECTS] if exposed else []

    def list_lowering(self, counts: Mapping[str, int]) -> None:
        """List the writes of the first move of ``Owner.lower``."""
        if counts:
            planner = self.planner_without(())
            highest = [Move("unload", artifact) for artifact in planner.above(counts)]
            self._list(planner.lowering(counts) or next(iter(highest), None))

    def list_removal(self, artifacts: Collection[str], for_good: bool) -> None:
        """List those of the first move of ``Owner.shrink`` or ``Owner.before_removal``."""
        planner = self.planner_without(artifacts)
        if not (artifacts and planner.exposed_by_removal()):
            return
        lowest = self.tables.lowest_counts(artifacts, for_good)
        self._list(planner.shrinking(lowest) or planner.before_removal())

    def list_protection(self, artifacts: Collection[str], fixed: Collection[str]) -> None:
        """List those of the first move of ``Owner.before_removal``."""
        if artifacts:
            self._list(self.planner_without(artifacts).before_removal(fixed))

    def _of_repairs(self, planner: RoutePlanner) -> list[str]:
        delivery = planner.routing.delivery
        sentences = []
        if lost := planner.routing.lost_slices().difference(planner.leaving):
            sentences.append(f"One more instance would repair the lost routes of {names(lost)}.")
        if unsubscribed := set(delivery.unsubscribed).difference(planner.leaving):
            sentences.append(
                f"One more instance would repair the subscription of {names(unsubscribed)}."
            )
        if delivery.overridden:
            sentences.append(f"The topic names on {names(delivery.overridden)} would be restored.")
        if delivery.misdirected:
            sentences.append(f"The instances on {names(delivery.misdirected)} would be moved.")
        if unfinished := {*self.repair.unfinished(), *self.tables.lowered_minimums()}:
            sentences.append(f"An interrupted repair of {names(unfinished)} would be finished.")
        return sentences

    def _list(self, move: Move | None) -> None:
        if move is None:
            return
        if move.kind == "add":
            self.repair.add([move.subject])
        elif move.kind == "unload":
            count = self.session.last.layout.targets[move.subject] - 1
            self.moves.allow_count(move.subject, count)
            self.moves.set_count(move.subject, count)
        else:
            with keeping_subscriptions(self.session, [move.subject]):
                request = self.session.dialect.drain(move.subject)
                write_through(self.session, request, f"drain {move.subject}", lambda: True)
