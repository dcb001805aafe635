# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A count or minimum that is lowered for a drain is a debt, until whatever ends the drain pays it.

Each debt belongs to the drain of one member, and stands in its note (intents.py).

1. ``note`` writes it before the first change. So a run that is killed leaves it to the next one,
   and no keeper takes the lower count for a wanted one.
2. A note adds to those that exist. The first count and minimum stay, whoever lowers them further,
   so drained members may return in any order.
3. ``due`` says what a member's return makes possible. A count that people have set since stays.
"""

from __future__ import annotations

from collections.abc import Mapping
from functools import cached_property
from types import MappingProxyType
from typing import NamedTuple

from ....cluster.drain_plan import Counts
from ....cluster.extra_instances import wanted_counts
from ....cluster.placement import wanted_numbers
from ....operations.applications.released import read_held_slices
from ....operations.session import Session
from .intents import Intent, Intents, intents_of
from .minimums import own_minimum
from .route_tables import RouteTables

NONE: Mapping[str, int] = MappingProxyType({})


class Payment(NamedTuple):
    counts: dict[str, int]
    minimums: dict[str, int]


class Debts:
    def __init__(self, session: Session, tables: RouteTables):
        self._session = session
        self._tables = tables
        self._of_dry_run: dict[str, Intent] = {}

    @cached_property
    def intents(self) -> Intents:
        """Only aether_drain has options for them."""
        given = self._session.params.get
        return intents_of(self._session, given("intent_path"), given("intents") or ())

    def of(self, member: str) -> Intent:
        """Return the note of the member's drain. Empty if there is none."""
        return self._of_dry_run.get(member) or self.intents.get(member) or {}

    def lowered(self) -> Counts:
        """Return what a playbook has lowered, and not a drain that the user holds."""
        notes = [note for note in self._notes() if not note["hold"]]
        return {artifact: debt for note in notes for artifact, debt in note["restore"].items()}

    def slices(self) -> set[str]:
        """Find the slices that any drain has lowered."""
        return {artifact for note in self._notes() for artifact in note["restore"]}

    def note(
        self,
        member: str,
        counts: Mapping[str, int] = NONE,
        *,
        hold: bool = False,
        phase: str = "draining",
        afterwards: Mapping[str, int] = NONE,
        staying: int = 0,
    ) -> Intent:
        """Note that the member drains, and that these counts follow. Check mode stores nothing.

        ``hold``: it must stay drained. ``afterwards``: the counts to restore, if not the present
        ones. ``staying``: how many members stay, and so the highest count to restore; 0 for any.
        """
        intent = self.of(member) or self.intents.make(member, {}, hold)
        restore = dict(intent["restore"])
        for artifact in counts.keys() & self._session.last.layout.targets.keys():
            debt = self._debt(member, artifact, counts[artifact])
            highest = min(debt["from"], staying or debt["from"])
            restore[artifact] = {**debt, "from": afterwards.get(artifact, highest)}
        intent = {**intent, "phase": phase, "hold": hold, "restore": restore}
        if self._session.check_mode:
            self._of_dry_run[member] = intent
        elif not self.intents.store(intent) and hold:
            self._session.say(
                "The note of this drain is not on the hosts. It is lost unless"
                f" {self.intents.directory} is kept."
            )
        return intent

    def due(self, member: str, restore: Counts, is_member: bool = True) -> Payment:
        """Find what to raise once the member is on duty, or with ``is_member`` False, has left."""
        layout = self._session.last.layout
        held = [n["restore"] for n in self._notes() if n["hold"] and n["node"] != member]
        payment = Payment({}, {})
        for artifact, debt in sorted(restore.items()):
            now = layout.targets.get(artifact, 0)
            of_others = [debts[artifact] for debts in held if artifact in debts]
            count = debt["from"]
            if not is_member:  # nobody can run its instance
                count = min(count, len(layout.on_duty))
            elif of_others:
                count = min(count, len(layout.on_duty | {member}))
            lowest = min(each["to"] for each in (debt, *of_others))
            if lowest <= now < count:  # else something has set another count since
                payment.counts[artifact] = count
            if "minimum" in debt:
                # A growth may have raised both since.
                raised = layout.minimums.get(artifact, 0) if now > debt["from"] else 0
                payment.minimums[artifact] = max(debt["minimum"], raised)
        return payment

    def drop(self, member: str) -> None:
        if not self._session.check_mode:
            self.intents.drop(member)

    def _notes(self) -> list[Intent]:
        """List all notes. Those of playbooks come last, and of these the newest."""
        return sorted(self.intents.all(), key=lambda note: (not note["hold"], note["since"]))

    def _debt(self, member: str, artifact: str, count: int) -> dict[str, int]:
        """Describe a lower count, together with what has been lowered before."""
        running, shown_minimum = wanted_numbers(self._session.last)[artifact]
        wanted = wanted_counts(self._tables.extras()).get(artifact, running)
        earlier: Mapping[str, int] = {}
        for note in self._notes():
            noted = note["restore"].get(artifact)
            # People may have scaled the slice while they held a drain.
            is_under_way = not note["hold"] or (note["node"], note["phase"]) == (member, "draining")
            if noted and (is_under_way or noted["to"] <= wanted <= noted["from"]):
                earlier = noted
        # The autoscaler may have raised the count since the earlier note.
        debt = {**earlier, "from": max(earlier.get("from", 0), wanted), "to": count}
        if "minimum" not in debt and shown_minimum > count:
            debt["minimum"] = self._wanted_minimum(artifact, shown_minimum)
        return debt

    def _wanted_minimum(self, artifact: str, shown: int) -> int:
        """Find the minimum to restore: the inventory's or the blueprint's, not the autoscaler's."""
        if artifact in read_held_slices(self._session):
            return shown
        return own_minimum(self._session, artifact) or shown - 1
