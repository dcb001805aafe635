# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Carries out one step: starts a founder or a joiner, or restarts or stops a member.

* A member that runs passes the gate, is drained, and only then has its service changed.
* A joiner's launcher chooses its id. Seats open before it starts, and close after a stop.
* The step ends when the seats, the slices and the copies of the data are whole again.
"""

from __future__ import annotations

import time

from ....basics.errors import AetherError, Data, Options
from ....basics.waiting import Waited
from ....cluster.applications.placement import active_counts
from ....cluster.members.launch_rules import FOUNDERS
from ....cluster.members.member_step import MemberStep
from ....cluster.members.refusals import found, refusal
from ....cluster.members.seats import Seats, stuck_members
from ....cluster.members.stop_check import is_retired_by_scale
from ...applications.slice_jars import provide
from ...ending import finished_first
from ...session import Session, common_result
from . import settling
from .arrival import node_result
from .member_process import MemberProcess
from .resizing import disable_auto_heal, resize
from .start import verify_start
from .trial import Canary


class NodeChange:
    """``done``: what _aether_service has returned."""

    def __init__(self, params: Options, session: Session):
        self.state = params["state"]
        if session.on_host is None:
            text = "state=%s changes the node's host. Run the task there, without delegate_to."
            raise AetherError("bad_input", text % self.state)
        self.params = params
        self.session = session
        self.name = params["name"]
        self.member_step = MemberStep.from_data({**params["step"], "node": self.name})
        self.step = self.member_step.planned
        demanded = self.step.peers if self.step.count else session.demanded
        size = self.step.seats if self.step.action == "stop" else 0
        self.process = MemberProcess(session, self.name, demanded, size)
        self.timeout = max(params["timeout"] or 0.0, settling.SEAT_TIMEOUT)
        self.waited = Waited()
        self.done: Data = {"changed": False, "changed_files": []}

    def run(self) -> Data:
        session, step = self.session, self.step
        began = time.monotonic()
        if self.member_step.lost:
            text = "%s failed or is unreachable. No further host is changed."
            raise AetherError("lost_host", text % ", ".join(self.member_step.lost))
        if step.seats and step.action in ("restart", "stop") and not session.check_mode:
            self.process.wait_for_majority()
        if session.check_mode:
            text = self.predict()
        elif self.state == "stopped":
            text = self.stop()
        elif step.action == "form":
            text = self.found_cluster()
        else:
            text = self.start()
        if step.count:
            session.say(self.member_step.numbered(text, is_done=not session.check_mode))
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
            seconds=round(time.monotonic() - began, 1),
            **node_result(look, self.name),
        )

    def observe(self) -> Seats:
        return Seats(self.session.observe())

    def service(self, state: str) -> Data:
        """Return the options of _aether_service. The plan decides the release."""
        release = {"release": self.step.start.release} if self.step.start.release else {}
        return {**self.params["service"], **release, "state": state}

    def predict(self) -> str:
        """Only the first step can be compared with the cluster, as none has happened."""
        step = self.step
        is_start = self.state == "started"
        if step.only_resizes or (is_start and self.name in self.observe().seated):
            return f"{self.name} runs."
        if not step.count and self.state != "stopped":  # a plan has checked them
            self.provide_jars(self.observe())
        if step.number == 1 and step.action != "form" and not is_start:
            self.process.wait_until_it_may_stop()
        state = "stopped" if self.state == "stopped" else "restarted"
        self.done = self.process.change_service(self.service(state))
        outcome = "started" if step.action == "form" else self.state
        return f"{self.name} would be {outcome}."

    # --- stop

    def stop(self) -> str:
        session, step = self.session, self.step
        seats = self.observe()
        if not step.count and not seats.look.answering:
            raise self.process.refused(found(no_cluster=True))
        was_seated = self.name in seats.seated
        slices = list(active_counts(seats.look))
        if self.process.shrinks(seats):
            self.stop_and_shrink()
        else:
            self.done = self.process.end_and(self.service("stopped"))
        if was_seated and step.action != "restart":  # after a reboot, its launcher waits for that
            settling.wait_until_dead(session, self.name)
        # Otherwise a successor follows, and the copies may need it.
        if was_seated and step.action == "stop" and step.seats:
            settling.wait_for_slices(session, slices)
            settling.wait_for_whole_copies(session)
        return f"{self.name} is stopped."

    def stop_and_shrink(self) -> None:
        """Take away the seat of this member, and that of the one that has stopped before it."""
        session, size = self.session, self.step.seats
        self.process.pass_gate(self.params["service"].get("lock"))
        with finished_first():  # between the stop and the scale, the cluster has no reserve
            if is_retired_by_scale(Seats(session.last), self.name, size):
                resize(session, size)
                self.waited = settling.wait_for_seats(session, (), size)
            else:
                self.process.drain()
            self.done = self.process.change_service(self.service("stopped"))
            resize(session, size)
        self.waited = settling.wait_for_seats(session, self.step.peers, size)

    # --- a new cluster

    def found_cluster(self) -> str:
        """Start a founder. The last one waits for all: only then does the cluster form."""
        session, step = self.session, self.step
        founders = {entry.partition(":")[0] for entry in step.start.entries}
        former = ", ".join(sorted(set(self.observe().ids.values()) - founders))
        if former:
            why = f"{former} still runs, and must not meet the new cluster"
            raise self.process.refused([refusal("outdated_plan", why)])
        if Seats(session.last).ids.get(self.name) != step.start.node_id:
            identity = {"node_id": step.start.node_id, "peers": list(step.start.entries)}
            self.done = self.process.change_service(
                {**self.service("restarted"), "identity": identity}
            )
            self.verify_or_stop()
        if len(step.start.earlier) + 1 < max(len(step.peers), FOUNDERS):
            return f"{self.name} runs as {step.start.node_id}, and waits for the others."
        try:
            self.waited = settling.wait_for_seats(session, step.peers, len(founders), self.timeout)
        except AetherError as error:
            text = f"{error.message} Then run the playbook again, which restarts the founders."
            raise AetherError("not_formed", text, node=self.name) from error
        disable_auto_heal(session)
        return f"The cluster has formed with {', '.join(sorted(founders))}."

    def verify_or_stop(self) -> None:
        """A founder that has failed does not stay: the cluster would form with an open API."""
        try:
            self.verify()
        except AetherError as error:
            self.process.change_service({"state": "stopped"})
            error.message += f" {self.name} is stopped."
            raise

    def verify(self) -> None:
        """Raise AetherError unless the node has started with the files that it was given."""
        wanted = {**self.member_step.wanted, "release": self.step.start.release}
        start = self.done.get("start")
        if start is None:
            return
        if not wanted.get("keys"):
            # Also a rollback: the previous files must start, and status names an open API.
            verify_start(self.session, self.name, start, wanted)
        elif not verify_start(self.session, self.name, start, wanted, self.timeout):
            text = "%s does not answer, so it is unknown whether it demands an API key."
            raise AetherError("not_present", text % self.name, node=self.name)

    # --- join or restart

    def start(self) -> str:
        session, step = self.session, self.step
        seats = self.observe()
        # A growth takes no instance away, and need not wait for those that the autoscaler adds.
        grows = seats.count < step.seats
        slices = () if grows else step.before.ran or list(active_counts(seats.look))
        if self.state == "started" and self.name in seats.seated and not step.seats:
            return f"{self.name} runs as {seats.seated[self.name]}."
        if not (step.count or seats.voters):
            raise self.process.refused(found(no_majority=seats.look.why_not("majority")))
        self.provide_jars(seats)
        if step.action == "join" and step.seats:
            resize(session, step.seats)
        try:
            self.launch()
            if step.awaits_partner:
                return f"{self.name} runs, and gets its seat together with the next node."
            self.wait_for_seat()
            self.try_out()
        except AetherError as error:
            if error.kind != "refused":
                error.message += self.roll_back()
            raise
        if not step.all_stopped:  # else the state is not restored yet
            settling.wait_after_start(session, self.name, slices)
        return f"{self.name} is a member as {Seats(session.last).ids.get(self.name)}."

    def launch(self) -> None:
        """A process that its launcher has started by itself is left alone, unless it is stuck."""
        is_stuck = self.name in stuck_members(self.session.last)
        if self.state == "started" and self.process.answers and not is_stuck:
            return
        self.done = self.process.end_and(self.service("restarted"))
        self.verify()

    def wait_for_seat(self) -> None:
        step = self.step
        names = step.peers if step.action == "join" and step.count else [self.name]
        count = step.seats if step.action == "join" else 0
        self.waited = settling.wait_for_seats(self.session, names, count, self.timeout)

    def provide_jars(self, seats: Seats) -> None:
        at_stake = [self.name] if self.name in seats.seated else []
        refusals = provide(self.session, seats.look, at_stake)
        if refusals and at_stake:
            raise self.process.refused(refusals)
        for finding in refusals:
            self.session.say(finding.sentence)

    def try_out(self) -> None:
        seconds = self.params["trial_seconds"] or self.step.start.trial
        if seconds and self.step.action == "restart":
            Canary(self.params, self.session).watch(seconds)

    def roll_back(self) -> str:
        """Undo a start that has failed. Returns further sentences for the error."""
        try:
            seats = self.observe()
            if seats.wanted > len(seats.voters):
                return self.close_seats(len(seats.voters))
            if (
                self.step.action == "restart"
                and self.step.start.has_new_files
                and "start" in self.done
            ):
                return self.restore_files()
        except AetherError as error:
            return f" The rollback has failed, too: {error.message}"
        return " Its launcher tries again. Fix the cause, and run the playbook again."

    def close_seats(self, count: int) -> str:
        """While seats are open, no dead seat heals. A joiner that stays could take one later."""
        session = self.session
        stopped = {"state": "stopped", "enabled": False}
        partners = [name for name in self.step.peers[count:] if name != self.name]
        self.process.change_service(stopped)
        resize(session, count)
        for name in partners:
            with settling.on_host_of(session, name):
                if session.on_host:
                    MemberProcess(session, name).change_service(stopped)
        return f" {self.name} is stopped, and the cluster keeps its {count} members."

    def restore_files(self) -> str:
        self.process.end_and({"former": True, "state": "restarted"})
        settling.wait_for_seats(self.session, [self.name], timeout=self.timeout)
        return f" {self.name} is a member again, with its previous files."
