# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Lowers instance counts, so that a drain finds a free member for each slice.

A member runs one instance of a slice at most, and a drain starts the replacement before it unloads
an instance. So it never ends for a slice that runs on every member (docs/product.md 5).
"""

from __future__ import annotations

from collections.abc import Callable, Mapping

from ....basics.errors import AetherError
from ....cluster.count_rule import describe_changes
from ....cluster.drain_plan import Counts
from ....cluster.extra_instances import wanted_counts
from ....cluster.placement import wanted_numbers
from ..instances.autoscaling import minimums_for
from ..instances.route_guard import RouteGuard

MAY_FAIL = "Making room can cost routes, so requests may fail until the slices have moved."


def make_room(
    guard: RouteGuard,
    counts: Mapping[str, int],
    note: Callable[[Mapping[str, int]], None],
    may_lose_routes: bool = False,
) -> bool:
    """Lower slices to these counts, and tell whether every route has stayed reachable.

    1. Let ``note`` write down how to undo it. Whenever the run is killed from here on, the next one
       restores the counts, and no keeper takes them for wanted ones.
    2. Lower the minimums that forbid the counts. No instance moves.
    3. Give up the wanted instances that do not run. That unloads nothing.
    4. Unload the others one at a time, each only if no member loses a route or a subscription by
       it. Where none can go, the guard first moves instances, for which it needs free members.
    5. If the guard finds no safe move, raise AetherError (``routes_at_risk``). The note still
       holds then. With ``may_lose_routes``, unload the rest instead.
    """
    session = guard.session
    note(counts)
    guard.moves.allow(minimums_for(session, counts))
    if session.check_mode:
        _unload_unguarded(guard, counts)
        return True
    before = session.last.layout.targets
    try:
        guard.moves.drop_unplaced(counts)
        if not _not_reached(guard, counts):
            return True
        session.say("Making room, so that members can be drained.")
        guard.lower(counts, keep_room=True)
    except AetherError as error:
        if not (may_lose_routes and error.kind == "routes_at_risk"):
            raise
        session.say(MAY_FAIL)
        guard.moves.allow(counts)  # the autoscaler may have raised a minimum meanwhile
        _unload_unguarded(guard, counts)
        return False
    finally:
        _say_what_was_lowered(guard, before)
    return True


def _not_reached(guard: RouteGuard, counts: Mapping[str, int]) -> dict[str, int]:
    targets = guard.session.last.layout.targets
    return {a: count for a, count in counts.items() if targets.get(a, 0) > count}


def _unload_unguarded(guard: RouteGuard, counts: Mapping[str, int]) -> None:
    for artifact, count in _not_reached(guard, counts).items():
        guard.moves.scale(artifact, count)


def _say_what_was_lowered(guard: RouteGuard, before: Mapping[str, int]) -> None:
    targets = guard.session.last.layout.targets
    lowered = {a: count for a, count in targets.items() if count < before.get(a, 0)}
    if lowered:
        guard.session.say(
            f"Lowered until the drains are over: {describe_changes(before, lowered)}."
        )


class RoomNotes:
    """Notes the counts that a playbook lowers, as part of the drain of ``node`` (intents.py).

    ``staying``: how many members stay, and so the highest count that can be restored.
    ``lowered``: the counts that this run has lowered so far, also in earlier tasks.
    """

    def __init__(self, guard: RouteGuard, node: str, staying: int):
        self._guard = guard
        self._node = node
        self._staying = staying
        self.lowered: Counts = {}
        for note in sorted(guard.intents.all(), key=lambda intent: intent["since"]):
            if not note["hold"]:
                self.lowered.update(note["restore"])

    def write(self, counts: Mapping[str, int], afterwards: Mapping[str, int] | None = None) -> None:
        """Note how to undo these counts. ``afterwards``: what to restore, if not what runs now."""
        intents = self._guard.intents
        numbers = wanted_numbers(self._guard.session.last)
        without_extras = wanted_counts(self._guard.extras())
        for artifact in counts.keys() & numbers.keys():
            running, minimum = numbers[artifact]
            wanted = without_extras.get(artifact, running)
            first = self.lowered.get(artifact, {"from": wanted, "minimum": minimum})
            highest = max(first["from"], wanted)  # the autoscaler may have raised it since
            restored = afterwards[artifact] if afterwards else min(highest, self._staying)
            self.lowered[artifact] = {**first, "from": restored, "to": counts[artifact]}
        # Earlier steps have their own notes. One without counts needs a visit to one host only.
        noted = (intents.get(self._node) or {}).get("restore", {})
        own = {a: lowered for a, lowered in self.lowered.items() if a in counts or a in noted}
        intents.store(intents.make(self._node, own, hold=False))
