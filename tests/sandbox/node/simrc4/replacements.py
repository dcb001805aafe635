# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The requests and the phases of a replacement (docs/product-rc4.md 5)."""

from __future__ import annotations

from typing import TYPE_CHECKING

from simnode.http import Request

from . import seats
from .answers import Failure, body_of
from .state import Table

if TYPE_CHECKING:
    from .node import Node

PACE = 1.0  # seconds from one phase to the next, at least
KEPT_BOTH = "FAILED_KEPT_BOTH"
CANARY_SINCE, BLOCKED = "canary-ok-since:", "drain-blocked: "
UNCONFIRMED = "its instance is not confirmed terminated at the provider"
LIMITS = {
    "PROVISIONING": "provisioning",
    "JOINING": "joining",
    "SWAPPING": "swapping",
    "CANARY": "canary",
    "DRAINING_OLD": "draining",
    "RETIRING_OLD": "retiring",
    "REVERTING": "swapping",
}


def begin(node: Node, request: Request, old: str) -> Table:
    body, state = body_of(request), node.state
    new = str(body.get("replacement") or "").strip()
    if not node.membership.state_of(old):
        raise Failure(404, "Node %s is not a known cluster member" % old)
    for other in seats.open_replacements(node):
        raise Failure(409, "A replacement is already in progress for %s" % other)
    paired = [record["new"] for record in state.replacements.values()]
    if node.membership.state_of(new) or new in paired or new in state.reserved:
        raise Failure(409, "Node id %s is already a member, paired or reserved" % new)
    if new in state.founders:
        raise Failure(409, "Core replacement requires a fresh voter identity: %s" % new)
    record = {
        "new": new or "provisioned-%d" % state.index,
        "mode": "EXTERNAL" if new else "CTM",
        "version": str(body.get("targetVersion") or ""),
        "epoch": -1,
    }
    if new:
        node.write(reserved=[*state.reserved, new])
    Replacement(node, old, record).enter("PROVISIONING")
    return _entry(node, old)


def listed(node: Node, request: Request) -> list[Table]:
    return [_entry(node, old) for old in sorted(node.state.replacements)]


def settle(node: Node, request: Request, old: str) -> Table:
    outcome, record = body_of(request).get("outcome"), node.state.replacements.get(old)
    if outcome not in ("keep-new", "roll-back"):
        raise Failure(400, "outcome must be 'keep-new' or 'roll-back'")
    if record is None or record["phase"] != KEPT_BOTH:
        raise Failure(409, "Replacement of %s is not stopped with both nodes kept" % old)
    if outcome == "keep-new":
        Replacement(node, old, record).enter("DRAINING_OLD")
    else:
        Replacement(node, old, record).enter("REVERTING", "settled: rolled back")
    return {"original": old, "outcome": outcome}


def advance(node: Node) -> None:
    for old, record in seats.open_replacements(node).items():
        if record["phase"] != KEPT_BOTH and node.is_due(record["since"] + PACE):
            getattr(Replacement(node, old, record), record["phase"].lower())()


def _entry(node: Node, old: str) -> Table:
    record = node.state.replacements[old]
    return {
        "original": old,
        "replacement": record["new"],
        "role": "core",
        "phase": record["phase"],
        "mode": record["mode"],
        "targetVersion": record["version"],
        "attempt": 0,
        "reason": record["reason"],
        "phaseDeadlineMs": node.milliseconds(record["deadline"]),
        "epoch": record["epoch"],
    }


