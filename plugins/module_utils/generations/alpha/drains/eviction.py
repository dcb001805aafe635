# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Moves the slices off a member before a graceful stop, in bounded time (docs/product.md 5).

Unlike aether_drain it refuses nothing. Instance counts that it lowers stay so while the next drain
needs that room (cluster/serving_capacity.py).
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from contextlib import suppress
from functools import partial

from ....api.client import EndpointTrouble
from ....basics.errors import AetherError
from ....basics.waiting import Polled, wait_for
from ....cluster.drain_plan import GONE
from ....cluster.model import Instance, View
from ....cluster.placement import LOADED
from ....cluster.report import short, some
from ....cluster.serving_capacity import FEWEST
from ....operations.best_effort import best_effort
from ....operations.members import balancer
from ....operations.routes import confirmed_stale_calls
from ....operations.session import Session
from ..instances.moves import INSTANCE_TIMEOUT, PATIENCE, without_room
from ..instances.owner import Leeway, owner_of
from ..order.leaving import dialled_by
from .busy_slices import BusySlices, are_replaced
from .room import make_room

ATTEMPTS = 3  # to drain, and to make room for each; a stale entry or the autoscaler may take it
STALE_FOR = 400.0  # seconds; the leader removes a stale UNLOADING within six minutes
LOWER_COUNT = "lower an instance count"  # without that, the step only takes longer
LOSES_ROUTES = "With one instance less of each slice, members could lose routes."
NOT_FREE = "No other member stays free for its slices."


