# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads what decides about routes: the tables, the leader's entries, and the note of counts."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from contextlib import suppress
from functools import cached_property

from ....basics.errors import AetherError
from ....basics.names import base
from ....cluster.extra_instances import NOTE, Extra, as_note, from_note, minimums_in
from ....cluster.look import Layout
from ....cluster.report import short, some
from ....cluster.routes import Routing
from ....operations.applications.released import read_documents, write_note
from ....operations.routes import read_routing
from ....operations.session import Session
from ....operations.via_leader import ask
from ....saving.blueprint_files import held_slices
from .route_plan import RoutePlanner


class _Reading:
    """What belongs to the last look. It is read when it is needed, and only once."""

    def __init__(self, session: Session):
        self._session = session
        self.look = session.last

    @cached_property
    def routing(self) -> Routing:
        return read_routing(self._session)

    @cached_property
    def layout(self) -> Layout:
        """The leader counts stale entries, too, which a look leaves out."""
        layout = self.look.layout
        is_corrected = self._session.entries.notes and self.routing.hosts
        view = self._session.ask_witness(self._session.dialect.read_view) if is_corrected else None
        if not (view and view.answers):
            return layout
        entries = {a: {entry.node: entry for entry in view.placed[a]} for a in view.placed}
        return layout._replace(hosts={**layout.hosts, **entries})

    @cached_property
    def overrides(self) -> Mapping[str, str | None] | None:
        """None if no member tells them."""
        overrides = None
        if self.look.reliable and self._session.dialect.CAN_APPLY:
            with suppress(AetherError):
                overrides = ask(self._session, self._session.dialect.overrides)
        return overrides


class RouteTables:
    """Follows the session from one look to the next."""

    def __init__(self, session: Session):
        self._session = session
        self._read = _Reading(session)
        self._listed: dict[tuple[str, ...], set[str]] = {}  # by the ids of all blueprints

    @property
    def routing(self) -> Routing:
        return self._reading().routing

    @property
    def overrides(self) -> Mapping[str, str | None]:
        return self._reading().overrides or {}

    def planner(
        self, drainable: Collection[str] = (), leaving: Collection[str] = ()
    ) -> RoutePlanner:
        layout = self._reading().layout
        return RoutePlanner(self.routing, layout, drainable, leaving, self._unlisted())

    def noted(self) -> dict[str, Extra]:
        """Read the slices that have another count than wanted, for the sake of routes."""
        targets = self._session.last.layout.targets
        return from_note(self.overrides, targets) if targets else {}

    def extras(self) -> dict[str, Extra]:
        """Read those of them that have more instances than wanted."""
        return {a: counts for a, counts in self.noted().items() if counts.running > counts.wanted}

    def lowest_counts(self, leaving: Collection[str], for_good: bool) -> dict[str, int]:
        """Return how far leaving slices may go below the minimums that the cluster shows."""
        if for_good:
            return dict.fromkeys(leaving, 1)
        return {a: own for a, own in held_slices(self.overrides).items() if a in leaving}

    def lowered_minimums(self) -> dict[str, Extra]:
        """Read the minimums that a repair has lowered, and not restored yet."""
        return minimums_in(self.overrides)

    def note(
        self, counts: Mapping[str, Extra], minimums: Mapping[str, Extra] | None = None
    ) -> None:
        """``minimums``: by default they stay as noted."""
        if self._reading().overrides is None:  # the old note may hold counts that people want
            message = "The configuration overrides cannot be read from any member."
            raise AetherError("no_member_answers", message)
        note = as_note(counts, self.lowered_minimums() if minimums is None else minimums)
        write_note(self._session, NOTE, note, "note the extra instances")
        self._read = _Reading(self._session)

    def _unlisted(self) -> set[str]:
        """Find the guarded slices that no blueprint has, in any version."""
        routed = set(self.routing.hosts)
        if not routed:
            return set()
        ids = self._session.last.witness.blueprints
        if not set(map(base, routed)) <= self._listed.get(ids, set()):
            try:
                documents = read_documents(self._session)
            except AetherError:  # a repair is worth trying anyway
                return set()
            self._listed[ids] = {base(a) for d in documents for a in (*d.slices, *d.dependencies)}
        return {artifact for artifact in routed if base(artifact) not in self._listed[ids]}

    def _reading(self) -> _Reading:
        if self._read.look is not self._session.last:
            self._read = _Reading(self._session)
        return self._read


def names(artifacts: Collection[str]) -> str:
    return some(sorted(map(short, artifacts)))
