# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Puts the guard of routes before each step of a restore that unloads instances."""

from __future__ import annotations

from collections.abc import Mapping

from ...basics.errors import AetherError
from ...basics.names import base
from ...cluster.report import short
from ...saving.difference import Step
from ...saving.state import Kept, State
from ..routes import read_routing
from ..session import Session


class RestoreGuard:
    def __init__(self, session: Session):
        self._session = session
        self._guard = session.generation.members.route_guard(session)
        self._counts: dict[str, int] = {}  # all that the restore sets; 0 removes a slice
        self._changing: set[str] = set()  # slices that start or leave
        self._gaps: list[str] = []

    def prepare(self, step: Step, now: State) -> bool:
        """Prepare for a step. False if it must not be sent: ``finish`` lowers that count."""
        counts = self._counts_after(step, now)
        self._counts.update(counts)
        if step.kind == "blueprint":
            self._announce_lost_messages(counts)
        if not counts or self._session.check_mode:
            return True
        running = self._session.observe().layout.targets
        self._guard.want(counts)
        if step.kind == "count":
            return step.name not in self._guard.extras()
        leaving = [artifact for artifact, count in counts.items() if not count]
        self._changing.update(leaving, counts.keys() - running.keys())
        if not self._lower(counts):
            self._session.say("The restore continues. Requests may fail for a few seconds.")
            self._guard.lower_at_once(self._surplus(counts))
        self._guard.before_removal(leaving, fixed=counts)
        return True

    def start_repair(self) -> None:
        self._guard.start_repair(self._changing)

    def finish(self) -> list[str]:
        """Return remarks. Raises AetherError (``lost_routes``)."""
        if self._session.check_mode:
            return [*self._gaps, *self._guard.forecast(self._counts)]
        self._lower(self._counts)
        return self._guard.finish()

    def _announce_lost_messages(self, counts: Mapping[str, int]) -> None:
        """A subscriber's running version unloads before the saved one starts."""
        replaced = {artifact for artifact, count in counts.items() if not count}
        subscribers = read_routing(self._session).subscribers if replaced else {}
        for artifact in sorted(replaced.intersection(subscribers)):
            sentence = (
                f"Messages to {', '.join(sorted(subscribers[artifact]))} ({short(artifact)}) are"
                " lost until the saved version has started. The play switchover changes versions"
                " without that, on a second cluster."
            )
            self._gaps.append(sentence)
            self._session.say(sentence)

    def _lower(self, counts: Mapping[str, int]) -> bool:
        """Unload the instances above these counts. False if some cannot go safely."""
        surplus = self._surplus(counts)
        try:
            if surplus:
                self._guard.lower(surplus)
        except AetherError as error:
            if error.kind != "routes_at_risk":
                raise
            self._session.say(error.message)
            return False
        return True

    def _surplus(self, counts: Mapping[str, int]) -> dict[str, int]:
        return {a: counts[a] for a in self._guard.extras() if counts.get(a)}

    def _counts_after(self, step: Step, now: State) -> dict[str, int]:
        if step.kind == "count":
            return {step.name: step.value}
        if step.kind == "no_blueprint":
            return {a: 0 for kept in now.blueprints if kept.id == step.name for a in kept.artifacts}
        if step.kind != "blueprint":
            return {}
        saved: Kept = step.value
        names = {base(artifact) for artifact in saved.own}
        replaced = {artifact: 0 for artifact in now.names() if base(artifact) in names}
        return {**replaced, **{part.artifact: part.instances for part in saved.slices}}
