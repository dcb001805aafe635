# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans every change of members on 1.0.0-rc4: it replaces them one by one, or forms anew.

A pure function of one look. Every run plans again, so an interrupted change goes on.

The play site never stops a cluster that has its majority, so it can run every minute. A unit lists
the members as they were at its start: the process that started last tells who they are now.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from ...basics.findings import Finding
from ...cluster.full_restart import AVOID_DOWNTIME, UNFINISHED
from ...cluster.look import Look
from ...cluster.model import LOCKED
from ...cluster.plan import Plan, Step, Want
from ...cluster.refusals import (
    FOREIGN,
    Refused,
    error_at_the_end,
    refuse,
    with_removed,
    wrong_hosts,
    wrong_names,
    wrong_nodes,
)
from ...cluster.situation import Situation
from .ids import fresh_number, id_of, name_in, number_of
from .node import Node
from .refusals import NO_REQUEST, never_ends, refusal, replacing
from .seats import KEPT_BOTH, WAITS_FOR_NODE, Seats

UNPROVEN = (
    "Support of Aether 1.0.0-rc4 is a preview: few playbooks have run on real nodes of it."
    " The playbook rehearse tries it with your JAR, and touches no member."
)
USES_UP = (
    "The cluster probably takes only one replacement, which goes to %s. Any other member that is"
    " down, now or later, then needs full_restart, with a downtime, or a switchover."
)
NO_HOST = (
    "The cluster cannot replace a member: the inventory has %d hosts for its %d seats. Add a host"
    " for %s, and run the playbook again."
)
LOST = "What entities and streams hold is lost."
DOWNTIME = "There is a downtime: every node stops, and with them every slice. " + LOST
# Verbs that also form a cluster of which no node runs.
FORMING = ("start", "upgrade", "add", "remove", "full_restart")


def plan_members(look: Look, want: Want) -> Plan:
    """The steps from the processes that run now to what the operator asked for."""
    planner = Planner(look, want)
    try:
        plan = planner.plan()
    except Refused as refused:
        return Plan(want.change, refusals=refused.args)
    is_first = plan.steps and not want.last_ids
    return replace(plan, notes=(*plan.notes, UNPROVEN)) if is_first else plan


def forming_steps(names: Sequence[str], number: int) -> list[Step]:
    """The nodes start in any order, and the cluster forms with the last one."""
    ids = tuple(id_of(name, number) for name in names)
    return [
        Step(
            name,
            "form",
            tuple(names),
            "%s starts as %s: the cluster forms." % (name, ids[place]),
            earlier=tuple(names[:place]),
            all_stopped=True,
            node_id=ids[place],
            ids=ids,
            seats=len(ids),
        )
        for place, name in enumerate(names)
    ]


