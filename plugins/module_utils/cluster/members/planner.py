# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans every change of members: while the cluster runs, or by forming it anew.

A pure function of one look. Every run plans again, so an interrupted change goes on.
The playbook site never stops a cluster that has its majority, so it can run every minute.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from ...basics.findings import Finding
from ..look import Look
from ..model import LOCKED
from .ids import fresh_number, id_of, name_in
from .launch_rules import FOUNDERS, SIZES
from .live_change import LiveChange, growth_steps
from .plan import UNFINISHED, Observed, Plan, Start, Step, Want
from .refusals import (
    FOREIGN,
    Refused,
    error_at_the_end,
    refusal,
    refuse,
    still_running,
    way_without,
    with_removed,
    wrong_hosts,
    wrong_names,
    wrong_nodes,
)
from .seats import are_founders_stuck, stuck_members
from .situation import Situation

NO_HOST = (
    "The inventory has %d hosts for the cluster's %d seats. Add a host for %s, and run the playbook"
    " again."
)
DOWNTIME = "There is a downtime: every node stops, and with them every slice."
AVOID_DOWNTIME = (
    "To avoid the downtime, use the playbook switchover, which moves to a second cluster."
)
HALTED = "The cluster is down: it has halted, or its hosts have lost their power."
NOT_FORMED = "The cluster is down: its nodes run, but have not formed it. So they start again."
# Verbs that also form a cluster of which no node runs.
FORMING = ("start", "upgrade", "add", "remove", "full_restart")


def plan_members(look: Look, want: Want, observed: Observed) -> Plan:
    """Return the steps from the processes that run now to what the operator asked for."""
    try:
        return Planner(Situation(look, want, observed)).plan()
    except Refused as refused:
        return Plan(want.change, refusals=refused.args)


def forming_steps(names: Sequence[str], number: int) -> list[Step]:
    """Three members found the cluster, in any order. The others join, so it can shrink again."""
    founders = tuple(names[:FOUNDERS])
    steps = [
        Step(
            name,
            "form",
            founders,
            f"{name} starts as {id_of(name, number)}: the cluster forms.",
            seats=FOUNDERS,
            start=Start(id_of(name, number), earlier=founders[:place]),
        )
        for place, name in enumerate(founders)
    ]
    steps += growth_steps(names[FOUNDERS:], founders, FOUNDERS)
    return [replace(step, all_stopped=True) for step in steps]


