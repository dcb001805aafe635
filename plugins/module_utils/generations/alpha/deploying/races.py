# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Gets past the races that the April builds lose with themselves when slices call each other.

They may start a caller too early, and take that for a fault of the slice (docs/product.md 6).
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from ....basics.errors import AetherError
from ....basics.waiting import Lasting
from ....cluster.blueprints import Slice
from ....cluster.failures import BEGUN, Event, faults_in, lasting_failures
from ....cluster.look import Look
from ....cluster.placement import GIVEN_UP_AFTER, left_alone
from ....cluster.slice_plan import SlicePlan, minimums
from ....operations.applications import follow
from ....operations.applications.messages import continued
from ....operations.applications.new_events import NewEvents
from ....operations.session import Session
from ..instances.route_tables import names

MOST_TRIES = 5  # how often a blueprint is applied
# The same, while the version that it has replaced is gone. Such a try starts only what is missing,
# which is quicker than a rollback.
TRIES_IN_AN_OUTAGE = 3
# Seconds without an event, after which no write of the previous try is on its way any more. Each of
# them could fail the next try.
CALM_AFTER = 3.0
CALM_WITHIN = 12.0  # seconds; else the next try begins all the same
MISSING_AFTER = 3.0  # seconds for which a member does not run what is shown
WHY_RACES = (
    "Busy processors cause this, or a call of a method that the other slice lacks. Check both, and"
    " run this again."
)


class TryAgain(Exception):
    """The same blueprint, applied again, may help."""


class StartAnew(TryAgain):
    """The cluster counts an instance that its member does not run, and starts no other one."""


class Races:
    """Follows the events of one try from look to look."""

    def __init__(self) -> None:
        self._calm = Lasting()
        self._lost = Lasting()
        self._newest = ""

    def lost(self, events: Sequence[Event]) -> list[Event]:
        """The failures after which the product has not begun anew, once the cluster is calm.

        None if a slice has a fault of its own.
        """
        begun = {event.artifact: event.at for event in sorted(events) if event.kind == BEGUN}
        failed = [] if faults_in(events) else lasting_failures(events)
        lost = [event for event in failed if event.at >= begun.get(event.artifact, "")]
        before = self._newest
        self._newest = max((event.at for event in events), default="")
        is_calm = self._calm.has_lasted(lost and before == self._newest, CALM_AFTER)
        return lost if self._lost.has_lasted(lost, CALM_WITHIN) or is_calm else []


class RaceWatch(follow.Watch):
    """Also raises TryAgain, as long as another try is worth it.

    ``has_rollback``: whether a failure brings back a version that has run.
    """

    def __init__(
        self,
        session: Session,
        events: NewEvents,
        before: Mapping[str, int],
        *,
        tries: int,
        has_rollback: bool,
        may_start_anew: bool,
    ):
        super().__init__(session, events, before)
        self._tries = tries
        self._has_rollback = has_rollback
        self._may_start_anew = may_start_anew
        self._races = Races()
        self._given_up = Lasting()

    def check(self, look: Look, plan: SlicePlan) -> list[Slice]:
        try:
            return super().check(look, plan)
        except AetherError as error:
            # The product may be late to remove the previous try, and takes this one along.
            is_removed = error.kind == "overruled" and not error.data["shown"]
            is_lost = is_removed or error.kind == "rejected"
            if is_lost and self._tries > 1 and self._may_try_again(look, plan):
                raise TryAgain("the cluster has not kept it") from error
            raise

    def _may_try_again(self, look: Look, plan: SlicePlan) -> bool:
        """In an outage only while the blueprint is there: the end of a removal takes too long."""
        most = MOST_TRIES
        if self._has_rollback and not plan.is_enough(look):
            most = 0 if follow.is_removed(look, plan) else TRIES_IN_AN_OUTAGE
        return plan.applies and self._tries < most

    def _is_final(self, look: Look, plan: SlicePlan, events: list[Event]) -> bool:
        faults = faults_in(events)
        lost = self._races.lost(events)
        may_try_again = self._may_try_again(look, plan)
        if lost and may_try_again:
            slices = names([event.artifact for event in lost])
            raise TryAgain(f"{slices} failed to start because of a timing problem in Aether")
        stays_removed = follow.is_removed(look, plan) and (faults or not may_try_again)
        has_lasted = self._failing.has_lasted(faults, follow.REMOVED_WITHIN)
        return bool(has_lasted or lost or stays_removed)

    def _check_counts(self, look: Look, plan: SlicePlan, events: list[Event]) -> list[Slice]:
        overruled = super()._check_counts(look, plan, events)
        if not overruled:
            self._check_instances(look, plan)
        return overruled

    def _check_instances(self, look: Look, plan: SlicePlan) -> None:
        """Notice instances that the cluster will not start by itself."""
        least = minimums(plan)
        left = left_alone(look, least) if plan.policy.accepts_minimum else set()
        if self._given_up.has_lasted(left, GIVEN_UP_AFTER) and self._may_try_again(look, plan):
            raise TryAgain(f"the cluster starts no more instances of {names(left)}")
        missing = [artifact for artifact, _node in self.session.entries.not_running(MISSING_AFTER)]
        needed = least if plan.policy.accepts_minimum else plan.wanted
        is_short = any(plan.wanted[a] - missing.count(a) < needed[a] for a in least)
        if self._may_start_anew and is_short and not plan.is_enough(look):
            raise StartAnew(f"{plan.id} has instances that do not run")

    def _failed(self, failures: Sequence[Event], removed: str) -> AetherError:
        error = super()._failed(failures, removed)
        if self._tries > 1:
            error.message = continued(error.message, f"The blueprint had {self._tries} tries.")
        if all(event.is_race for event in failures):
            error.message = continued(error.message, WHY_RACES)
        return error