class Planner:
    """Its methods raise Refused. ``number``: that of all fresh ids of this plan."""

    def __init__(self, look: Look, want: Want):
        self.look, self.want = look, want
        self.cluster, self.seats = Situation(look, want), Seats(look)
        self.staying, self.is_unfinished = self.cluster.staying, want.phase in UNFINISHED
        self.has_majority = look.holds("majority") and bool(want.crosses or self.seats.voters)
        reserved = [record.new for record in self.seats.records]
        used = [*want.last_ids, *want.listed_ids, *self.seats.ids_in_views(), *reserved]
        self.number = fresh_number(used, look.ids)

    def plan(self) -> Plan:
        want = self.want
        self.refuse_options()
        if self.has_majority and not self.changes_all():
            self.refuse_wrong_nodes()
            return self.one_by_one()
        if self.look.absent_running:  # their majority is only unconfirmed
            self.refuse_wrong_nodes()
        if not (self.has_majority or want.recover or self.is_unfinished or want.crosses):
            self.refuse_while_halting()
        if want.change not in FORMING:
            why = self.look.why_not("majority") if self.look.answering else ""
            refuse(no_majority=why, no_cluster=not why)
        self.refuse_wrong_nodes()
        return self.anew()

    def changes_all(self) -> bool:
        """Whether the wish needs a new cluster: releases do not mix, and seats are never added."""
        want, voters = self.want, self.seats.voters
        if want.change in ("add", "remove"):
            leaves = any(self.seats.name(voter) in want.remove for voter in voters)
            return leaves or len(voters) != len(self.staying) or self.is_unfinished
        if want.change == "upgrade":
            return bool(want.outdated) or want.crosses or self.is_unfinished
        return want.change == "full_restart"

    # --- what is in the way

    def refuse_options(self) -> None:
        found = wrong_names(self.cluster)
        if self.want.keep_lists or self.look.retired:
            instead = "A cluster forms only when all its members run. Leave that out."
            found.append(refusal("no_meaning", "aether_keep_lists, or a retired node,", instead))
        if self.want.change == "adopt":
            instead = "Stop the nodes that were installed by hand, and run site to form a cluster."
            found.append(refusal("no_meaning", "adopt", instead))
        refuse(found)

    def refuse_wrong_nodes(self) -> None:
        want, cluster = self.want, self.cluster
        gone = {*want.gone, want.replace}
        # The new host of a member may run already, under the same name.
        dead = gone.difference(cluster.lists if want.change == "replace" else ())
        alive = cluster.connected & (dead - {want.replace} if want.to_fence else dead)
        # An interrupted run may have changed keys or TLS on some nodes only.
        refuse(wrong_nodes(cluster, gone, alive, FOREIGN + (() if self.is_unfinished else LOCKED)))

    def refuse_while_halting(self) -> None:
        """Voters without a majority get it back, with all that they hold, or halt by themselves."""
        voting = [v.id for v in self.look.answering if v.id in v.core_nodes]
        if voting:
            refuse([refusal("in_between", ", ".join(voting), "the cluster has no majority")])

    # --- form anew

    def anew(self) -> Plan:
        want, names = self.want, self.staying
        if len(names) not in Node.SIZES:
            refuse([self.wrong_count()])
        is_whole = set(self.seats.seated) == set(names) and not self.seats.vacant
        is_done = want.phase == "formed" or bool(want.remove and not self.is_unfinished)
        if is_whole and is_done:
            story = ("The nodes have restarted, and none stops again.",) if want.phase else ()
            return Plan(want.change, story=story, restore=self.is_unfinished, anew=True)
        grows = want.change != "full_restart" and self.has_majority
        steps = [
            replace(step, new=grows and step.node not in self.look.in_peer_lists)
            for step in forming_steps(names, self.number)
        ]
        # No old process may run on beside the new cluster.
        stops = [Step(name, "stop") for name in want.remove if name not in want.gone]
        refuse(
            wrong_hosts(self.cluster, [*steps, *stops]),
            has_majority=want.recover and self.has_majority and not self.is_unfinished,
        )
        is_new = not (self.look.answering or want.last_ids or self.is_unfinished)
        if is_new and want.change != "full_restart":
            return Plan(want.change, tuple(steps))
        runs = self.has_majority or want.crosses
        save = runs and not self.is_unfinished
        return Plan(
            want.change,
            tuple(steps),
            story=self.story(steps, save),
            save=save,
            restore=self.is_unfinished,
            anew=True,
        )

    def wrong_count(self) -> Finding:
        """Name the hosts, and the members that only the peer lists on them still have."""
        names = with_removed(self.staying, self.want)
        wrong = refusal("member_count", len(self.staying), names)
        listed = {name_in(node_id) for node_id in self.want.listed_ids}
        if lacking := ", ".join(sorted(listed.difference(self.look.ids))):
            return replace(wrong, problem=f"{wrong.problem} The inventory lacks {lacking}.")
        return wrong

    def story(self, steps: Sequence[Step], save: bool) -> tuple[str, ...]:
        if save:
            first = DOWNTIME, "The state is saved and read back first."
        elif self.is_unfinished:
            first = DOWNTIME, "The saved state of the interrupted run is used."
        else:
            down = "The cluster is down: it has halted, or its hosts have lost their power. " + LOST
            first = (
                down,
                "The state comes from the keepers on the hosts, as they have saved it last.",
            )
        ids = ", ".join(step.node_id for step in steps)
        return (
            *first,
            "Then %s start as a new cluster, and the state is restored." % ids,
            "If this run ends early, run the same command again, on any controller.",
            *([AVOID_DOWNTIME] if save else []),
        )

    # --- replace one after the other

    def one_by_one(self) -> Plan:
        """Members without a seat first: a new node takes any vacant one (docs/product-rc4.md 4)."""
        want, seats, cluster = self.want, self.seats, self.cluster
        self.refuse_other_size()
        seatless = [n for n in self.staying if n not in seats.seated or self.is_to_fence(n)]
        present = [name for name in seatless if name not in cluster.left_out]
        ended = [name for name in present if not (self.is_to_fence(name) or name in want.hung)]
        refuse([finding for name in ended for finding in seats.still_running(name)])
        seat_of = {seats.name(voter): voter for voter in seats.voters}
        present.sort(key=lambda name: seat_of.get(name, ""), reverse=True)
        chosen = (want.only or self.staying) if want.change == "restart" else ()
        restarts = [n for n in chosen if n not in (*seatless, *cluster.restarted)]
        restarts.sort(key=lambda name: name == self.look.leader)
        steps, notes = self.replacements(present, restarts), []
        if steps and not want.repeated_replacements:
            if restarts and len(steps) > 1:
                refuse([refusal("one_replacement", len(steps))])
            notes.append(USES_UP % steps[0].node)
        steps += [
            Step(name, "stop", self.staying, "%s has left: its service is disabled." % name)
            for name in want.remove
            if name not in (*want.disabled, *want.gone)
        ]
        refuse(wrong_hosts(cluster, steps))
        if cluster.restarted:
            notes.append("Restarted already: %s." % ", ".join(cluster.restarted))
        if cluster.left_out:
            notes.append("Unreachable, and not started: %s." % ", ".join(cluster.left_out))
        notes += error_at_the_end(cluster)
        return Plan(want.change, tuple(steps), notes=tuple(notes))

    def is_to_fence(self, name: str) -> bool:
        return self.want.to_fence and name == self.want.replace

    def refuse_other_size(self) -> None:
        names = [self.seats.name(voter) for voter in self.seats.voters]
        if len(self.staying) > len(names):
            refuse(grow=[name for name in self.staying if name not in names])
        if len(self.staying) < len(names):
            lacking = ", ".join(sorted({*map(name_in, self.seats.voters)}.difference(self.staying)))
            sentence = NO_HOST % (len(self.staying), len(names), lacking)
            refuse([Finding("cannot_replace", sentence)])

    def replacements(self, seatless: list[str], restarts: list[str]) -> list[Step]:
        names = [*seatless, *restarts]
        if not names:
            return []
        reserved = self.going_on(names)
        names.sort(key=lambda name: name not in reserved)
        live, steps = dict(self.seats.seated), []
        for name in names:
            node_id = live[name] = reserved.get(name) or id_of(name, self.number)
            peers = tuple(peer for peer in self.staying if peer in live)
            runs = self.seats.ids.get(name) not in (None, node_id)
            steps.append(
                Step(
                    name,
                    "restart" if runs else "join",
                    peers,
                    self.reason(name, node_id, name in restarts),
                    node_id=node_id,
                    ids=tuple(live[peer] for peer in peers),
                    has_started=self.seats.ids.get(name) == node_id,
                    seats=len(self.seats.voters),
                )
            )
        return steps

    def going_on(self, names: Sequence[str]) -> Mapping[str, str]:
        """The member that an open record waits for -> its id. No request names another one."""
        seats, record = self.seats, self.seats.open
        if seats.leaders.replacements is None:
            refuse([refusal("cannot_replace", NO_REQUEST)])
        if record and record.phase == KEPT_BOTH and not seats.can_settle(record):
            refuse([never_ends(record)])
        if record and self.want.to_fence and seats.is_used_up():
            refuse([never_ends(record)])
        if not record or record.phase not in WAITS_FOR_NODE or record.new in seats.voters:
            return {}  # the step waits until it has ended
        name = seats.name(record.new)
        noted = [number_of(i) for i in self.want.last_ids if seats.name(i) == name]
        is_spent = record.new in seats.ids_in_views() or max(noted, default=-1) >= number_of(
            record.new
        )
        can_start = not is_spent and seats.dead[:1] in ([], [record.old])
        if name not in names or not (can_start or seats.ids.get(name) == record.new):
            refuse([replacing(record)])
        return {name: record.new}

    def reason(self, name: str, node_id: str, restarts: bool) -> str:
        if not restarts:
            return "%s starts as %s, and takes the seat of a dead process." % (name, node_id)
        last = " last, because it leads" if name == self.look.leader else ""
        return "%s is replaced by %s%s." % (self.seats.seated[name], node_id, last)
