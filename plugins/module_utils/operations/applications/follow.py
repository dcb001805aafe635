# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Follows a change of slices that was sent, and notices if it cannot come about.

A slice does not start, the cluster rejects the change, or something else changes the slice. A
running slice also keeps its count, whatever its new blueprint says (docs/product.md 9).
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence

from ...basics.errors import AetherError
from ...basics.waiting import SOON, Lasting, Polled
from ...cluster.applications.blueprints import Slice
from ...cluster.applications.failures import FAILED, Event, faults_in, not_started
from ...cluster.applications.slice_plan import SlicePlan, minimums, shows
from ...cluster.look import Look
from ...cluster.report import short, some
from ..session import Session
from ..via_leader import write_through
from .messages import continued, listed

# Seconds after which a change that no member shows counts as rejected. Accepted ones showed in 1.4.
NOT_TAKEN_AFTER = 10.0
# Seconds that the product needs to remove the blueprint of a slice that cannot start. It took 1.6.
REMOVED_WITHIN = 3.0
OVERRULED_AFTER = 1.0  # seconds; some states last only a moment
UNLOADED_WITHIN = 10.0  # seconds until the instances of a removed blueprint have gone


class Watch:
    """Follows one try of a change from look to look. ``before``: the counts before it was sent."""

    def __init__(self, session: Session, before: Mapping[str, int]):
        self.session = session
        self.untaken: list[str] = []  # slices whose change no member shows
        self._since = session.last_event_time()
        self._before = dict(before)
        self._taken: set[str] = set()  # slices that had the wanted count once
        self._scaled: set[str] = set()  # slices that were scaled to the count of their blueprint
        self._failing = Lasting()
        self._rejected = Lasting()
        self._overruled: dict[str, Lasting] = defaultdict(Lasting)

    def check(self, look: Look, plan: SlicePlan) -> list[Slice]:
        """Return the slices that keep a count which something else has set.

        Raises AetherError: ``failed``, ``overruled`` or ``rejected``.
        """
        if not look.reliable:
            return []
        events = self.session.events_after(self._since)
        own_events = [event for event in events if plan.wanted.get(event.artifact)]
        if self._has_failures(look, plan, own_events):
            return []  # the counts change while the product removes the blueprint
        if is_removed(look, plan):
            self._check_removal(plan)
        if plan.applies:
            for artifact in sorted(minimums(plan).keys() - self._taken - self._scaled):
                self._set_count(look, plan.slices[artifact])
        return self._check_counts(look, plan, events)

    def _set_count(self, look: Look, entry: Slice) -> None:
        """Scale a slice to the count of its blueprint.

        Not before it shows the new version and minimum, which scaling could overwrite.
        """
        view = look.witness
        count = view.targets.get(entry.artifact, entry.instances)
        if count != entry.instances and view.minimums.get(entry.artifact) == entry.minimum:
            request = self.session.dialect.scale(entry.artifact, entry.instances)
            write_through(self.session, request, "the number of the blueprint", lambda: False)
            self._scaled.add(entry.artifact)
            self._before[entry.artifact] = count

    def _has_failures(self, look: Look, plan: SlicePlan, events: list[Event]) -> bool:
        """Tell whether a slice cannot start. Raises once Aether has had time to remove it."""
        faults = faults_in(events)
        has_lasted = self._failing.has_lasted(faults, REMOVED_WITHIN)
        removed = plan.id if is_removed(look, plan) else ""
        if faults and (has_lasted or removed):
            raise self._failed(faults, removed)
        return bool(faults)

    def _check_removal(self, plan: SlicePlan) -> None:
        """The events of a failure may be lost, or look as if the product would try again."""
        removals = self.session.ask_witness(self.session.dialect.removals, [plan.id]) or ()
        failures = [e for e in removals if (e.kind, e.blueprint) == (FAILED, plan.id)]
        if failures:
            raise self._failed(failures, plan.id)

    def _check_counts(self, look: Look, plan: SlicePlan, events: list[Event]) -> list[Slice]:
        # The API hides a slice without instances, such as one that the product starts again later.
        # Without a leader, nothing is taken.
        starting = sorted(minimums(plan).keys() - not_started(events).keys()) if look.leader else []
        self.untaken = [a for a in starting if not shows(look.witness, a, plan)]
        overruled = [entry for a in plan.slices if (entry := self._check_count(look, plan, a))]
        if self._rejected.has_lasted(self.untaken, NOT_TAKEN_AFTER):
            names = ", ".join(self.untaken)
            message = f"The cluster answered 'applied', but rejected the change of {names}."
            raise AetherError("rejected", message, artifacts=self.untaken)
        return overruled

    def _check_count(self, look: Look, plan: SlicePlan, artifact: str) -> Slice | None:
        """Notice that the cluster shows a count that is neither the wanted nor the previous one."""
        wanted = plan.slices[artifact].instances
        count = look.witness.targets.get(artifact, 0)
        known = {wanted} if artifact in self._taken else {wanted, self._before.get(artifact, 0)}
        if count == wanted:
            self._taken.add(artifact)
        if not self._overruled[artifact].has_lasted(count not in known, OVERRULED_AFTER):
            return None
        message = (
            f"{artifact} should have {wanted} instances, but something else has changed the number"
            f" to {count}, such as another controller, the autoscaler, or another blueprint with"
            " this slice. It stays so."
        )
        if not (plan.policy.accepts_minimum and plan.applies and count):
            raise AetherError("overruled", message, artifact=artifact, wanted=wanted, shown=count)
        self.session.say(message)  # no fault of a new version, which still has to become active
        return Slice(artifact, count, 0)

    def _failed(self, failures: Sequence[Event], removed: str) -> AetherError:
        """``removed``: the blueprint that the product has removed because of that."""
        places = defaultdict(list)
        for event in failures:
            places[event.reason].append(f"{short(event.artifact)} on {event.node}")
        causes = [f"{', '.join(where)} ({reason})" for reason, where in places.items()]
        message = listed("An instance does not start", causes)
        if removed:
            sentence = f"So the cluster has removed {removed} with all its slices."
            message = continued(message, sentence)
        data = [{"artifact": e.artifact, "node": e.node, "reason": e.reason} for e in failures]
        return AetherError("failed", message, instances=data, removed=removed or None)


def is_removed(look: Look, plan: SlicePlan) -> bool:
    """Whether the cluster lacks the blueprint that the plan applies."""
    return plan.applies and plan.id not in look.witness.blueprints


def wait_until_removed(session: Session, artifacts: Iterable[str]) -> None:
    """Let the removal of these slices end, if the cluster does not want them.

    A slice that is applied meanwhile may fail. An entry may outlast its instance, so the end of
    this wait is no error.
    """
    names = set(artifacts)

    def poll() -> Polled:
        look = session.observe()
        removed = names.difference(look.layout.targets)
        present = {a for view in look.answering for a in (*view.placed, *(view.loaded or ()))}
        late = sorted(map(short, removed & present))
        return not late, f"Waiting for the removal of {some(late)}."

    session.wait(poll, UNLOADED_WITHIN, longest_pause=SOON)
