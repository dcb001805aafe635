# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Starts a drain and follows it to its end, under one of two policies.

Aether does not report a drain that is stuck, or that a restart has cancelled (docs/product.md 5).
A policy says what counts as drained, and what as stuck.
"""

from __future__ import annotations

import time
from collections.abc import Callable

from ....basics.errors import AetherError
from ....basics.waiting import Lasting, Polled, Waited
from ....cluster.drain_plan import what_is_left, why_not_drained
from ....cluster.failures import not_started
from ....cluster.model import DECOMMISSIONED, ON_DUTY
from .moves import OFF_DUTY, PATIENCE, PER_SLICE, Moves, without_room
from .route_tables import names
from .unloading import keeping_subscriptions

STUCK_AFTER = 9.0  # seconds without progress; a slice seems to have no room while it moves
EMPTY_AFTER = 3.0  # seconds for the leader to notice that a node is empty
# How many looks in a row must show that a drain does not go on. Some states last only a moment.
LOOKS = 6


def follow_drain(
    policy: Strict | BestEffort, timeout: float, meanwhile: Callable[[], object]
) -> bool:
    """Drain a member, and keep its subscriptions. False if the drain is stuck or was cancelled.

    ``timeout``: 0 for the default. Raises AetherError (``not_drained``) when the time is over.
    """

    def poll() -> Polled:
        meanwhile()
        return policy.poll()

    moves = policy.moves
    session = moves.session
    member = policy.member
    with keeping_subscriptions(session, [member]):
        if policy.needs_request():
            only = "" if session.dialect.HAS_IDS else member  # the runbook's API names no node
            moves.write(session.dialect.drain(member), f"drain {member}", policy.has_begun, only)
        if session.check_mode:
            return True
        timeout = timeout or PATIENCE + PER_SLICE * len(policy.left)
        waited = moves.wait(poll, timeout, policy.line)
    if not (waited.met or policy.is_drained()):
        raise policy.timed_out(waited)
    return policy.is_drained()


class Strict:
    """For aether_drain: every member must show the node decommissioned and without an entry.

    It judges the last look, which ``meanwhile`` has to renew. ``is_new``: no drain is under way.
    ``lacks_room``: tells whether a lower count would let the drain continue.
    """

    def __init__(self, moves: Moves, member: str, is_new: bool, lacks_room: Callable[[], bool]):
        self.moves = moves
        self.member = member
        self.left = moves.session.last.layout.on(self.member)
        self._is_new = is_new
        self._lacks_room = lacks_room
        self._reasons = why_not_drained(moves.session.last, self.member)
        self._halted_looks = 0

    def needs_request(self) -> bool:
        return self._is_new

    def has_begun(self) -> bool:
        return why_not_drained(self.moves.session.last, self.member) != self._reasons

    def is_drained(self) -> bool:
        return not self._reasons

    def line(self) -> str:
        return "; ".join(self._reasons)

    def poll(self) -> Polled:
        """Say whether the drain is over: finished, stuck or cancelled."""
        self._reasons = why_not_drained(self.moves.session.last, self.member)
        if self.is_drained():
            return True, ""
        is_halted = self._lacks_room() or self.moves.states(self.member) == {ON_DUTY}
        self._halted_looks = self._halted_looks + 1 if is_halted else 0
        return self._halted_looks >= LOOKS, self.line()

    def timed_out(self, waited: Waited) -> AetherError:
        session = self.moves.session
        left = what_is_left(session.last, self.member, not_started(session.events()))
        reasons = [entry["sentence"] for entry in left] or [waited.last]
        if not session.last.members[self.member].answers:
            reasons.insert(0, f"{self.member} does not answer")
        seconds = self.moves.waited.seconds
        message = f"{self.member} is not drained after {seconds:.0f} s: {'; '.join(reasons)}."
        return AetherError("not_drained", message, left=left, last=waited.last)


class BestEffort:
    """For steps and repairs: what the node has loaded counts, so no stale entry holds it up."""

    def __init__(self, moves: Moves, member: str):
        self.moves = moves
        self.member = member
        self.left = self._loaded()
        self._empty = Lasting()
        self._moved_at = time.monotonic()
        self._entries: set[tuple[str, str]] = set()  # only these show that a stale one moves

    def needs_request(self) -> bool:
        return not self.has_begun()

    def has_begun(self) -> bool:
        return self.moves.leaders_view().lifecycle.get(self.member) in OFF_DUTY

    def is_drained(self) -> bool:
        return not self.left

    def timed_out(self, waited: Waited) -> AetherError:
        return AetherError("not_drained", f"After {waited.seconds:.0f} s, {waited.last}")

    def line(self) -> str:
        count = len(self.left)
        return f"Draining {self.member}: {count} {'slice' if count == 1 else 'slices'} left."

    def poll(self) -> Polled:
        """Say whether the drain is over: finished, or stuck."""
        loaded = self._loaded()
        view = self.moves.leaders_view()
        entries = {(entry.artifact, entry.node) for entry in view.instances}
        if loaded != self.left or entries != self._entries:
            self.left = loaded
            self._entries = entries
            self._moved_at = time.monotonic()
        state = view.lifecycle.get(self.member)
        stays_empty = self._empty.has_lasted(not loaded, EMPTY_AFTER)
        if not loaded:
            return stays_empty or state == DECOMMISSIONED, ""
        crowded = without_room(view, self.member).keys()
        is_stuck = bool(crowded) or state not in OFF_DUTY
        # The leader takes a stale entry for an instance, and moves nothing else before it.
        patience = PER_SLICE if crowded - loaded else STUCK_AFTER
        is_over = is_stuck and time.monotonic() - self._moved_at > patience
        return is_over, f"{self.member} still runs {names(loaded)}."

    def _loaded(self) -> frozenset[str]:
        """Leave out slices that the node keeps after their entry has gone: nobody calls those."""
        session = self.moves.session
        view = session.ask(self.member, session.dialect.read_view)
        entries = frozenset(i.artifact for i in view.instances if i.node == self.member)
        return entries.intersection(view.loaded or ())