class Eviction:
    """Drains the member of one step.

    ``staying``: the members that stay. ``timeout``: seconds for a drain, 0 for the default.
    """

    def __init__(self, session: Session, node: str, staying: Collection[str], timeout: float):
        self.session = session
        self.node = node
        self.timeout = timeout
        self.owner = owner_of(session)
        self.moves = self.owner.moves
        spared = dialled_by(staying, leaving=set(session.members).difference(staying))
        self.leeway = Leeway(node, spared=spared, predicts_unloads=True)
        self._staying = len(staying)
        self._waited_for_entries = 0.0  # seconds; all attempts of the step share one limit

    def run(self, leave_balancer: Callable[[], object] | None = None) -> str:
        """Drain the member. Returns why it still runs slices; empty if it does not.

        ``leave_balancer``: called when no busy slice needs the member any more, also repeatedly.
        Its refusal ends the step.
        """
        try:
            self._evict(leave_balancer)
        except (AetherError, EndpointTrouble) as error:
            self._repair_after_failure()
            if isinstance(error, AetherError) and error.kind in balancer.STAYS_IN:
                raise
            return str(error)
        with best_effort(self.session, LOWER_COUNT):
            self._fit_counts()  # the autoscaler, or a slice that moved twice, may have raised one
        return ""

    def keep_room(self, most_instances: int) -> None:
        """Lower what the autoscaler or a repair has raised since a removal has made its room.

        This drain may not need that, but a later one has fewer free members to do it safely.
        ``most_instances``: 0 outside of a removal.
        """
        if not most_instances:
            return
        layout = self.session.last.layout
        counts = {
            a: most_instances for a, count in layout.targets.items() if count > most_instances
        }
        has_spare_members = len(layout.on_duty) > most_instances + 1
        if counts and has_spare_members and self.node in layout.on_duty:
            with best_effort(self.session, LOWER_COUNT):
                self._make_room(counts)

    def before_leader_changes(self) -> None:
        """Prepare the slices for another leader.

        A new leader activates each LOADED entry, and may go by the blueprints' counts.
        """
        with best_effort(self.session, "wait for loaded instances before the leader changes"):
            self._wait_while_shown(lambda entry: entry.state == LOADED and entry.node != self.node)
        with best_effort(self.session, "update the blueprints' counts before the leader changes"):
            self.session.observe()
            self.owner.align_blueprints(self.session.last.layout.targets)

    def begin_restoring(self) -> None:
        """Raise one lowered count, and leave the wait and the others to the task that follows.

        The first load on a node can take 10 s while its new peers do not run (docs/product.md 5).
        """
        targets = self.session.last.layout.targets
        for artifact, counts in sorted(self.owner.debts.lowered().items()):
            if targets.get(artifact) == counts["to"] < counts["from"]:
                with suppress(AetherError, EndpointTrouble):  # that task reports it
                    self.moves.set_count(artifact, counts["from"])
                return

    def keep_free(self) -> None:
        """Make room for the next drain while the member is stopped, when that unloads nothing."""
        with best_effort(self.session, LOWER_COUNT):
            self._wait_while_shown(lambda entry: entry.node == self.node)
            if not self.session.observe().layout.on(self.node):
                self._fit_counts()

    def _repair_after_failure(self) -> None:
        """Try each repair, also if the one before it fails: the member stops in any case."""
        with best_effort(self.session, "read the cluster after the failed drain"):
            self.session.observe()
        with best_effort(self.session, f"put {self.node} back on duty"):
            self.moves.activate(self.node)  # else the leader moves slices during the stop
        with best_effort(self.session, "repair lost routes"):
            self.owner.repair()
        with best_effort(self.session, f"protect the routes of {self.node} before its stop"):
            self.owner.before_drain(self.leeway, keep_room=False)

    def _fit_counts(self) -> None:
        """Want no instance that only the empty member could run.

        The leader would start it as soon as the member connects, and that write spoils its sync.
        """
        layout = self.session.last.layout
        others = len(layout.on_duty - {self.node})
        counts = {a: others for a, count in layout.targets.items() if count > others > 0}
        if not counts:
            return
        self._make_room(counts)
        self.owner.align_blueprints(counts)  # a leader that returns may go by them

    def _make_room(self, counts: Mapping[str, int]) -> None:
        """The step ends a drain that the user holds, so it takes over that debt."""
        note = partial(self.owner.debts.note, self.node, staying=self._staying)
        make_room(self.owner, counts, note, self.leeway)

    def _evict(self, leave_balancer: Callable[[], object] | None) -> None:
        busy_slices = BusySlices(self.session, self.node) if leave_balancer else None
        for _attempt in range(ATTEMPTS):
            self._free_other_members()
            if not self._drain(leave_balancer, busy_slices.read() if busy_slices else ()):
                continue
            if not confirmed_stale_calls(self.session, lambda call: call.node == self.node):
                return
            # A member has missed an unload. After the stop, its calls would hang until it restarts.
            self.moves.activate(self.node)
            self.session.observe()
            self.owner.repair()
        raise AetherError("not_drained", NOT_FREE)

    def _drain(self, leave_balancer: Callable[[], object] | None, busy: Collection[str]) -> bool:
        """Drain the member once, and let it leave the load balancer. False if that is stuck."""
        if leave_balancer is None:
            return self.owner.empty(self.node, self.timeout)
        if not busy:
            leave_balancer()

        def leave_in_time(view: View) -> None:
            if are_replaced(view, self.node, busy):
                leave_balancer()

        return self.owner.empty(self.node, self.timeout, leave_in_time)

    def _free_other_members(self) -> None:
        """Make room for the drain, and protect the routes. Raises AetherError.

        Each of these moves can leave a stale entry on the only free member, so check the outcome.
        """
        for _attempt in range(ATTEMPTS):
            counts = self._counts_with_room()
            if not self.owner.can_lower_together(counts):
                raise AetherError("not_drained", LOSES_ROUTES)
            if counts:
                self.moves.activate(self.node)  # slices of a member that drains cannot be scaled
                self.session.observe()
            self._make_room(counts)  # it also notes the drain itself
            self.owner.before_drain(self.leeway, keep_room=True)
            if not without_room(self.moves.leaders_view(), self.node):
                return
        raise AetherError("not_drained", NOT_FREE)

    def _counts_with_room(self) -> dict[str, int]:
        """Find the counts to lower. None goes below two because of a stale entry, which passes."""

        def blocking_entries() -> list[Instance]:
            view = self.moves.leaders_view()
            too_few = [a for a, count in without_room(view, self.node).items() if count < FEWEST]
            return [entry for a in too_few for entry in view.placed[a] if entry.state in GONE]

        def poll() -> Polled:
            self.session.observe()
            self.owner.repair()  # the keepers stand back for all these minutes
            entries = blocking_entries()
            shown = some([f"{short(e.artifact)} is {e.state} on {e.node}" for e in entries])
            return not entries, f"{shown}, so no member is free. A step waits up to {limit:g} s."

        self.session.observe()
        entries = blocking_entries()
        if entries:
            will_expire = all(entry.state == "UNLOADING" for entry in entries)
            usual = STALE_FOR if will_expire else PATIENCE
            limit = self.timeout or usual
            waited = self.session.wait(poll, limit - self._waited_for_entries)
            self._waited_for_entries += waited.seconds
            if not waited.met:
                raise AetherError("not_drained", waited.last)
            self.session.observe()
        return without_room(self.moves.leaders_view(), self.node)

    def _wait_while_shown(self, is_awaited: Callable[[Instance], bool]) -> None:
        """Wait until the leader has no such entry. It may be stale, so a timeout is no error."""

        def is_gone() -> bool:
            return not any(map(is_awaited, self.moves.leaders_view().instances))

        wait_for(is_gone, INSTANCE_TIMEOUT)
