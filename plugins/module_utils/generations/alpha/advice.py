# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What helps members of 1.0.0-alpha and the April candidate."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from ...basics.findings import Finding
from ...cluster import refusals
from ...cluster.look import Look
from ...cluster.plan import Want
from ...cluster.refusals import MOST, SMALLEST
from ...cluster.remedies import REMEDIES, play_for
from ...operations.status.attention import flagged, of_nodes
from ...operations.status.drains import mark_drained
from ...operations.status.lost_members import (
    ON_NEW_HOSTS,
    outdated_inventory,
    removal,
    replacement,
    replacement_of_unreachable,
    replacement_on_new_hosts,
    start_of_unreachable,
)
from .order.changes import plan_changes
from .order.ordering import members_of, short_lists
from .order.outdated_nodes import outdated_nodes

NOT_ADDED = (
    "The inventory has %s, and not every peer list does. If it was removed, take it out of the"
    " inventory. Otherwise add it."
)
REMOVAL = "If a removal of %s was interrupted, finish that instead."
ONE_MORE = "For that, first add one more host, because the number of members must be odd."
ONE_MORE_TO_ADD = "add_node needs one more host, because the number of members must be odd."
JOINED_FIRST = "The peer list of %s lacks a member, so a change has not finished. Resume add_node."
ABSENT = (
    "The inventory lacks %s, which the majority needs. If these hosts can come back, put them back"
    " into aether_nodes and run site: then nothing is lost."
)
RECOVER = "If the majority is lost for good, recover what is left."
ONLY_RECOVERY = "The others have no majority, so the cluster has to be recovered."
NEW_HOSTS = (
    "The remaining hosts are too few or an even number, so first replace those of %s in the"
    " inventory with new ones, under %s."
)
WORKER = (
    "is a worker and no member, so it runs nothing: the cluster had as many members as core_max"
    " says. Take core_max out of aether_config, and CORE_MAX out of aether_extra_env."
)


class Advice:
    """See operations/status/attention.py. Nodes start by themselves, also after a reboot."""

    GIVEN_UP = "The cluster does not fix this by itself."
    REMOVED_BUT_SAVED = "The keepers apply the saved one again."
    SIZES = 1, MOST

    def of_members(
        self, look: Look, workers: Sequence[str], hosts_up: Collection[str]
    ) -> list[Finding]:
        return mark_drained(of_members(look, workers, hosts_up), look)

    def of_changes(self, look: Look) -> list[Finding]:
        return []

    def ended(self, look: Look, hosts_up: Collection[str]) -> dict[str, bool]:
        return {}

    def is_halted(self, look: Look) -> bool | None:
        return None


def of_members(look: Look, workers: Sequence[str], hosts_up: Collection[str] = ()) -> list[Finding]:
    """At most one entry for each member: the first finding, because it causes the others."""
    lists = {view.id: view.core_nodes for view in look.answering if view.core_nodes}
    if outdated := outdated_nodes(lists):  # beside them, healthy members seem to be at fault
        stop = refusals.found(outdated_node=outdated)
        return stop if len(look.listed) % 2 else [*stop, flagged("outdated_node", ONE_MORE_TO_ADD)]
    members = members_of(lists, look.ids) if lists else look.ids
    new = [i for i in look.ids if i not in members]
    to_add = [i for i in new if i not in workers]
    joined_first = short_lists(lists, look.ids)
    causes: dict[str | None, Finding] = {}
    for node in workers:
        worker = flagged("not_added" if node in new else "worker", WORKER)
        causes[node] = replace(worker, subjects=(node,))
    explains_lists = to_add or joined_first or look.absent or workers
    for reason in look.reasons:
        of_lists = reason.code == "lists_differ" and explains_lists
        if reason.code in REMEDIES and reason.node not in new and not of_lists:
            causes.setdefault(reason.node, reason)
    if look.absent_running:  # what else differs from such an inventory means nothing
        return [outdated_inventory(look.absent_running), *causes.values()]
    if look.holds("majority") and joined_first and not look.absent:
        resuming = of_nodes("not_added", list(joined_first), JOINED_FIRST)
        lacking = sorted(frozenset[str]().union(*joined_first.values()))
        return [*resuming, *causes.values(), *_removal(look, lacking)]
    if look.holds("majority"):
        return _with_majority(look, causes, to_add, hosts_up)
    # Only members that are down count: the problems of the others result from that.
    down = [m.id for m in look.members.values() if m.id in causes and not m.answers]
    found = [causes[i] for i in down] or [
        replace(entry, code="no_majority") if play_for(entry.code) else entry
        for entry in causes.values()
    ]
    can_recover = len(down) < len(look.members) and all(play_for(entry.code) for entry in found)
    if can_recover and not look.quorate:  # else a new leader is elected within half a minute
        unreachable = [node for node in down if node not in (*hosts_up, *look.empty_hosts)]
        recovery = _recovery(look, unreachable)
        if look.absent:  # site needs all in the inventory
            return [recovery]
        if down and set(down) <= {*look.moved}.intersection(look.empty_hosts):
            return [flagged("lost_for_good", f"{ON_NEW_HOSTS % ', '.join(down)} {ONLY_RECOVERY}")]
        if hosts_up and unreachable:
            others = [causes[node] for node in down if node not in unreachable]
            return [*others, start_of_unreachable(unreachable, has_majority=False), recovery]
        return [*found, recovery]
    return [_of_absent(look, to_add), *found] if look.absent else found


