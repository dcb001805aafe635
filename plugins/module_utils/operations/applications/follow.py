# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Notices that a change of slices cannot come about, or needs another try.

A slice does not start, the cluster rejects the change, something else changes the slice, or the
product loses a race with itself (docs/product.md 6).
"""

from __future__ import annotations

import itertools
from collections import defaultdict
from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace

from ...basics.errors import AetherError
from ...basics.waiting import SOON, Lasting, Polled
from ...cluster.blueprints import Slice
from ...cluster.failures import FAILED, Event, lasting_failures, not_started
from ...cluster.look import Look
from ...cluster.placement import GIVEN_UP_AFTER, left_alone
from ...cluster.report import short, some
from ...cluster.slice_plan import SlicePlan, has_minimum, minimums, shows
from ..session import Session
from ..via_leader import write_through
from .messages import continued, listed
from .new_events import NewEvents
from .races import MOST_TRIES, TRIES_IN_AN_OUTAGE, Races, faults_in

# Seconds after which a change that no member shows counts as rejected. Accepted ones showed in 1.4.
NOT_TAKEN_AFTER = 10.0
# Seconds that the product needs to remove the blueprint of a slice that cannot start. It took 1.6.
REMOVED_WITHIN = 3.0
OVERRULED_AFTER = 1.0  # seconds; some states last only a moment
MISSING_AFTER = 3.0  # seconds for which a member does not run what is shown
REST_WITHIN = 12.0  # seconds for the other instances, when each slice has its minimum
UNLOADED_WITHIN = 10.0  # seconds until the instances of a removed blueprint have gone


class Missing(Exception):
    """The cluster counts an instance that its member does not run, and starts no other one."""


class TryAgain(Exception):
    """The same blueprint, applied again, may help. ``artifacts``: its slices."""

    def __init__(self, why: str, artifacts: Iterable[str] = ()):
        super().__init__(why)
        self.artifacts = artifacts


def with_retries(session: Session, attempt: Callable[[int], None]) -> None:
    """Call ``attempt`` with the number of the try, until it raises no TryAgain."""
    for tries in itertools.count(1):
        try:
            return attempt(tries)
        except TryAgain as reason:
            session.say("apply the blueprint again: %s" % reason)
            wait_until_removed(session, reason.artifacts)


@dataclass
class Watch:
    """``identity``: of the blueprint; empty if a slice is scaled. ``accepts_minimum``: whether the
    minimum of each slice is enough, if the other instances do not come. ``can_go_back``: whether a
    failure brings back what has run before.

    ``taken``: slices that had the wanted number once. ``untaken``: those that no member shows.
    ``may_start_anew``: whether an instance that is only shown ends the wait.
    """

    session: Session
    plan: SlicePlan
    identity: str
    accepts_minimum: bool = False
    can_go_back: bool = False

    def __post_init__(self) -> None:
        # When every slice starts anyway, it costs little to start them once more.
        runs = [a for a, count in self.plan.before.items() if count and self.plan.wanted[a]]
        self.may_start_anew = self.plan.applies and not runs and self.session.dialect.LOSES_RACES
        self.tries, self._minimum = 0, Lasting()
        self.begin_try()

    def begin_try(self) -> None:
        """Right before the change is sent. What former tries caused does not count any more."""
        self.tries += 1
        self.taken: set[str] = set()
        self.untaken: list[str] = []
        self._scaled: set[str] = set()
        if self.tries > 1:
            self.plan = replace(self.plan, before=dict(self.session.last.layout.targets))
        self._states: dict[str, Lasting] = defaultdict(Lasting)
        self._events, self._races = NewEvents(self.session), Races()

    @property
    def may_try_again(self) -> bool:
        """In an outage only while the blueprint is there: the end of a removal takes too long."""
        look, most = self.session.last, MOST_TRIES
        if self.can_go_back and not self.is_enough(look):
            most = 0 if self._is_removed(look) else TRIES_IN_AN_OUTAGE
        return bool(self.identity) and self.session.dialect.LOSES_RACES and self.tries < most

    def _is_removed(self, look: Look) -> bool:
        shown = [identity for view in look.reliable for identity in view.blueprints]
        return self.identity not in ["", *shown]

    def is_enough(self, look: Look) -> bool:
        return self.accepts_minimum and has_minimum(look, self.plan)

    def gives_up_the_rest(self, look: Look, watched: float) -> bool:
        """Whether enough runs, and the other instances have had their time.

        ``watched``: seconds for which the wait goes on after that. They count for that time.
        """
        return self._minimum.has_lasted(self.is_enough(look), REST_WITHIN - watched)

    @property
    def enough_for(self) -> float:
        """Seconds since each slice has its minimum, also in former tries."""
        return self._minimum.seconds

    def check(self, look: Look) -> None:
        """Raises AetherError: ``failed``, ``overruled`` or ``rejected``; Missing; or TryAgain."""
        if not look.reliable:
            return
        events, wanted = self._events.read(), set(self.plan.wanted).difference(self.plan.gone)
        if self._has_failures(look, [e for e in events if e.artifact in wanted]):
            return  # the numbers change while the product removes the blueprint
        if self._is_removed(look):
            self._check_outcome()
        if self.plan.applies and self.session.dialect.KEEPS_NUMBERS:
            self._set_numbers(look, wanted)
        # The API hides a slice without instances, such as one that the product starts again later.
        # Without a leader, nothing is taken.
        self.untaken = sorted(wanted.difference(not_started(events))) if look.leader else []
        for view in look.reliable:
            self.untaken = [a for a in self.untaken if not shows(view, a, self.plan)]
        known = self.plan.slices if self.session.dialect.CAN_APPLY else {}
        for artifact, entry in known.items():
            self._check_number(look, artifact, entry.instances)
        if self._states["rejection"].has_lasted(self.untaken, NOT_TAKEN_AFTER):
            text = "The cluster answered 'applied', but rejected the change of %s."
            text = text % ", ".join(self.untaken)
            raise AetherError("rejected", text, artifacts=self.untaken)
        self._check_instances(look, wanted)

    def _check_outcome(self) -> None:
        """The events of a failure may be lost, or look as if the product would try again."""
        told = self.session.ask_witness(self.session.dialect.removals, [self.identity]) or ()
        failed = [e for e in told if (e.kind, e.blueprint) == (FAILED, self.identity)]
        if failed:
            raise _failed(failed, self.identity, self.tries)

    def _set_numbers(self, look: Look, wanted: set[str]) -> None:
        """Scale each slice once that has kept its previous number (docs/product-rc4.md 9).

        Not before it shows the new version and minimum, which scaling could overwrite.
        """
        view, dialect = look.witness, self.session.dialect
        for artifact in sorted(wanted - self.taken - self._scaled):
            entry = self.plan.slices[artifact]
            is_applied = artifact in view.targets and view.minimums.get(artifact) == entry.minimum
            if is_applied and view.targets[artifact] != entry.instances:
                request = dialect.scale(artifact, entry.instances)
                write_through(self.session, request, "the number of the blueprint", lambda: False)
                self._scaled.add(artifact)
                self.plan = replace(
                    self.plan, before={**self.plan.before, artifact: view.targets[artifact]}
                )

    def _has_failures(self, look: Look, events: list[Event]) -> bool:
        """Raises when the product has drawn its conclusions from them."""
        faults, lost, is_removed = (
            faults_in(events),
            self._races.lost(events),
            self._is_removed(look),
        )
        failed = faults or lasting_failures(events)
        if lost and self.may_try_again:
            text = "%s lost a race in the cluster" % _names(e.artifact for e in lost)
            raise TryAgain(text, minimums(self.plan))
        is_final = is_removed and (faults or not self.may_try_again)
        is_over = self._states["failure"].has_lasted(faults, REMOVED_WITHIN) or lost or is_final
        if failed and is_over and (faults or not self.is_enough(look)):
            raise _failed(failed, self.identity if is_removed else "", self.tries)
        return bool(failed)

    def _check_instances(self, look: Look, wanted: set[str]) -> None:
        """Instances that the cluster will not start by itself."""
        left = left_alone(look, wanted) if self.accepts_minimum else set()
        if self._states["given up"].has_lasted(left, GIVEN_UP_AFTER) and self.may_try_again:
            text = "the cluster starts no more instances of %s" % _names(left)
            raise TryAgain(text, minimums(self.plan))
        missing = [artifact for artifact, _node in self.session.entries.not_running(MISSING_AFTER)]
        least = minimums(self.plan) if self.accepts_minimum else self.plan.wanted
        is_short = any(self.plan.wanted[a] - missing.count(a) < least[a] for a in wanted)
        if self.may_start_anew and is_short and not self.is_enough(look):
            raise Missing

    def _check_number(self, look: Look, artifact: str, wanted: int) -> None:
        """All members show a number that is neither the wanted nor the former one."""
        shown = {view.targets.get(artifact, 0) for view in look.reliable}
        known = {wanted} if artifact in self.taken else {wanted, self.plan.before.get(artifact, 0)}
        if wanted in shown:
            self.taken.add(artifact)
        if self._states[artifact].has_lasted(
            len(shown) == 1 and not shown & known, OVERRULED_AFTER
        ):
            text = (
                "%s should have %d instances, but something else has changed the number to %d, such"
                " as another controller, the autoscaler, or another blueprint with this slice. It"
                " stays so."
            )
            about = {"artifact": artifact, "wanted": wanted, "shown": min(shown)}
            error = AetherError("overruled", text % tuple(about.values()), **about)
            if not (self.accepts_minimum and self.plan.applies and min(shown)):
                raise error
            # No fault of a new version, which still has to become active.
            self.session.say(error.message)
            self.plan.slices[artifact] = Slice(artifact, min(shown), 0)
            self.plan.wanted[artifact] = min(*shown, len(look.layout.on_duty))


def wait_until_removed(session: Session, artifacts: Iterable[str]) -> None:
    """Let the removal of these slices end, if the cluster does not want them.

    A slice that is applied meanwhile fails (docs/product.md 6). An old entry may stay for good, so
    the end of this wait is no error.
    """
    names, unwanted = set(artifacts), session.entries.unwanted

    def poll() -> Polled:
        look = session.observe()
        removed = session.entries.unwanted = names.difference(look.layout.targets)
        there = {a for view in look.answering for a in (*view.placed, *(view.loaded or ()))}
        return not removed & there, "waiting for the removal of %s" % _names(removed & there)

    session.wait(poll, UNLOADED_WITHIN, longest_pause=SOON)
    session.entries.unwanted = unwanted


def _names(artifacts: Iterable[str]) -> str:
    return some(sorted(map(short, artifacts)))


def _failed(failed: list[Event], removed: str, tries: int) -> AetherError:
    """``removed``: the blueprint that the product has removed because of that."""
    data = [{"artifact": e.artifact, "node": e.node, "reason": e.reason} for e in failed]
    places = defaultdict(list)
    for event in failed:
        places[event.reason].append("%s on %s" % (short(event.artifact), event.node))
    causes = ["%s (%s)" % (", ".join(where), reason) for reason, where in places.items()]
    text = listed("An instance does not start", causes)
    if removed:
        text = continued(text, "So the cluster has removed %s with all its slices." % removed)
    if tries > 1:
        text = continued(text, "The blueprint had %d tries." % tries)
    if all(event.is_race for event in failed):
        advice = (
            "Busy processors cause this, or a call of a method that the other slice lacks. Check"
            " both, and run this again."
        )
        text = continued(text, advice)
    return AetherError("failed", text, instances=data, removed=removed or None)
