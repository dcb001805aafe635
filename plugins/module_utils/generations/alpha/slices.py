# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How the slices of 1.0.0-alpha and the April candidate change."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence

from ...api.client import EndpointTrouble
from ...basics.findings import Finding
from ...basics.times import utc
from ...cluster.blueprints import Blueprint, with_counts
from ...cluster.entries import OLD_AFTER
from ...cluster.extra_instances import Extra
from ...cluster.failures import past_their_start
from ...cluster.model import View
from ...cluster.serving_capacity import Room
from ...cluster.slice_plan import Outcome, Policy, SlicePlan
from ...operations.applications.slices import PlainSlices
from ...saving.saved import Saved
from .deploying.executor import Executor
from .deploying.restoration import Restoration
from .deploying.rollout import Rollout
from .dialect.clock import read_clock
from .drains.removal_room import make_room_for_removal
from .instances.held_counts import hold_counts, unheld_counts
from .instances.owner import Leeway, owner_of

LONGEST_START = 120.0  # seconds that the product gives a loaded slice to become active


class Slices(PlainSlices):
    """See operations/generation.py."""

    def rollout(self, plan: SlicePlan) -> Rollout:
        return Rollout(Executor(self.session, plan, has_rollback=True))

    def restoration(self, saved: Saved) -> Restoration:
        return Restoration(self.session, saved)

    def lower_where_easy(self, counts: Mapping[str, int], leaving: Collection[str]) -> None:
        owner_of(self.session).lower_where_easy(counts, Leeway(spared=leaving))

    def hold_counts(self, counts: Mapping[str, int]) -> tuple[list[str], list[str]]:
        return hold_counts(self.session, counts)

    def unheld_counts(self, counts: Mapping[str, int]) -> list[Finding]:
        return unheld_counts(self.session, counts)

    def doubled_by(self, counts: Mapping[str, int]) -> set[str]:
        return owner_of(self.session).doubled_by(counts)

    def make_room(self, room: Room) -> set[str]:
        return make_room_for_removal(self.session, room)

    def pin_counts(self, blueprint: Blueprint, counts: Mapping[str, int]) -> Blueprint:
        if not counts:
            return blueprint
        pinned = with_counts(blueprint, counts)
        self.apply(pinned, Policy(accepts_minimum=True, keep_file=True))
        return pinned

    def repair_routes(self) -> list[str]:
        owner = owner_of(self.session)
        return owner.forecasts.of_counts({}) if self.session.check_mode else owner.finish()

    def extra_instances(self) -> dict[str, Extra]:
        return owner_of(self.session).extras()

    def proven_starts(self, views: Sequence[View]) -> set[tuple[str, str]]:
        return set[tuple[str, str]]().union(*self.session.client.ask_all(self._started_on, views))

    def _execute(self, plan: SlicePlan) -> Outcome:
        """A step must be quick, so leaving slices are not scaled down first."""
        executor = Executor(self.session, plan)
        owner = owner_of(self.session)

        def protect_routes() -> None:
            extras = owner.extras()  # a rollback makes none of them a wanted instance
            owner.want({a: count for a, count in plan.counts.items() if a not in extras})
            if not self.session.check_mode:
                owner.before_removal(plan.leaving)

        return executor.run(protect_routes)

    def _started_on(self, view: View) -> set[tuple[str, str]]:
        """Find the instances of a member that have become active, by its own events."""
        try:
            events = self.session.ask(view.id, self.session.dialect.slice_events)
            now = self.session.ask(view.id, read_clock)
        except EndpointTrouble:
            return set()
        own_events = [event for event in events if event.node == view.id]
        started = past_their_start(own_events, utc(now - OLD_AFTER))
        if (view.uptime or 0) < LONGEST_START:
            return started
        # It keeps only its latest events. A start that is under way would be among them.
        forgotten = set(view.loaded or ()) - {event.artifact for event in own_events}
        return started | {(artifact, view.id) for artifact in forgotten}
