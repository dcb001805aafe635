# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What helps members of 1.0.0-alpha and the April candidate."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from ...cluster.look import Look
from ...cluster.refusals import MOST, SMALLEST
from ...cluster.remedies import REMEDIES, play_for
from ...operations.status.attention import ToFix, of_nodes

NOT_ADDED = (
    "The inventory has %s, and not every peer list does. If a removal was interrupted, run"
    " remove_node again."
)
NOT_REMOVED = (
    "The peer lists have %s, and the inventory does not. Put each host back into the inventory,"
    " and remove the member."
)
RECOVER = "If the majority is lost for good, recover what is left."
NEW_HOSTS = "First put new hosts for %s into the inventory: the others are no cluster alone."
WORKER = (
    "%s is a worker and no member, so it runs nothing: the cluster had as many members as core_max"
    " says. Take core_max out of aether_config, and CORE_MAX out of aether_extra_env."
)


class Advice:
    """See operations/status/attention.py. Nodes start by themselves, also after a reboot."""

    GIVEN_UP = "The cluster does not fix this by itself."
    REMOVED_BUT_SAVED = "The keepers apply the saved one again."
    SIZES = 1, MOST

    def of_members(
        self, look: Look, workers: Sequence[str], hosts_up: Collection[str]
    ) -> list[ToFix]:
        return of_members(look, workers, hosts_up)

    def of_changes(self, look: Look) -> list[ToFix]:
        return []

    def ended(self, look: Look, hosts_up: Collection[str]) -> dict[str, bool]:
        return {}

    def is_halted(self, look: Look) -> bool | None:
        return None


def of_members(look: Look, workers: Sequence[str], hosts_up: Collection[str] = ()) -> list[ToFix]:
    """At most one entry for each member: the first finding, because it causes the others."""
    lists = [view.core_nodes for view in look.answering if view.core_nodes]
    new = [i for i in look.ids if any(i not in peers for peers in lists)]
    removed = sorted(frozenset().union(*lists) - look.listed)
    about_lists = [
        *of_nodes("not_added", [i for i in new if i not in workers], NOT_ADDED),
        *of_nodes("not_removed", removed, NOT_REMOVED),
    ]
    causes: dict[str | None, ToFix] = {
        node: ToFix("not_added" if node in new else "worker", WORKER % node) for node in workers
    }
    for reason in look.reasons:
        of_lists = reason.code == "lists_differ" and (about_lists or workers)
        if reason.code in REMEDIES and reason.node not in new and not of_lists:
            causes.setdefault(reason.node, ToFix(reason.code, reason.sentence))
    if look.holds("majority"):
        return [*causes.values(), *about_lists]
    # Only members that are down count: the problems of the others result from that.
    down = [m.id for m in look.members.values() if m.id in causes and not m.answers]
    found = [causes[i] for i in down] or [
        entry._replace(code="no_majority") if play_for(entry.code) else entry
        for entry in causes.values()
    ]
    can_recover = len(down) < len(look.members) and all(play_for(entry.code) for entry in found)
    if can_recover and not look.quorate:  # else a new leader is elected within half a minute
        found.append(_recovery(look, [node for node in down if node not in hosts_up]))
    return found


def _recovery(look: Look, gone: Sequence[str]) -> ToFix:
    """The play refuses to leave too few members, or an even number."""
    left = len(look.ids) - len(gone)
    if not gone:
        return ToFix("lost_for_good", RECOVER)
    if left < SMALLEST or left % 2 == 0:
        return ToFix("lost_for_good", f"{RECOVER} {NEW_HOSTS % ', '.join(gone)}")
    return ToFix("lost_hosts", RECOVER, {"nodes": ",".join(gone)})
