# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Starts, restarts or stops one node on its host, and waits until it is in sync.

A node that comes up out of sync is restarted at once, before any other node is touched
(docs/product.md 2).
"""

from __future__ import annotations

import time
from dataclasses import replace
from functools import cached_property
from typing import Any

from ...basics.causes import explain, in_words
from ...basics.errors import AetherError, Data, Options
from ...basics.findings import Finding
from ...basics.waiting import FIRST_PAUSE, Lasting, Polled
from ...cluster.look import Look
from ...cluster.member_step import MemberStep
from ...cluster.membership import is_silent_but_connected, unseen_by
from ...cluster.placement import (
    GIVEN_UP_AFTER,
    Numbers,
    autoscaled,
    given_up,
    only_on,
    replaced,
    wanted_numbers,
)
from ...cluster.quorum import needed
from ...cluster.refusals import found
from ...operations.applications.jars import upload_again
from ...operations.applications.slice_jars import has_all_jars, provide
from ...operations.ending import finished_first
from ...operations.members.arrival import (
    CONNECTED_TIMEOUT,
    SYNC_TIMEOUT,
    Arrival,
    node_result,
    wait_for_peers,
    wait_for_sync,
    wait_until_gone,
)
from ...operations.members.balancer import PlaceInBalancer
from ...operations.members.hanging_writes import writes_hang
from ...operations.members.plan_checks import migrating
from ...operations.members.quorum_check import make_whole
from ...operations.members.start import verify_access, verify_start
from ...operations.members.trial import Canary
from ...operations.routes import read_routing
from ...operations.session import Session, common_result
from ...operations.step_log import StepLog
from ...operations.via_leader import write_through
from .dialect.api import v1
from .drains import drain
from .drains.eviction import Eviction
from .instances.autoscaling import undo_autoscaling
from .instances.owner import owner_of
from .order.changes import check_step
from .order.leaving import leaving_during
from .order.ordering import proposed_leader

# Seconds. A new leader is elected within 18 s, and a dead member leaves the views after 18 s.
GATE_TIMEOUT = 45.0
# The first leader is elected 2 s after the majority runs, or later. An earlier restart delays it.
FORMING_AFTER = 20.0
# The first writes take 3 s, or hang until one more node runs (docs/product.md 2).
BARE_MAJORITY_TIMEOUT = 6.0
# A new leader is elected within 2 s after a write, and a slice takes some seconds to start.
HANDOVER_TIMEOUT = 10.0
# For instances that an earlier step has stopped; after that the step happens anyway.
SLICES_TIMEOUT = 20.0
SETTLE_TIMEOUT = 30.0

ACTIONS = {"started": "join", "restarted": "restart", "stopped": "stop"}
NO_LEADER = "%s No member has a leader. The end of this run restarts members until one leads."
NOT_DRAINED = "%s stops without a complete drain, so some requests may fail. %s"
FALLS_BACK = (
    "{node} cannot join before the members restart. {reason} It is stopped, and the playbook"
    " continues in the other order: a member restarts first, and its slices run with one instance"
    " less meanwhile."
)
SITE_FIRST = "This task changes no other member, so run the playbook site before you repeat it."
RESTART_IT = "Restart the service of the member that leaves, and run the playbook again."
ADVICE = (
    "%s has its previous configuration and JAR again (%s), and is in sync. To continue, correct"
    " the inventory and run the same playbook again, without aether_since. To roll back, run"
    " upgrade -e aether_release=%s for the previous JAR, or rolling_restart with the old"
    " configuration. If all members must change at once, such as their ports, use full_restart."
)


class ShortListFailed(Exception):
    """A new node cannot join before the members restart. The argument says why."""


class NodeChange:
    """``step``: of the plan, or the same for a task without one.

    ``wanted``: what the started node is compared with. ``starts``: how often it was started.
    """

    def __init__(self, params: Options, session: Session):
        given = MemberStep.from_data(params["step"])
        self.state = params["state"]
        if session.on_host is None:
            text = "state=%s changes the node's host. Run the task there, without delegate_to."
            raise AetherError("bad_input", text % self.state)
        self.params, self.session, self.name = params, session, params["name"]
        self.run_on_host, self.began, self.starts = session.on_host, time.monotonic(), 0
        self.had_leader = True  # before the change; see is_led
        self.was_connected = False  # to another member, before the change
        self.not_drained = ""  # why a graceful step could not move its slices
        self.step = replace(given, node=self.name, action=given.action or ACTIONS[self.state])
        self.wanted = {**given.wanted, "peers": self.step.entries}
        self.service = dict(params["service"])
        if self.step.release:  # the plan decides it, not the inventory
            self.service["release"] = self.wanted["release"] = self.step.release

    def run(self) -> Data:
        drains = self.step.graceful and not self.step.skips_drain
        try:
            with owner_of(self.session).asking_last(self.name if drains else ""):
                return self.change()
        except ShortListFailed as reason:
            return self.fall_back(str(reason))

    def fall_back(self, reason: str) -> Data:
        """Leave the cluster as the plan found it. The playbook continues with its fallback."""
        session = self.session
        if self.starts:
            self.as_it_is("stopped", enabled=False)
            wait_until_gone(session, self.name, GATE_TIMEOUT)
        text = FALLS_BACK.format(node=self.name, reason=reason)
        session.say(text)
        return common_result(session, None, msg=text, changed=self.starts > 0, falls_back=True)

    def change(self) -> Data:
        """The check that the cluster survives this comes directly before the stop."""
        session, step, node, state = self.session, self.step, self.name, self.state
        session.disk_lists, arrival = dict(step.disk_lists), Arrival()
        starts = state != "stopped" and not session.check_mode
        log = StepLog(session.folder)
        if not self.is_start_after_reboot():
            log.note_stuck_drain(False)
        leads = self.may_go_ahead() and not session.check_mode
        if self.stops_undrained():
            log.note_undrained(node, self.not_drained)
        numbers = step.numbers if step.count else wanted_numbers(session.last)
        hangs_connected = is_silent_but_connected(session.last, node)
        if step.reboot and state == "stopped":
            return self.stop_for_reboot(leads)
        if step.reboot:
            done = self.start_after_reboot()
        elif state == "restarted" and (leads or self.not_drained):
            done = self.stop_then_start(leads)
        else:
            done = self.on_host()
        if session.disk_lists:
            session.disk_lists[node] = list(step.peers)
        outcome = "started" if step.action == "form" else state
        text = f"{node} {'would be' if session.check_mode else 'is'} {outcome}."
        if starts:
            arrival = self.start(done, leads)
            if leads and not step.count:  # after a plan, the play does it for all members
                make_whole(session, SETTLE_TIMEOUT)
            text = "%s Starts: %d." % (arrival.waited.last, self.starts)
        elif leads:
            self.wait_for_another_leader()
        elif hangs_connected and not session.check_mode:  # else they would refuse its next start
            wait_until_gone(session, node, GATE_TIMEOUT)
        if numbers and not (session.check_mode or step.precedes_urgent):
            self.keep_numbers(numbers)
            owner_of(session).repair()  # keepers leave that to a play that holds the lock
        if starts and step.restores_counts_among and self.eviction:
            self.eviction.begin_restoring()
        if step.count:
            self.say_step_done(text, has_started=starts)
        return common_result(
            session,
            arrival.look,
            arrival.waited,
            msg=text,
            changed=done["changed"] or self.starts > 1,
            changed_files=done["changed_files"],
            diff=done.get("diff") or [],  # without files that have secrets
            starts=self.starts,
            seconds=round(time.monotonic() - self.began, 1),
            **node_result(arrival.look, node),
        )

    def say_step_done(self, text: str, has_started: bool) -> None:
        """``text``: the task's message, which serves where no node has started."""
        step = self.step
        if self.session.check_mode:
            self.session.say(step.numbered(text, is_done=False))
            return
        if has_started:
            outcomes = {"form": "is started", "restart": "is back and in sync"}
            text = f"{self.name} {outcomes.get(step.action, 'is in sync')}"
        starts = f", {self.starts} starts" if self.starts > 1 else ""
        effort = f"{time.monotonic() - self.began:.0f} s{starts}"
        self.session.say(step.numbered(f"{text.rstrip('.')} ({effort}).", is_done=True))

    @finished_first()  # the host would go on, and nobody would know how long
    def on_host(self, **options: Any) -> Data:
        """Run _aether_service on the node's host."""
        arguments = {**self.service, "node_id": self.name, "state": self.state, **options}
        # A node that this run has stopped must start again, whoever has the lock then.
        self.service.pop("lock", None)
        self.starts += arguments["state"] in ("started", "restarted")
        stops = arguments["state"] in ("stopped", "restarted")
        if self.session.history and not self.session.check_mode and stops:
            self.session.history.stops(self.name)
        if arguments["state"] is None:  # only its files change
            del arguments["state"]
        done = self.run_on_host("_aether_service", arguments)
        if done.get("failed") or done.get("unreachable"):
            text = "%s: %s" % (self.name, str(done.get("msg", "the host does not answer")).strip())
            raise AetherError("not_changed", text, node=self.name)
        return done

    def as_it_is(self, state: str = "restarted", **options: Any) -> Data:
        """Restart or stop what is on the host."""
        return self.on_host(state=state, files=[], absent=[], release="", **options)

    # --- before

    def may_go_ahead(self) -> bool:
        """Prepare, drain, and check the step. True if the node leads."""
        session, step = self.session, self.step
        if self.is_start_after_reboot():  # it is down, so a start can only help
            return False
        # In check mode, a plan has checked the JARs.
        if step.action != "stop" and not (session.check_mode and step.count):
            self.prepare()
        leads = self.check()
        repairs_now = step.action in ("restart", "stop") or step.precedes_urgent
        if repairs_now and not step.is_urgent and self.repairs_subscriptions():
            leads = self.check()
        is_unplanned = not step.count
        if step.action == "join" and self.eviction and self.changes_leader():
            self.eviction.before_leader_changes()
        if step.graceful and step.leaves_during_drain and not session.check_mode:
            self.drain_while_leaving(PlaceInBalancer(session, self.name, step.graceful))
        elif not (self.eviction and session.last.witness.targets and (step.drain or is_unplanned)):
            return leads
        elif step.drain:
            self.eviction.keep_room(step.most_instances)
            self.not_drained = self.eviction.run()
        else:
            owner_of(session).before_drain(self.eviction.leeway, keep_room=False)
        if self.not_drained:
            session.say(NOT_DRAINED % (self.name, self.not_drained))
        if self.eviction and (leads or self.changes_leader()):
            self.eviction.before_leader_changes()
        return self.check()

    def is_start_after_reboot(self) -> bool:
        return bool(self.step.reboot) and self.state != "stopped"

    def stops_undrained(self) -> bool:
        """Tell whether the member stops with instances, although the inventory asks for a drain."""
        step = self.step
        is_start = self.state == "started" or self.is_start_after_reboot()
        if is_start or self.session.check_mode or not (step.graceful or step.drains_first):
            return False
        look = self.session.last
        view = look.view(self.name)
        loaded = set(view.loaded or ()) if view else set()
        return bool(self.not_drained or loaded.intersection(look.layout.on(self.name)))

    def changes_leader(self) -> bool:
        """A node that starts proposes a leader from its own peer list."""
        look = self.session.last
        starts_in_plan = bool(self.step.peers) and self.step.action != "stop"
        if not (starts_in_plan and look.leader and look.witness.targets):
            return False
        return proposed_leader(look.with_state, self.step) != look.leader

    def drain_while_leaving(self, place: PlaceInBalancer) -> None:
        """Keep the member's instances in use until they are replaced."""
        place.wait_for_other_members()  # a refusal now has cost no instance
        if self.eviction:
            self.eviction.keep_room(self.step.most_instances)
            self.not_drained = self.eviction.run(leave_balancer=place.begin_leaving)
        place.begin_leaving()
        place.leave()

    def repairs_subscriptions(self) -> bool:
        """Repair them before a stop, which erases the events that show the loss. True if needed."""
        session = self.session
        if session.check_mode or not read_routing(session).delivery.repairable_problems():
            return False
        owner_of(session).repair()
        return True

    @cached_property
    def eviction(self) -> Eviction | None:
        """None unless the step is graceful."""
        session, step = self.session, self.step
        if not (step.graceful and session.dialect.CAN_APPLY) or session.check_mode:
            return None
        if step.skips_drain:
            return None
        return Eviction(session, self.name, step.peers, step.graceful.timeout)

    def prepare(self) -> None:
        """Provide the JARs, and start instances that the product has given up.

        Else each restart would cost one more of them, until none is left (docs/product.md 6).
        """
        session, look = self.session, self.session.observe()
        at_stake = self.step.action == "restart" and self.name in look.with_state
        if self.step.new and not at_stake:
            refusals = provide(session, look, new=self.name)
        elif self.step.has_jars or self.step.count and has_all_jars(session, look, self.name):
            refusals = []  # a plan has looked at the other hosts
        else:
            refusals = provide(session, look, [self.name] if at_stake else [])
        if refusals and at_stake:
            raise self.refused(refusals)
        for refusal in refusals:
            session.say(refusal.sentence)
        if session.check_mode or self.step.is_urgent:
            return
        if self.step.action == "restart" and look.leader and given_up(look):
            session.say(make_whole(session, SLICES_TIMEOUT))

    def check(self) -> bool:
        """Check the step again, and wait while a refusal may pass. True if the node leads."""
        session, node, step = self.session, self.name, self.step
        if step.lost:
            text = "%s failed or is unreachable. No further host is changed."
            raise AetherError("lost_host", text % ", ".join(step.lost))
        if step.action == "form" or session.check_mode and step.number > 1:
            self.had_leader = step.action != "form"
            return False  # in check mode the earlier steps did not happen
        refusals: list[Finding] = []
        began = time.monotonic()
        gone = Lasting()

        def poll() -> Polled:
            nonlocal refusals
            hanging = step.drain and writes_hang(session)  # it may be slow, so it comes first
            look = session.look()
            # Without a plan the node keeps its peer list. If it is down, the inventory's counts.
            peers = look.peer_lists.get(node, look.listed)
            refusals = check_step(look, replace(step, peers=step.peers or tuple(peers)))
            if step.has_short_list and look.leader in step.peers and not session.check_mode:
                raise ShortListFailed(f"{look.leader} leads now.")
            if step.action != "join":  # a member that is down may start at any time
                refusals += migrating(session)
            if left := sorted(i for i in session.demanded if not look.members[i].in_sync):
                sentence = f"Down or out of sync since this task began: {', '.join(left)}."
                refusals.append(Finding("not_back", sentence))
            if hanging and not refusals and (step.action, node) != ("restart", look.oldest):
                refusals += found(writes_hang=look.oldest)
            last = only_on(look, node)
            if last and not refusals and time.monotonic() - began < SLICES_TIMEOUT:
                text = "%s runs the only instance of %s: another one must start first"
                return session.check_mode, text % (node, ", ".join(last))
            # Keepers restore an application only after this run.
            is_gone = gone.has_lasted(any(r.code == "vanished" for r in refusals), GIVEN_UP_AFTER)
            return is_gone or not refusals, in_words(refusals)

        has_ended = session.wait(poll, 0.0 if session.check_mode else GATE_TIMEOUT).met
        look = session.last
        if refusals or not has_ended:
            raise self.refused(refusals)
        self.had_leader = self.is_led(look)
        self.was_connected = self.is_connected(look)
        return look.leader == node

    def is_led(self, look: Look) -> bool:
        """Whether the cluster has a leader. Where the API shows none, a quorum stands for it."""
        return look.leader is not None if self.session.dialect.HAS_LEADER else look.quorate

    def is_connected(self, look: Look) -> bool:
        view = look.view(self.name)
        return bool(view and view.peers - {self.name})

    def refused(self, refusals: list[Finding]) -> AetherError:
        text = "%s and the nodes after it are not changed. %s" % (self.name, explain(refusals))
        if not self.step.count and {"out_of_sync", "not_back"} & {r.code for r in refusals}:
            text += f" {SITE_FIRST}"
        data = [refusal.as_data() for refusal in refusals]
        result = common_result(self.session, self.session.last)
        return AetherError("refused", text, refusals=data, result=result)

    def stop(self, leads: bool) -> Data:
        """For a member that starts again."""
        done = self.as_it_is("stopped")
        if leads:
            self.wait_for_another_leader()
        if self.not_drained and self.eviction and self.step.precedes_stop:
            self.eviction.keep_free()
        return done

    def stop_for_reboot(self, leads: bool) -> Data:
        """The service stays enabled: a host that is back late rejoins by itself."""
        changed = self.stop(leads)["changed"]
        text = "%s is stopped for maintenance." % self.name
        return common_result(self.session, None, msg=text, changed=changed, unfinished=True)

    def start_after_reboot(self) -> Data:
        """New files are written only now: the copies for a rollback do not survive a reboot."""
        written = self.on_host(state=None, report=False)
        started = self.as_it_is("restarted" if written["changed_files"] else "started")
        return {**started, **written, "changed": True}

    @finished_first()
    def stop_then_start(self, leads: bool) -> Data:
        """If its new files cannot be written, it starts again all the same."""
        self.stop(leads)
        try:
            return self.on_host()
        except AetherError as error:
            outcome = "runs again, maybe with some of the new files"
            try:
                self.as_it_is()
            except AetherError as failed_start:
                outcome = f"is stopped, and does not start ({failed_start.message.rstrip('.')})"
            text = "%s. %s %s. Run the playbook again."
            error.message = text % (error.message.rstrip("."), self.name, outcome)
            raise

    def wait_for_another_leader(self) -> None:
        """After the leader has stopped: wait until another one leads and has started its slices.

        Without a write, the others notice the stop only after 17.7 s. A leader that returns earlier
        still leads, and counts instances that it no longer runs (docs/product.md 5).
        """
        session, node = self.session, self.name
        session.observe()

        def another_leads() -> bool:
            return session.observe().leader not in (None, node)

        def poll() -> Polled:
            text = "Another member has to lead, and to start the slices of %s." % node
            return another_leads() and replaced(session.observe(), node), text

        try:
            why = "the others notice with it that %s is stopped" % node
            with session.client.within(0.5):  # a write that hangs ends when this node is back
                request = v1.change_nothing()
                write_through(session, request, why, another_leads)
            handover = session.wait(poll, HANDOVER_TIMEOUT, longest_pause=FIRST_PAUSE)
            if not handover.met:
                session.say(f"{handover.last} That takes too long. The change of {node} continues.")
        except AetherError as error:
            session.say("%s The change of %s continues." % (error.message, node))

    # --- after the start

    def start(self, done: Data, led: bool) -> Arrival:
        """Wait until the node is in sync, and as good as the others. Otherwise undo the change."""
        session, seconds = self.session, self.params["trial_seconds"] or self.step.trial
        try:
            arrival = self.wait_until_in_sync(done, led)
            if arrival.look and arrival.succeeded:  # else no member has a leader
                upload_again(session, self.name)
            if seconds and self.step.action == "restart":
                self.try_out(seconds, can_roll_back=bool(done["changed_files"]))
            return arrival
        except AetherError as error:
            raise self.undone(done, error) from error

    def try_out(self, seconds: float, can_roll_back: bool) -> None:
        """Watch the member as a canary. If it fails, take it out of service for its rollback."""
        if self.eviction and owner_of(self.session).debts.lowered():
            drain.settle(self.session)  # on trial it has to run its slices
        canary = Canary(self.params, self.session)
        try:
            canary.watch(seconds)
        except AetherError:
            if can_roll_back:
                canary.leave_balancer()
                not_drained = self.eviction.run() if self.eviction and self.step.drain else ""
                if not_drained:
                    self.session.say(NOT_DRAINED % (self.name, not_drained))
            raise

    def keep_numbers(self, numbers: Numbers) -> None:
        """Restore numbers of instances that the autoscaler has changed because of this change."""
        session = self.session
        if self.state == "stopped":
            session.observe()
        room = len(self.step.peers or session.last.ids)
        follows_drains = self.eviction or self.step.skips_drain  # of earlier steps, too
        if autoscaled(numbers, session.last, room) and follows_drains:
            now = wanted_numbers(session.last)
            lowered = owner_of(session).debts.lowered()
            own = {a: now[a] for a in now if a in lowered and now[a][0] == lowered[a]["to"]}
            numbers = {**numbers, **own}
        try:
            said = undo_autoscaling(session, numbers, room)
        except AetherError as error:  # the member itself has changed as planned
            sentence = f"What Aether's autoscaler has changed stays so. {error.message}"
            session.say(sentence)
            StepLog(session.folder).note_warning(sentence)
            return
        if said:
            session.say(" ".join(said))
            session.say(make_whole(session, SETTLE_TIMEOUT))
            owner_of(session).repair()

    def wait_until_in_sync(self, done: Data, led: bool = False) -> Arrival:
        """Restart the node until it is in sync. Raises AetherError after the last attempt.

        If it never connects to a member in two starts in a row, the network is blocked.
        """
        node, action, before = self.name, self.step.action, ""
        while True:
            verify_start(self.session, node, done["start"], self.wanted)
            verify_access(self.session, node)
            arrival = self.wait_for_arrival(led)
            if arrival.succeeded:
                return arrival
            verify_access(self.session, node)  # a slow node may answer only now
            reason = arrival.waited.last
            # The leader knows the node now, and would spoil its next start.
            if self.step.has_short_list and arrival.look and arrival.look.members[node].ready:
                raise ShortListFailed(reason)
            if arrival.look and self.lacks_only_a_leader(arrival.look):
                # Another restart of this node does not end that (docs/product.md 2).
                self.session.say(NO_LEADER % reason)
                return arrival
            cause = "" if arrival.is_dropped else arrival.restart
            if before == cause == "cut_off":
                raise AetherError("cut_off", f"{reason} {RESTART_IT}", node=node)
            is_blocked = before == cause == "unconnected" and action != "form"
            # Each further start would keep the whole cluster down for longer.
            is_blocked |= self.step.all_stopped and before == cause != "out_of_sync"
            if self.starts > self.params["attempts"] or not arrival.restart or is_blocked:
                text = "After %d starts: %s" % (self.starts, reason)
                if arrival.look and unseen_by(arrival.look, node):
                    text += " Is the network between them blocked?"
                raise AetherError("out_of_sync", text, node=node, reason=arrival.restart)
            self.session.say("%s Restarting %s (start %d)" % (reason, node, self.starts + 1))
            with finished_first():
                if arrival.is_dropped:  # a member has missed its stop (docs/product.md 2)
                    self.as_it_is("stopped")
                    wait_until_gone(self.session, node, GATE_TIMEOUT)
                # Mostly the writes after its own stop were the cause, and have passed. The short
                # interval lasts as long as the process, so it is for writes that do not pass.
                done = self.as_it_is(soon=before == cause == "out_of_sync")
            before = cause

    def lacks_only_a_leader(self, look: Look) -> bool:
        """Whether the node is back in a cluster that had no leader, and still has none."""
        if self.had_leader or self.is_led(look):
            return False
        is_cut_off = self.was_connected and not self.is_connected(look)
        return look.members[self.name].answers and not is_cut_off

    def wait_for_arrival(self, led: bool) -> Arrival:
        session, node, step = self.session, self.name, self.step
        timeout = self.params["timeout"] or SYNC_TIMEOUT
        if step.action != "form":
            # A node writes that it is on duty up to 2 s after its start. The next node connects
            # later than that, and after the last step the play verifies the cluster.
            unlisted = step.count > 0 and not led
            timeout = timeout if self.had_leader else min(timeout, FORMING_AFTER)
            leaving = leaving_during(session.last, step)
            members = (*step.peers, *(step.running if step.has_short_list else leaving))
            return wait_for_sync(session, node, timeout, members, None, unlisted, leaving)
        patience = self.params["timeout"] or CONNECTED_TIMEOUT
        arrival = wait_for_peers(session, node, step.earlier, patience)
        among = (*step.earlier, node)
        spare = len(among) - needed(step.peers)
        if not arrival.succeeded or spare < 0:
            return arrival
        # From here on the cluster has a majority, and writes after each start. They would leave the
        # next node out of sync. If they hang, only the next node helps.
        is_bare = spare == 0 and step.number < step.count
        timeout = BARE_MAJORITY_TIMEOUT if is_bare else timeout
        in_sync = wait_for_sync(session, node, timeout, among, FORMING_AFTER)
        return arrival if is_bare else in_sync

    def undone(self, done: Data, error: AetherError) -> AetherError:
        """Restore the former files and release of a member. Stop and disable a new node.

        Returns the error with the outcome.
        """
        node, files = self.name, ", ".join(done["changed_files"])
        data = {"node": node, "why": error.data}
        if self.step.new:
            self.as_it_is("stopped", enabled=False)
            text = "%s %s is stopped and disabled again." % (error.message, node)
            return AetherError("not_added", text, **data)
        if self.step.action != "restart" or not files:
            runs = "still runs" if done["start"]["running"] else "has ended, and systemd starts it"
            return AetherError(error.kind, "%s %s %s." % (error.message, node, runs), **data)
        try:
            self.starts = 0
            former = self.as_it_is(former=True)
            self.wanted = {}
            self.wait_until_in_sync(former)
            outcome = ADVICE % (node, files, self.step.former or "ID")
        except AetherError as second:
            outcome = "With its previous configuration and JAR (%s) it fails, too: %s"
            outcome = outcome % (files, second.message)
        text = "%s %s" % (error.message, outcome)
        return AetherError("not_changed", text, changed_files=done["changed_files"], **data)
