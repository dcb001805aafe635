# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What helps members of 1.0.0-alpha and the April candidate."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from ...cluster.look import Look
from ...cluster.refusals import MOST
from ...operations.status.attention import RESTART, START, ToFix, about

# Code of symptoms.py -> play that fixes it. Empty: the sentence says what to do.
PLAYS = {
    "down": START,
    "hanging": START,
    "not_ready": START,
    "no_state": START,
    "no_quorum": START,
    "no_leader": RESTART,
    "dead_leader": RESTART,
    "two_leaders": RESTART,
    "split_views": RESTART,
    "lists_differ": RESTART,
    "not_on_duty": RESTART,
    "unauthorized": "",
    "tls": "",
    "not_aether": "",
    "release": "",
    "foreign": "",
    "wrong_id": "",
    "runs_twice": "",
}
WORKER = (
    "%s is a worker and no member, so it runs nothing: the cluster had as many members as core_max"
    " says. Take core_max out of aether_config, and CORE_MAX out of aether_extra_env."
)


class Advice:
    """See operations/status/attention.py. Nodes start by themselves, also after a reboot."""

    REPAIRS = True
    SIZES = 1, MOST

    def of_members(
        self, look: Look, workers: Sequence[str], hosts_up: Collection[str]
    ) -> list[ToFix]:
        return of_members(look, workers)

    def of_changes(self, look: Look) -> list[ToFix]:
        return []

    def ended(self, look: Look, hosts_up: Collection[str]) -> dict[str, bool]:
        return {}

    def is_halted(self, look: Look) -> bool | None:
        return None


def of_members(look: Look, workers: Sequence[str]) -> list[ToFix]:
    """At most one entry for each member: the first finding, because it causes the others."""
    lists = [view.core_nodes for view in look.answering if view.core_nodes]
    new = [i for i in look.ids if any(i not in peers for peers in lists)]
    removed = sorted(frozenset().union(*lists) - look.listed)
    about_lists = about(
        (
            [i for i in new if i not in workers],
            "The inventory has %s, and not every peer list does. If a removal was interrupted, run"
            " remove_node again.",
            "add_node",
        ),
        (
            removed,
            "The peer lists have %s, and the inventory does not. Put each host back into the"
            " inventory, and remove the member.",
            "remove_node -e aether_remove=%s" % ",".join(removed),
        ),
    )
    causes: dict[str | None, ToFix] = {
        node: ToFix(WORKER % node, "add_node" if node in new else START) for node in workers
    }
    for reason in look.reasons:
        of_lists = reason.code == "lists_differ" and (about_lists or workers)
        if reason.code in PLAYS and reason.node not in new and not of_lists:
            causes.setdefault(reason.node, ToFix(reason.sentence, PLAYS[reason.code]))
    if look.holds("majority"):
        return [*causes.values(), *about_lists]
    # Only members that are down count: the problems of the others result from that.
    down = [m.id for m in look.members.values() if m.id in causes and not m.answers]
    found = [causes[i] for i in down]
    found = found or [entry._replace(play=entry.play and START) for entry in causes.values()]
    can_recover = len(down) < len(look.members) and all(entry.play for entry in found)
    if can_recover and not look.quorate:  # else a new leader is elected within half a minute
        text = "If the majority is lost for good, recover what is left."
        options = " -e aether_remove=%s -e aether_remove_dead=true" % ",".join(down)
        found.append(ToFix(text, "recover" + (options if down else "")))
    return found
