# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Restores saved slices on the April builds: it guards each unload, and retries lost races."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence

from ....basics.errors import AetherError
from ....basics.waiting import Lasting
from ....cluster.look import Look
from ....cluster.placement import GIVEN_UP_AFTER, left_alone
from ....host.jars.slice_jar import UnfitJar, read_slice
from ....operations.applications.follow import wait_until_removed
from ....operations.applications.new_events import NewEvents
from ....operations.session import Session
from ....saving.difference import Step, counts_after
from ....saving.saved import Saved
from ....saving.state import State
from ..instances.applying import keep_from_removal
from ..instances.minimums import minimums_for
from ..instances.owner import owner_of
from .races import MOST_TRIES, Races


class Restoration:
    """See operations/generation.py."""

    def __init__(self, session: Session, saved: Saved):
        self._session = session
        self._saved = saved
        self._owner = owner_of(session)
        self._counts: dict[str, int] = {}  # all that the restore sets; 0 removes a slice
        self._changing: set[str] = set()  # slices that start or leave
        self._applied: set[str] = set()
        self._round: _Round | None = None  # while another try could follow

    def rounds(self, steps: Sequence[Step]) -> Iterator[Sequence[Step]]:
        """After a lost race the product sets the blueprint's counts again. So counts come last."""
        blueprints = [step for step in steps if step.kind == "blueprint"]
        if self._session.check_mode or not blueprints:
            yield steps
            return
        due = [step for step in steps if step.kind != "count"]
        for tries in range(1, MOST_TRIES + 1):
            self._round = _Round(NewEvents.from_now(self._session)) if tries < MOST_TRIES else None
            yield due
            if not (self._round and self._round.lost):
                break
            due = [step for step in blueprints if self._round.lost & step.value.artifacts]
            losers = ", ".join(step.name for step in due)
            self._session.say(
                f"Applying the blueprint again: Aether did not start all of {losers}."
            )
            wait_until_removed(self._session, {a for step in due for a in step.value.artifacts})
        self._round = None
        if counts := [step for step in steps if step.kind == "count"]:
            yield counts

    def send(self, step: Step, now: State, write: Callable[[], object]) -> None:
        counts = counts_after(step, now)
        self._counts.update(counts)
        if not counts or self._make_way(step, counts):
            write()
        if step.kind == "blueprint":
            self._applied |= step.value.own
            if any(map(self._calls_others, step.value.own)):
                keep_from_removal(self._session, step.name, self._saved.text(step.name))

    def watch(self, look: Look, pending: Collection[str]) -> bool:
        self._owner.start_repair(self._changing)
        if self._round and pending:
            self._round.follow(look, pending, self._applied)
        return bool(self._round and self._round.lost)

    def finish(self) -> list[str]:
        if self._session.check_mode:
            return self._owner.forecasts.of_counts(self._counts)
        self._lower(self._counts)
        return self._owner.finish()

    def _make_way(self, step: Step, counts: Mapping[str, int]) -> bool:
        """Unload what a step would. False if it must not be sent: ``finish`` lowers that count."""
        leaving = [artifact for artifact, count in counts.items() if not count]
        if self._session.check_mode:
            lowered = {a: counts[a] for a in self._owner.want(counts) if counts.get(a)}
            self._owner.forecasts.list_lowering(lowered)
            self._owner.forecasts.list_protection(leaving, fixed=counts)
            return step.kind != "count" or not lowered
        running = self._session.observe().layout.targets
        if step.kind == "count":
            self._owner.want(counts, blocked=minimums_for(self._session, counts))
            return step.name not in self._owner.extras()
        self._owner.want(counts)
        self._changing.update(leaving, counts.keys() - running.keys())
        if not self._lower(counts):
            self._session.say("The restore continues.")
            self._owner.lower_at_once(self._surplus(counts))
        self._owner.before_removal(leaving, fixed=counts)
        if step.kind == "blueprint":
            self._owner.before_replacement(leaving)
        return True

    def _lower(self, counts: Mapping[str, int]) -> bool:
        """Unload the instances above these counts. False if some cannot go safely."""
        try:
            if surplus := self._surplus(counts):
                self._owner.lower(surplus)
        except AetherError as error:
            if error.kind != "routes_at_risk":
                raise
            self._session.say(error.message)
            return False
        return True

    def _surplus(self, counts: Mapping[str, int]) -> dict[str, int]:
        return {a: counts[a] for a in self._owner.extras() if counts.get(a)}

    def _calls_others(self, artifact: str) -> bool:
        jars = self._saved.jars
        try:
            return artifact in jars and bool(read_slice(jars[artifact]).calls)
        except UnfitJar:
            return False


class _Round:
    """Finds the slices that have lost a race, or of which the cluster starts no more instances."""

    def __init__(self, events: NewEvents):
        self.lost: set[str] = set()
        self._events = events
        self._races = Races()
        self._given_up = Lasting()

    def follow(self, look: Look, awaited: Collection[str], applied: set[str]) -> None:
        events = [event for event in self._events.read() if event.artifact in applied]
        self.lost.update(event.artifact for event in self._races.lost(events))
        left = left_alone(look, awaited) & applied
        if self._given_up.has_lasted(left, GIVEN_UP_AFTER):
            self.lost.update(left)
