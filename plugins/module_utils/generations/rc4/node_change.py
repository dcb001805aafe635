# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""One step on 1.0.0-rc4: replaces a member, starts a node of a new cluster, or stops one.

A process that has ended never comes back, and a reservation cannot be taken back. So nothing is
undone here: an error says how the cluster is, and which play helps (docs/product-rc4.md 3 to 5).
"""

from __future__ import annotations

import time
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from ...basics.causes import explain, in_words
from ...basics.errors import AetherError, Data, Options, with_code
from ...basics.findings import Finding
from ...basics.times import utc
from ...basics.waiting import FIRST_PAUSE, SOON, Lasting, Polled, Waited
from ...cluster.member_step import MemberStep
from ...cluster.model import Replacement
from ...cluster.placement import only_on
from ...cluster.refusals import found
from ...operations.applications.slice_jars import provide
from ...operations.ending import finished_first
from ...operations.members.arrival import node_result
from ...operations.members.plan_checks import migrating
from ...operations.members.start import verify_start
from ...operations.members.trial import Canary
from ...operations.session import Session, common_result
from ...operations.via_leader import write_through
from .api import rc4
from .drain import send_drain
from .refusals import ANEW, never_ends, refusal
from .replacement_check import Turn, turn_of
from .seats import DONE, KEPT_BOTH, ROLLED_BACK, Seats

# Seconds. The product tries a new node for 30 s before the next one may come.
TURN_TIMEOUT = 90.0
SEAT_TIMEOUT = 120.0  # also for a new cluster
RECORD_TIMEOUT = 240.0  # after that, until the record ends
# The leader looks at a record every second. One that stays so long stays for good.
STAYS_AFTER = 15.0
ENDED_AFTER = 30.0  # a node that does not answer for so long has ended
DRAIN_TIMEOUT = 40.0  # the node finishes its requests for up to 30 s
SLICES_TIMEOUT = 20.0  # for instances that an earlier step has stopped

NEEDS_PLAN = (
    "A node of Aether 1.0.0-rc4 starts only under a fresh id, which only a playbook gives it."
    " The playbook site starts %s if it is down, and rolling_restart with --limit restarts it."
)


class NodeChange:
    """``seats``: of the last look. ``done``: what _aether_service has returned."""

    def __init__(self, params: Options, session: Session):
        self.state = params["state"]
        if session.on_host is None:
            text = "state=%s changes the node's host. Run the task there, without delegate_to."
            raise AetherError("bad_input", text % self.state)
        self.params, self.session, self.name = params, session, params["name"]
        self.run_on_host, self.began = session.on_host, time.monotonic()
        self.step = replace(MemberStep.from_data(params["step"]), node=self.name)
        self.seats, self.waited = Seats(session.last), Waited()
        self.done: Data = {"changed": False, "changed_files": []}
        self.warnings: list[str] = []

    def run(self) -> Data:
        session, step = self.session, self.step
        if step.lost:
            text = "%s failed or is unreachable. No further host is changed."
            raise AetherError("lost_host", text % ", ".join(step.lost))
        if self.state == "stopped":
            text = self.hand_over() if step.successor else self.stop()
        elif not step.node_id:
            if self.state != "started" or self.name not in self.observe().seated:
                raise AetherError("cannot", NEEDS_PLAN % self.name)
            text = "%s runs as %s." % (self.name, self.seats.seated[self.name])
        else:
            text = self.form() if step.action == "form" else self.replace()
        if step.count:
            session.say(step.numbered(text, is_done=not session.check_mode))
        look = session.last if session.last.views else None
        return common_result(
            session,
            look,
            self.waited,
            msg=text,
            changed=self.done["changed"] or any(session.actions),
            changed_files=self.done["changed_files"],
            diff=self.done.get("diff") or [],  # without files that have secrets
            starts=int("start" in self.done),
            seconds=round(time.monotonic() - self.began, 1),
            warnings=self.warnings,
            **node_result(look, self.name),
        )

    def observe(self) -> Seats:
        self.seats = Seats(self.session.observe())
        return self.seats

    @property
    def answers(self) -> bool:
        """Whether the node has answered under its fresh id at the last look."""
        return self.seats.ids.get(self.name) == self.step.node_id

    def refused(self, refusals: Sequence[Finding]) -> AetherError:
        text = "%s and the nodes after it are not changed. %s" % (self.name, explain(refusals))
        data = [finding.as_data() for finding in refusals]
        result = common_result(self.session, self.session.last)
        return AetherError("refused", text, refusals=data, result=result)

    @finished_first()  # the host would go on, and nobody would know how long
    def on_host(self, state: str) -> None:
        """Run _aether_service on the node's host."""
        session, release = self.session, self.step.release
        arguments: dict[str, Any] = {"node_id": self.name, **self.params["service"], "state": state}
        if release:  # the plan decides it, not the inventory
            arguments["release"] = release
        if session.history and not session.check_mode:
            session.history.stops(self.name)
        done = self.run_on_host("_aether_service", arguments)
        if done.get("failed") or done.get("unreachable"):
            text = "%s: %s" % (self.name, str(done.get("msg", "the host does not answer")).strip())
            raise AetherError("not_changed", text, node=self.name)
        self.done = done

    def verify(self) -> None:
        wanted = {**self.step.wanted, "peers": self.step.entries}
        wanted.update({"release": self.step.release} if self.step.release else {})
        start = self.done.get("start")
        if start is None:
            return
        if not wanted.get("keys"):
            # Also a rollback: the previous files must start, and status names an open API.
            verify_start(self.session, self.name, {**start, "keys": False}, wanted)
        elif not verify_start(self.session, self.name, start, wanted, self.seat_timeout):
            text = "%s does not answer, so it is unknown whether it demands an API key."
            raise AetherError("not_present", text % self.name, node=self.name)

    # --- stop

    def stop(self) -> str:
        look = self.observe().look
        if not self.step.count and not look.answering:
            raise self.refused(found(no_cluster=True))
        if self.seats.ids.get(self.name) in self.voters_of_any() and not look.survives({self.name}):
            raise self.refused(found(no_margin=True))
        self.on_host("stopped")
        text = "%s %s stopped. Only the playbook site starts it again, under a fresh id."
        return text % (self.name, "would be" if self.session.check_mode else "is")

    def hand_over(self) -> str:
        """Reserve the member's seat for its successor on another host, then drain and stop it."""
        session, successor = self.session, self.step.successor
        if self.name not in self.observe().seated:
            return self.stop()
        old = self.wait_for_turn(successor)
        with finished_first():
            self.reserve(old, successor)
            self.drain(old)
            self.on_host("stopped")
        if session.check_mode:
            return f"{self.name} would be stopped."

        def is_vacant() -> Polled:
            return old in self.observe().dead, f"The leader has to notice the end of {old}."

        session.wait(is_vacant, TURN_TIMEOUT, longest_pause=SOON)
        return f"{old} is stopped. Its seat is reserved for {successor}."

    def voters_of_any(self) -> set[str]:
        known = (view.processes for view in self.seats.look.answering)
        return {voter for processes in known if processes for voter in processes.voters}

    # --- a new cluster

    def form(self) -> str:
        """The last step waits for all: the cluster forms only when every node runs."""
        session, step = self.session, self.step
        if session.check_mode:
            self.on_host("restarted")
            return "%s would start as %s." % (self.name, step.node_id)
        former = sorted(set(self.observe().ids.values()) - set(step.ids))
        if former:
            why = "%s still runs, and must not meet the new cluster" % ", ".join(former)
            raise self.refused([refusal("outdated_plan", why)])
        if not self.answers:
            self.start_founder()
        if step.node != step.peers[-1]:
            return "%s runs as %s, and waits for the others." % (self.name, step.node_id)
        self.waited = session.wait(self.has_formed, self.seat_timeout, longest_pause=FIRST_PAUSE)
        if not self.waited.met:
            text = "After %.0f s: %s Is the network between them open? Then run the playbook again."
            text %= (self.waited.seconds, self.waited.last)
            raise AetherError("not_formed", text, node=self.name)
        return self.waited.last

    def start_founder(self) -> None:
        """A node with an open API does not stay: the cluster would form with it."""
        self.on_host("restarted")
        try:
            self.verify()
        except AetherError as error:
            if "api_open" in error.data.get("codes", ()):
                self.on_host("stopped")
                error.message += " %s is stopped." % self.name
            raise

    def has_formed(self) -> Polled:
        seats, ids = self.observe(), set(self.step.ids)
        missing = sorted(ids - set(seats.seated.values()))
        if missing or set(seats.voters) != ids or seats.leaders.stage != "STABLE":
            return False, "The cluster has not formed with %s." % ", ".join(missing or sorted(ids))
        return True, "The cluster has formed with %s." % ", ".join(seats.voters)

    @property
    def seat_timeout(self) -> float:
        return self.params["timeout"] or SEAT_TIMEOUT

    # --- replace one

    def replace(self) -> str:
        session, step = self.session, self.step
        if session.check_mode and step.number > 1:  # the earlier steps did not happen
            self.on_host("restarted")
        elif self.observe().ids.get(self.name) != step.node_id and not step.has_started:
            self.provide_jars()
            old = self.wait_for_turn(step.node_id)
            self.swap(old)
        if session.check_mode:
            return "%s would start as %s." % (self.name, step.node_id)
        try:
            self.verify()
            text = self.wait_for_seat()
        except AetherError as error:
            error.message += " " + self.what_helps()
            raise
        self.check_record()
        self.warn_if_idle()
        seconds = self.params["trial_seconds"] or step.trial
        if seconds and step.action == "restart":
            self.try_out(seconds)
        return text

    @finished_first()
    def swap(self, old: str) -> None:
        """Successor and member have the same ports, so one ends before the other starts."""
        self.reserve(old, self.step.node_id)
        if old and self.seats.ids.get(self.name) == old:
            self.drain(old)
        try:
            self.on_host("restarted")
        except AetherError as error:
            text = "%s. %s stays reserved for ten minutes. The same playbook resumes with it."
            error.message = text % (error.message.rstrip("."), self.step.node_id)
            raise

    def drain(self, old: str) -> None:
        """Let the process finish its requests, which a stop does not. Best effort."""
        session = self.session

        def has_ended() -> Polled:
            return self.name not in self.observe().ids, "%s finishes its requests." % old

        try:
            send_drain(session, self.name, old)
        except AetherError as error:
            session.say("%s stops without a drain. %s" % (old, error.message))
        else:
            session.wait(
                has_ended, 0.0 if session.check_mode else DRAIN_TIMEOUT, longest_pause=SOON
            )
        # Time has passed since the quorum check.
        if self.name in self.observe().ids and not self.seats.look.survives({self.name}):
            raise self.refused(found(no_margin=True))

    def provide_jars(self) -> None:
        at_stake = [self.name] if self.name in self.seats.seated else []
        refusals = provide(self.session, self.seats.look, at_stake)
        if refusals and at_stake:
            raise self.refused(refusals)
        for finding in refusals:
            self.session.say(finding.sentence)

    def wait_for_turn(self, new: str) -> str:
        """The voter to replace. The reservation and the stop follow the last look at once."""
        session, turn, stays, settled = self.session, Turn(), Lasting(), False

        def poll() -> Polled:
            nonlocal turn, settled
            seats = self.observe()
            turn = turn_of(seats, self.name, new, time.time())
            other = turn.other
            if other and seats.can_settle(other) and not settled:
                settled = True
                self.settle(other)
            elif stays.has_lasted(other and seats.may_never_end(other), STAYS_AFTER) and other:
                turn = Turn(refusals=(never_ends(other),), is_final=True)
            if turn.old and self.name in seats.seated:  # a member that is down may always start
                turn = turn._replace(refusals=tuple(migrating(session)))
                last = only_on(seats.look, self.name)
                if last and time.monotonic() - self.began < SLICES_TIMEOUT:
                    text = "%s runs the only instance of %s: another one must start first."
                    return False, text % (self.name, ", ".join(last))
            return turn.is_final or not turn.refusals, in_words(turn.refusals)

        session.wait(poll, 0.0 if session.check_mode else TURN_TIMEOUT)
        if turn.refusals and not (turn.other and session.check_mode):
            raise self.refused(turn.refusals)
        return turn.old

    def settle(self, record: Replacement) -> None:
        why = "%s has died in the seat of %s" % (record.new, record.old)

        def has_moved() -> bool:
            return bool(self.observe().voters) and self.seats.open != record

        write_through(self.session, rc4.keep_new(record.old), why, has_moved)

    def reserve(self, old: str, new: str) -> None:
        if not old or self.seats.record_of(new):  # in check mode, the turn may not have come
            return

        def is_reserved() -> bool:
            return self.observe().record_of(new) is not None

        try:
            why = "%s is to take the seat of %s" % (new, old)
            write_through(self.session, rc4.reserve(old, new), why, is_reserved, believe=False)
        except AetherError as error:
            raise self.refused([refusal("cannot_replace", error.message.rstrip("."))]) from error

    def wait_for_seat(self) -> str:
        """Until the record has ended, or is known not to. Raises AetherError without a seat."""
        new, silent, seatless, stays = self.step.node_id, Lasting(), Lasting(), Lasting()

        def poll() -> Polled:
            seats = self.observe()
            record, is_seated = seats.record_of(new), seats.seated.get(self.name) == new
            phase = record.phase if record else ""
            if silent.has_lasted(not self.answers, ENDED_AFTER):
                return True, "%s does not answer." % new
            is_over = [
                seatless.has_lasted(not is_seated, self.seat_timeout),
                stays.has_lasted(record and seats.may_never_end(record), STAYS_AFTER) and is_seated,
                phase in (DONE, KEPT_BOTH) and is_seated,
                phase == ROLLED_BACK,
            ]
            text = "%s %s" % (
                new,
                "has its seat" if is_seated else "is not healthy, or has no seat",
            )
            return any(is_over), "%s (%s)." % (text, phase or "no leader answers")

        self.waited = self.session.wait(poll, self.seat_timeout + RECORD_TIMEOUT)
        if self.seats.seated.get(self.name) != new:
            text = "After %.0f s: %s" % (self.waited.seconds, self.waited.last)
            raise AetherError("not_present", text, node=self.name)
        return "%s is a member as %s." % (self.name, new)

    def what_helps(self) -> str:
        record = self.observe().record_of(self.step.node_id)
        if not self.seats.look.holds("majority"):
            return "The cluster has no majority now. Run site."
        is_waiting = record and record.phase not in (DONE, ROLLED_BACK)
        when = " from %s on, at the latest" % utc(record.ends) if record and is_waiting else ""
        text = "The cluster runs without %s. Fix the cause, and run site to bring it back%s. %s"
        return text % (self.name, when, ANEW)

    def check_record(self) -> None:
        """A record that stays open harms no member, but keeps the next one from being replaced."""
        record, step = self.seats.record_of(self.step.node_id), self.step
        if not record or record.phase == DONE:
            return
        finding = never_ends(record)
        if step.number >= step.count:
            text = "%s is a member again. If another one ends, it cannot come back alone. %s"
            self.warnings.append(with_code(text % (self.name, finding.sentence), finding.code))
            return
        text = "%s is a member again, and the members after it are not changed. %s"
        result = common_result(self.session, self.session.last, changed=True)
        raise AetherError(finding.code, text % (self.name, finding.sentence), result=result)

    def warn_if_idle(self) -> None:
        """The next step refuses to stop its member then."""

        def poll() -> Polled:
            return not self.observe().idle(), "%s runs no slice yet." % self.name

        self.session.wait(poll, SLICES_TIMEOUT)
        self.warnings += [with_code(f.sentence, f.code) for f in self.seats.idle()]

    def try_out(self, seconds: float) -> None:
        try:
            Canary(self.params, self.session).watch(seconds)
        except AetherError as error:
            text = " %s keeps its configuration. Correct the inventory, and run the playbook again."
            error.message += text % self.name
            raise
