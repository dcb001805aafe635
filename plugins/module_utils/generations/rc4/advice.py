# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What helps members of 1.0.0-rc4. No node starts by itself (docs/product-rc4.md 3 to 5)."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from ...basics.times import utc
from ...cluster.look import Look
from ...operations.status.attention import START, ToFix, about
from .node import Node
from .seats import Seats

ANEW = "site bootstraps the cluster, and restores the saved state."
HALTED = "The cluster has halted: no node runs. It lost its majority, or its power. " + ANEW
FORMING = "The cluster waits to form, and needs every member for that. Waiting: %s."
HALTS = "The cluster has no majority, so %s will halt. Then " + ANEW
REBOOTED = (
    "The host of %s is up, and its node does not run: the host has rebooted, or the process has"
    " ended. It only comes back under a fresh id."
)
SILENT = "%s does not answer. Start its host, or run replace_node if that is lost for good."
OPEN = "The cluster replaces %s by %s (%s), and takes no other replacement until %s at the latest."
BLOCKS = (
    "The cluster's replacement is used up: its record of %s and %s stays open (%s). A member that"
    " ends cannot come back until the next full restart. Plan that downtime, or a switchover."
)
# Findings whose sentence says what to do.
OF_SETUP = ("unauthorized", "tls", "not_aether", "release", "foreign", "wrong_id", "runs_twice")


class Advice:
    """See operations/status/attention.py."""

    REPAIRS = False
    SIZES = min(Node.SIZES), max(Node.SIZES)

    def of_members(
        self, look: Look, workers: Sequence[str], hosts_up: Collection[str]
    ) -> list[ToFix]:
        wrong = [ToFix(reason.sentence) for reason in look.reasons if reason.code in OF_SETUP]
        down, running = _down(look), [view.id for view in look.answering]
        silent = about(([node for node in down if node not in hosts_up], SILENT, START))
        if self.is_halted(look):
            return [ToFix(HALTED, START), *(silent if hosts_up else ())]
        voters = frozenset[str]().union(*(view.core_nodes for view in look.answering))
        new = [node for node in look.ids if voters and node not in voters]
        gone = [node for node in down if node not in new]
        play = "full_restart" if Seats(look).is_used_up() else START
        absent = about(
            ([node for node in gone if node in hosts_up], REBOOTED, play),
            ([node for node in gone if node not in hosts_up], SILENT, play),
        )
        if not look.holds("majority"):
            halts = [] if wrong or look.quorate else running
            whole = (halts, HALTS, START) if voters else (running, FORMING, START)
            return [*wrong, *about(whole), *absent] or _unhealthy(look, new)
        removed = sorted(voters - look.listed)
        seats = about(
            (new, "%s is in the inventory, and has no seat in the cluster.", "add_node"),
            (
                removed,
                "%s has a seat, and is not in the inventory. Put its host back into the inventory,"
                " and remove the member.",
                "remove_node -e aether_remove=%s" % ",".join(removed),
            ),
        )
        return [*wrong, *absent, *_unhealthy(look, new), *seats]

    def of_changes(self, look: Look) -> list[ToFix]:
        seats = Seats(look)
        record = seats.open
        found = [ToFix(finding.sentence, "full_restart") for finding in seats.idle()]
        if record and seats.is_used_up():
            why = record.reason or record.phase
            found.append(ToFix(BLOCKS % (record.old, record.new, why), "full_restart"))
        elif record:
            text = OPEN % (record.old, record.new, record.phase, utc(record.ends))
            found.append(ToFix(text, START))
        return found

    def ended(self, look: Look, hosts_up: Collection[str]) -> dict[str, bool]:
        seats = Seats(look)
        dead = {seats.name(voter) for voter in seats.dead if voter in seats.leaders.dead}
        ended = dead.union(hosts_up).intersection(_down(look))
        return {node: node in ended for node in look.ids}

    def is_halted(self, look: Look) -> bool:
        return len(_down(look)) == len(look.ids)


def _down(look: Look) -> list[str]:
    down = {reason.node for reason in look.reasons if reason.code == "down"}
    return [node for node in look.ids if node in down]


def _unhealthy(look: Look, new: Collection[str]) -> list[ToFix]:
    """The first finding of each member that runs, because it causes the others."""
    left_out = (*OF_SETUP, "down", "lists_differ", "lost_majority", "state_evidence_none")
    causes: dict[str | None, ToFix] = {}
    for reason in look.reasons:
        if reason.code not in left_out and reason.node not in new:
            drains = reason.code == "not_on_duty"
            more = " A drain cannot be undone: the node ends." if drains else ""
            causes.setdefault(reason.node, ToFix(reason.sentence + more, START))
    return list(causes.values())
