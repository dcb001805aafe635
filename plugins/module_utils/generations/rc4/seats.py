# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Who has a seat, and which replacement is open (docs/product-rc4.md 4 and 5)."""

from __future__ import annotations

from collections.abc import Iterator

from ...basics.findings import Finding
from ...cluster.look import Look
from ...cluster.model import DRAINING, Processes, Replacement
from ...cluster.refusals import found
from .ids import name_of
from .refusals import refusal

DONE, ROLLED_BACK, KEPT_BOTH = "DONE", "ROLLED_BACK", "FAILED_KEPT_BOTH"
RETIRING = "RETIRING_OLD"
WAITS_FOR_NODE = ("PROVISIONING", "JOINING", "SWAPPING")


class Seats:
    """``ids``: member -> the id that it answers with. ``seated``: those of them that are healthy
    voters. ``vacant``: the other voters. ``dead``: those of them that the leader does not hear, in
    the order in which new nodes take their seats.
    """

    def __init__(self, look: Look):
        self.look = look
        leader = look.view(look.leader or "")
        self.leaders = (leader and leader.processes) or Processes("")
        self.voters = self.leaders.voters
        self.ids = {view.id: view.processes.own for view in look.answering if view.processes}
        self.seated = {
            name: node_id
            for name, node_id in self.ids.items()
            if node_id in self.voters and node_id in self.leaders.live
            if look.members[name].healthy and look.members[name].state != DRAINING
        }
        self.vacant = sorted(set(self.voters) - set(self.seated.values()))
        self.dead = sorted(set(self.voters) - set(self.leaders.live), reverse=True)
        self.records = self.leaders.replacements or ()
        self.open = next((r for r in self.records if r.phase not in (DONE, ROLLED_BACK)), None)

    def name(self, node_id: str) -> str:
        return name_of(node_id, self.look.ids)

    def record_of(self, successor: str) -> Replacement | None:
        return next((record for record in self.records if record.new == successor), None)

    def can_settle(self, record: Replacement) -> bool:
        """Its new node has died in the seat. ``keep-new`` may end the record, and free the way."""
        is_swapped = record.new in self.dead and record.old not in self.voters
        return record.phase == KEPT_BOTH and is_swapped

    def may_never_end(self, record: Replacement) -> bool:
        """All has happened that the record waits for, or its new node has taken another seat."""
        if record.phase == RETIRING:  # a provider must confirm the end of a founding member
            return record.old in self.leaders.dead or record.old not in self.leaders.known
        return record.new in self.voters and record.old in self.voters

    def is_used_up(self) -> bool:
        """Whether the open record keeps out each further replacement, for good."""
        record = self.open
        if record is None or self.can_settle(record):
            return False
        return record.phase == KEPT_BOTH or self.may_never_end(record)

    def idle(self) -> list[Finding]:
        """Replacements that vote and get no instance, though a slice lacks one."""
        layout = self.look.layout
        serving = {a: set(layout.active(a)) & layout.on_duty for a in layout.targets}
        is_short = any(len(serving[a]) < wanted for a, wanted in layout.targets.items())
        joined = [name for name, node_id in self.seated.items() if self.record_of(node_id)]
        idle = [name for name in joined if not layout.on(name)]
        return [refusal("idle_member", ", ".join(idle))] if idle and is_short else []

    def still_running(self, name: str) -> list[Finding]:
        """A voter that runs may be healthy again in a moment, and one that is heard is not dead."""
        if self.ids.get(name) in self.voters:
            return [refusal("in_between", name, self.look.members[name].trouble or "it ends")]
        heard = {self.name(voter) for voter in self.voters if voter not in self.dead}
        return found(still_alive=[name] if name in heard else ())

    def ids_in_views(self) -> Iterator[str]:
        for known in filter(None, (view.processes for view in self.look.answering)):
            yield from (*known.known, *known.voters)