class Planner:
    """Its methods raise Refused. ``number``: that in the ids of founders."""

    def __init__(self, cluster: Situation):
        self.cluster = cluster
        self.look = cluster.look
        self.want = cluster.want
        self.observed = cluster.observed
        self.seats = cluster.seats
        self.staying = cluster.staying
        self.is_unfinished = self.want.phase in UNFINISHED
        self.has_majority = self.look.holds("majority") and bool(self.seats.voters)
        used = [*self.observed.last_ids, *self.observed.listed_ids, *self.seats.ids_in_views()]
        self.number = fresh_number(used, self.look.ids)

    def plan(self) -> Plan:
        want = self.want
        refuse(wrong_names(self.cluster))
        if self.has_majority and not self.changes_all():
            self.refuse_wrong_nodes()
            return self.while_running()
        if self.look.absent_running:  # their majority is only unconfirmed
            self.refuse_wrong_nodes()
        if not (self.has_majority or want.recover or self.is_unfinished):
            self.refuse_while_halting()
        if want.change not in FORMING:
            why = self.look.why_not("majority") if self.look.answering else ""
            refuse(no_majority=why, no_cluster=not why)
        self.refuse_wrong_nodes()
        return self.anew()

    def changes_all(self) -> bool:
        """Whether the change needs a new cluster, because Aether's versions do not mix."""
        want = self.want
        if want.change in ("add", "remove"):  # release 0.15.0 made them by a full restart
            return self.is_unfinished
        if want.change == "upgrade":
            return bool(self.observed.outdated) or self.is_unfinished
        return want.change == "full_restart"

    # --- what is in the way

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
        if voting and not are_founders_stuck(self.look):
            refuse([refusal("in_between", ", ".join(voting), "the cluster has no majority")])

    # --- form anew

    def anew(self) -> Plan:
        want, names = self.want, self.staying
        self.refuse_lost_hosts()
        if len(names) not in SIZES:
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
        is_new = not (self.look.answering or self.observed.last_ids or self.is_unfinished)
        if is_new and want.change != "full_restart":
            return Plan(want.change, tuple(steps))
        save = self.has_majority and not self.is_unfinished
        return Plan(
            want.change,
            tuple(steps),
            story=self.story(steps, save),
            save=save,
            restore=self.is_unfinished,
            anew=True,
        )

    def refuse_lost_hosts(self) -> None:
        """Refuse a forming that needs a member's silent host, with the command that omits it."""
        want = self.want
        members = set(self.observed.listed_names)
        unreachable = members.intersection(self.observed.unreachable)
        silent = unreachable.difference(self.observed.limited, self.cluster.lists)
        lost = [name for name in self.staying if name in silent]
        if not lost:
            return
        is_down = not (self.has_majority or self.is_unfinished)
        sentence = way_without(lost, len(self.staying) - len(lost), is_down)
        playbook = "recover" if is_down else "full_restart"
        removed = ",".join(dict.fromkeys([*want.remove, *want.gone, *lost]))
        play = f"{playbook} -e aether_remove={removed} -e aether_remove_dead=true"
        refuse([Finding("unreachable", sentence, play=play)])

    def wrong_count(self) -> Finding:
        """Name the hosts, and the members that only the peer lists on them still have."""
        names = with_removed(self.staying, self.want)
        wrong = refusal("member_count", len(self.staying), names)
        wrong = replace(wrong, remedy=self.way_to_a_good_size())
        if lacking := ", ".join(sorted(set(self.observed.listed_names) - set(self.look.ids))):
            return replace(wrong, problem=f"{wrong.problem} The inventory lacks {lacking}.")
        return wrong

    def way_to_a_good_size(self) -> str:
        size = len(self.staying)
        if size > max(SIZES):
            return "Use fewer and bigger hosts."
        if not self.want.remove or self.want.change == "full_restart":
            return f"Add {'two more hosts' if size == 1 else 'one more host'} to aether_nodes."
        if size > min(SIZES):
            return "Remove one member more, or one less."
        return "Keep at least three members. The playbook replace_node gives one another host."

    def story(self, steps: Sequence[Step], save: bool) -> tuple[str, ...]:
        if save:
            first = DOWNTIME, "The state is saved and read back first."
        elif self.is_unfinished:
            first = DOWNTIME, "The saved state of the interrupted run is used."
        else:
            first = (
                NOT_FORMED if self.look.answering and not self.want.recover else HALTED,
                "The state comes from the keepers on the hosts, as they have saved it last.",
            )
        names = ", ".join(step.node for step in steps)
        return (
            *first,
            "Then %s start as a new cluster, and the state is restored." % names,
            "If this run ends early, run the same command again, on any controller.",
            *([AVOID_DOWNTIME] if save else []),
        )

    # --- change the running cluster

    def while_running(self) -> Plan:
        want, seats, cluster = self.want, self.seats, self.cluster
        seatless = [n for n in self.staying if n not in seats.seated or self.is_to_fence(n)]
        joiners = [name for name in seatless if name not in cluster.left_out]
        self.refuse_other_size(seatless)
        stopping = {*self.observed.hung, *stuck_members(self.look)}
        ended = [name for name in joiners if not (self.is_to_fence(name) or name in stopping)]
        refuse([finding for name in ended for finding in still_running(seats, name)])
        # Members first: the dead seats are theirs.
        voting = {seats.name(voter) for voter in seats.voters}
        joiners.sort(key=lambda name: name not in voting)
        chosen = (want.only or self.staying) if want.change == "restart" else ()
        restarts = [name for name in chosen if name not in (*seatless, *self.observed.restarted)]
        if want.change in ("start", "restart"):
            restarts += [
                name for name in self.observed.damaged if name not in (*restarts, *seatless)
            ]
        steps = LiveChange(cluster, joiners, restarts).steps()
        joins = [step for step in steps if step.action == "join" and not step.only_resizes]
        if want.remove and joins and joins[-1].awaits_partner:  # open seats allow no stop
            refuse(grow=[name for name in joiners if name not in voting])
        if steps and self.observed.without_adapter:
            refuse([refusal("no_adapter", ", ".join(self.observed.without_adapter))])
        # Any member may lead when a node with a new name or address joins, so each must list it.
        is_new = want.change == "replace" or not set(joiners) <= {*voting, *self.observed.admitted}
        admitting = [Step(name, "admit") for name in seats.seated if is_new and steps]
        refuse(wrong_hosts(cluster, [*steps, *admitting]))
        notes = []
        if self.observed.restarted:
            notes.append("Restarted already: %s." % ", ".join(self.observed.restarted))
        if cluster.left_out:
            notes.append("Unreachable, and not started: %s." % ", ".join(cluster.left_out))
        notes += error_at_the_end(cluster)
        return Plan(want.change, tuple(steps), notes=tuple(notes))

    def is_to_fence(self, name: str) -> bool:
        return self.want.to_fence and name == self.want.replace

    def refuse_other_size(self, seatless: Sequence[str]) -> None:
        """Only add_node begins a growth. Once the members admit a host, each playbook goes on."""
        want, seats, size = self.want, self.seats, len(self.staying)
        if size == seats.count:
            return
        names = {seats.name(voter) for voter in seats.voters}
        if size > seats.count:
            new = [name for name in seatless if name not in names]
            if want.change not in ("add", "start", "restart") or self.cluster.left_out:
                refuse(grow=new)
            if want.change != "add" and not set(new) <= set(self.observed.admitted):
                refuse(grow=new)
        elif want.change != "remove":
            lacking = ", ".join(sorted({*map(name_in, seats.voters)}.difference(self.staying)))
            sentence = NO_HOST % (size, seats.count, lacking or "the member that has ended")
            refuse([Finding("cannot_replace", sentence)])
        if size not in SIZES:
            refuse([self.wrong_count()])
        if size < seats.leaders.floor and not self.observed.without_adapter:
            refuse([refusal("below_floor", seats.leaders.floor)])
