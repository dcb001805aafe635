# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Moves the slices off a member before a graceful stop, in bounded time (docs/product.md 5).

Unlike aether_drain it refuses nothing, and goes by what the node itself has loaded: stale entries
must not hold it up. Instance counts that it lowers stay so until the play settles its drains. So
the restarted member is empty, and takes the slices of the next one.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Mapping
from contextlib import suppress

from ...api.client import EndpointTrouble, Write
from ...basics.errors import AetherError
from ...basics.waiting import FIRST_PAUSE, SOON, Lasting, Polled, wait_until
from ...cluster.drain_plan import GONE, Counts
from ...cluster.model import ACTIVE, DECOMMISSIONED, ON_DUTY, View
from ...cluster.placement import LOADED, wanted_numbers
from ...cluster.report import short, some
from ...operations.session import Session
from ...operations.via_leader import ask, ask_members, write_through
from .api import v1
from .drain import OFF_DUTY, PATIENCE, PER_SLICE, intents_of
from .missing_instances import align_blueprints, apply_again

# Seconds without progress. One slice leaves every 5 s, and seems to have no room while it moves.
STUCK_AFTER = 9.0
# Seconds for one instance to start or to go, and for the leader to notice that a node is empty.
INSTANCE_TIMEOUT, EMPTY_AFTER = 5.0, 3.0
ATTEMPTS = 3  # the autoscaler may take the room again
LOSES_ROUTES = "With one instance less of each slice, members would lose routes."


def without_room(view: View, node: str) -> dict[str, int]:
    """Slices that no other member can take from ``node`` -> the instance count that makes room.

    ``view``: the leader's, uncorrected. Even a stale entry keeps it from using that member.
    """
    others = {i for i, state in view.lifecycle.items() if state == ON_DUTY and i in view.peers}
    found = {}
    for artifact, instances in view.placed.items():
        live = {i.node for i in instances if i.state not in GONE}
        free = others - {i.node for i in instances}
        if node in live and len(live) > 1 and artifact in view.targets and not free:
            found[artifact] = min(len(live) - 1, view.targets[artifact])
    return found


