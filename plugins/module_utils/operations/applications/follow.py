# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Notices that a change of slices cannot come about.

Then a slice does not start, the cluster rejects the change, or something else changes the slice.
"""

from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass

from ...cluster.failures import Event, lasting_failures, not_started
from ...cluster.look import Look
from ...cluster.model import AetherError
from ...cluster.slice_plan import SlicePlan, shows
from ...cluster.waiting import Lasting
from ..session import Session
from .new_events import NewEvents

# Seconds after which a change that no member shows counts as rejected. Accepted ones showed in 1.4.
NOT_TAKEN_AFTER = 10.0
# Seconds that the product needs to remove the blueprint of a slice that cannot start. It took 1.6.
REMOVED_WITHIN = 3.0
OVERRULED_AFTER = 1.0  # seconds; some states last only a moment
MISSING_AFTER = 3.0  # seconds for which a member does not run what is shown


class Missing(Exception):
    """The cluster counts an instance that its member does not run, and starts no other one."""


@dataclass
class Watch:
    """``identity``: of the blueprint; empty if a slice is scaled.

    ``taken``: slices that had the wanted number once. ``untaken``: those that no member shows.
    ``may_start_anew``: whether an instance that is only shown ends the wait.
    """

    session: Session
    plan: SlicePlan
    identity: str

    def __post_init__(self) -> None:
        # When every slice starts anyway, it costs little to start them once more.
        runs = [a for a, count in self.plan.before.items() if count and self.plan.wanted[a]]
        self.may_start_anew = self.plan.applies and not runs
        self.taken: set[str] = set()
        self.untaken: list[str] = []
        self._states: dict[str, Lasting] = defaultdict(Lasting)
        self._events = NewEvents(self.session)

    def check(self, look: Look) -> None:
        """Raises AetherError: ``failed``, ``overruled`` or ``rejected``; or Missing."""
        if not look.reliable:
            return
        events, wanted = self._events.read(), set(self.plan.wanted).difference(self.plan.gone)
        failed = [e for e in lasting_failures(events) if e.artifact in wanted]
        shown = [identity for view in look.reliable for identity in view.blueprints]
        is_removed = self.identity not in ["", *shown]
        if self._states["failure"].has_lasted(failed, REMOVED_WITHIN) or failed and is_removed:
            raise _failed(failed, self.identity if is_removed else "")
        if failed:
            return  # the numbers change while the product removes the blueprint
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
        missing = {artifact for artifact, _node in self.session.entries.not_running(MISSING_AFTER)}
        if self.may_start_anew and missing & wanted:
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
            raise AetherError("overruled", text % tuple(about.values()), **about)


def _failed(failed: list[Event], removed: str) -> AetherError:
    """``removed``: the blueprint that the product has removed because of that."""
    data = [{"artifact": e.artifact, "node": e.node, "reason": e.reason} for e in failed]
    causes = ["%s on %s (%s)" % tuple(entry.values()) for entry in data]
    text = "An instance does not start: %s." % "; ".join(causes)
    if removed:
        text += " So the cluster has removed %s with all its slices." % removed
    return AetherError("failed", text, instances=data, removed=removed or None)