def _with_majority(
    look: Look, causes: Mapping[str | None, Finding], new: Sequence[str], hosts_up: Collection[str]
) -> list[Finding]:
    """Add the change of members that the inventory asks for to the ``causes`` of each member."""
    if look.absent:
        return [_of_absent(look, new), *causes.values()]
    down = [i for i in look.ids if i in causes and causes[i].code == "down"]
    without_node = [node for node in down if hosts_up and node not in hosts_up]
    hostless = [node for node in without_node if node not in look.empty_hosts]
    replaced = [node for node in without_node if node in look.moved and node not in hostless]
    has_odd_size = (len(look.ids) - len(new)) % 2 == 1
    if replaced:
        advice = replacement_on_new_hosts(replaced, new)
    elif hostless and new and has_odd_size:
        replaced = hostless
        without_it = replace(look, ids=tuple(i for i in look.ids if i not in replaced))
        needs_old_ids = len(new) != len(replaced) or not _takes_new_id(without_it)
        advice = replacement_of_unreachable(replaced, new, needs_old_ids)
    elif new:  # add_node also starts the members that are down, and site would refuse
        sentence = NOT_ADDED if len(look.listed) % 2 else f"{NOT_ADDED} {ONE_MORE}"
        others = [replace(e, code="not_added") if e.code == "down" else e for e in causes.values()]
        return [*others, *of_nodes("not_added", new, sentence), *_removal(look, new)]
    elif hostless:
        replaced = hostless
        advice = start_of_unreachable(hostless, has_majority=True)
    else:
        return list(causes.values())
    return [advice, *(entry for node, entry in causes.items() if node not in replaced)]


def _removal(look: Look, nodes: Sequence[str]) -> list[Finding]:
    """Peer lists that differ in these nodes do not tell a growth from a removal."""
    is_begun = any(set(nodes).intersection(view.core_nodes) for view in look.answering)
    return of_nodes("unfinished_removal", nodes, REMOVAL) if is_begun else []


def _of_absent(look: Look, new: Sequence[str]) -> Finding:
    """Choose what the planner accepts for dead members that the inventory lacks."""
    dead = look.absent
    removing = Want("remove", remove=dead, gone=dead, unreachable=dead)
    if not (new or plan_changes(look, removing).refusals):
        return removal(dead)
    if new and _takes_new_id(look):
        running = [view.id for view in look.answering]
        return replacement(dead, new, needs_old_ids=False, running=running)
    unused = [node for node in new if not look.members[node].answers]  # a node keeps its id
    return replacement(dead, unused, needs_old_ids=True)


def _takes_new_id(look: Look) -> bool:
    """Whether the members can spare one of them for the restarts that a new id needs."""
    dead = look.absent[:1]
    replacing = Want("replace", replace="".join(dead), gone=dead)
    return not plan_changes(look, replacing).refusals


def _recovery(look: Look, unreachable: Sequence[str]) -> Finding:
    """The playbook refuses to leave too few members, or an even number."""
    left = len(look.ids) - len(unreachable)
    gone = [*unreachable, *look.absent]
    if not gone:
        return flagged("lost_for_good", RECOVER)
    sentence = f"{ABSENT % ', '.join(look.absent)} {RECOVER}" if look.absent else RECOVER
    if left >= SMALLEST and left % 2:
        return flagged("lost_hosts", sentence, nodes=",".join(gone))
    ids = "new node ids" if look.absent else "the same node ids"
    sentence += " " + NEW_HOSTS % (", ".join(gone), ids)
    if look.absent:
        return flagged("lost_members", sentence, nodes=",".join(gone))
    return flagged("lost_for_good", sentence)
