# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Ends and starts the process of one member, through the service on its host."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from contextlib import suppress
from typing import Any

from ....api.management.api import API
from ....basics.causes import explain, in_words
from ....basics.errors import AetherError, Data
from ....basics.findings import Finding
from ....basics.waiting import SOON, Polled
from ....cluster.applications.placement import only_on
from ....cluster.members.refusals import found
from ....cluster.members.seats import Seats
from ....cluster.members.stop_check import stop_refusals
from ...data.copy_watch import watch_of
from ...data.whole_copies import LAG_PASSES_WITHIN
from ...ending import finished_first
from ...session import Session, common_result
from ...via_leader import ask, write_through
from ..plan.plan_checks import migrating

# Seconds
GATE_TIMEOUT = 120.0  # a new copy may need that long to be proven
SLICES_TIMEOUT = 20.0  # for instances that an earlier step has stopped
DRAINABLE_TIMEOUT = 10.0
DRAIN_TIMEOUT = 40.0  # the node finishes its requests for up to 30 s


class MemberProcess:
    """``session.on_host`` must lead to the member's host. ``demanded``: see ``stop_refusals``.

    ``size``: the seats after a stop for good, else 0.
    """

    def __init__(self, session: Session, name: str, demanded: Collection[str] = (), size: int = 0):
        self.session = session
        self.name = name
        self.demanded = demanded
        self.size = size

    @property
    def answers(self) -> bool:
        """Whether it has answered at the last look."""
        return self.name in Seats(self.session.last).ids

    def shrinks(self, seats: Seats) -> bool:
        return 0 < self.size < len(seats.voters)

    def refusals(self) -> list[Finding]:
        """Look, and find why it must not stop now. A process without a seat holds nothing."""
        look = self.session.observe()
        seats = Seats(look)
        votes = any(self.name in view.core_nodes for view in look.answering)
        if not (votes and (self.answers or self.name in seats.heard)):
            return []
        copies = watch_of(self.session).poll(look)
        refusals = stop_refusals(seats, copies, self.name, self.demanded, self.shrinks(seats))
        return refusals or migrating(self.session)

    def wait_until_it_may_stop(self) -> None:
        """Raises AetherError (``refused``)."""
        session = self.session
        refusals: list[Finding] = []

        def may_stop() -> Polled:
            refusals[:] = self.refusals()
            return not refusals, in_words(refusals)

        def has_other_instances() -> Polled:
            only_here = ", ".join(only_on(session.observe(), self.name))
            return not only_here, f"Waiting for another instance of {only_here}."

        if not session.check_mode:
            session.wait(has_other_instances, SLICES_TIMEOUT)
        # Under traffic a copy often lags for a moment, and a real run would wait for it.
        session.wait(may_stop, LAG_PASSES_WITHIN if session.check_mode else GATE_TIMEOUT)
        if refusals:
            raise self.refused(refusals)

    def wait_for_majority(self) -> None:
        """Raises AetherError (``refused``). A silent member passes the gate, but may still vote."""

        def poll() -> Polled:
            return self.session.observe().holds("majority"), "Waiting for a healthy majority."

        if not self.session.wait(poll, GATE_TIMEOUT).met:
            raise self.refused(found(no_majority=self.session.last.why_not("majority")))

    def pass_gate(self, lock: Data | None = None) -> None:
        """Pause the launcher, and wait until the member may stop. The drain must follow at once.

        The pause ends by itself, so a playbook that is killed here leaves no member disarmed.
        A drain ends the process, so the run must still have its ``lock`` before that.
        """
        self.change_service({"launcher": "paused", "report": False})
        try:
            self.wait_until_it_may_stop()
            if lock:
                self.change_service({"launcher": "paused", "report": False, "lock": lock})
        except AetherError:
            self.change_service({"launcher": "armed", "report": False})
            raise

    def drain(self) -> None:
        """Let a follower finish its requests and end. The leader only takes SIGTERM."""
        session = self.session
        node_id = Seats(session.last).seated.get(self.name)
        if not node_id or session.last.leader == self.name:
            return

        def has_ended() -> Polled:
            session.observe()
            return not self.answers, f"{node_id} finishes its requests."

        try:
            write_through(session, API.drain(node_id), f"drain {self.name}", lambda: has_ended()[0])
        except AetherError as error:
            session.say(f"{node_id} stops without a drain. {error.message}")
        else:
            timeout = 0.0 if session.check_mode else DRAIN_TIMEOUT
            session.wait(has_ended, timeout, longest_pause=SOON)
        if self.answers and not session.check_mode and (refusals := self.refusals()):
            self.change_service({"launcher": "armed", "report": False})
            raise self.refused(refusals)  # time has passed since the last check

    def wait_until_drainable(self) -> None:
        """Aether refuses to drain a node of which the leader has no state yet."""
        session = self.session
        node_id = Seats(session.last).seated.get(self.name)
        if not node_id or session.last.leader == self.name or session.check_mode:
            return

        def poll() -> Polled:
            return ask(session, API.is_drainable, node_id), f"Waiting until {node_id} can drain."

        with suppress(AetherError):  # then it stops without a drain
            session.wait(poll, DRAINABLE_TIMEOUT, longest_pause=SOON)

    def end_and(self, service: Mapping[str, Any]) -> Data:
        """Pass the gate, drain the process, and then change its service as ``service`` says."""
        self.session.observe()
        if not (self.answers or self.name in Seats(self.session.last).heard):
            return self.change_service(service)
        self.wait_until_drainable()
        self.pass_gate(service.get("lock"))
        with finished_first():
            self.drain()
            return self.change_service(service)

    @finished_first()  # the host would go on, and nobody would know how long
    def change_service(self, arguments: Mapping[str, Any]) -> Data:
        """Run _aether_service on the member's host. Raises AetherError (``not_changed``)."""
        session = self.session
        if session.on_host is None:
            text = f"This changes the host of {self.name}. Run the task there, without async."
            raise AetherError("bad_input", text)
        if session.history and "state" in arguments and not session.check_mode:
            session.history.stops(self.name)
        done = session.on_host("_aether_service", {"node_id": self.name, **arguments})
        if done.get("failed") or done.get("unreachable"):
            reason = str(done.get("msg", "the host does not answer")).strip()
            raise AetherError("not_changed", f"{self.name}: {reason}", node=self.name)
        return done

    def refused(self, refusals: Collection[Finding]) -> AetherError:
        text = f"{self.name} and the nodes after it are not changed. {explain(list(refusals))}"
        data = [finding.as_data() for finding in refusals]
        result = common_result(self.session, self.session.last)
        return AetherError("refused", text, refusals=data, node=self.name, result=result)