class Eviction:
    """``room``: how many members stay. ``timeout``: seconds for a drain, 0 for the default.

    ``lowered``: the counts that this run has lowered so far, also in earlier steps.
    """

    def __init__(self, session: Session, node: str, room: int, timeout: float):
        self.session, self.node = session, node
        self.room, self.timeout = room, timeout
        self.intents = intents_of(session)
        notes = sorted(self.intents.all(), key=lambda intent: intent["since"])
        self.lowered: Counts = {
            artifact: counts
            for note in notes
            for artifact, counts in note["restore"].items()
            if not note["hold"]
        }

    def run(self) -> str:
        """Returns why the member still runs slices. Empty if it does not."""
        try:
            self._evict()
            return ""
        except (AetherError, EndpointTrouble) as error:
            with suppress(AetherError):  # else the leader goes on moving slices during the stop
                self._activate(self.node)
            return str(error)

    def before_leader_stops(self) -> None:
        """A new leader activates each LOADED entry, and may go by the blueprints' counts."""

        def all_are_activated(view: View) -> bool:
            return not any(i.state == LOADED and i.node != self.node for i in view.instances)

        with suppress(AetherError):
            self._until(all_are_activated)
            self.session.observe()
            align_blueprints(self.session, {})

    def keep_free(self) -> None:
        """While the member is stopped, lower counts unload nothing, and make room for the next."""
        with suppress(AetherError):
            self._until(lambda view: all(i.node != self.node for i in view.instances))
            seen = self.session.observe().layout
            if seen.on(self.node):
                return
            others = len(seen.on_duty - {self.node})
            counts = {a: others for a, count in seen.targets.items() if count > others > 0}
            self._allow(counts)
            for artifact, count in counts.items():
                self._scale(artifact, count)

    def _evict(self) -> None:
        for _attempt in range(ATTEMPTS):
            self.session.observe()
            counts = without_room(self._view(), self.node)
            self._allow(counts)
            if counts:
                self._activate(self.node)
                try:
                    self._make_room(counts)
                except AetherError as error:
                    if "blueprint minimum" not in error.message:
                        raise
                    continue  # the autoscaler has just raised it
            if self._drain(self.node):
                return
        raise AetherError("not_drained", "No other member stays free for its slices.")

    # --- making room

    def _allow(self, counts: Mapping[str, int]) -> None:
        """Note how to undo these counts, and lower the minimums that forbid them."""
        numbers, reasons = wanted_numbers(self.session.last), {}
        for artifact in counts.keys() & numbers.keys():
            count, (wanted, minimum) = counts[artifact], numbers[artifact]
            first = self.lowered.get(artifact, {"from": wanted, "minimum": minimum})
            highest = max(first["from"], wanted)  # the autoscaler may have raised it since
            self.lowered[artifact] = {**first, "from": min(highest, self.room), "to": count}
            if minimum > count:
                numbers[artifact] = [wanted, count]
                reasons[artifact] = "The minimum of %s leaves no room for a drain." % artifact
        self.intents.store(self.intents.make(self.node, self.lowered, hold=False))
        apply_again(self.session, numbers, reasons)

    def _make_room(self, counts: Mapping[str, int]) -> None:
        """The leader chooses which instance goes, and all forget the other routes of its member."""
        text = "One instance less runs until the play ends: %s."
        self.session.say(text % some([short(artifact) for artifact in counts]))
        routes, done = self._routes(), []
        # Only the member has some routes anyway, such as those of a single instance.
        shared = [route for route, hosts in routes.items() if hosts - {self.node}]
        try:
            for artifact, count in counts.items():
                self._scale(artifact, count)
                done.append(artifact)
                if routes.keys() - self._routes().keys():
                    raise AetherError("not_drained", LOSES_ROUTES)
            self._republish(shared)
        except AetherError as error:
            for artifact in reversed(done) if error.kind == "not_drained" else ():
                self._scale(artifact, counts[artifact] + 1)
            raise

    def _republish(self, routes: Collection[str]) -> None:
        """If only the member's routes are still known, move others: that announces theirs again."""

        def can_go(member: str) -> bool:
            known = self._routes()
            return all(known.get(route, set()) - {member} for route in routes)

        for other in sorted(self.session.last.layout.on_duty - {self.node})[:2]:
            if not can_go(self.node) and can_go(other):
                self.intents.store(self.intents.make(other, self.lowered, hold=False))
                try:
                    self._drain(other)
                finally:
                    self._activate(other)
        if not can_go(self.node):
            raise AetherError("not_drained", LOSES_ROUTES)

    def _routes(self) -> dict[str, set[str]]:
        """Route -> its hosts, as far as all other members know them."""
        others = [i for i in self.session.last.reliable_ids if i != self.node]
        told = list(ask_members(self.session, others, v1.route_hosts)[0].values())
        if not told:
            raise AetherError("not_drained", "No other member tells its routes.")
        known = set.intersection(*map(set, told))
        return {route: set.intersection(*(each[route] for each in told)) for route in known}

    def _scale(self, artifact: str, count: int) -> None:
        def has_count(view: View) -> bool:
            return [i.state for i in view.placed.get(artifact, ())] == [ACTIVE] * count

        request = v1.scale(artifact, count)
        self._write(request, "%d wanted" % count, lambda v: v.targets.get(artifact) == count)
        self._until(has_count)

    # --- draining

    def _drain(self, member: str) -> bool:
        """False if a slice has lost its room. Raises AetherError when the time is over."""
        left, empty, moved = self._loaded(member), Lasting(), time.monotonic()

        def is_off_duty(view: View) -> bool:
            return view.lifecycle.get(member) in OFF_DUTY

        def poll() -> Polled:
            nonlocal left, moved
            before, left, view = left, self._loaded(member), self._view()
            moved = moved if left == before else time.monotonic()
            is_over = empty.has_lasted(not left, EMPTY_AFTER)
            if not left:
                return is_over or view.lifecycle.get(member) == DECOMMISSIONED, ""
            crowded = without_room(view, member).keys()
            is_stuck = bool(crowded) or not is_off_duty(view)
            # The leader takes a stale entry for an instance, and moves nothing else before it.
            patience = EMPTY_AFTER if crowded - left else STUCK_AFTER
            text = "%s still runs %s." % (member, some([short(a) for a in sorted(left)]))
            return is_stuck and time.monotonic() - moved > patience, text

        if not is_off_duty(self._view()):
            self._write(v1.drain(member), "drain %s" % member, is_off_duty)
        timeout = self.timeout or PATIENCE + PER_SLICE * len(left)
        waited = wait_until(poll, timeout, self.session.say, longest_pause=SOON)
        if left and not waited.met:
            raise AetherError("not_drained", "After %.0f s, %s" % (waited.seconds, waited.last))
        return not left

    def _activate(self, member: str) -> None:
        def is_on_duty(view: View) -> bool:
            return view.lifecycle.get(member) not in OFF_DUTY

        if not is_on_duty(self._view()):
            self._write(v1.activate(member), "put %s on duty" % member, is_on_duty)

    # --- asking and writing

    def _view(self) -> View:
        view: View = ask(self.session, v1.read_view)
        return view

    def _loaded(self, member: str) -> frozenset[str]:
        """Without slices that the node keeps after their entry has gone: nobody calls those."""
        view = self.session.ask(member, v1.read_view)
        entries = frozenset(i.artifact for i in view.instances if i.node == member)
        return entries.intersection(view.loaded or ())

    def _until(self, shows: Callable[[View], bool]) -> None:
        """The end of the time is no error: an entry may be stale."""
        wait_until(lambda: (shows(self._view()), ""), INSTANCE_TIMEOUT, longest_pause=FIRST_PAUSE)

    def _write(self, request: Write, why: str, shows: Callable[[View], bool]) -> None:
        write_through(self.session, request, why, lambda: shows(self._view()))