class Replacement:
    """One look at a record. Each phase has a method of its name."""

    def __init__(self, node: Node, old: str, record: Table):
        self.node, self.old, self.new, self.record = node, old, record["new"], record
        self.old_votes, self.new_votes = old in node.state.voters, self.new in node.state.voters
        self.old_lives = self._lives(old)
        self.new_died = bool(node.membership.state_of(self.new)) and not self._lives(self.new)

    def provisioning(self) -> None:
        if self.record["mode"] == "EXTERNAL":
            self.enter("JOINING")
        else:
            self.enter("ROLLED_BACK", "provisioning refused")

    def joining(self) -> None:
        if self._is_overdue():
            self._roll_back("join deadline")
        elif self.new in seats.ready_and_admitted(self.node):
            self.enter("SWAPPING")
        elif self.node.is_due(self.record["deadline"] - self.node.settings.limits.joining / 2):
            self._note(reason="join-overdue")

    def swapping(self) -> None:
        if self.new_votes and not self.old_votes:
            if self.node.is_due(self.node.state.settled_at):
                self.enter("CANARY")
        elif self.new_died or self._is_overdue():
            if self.old_votes and not self.new_votes:
                self._roll_back("replacement died" if self.new_died else "swap deadline")
            else:
                self.enter(KEPT_BOTH, "swap applied but not settled")

    def canary(self) -> None:
        node, record = self.node, self.record
        beacon = node.membership.heard.get(self.new)
        version = beacon.build_version if beacon else node.switches.build_version
        is_healthy = self.new in node.ready() and record["version"] in ("", version)
        if is_healthy and "healthy" not in record:
            self._note(healthy=node.now, reason=CANARY_SINCE + str(node.milliseconds(node.now)))
        elif is_healthy and node.is_due(record["healthy"] + node.settings.limits.canary_wait):
            self.enter("DRAINING_OLD")
        elif not self._lives(self.new):
            self._revert("replacement died in canary")
        elif self._is_overdue():
            self._revert("canary deadline")

    def draining_old(self) -> None:
        if not self.old_lives:
            self.enter("RETIRING_OLD")
        elif self.new_died:
            self._revert("replacement died before the old node was drained")
        elif self._is_overdue():
            self.enter(KEPT_BOTH, self.record["reason"] or "drain did not complete")
        else:
            try:
                seats.check_drain(self.node, self.old)
                seats.command_drain(self.node, self.old)
            except Failure as refusal:
                is_floor = "minAvailable" in str(refusal)
                self._note(reason=BLOCKED + str(refusal) if is_floor else "")

    def retiring_old(self) -> None:
        node = self.node
        can_confirm = self.old in node.state.reserved or node.switches.founder_retires
        if self._ends(self.old) and can_confirm:
            self._release(self.old)
            self.enter("DONE")
        elif self._is_overdue():
            self.enter(KEPT_BOTH, "old node retired but %s; settle keep-new" % UNCONFIRMED)

    def reverting(self) -> None:
        if self.old_votes and not self.new_votes:
            self._roll_back(self.record["reason"])
        elif self._is_overdue():
            self.enter(KEPT_BOTH, "swap back did not settle")

    def enter(self, phase: str, reason: str = "") -> None:
        now = self.node.now
        limit = getattr(self.node.settings.limits, LIMITS[phase]) if phase in LIMITS else 0
        epoch = self.record["epoch"] + 1
        self._note(phase=phase, reason=reason, since=now, deadline=now + limit, epoch=epoch)

    def _note(self, **changes: object) -> None:
        records = self.node.state.replacements
        self.node.write(replacements={**records, self.old: {**self.record, **changes}})

    def _is_overdue(self) -> bool:
        return self.node.is_due(self.record["deadline"])

    def _lives(self, peer: str) -> bool:
        is_there = self.node.membership.state_of(peer) in ("Observed", "Member", "Suspect")
        return is_there and peer not in self.node.state.drains

    def _ends(self, peer: str) -> bool:
        """Drains a node that has no seat, and says whether it is gone."""
        if peer in self.node.state.voters:
            return False
        if self._lives(peer):
            seats.command_drain(self.node, peer)
        return self.node.membership.state_of(peer) in ("", "Dead")

    def _release(self, peer: str) -> None:
        self.node.write(reserved=[other for other in self.node.state.reserved if other != peer])

    def _revert(self, reason: str) -> None:
        if self.old_lives:
            self.enter("REVERTING", reason)
        else:
            self.enter(KEPT_BOTH, reason + "; the original is gone")

    def _roll_back(self, reason: str) -> None:
        if self._ends(self.new):
            self._release(self.new)
            self.enter("ROLLED_BACK", reason)
        elif self.node.is_due(self.record["deadline"] + self.node.settings.limits.retiring):
            self.enter(KEPT_BOTH, "replacement could not be rolled back: " + UNCONFIRMED)
