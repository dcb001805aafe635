# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Changes one member at a time, whatever the play says, and makes the node's files for a step."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path

from ansible import constants as C

from ..module_utils.basics.errors import AetherError, Data
from ..module_utils.basics.waiting import Polled
from ..module_utils.cluster.look import Look
from ..module_utils.cluster.members.member_step import MemberStep
from ..module_utils.cluster.members.plan import Step
from ..module_utils.operations.session import Session, common_result
from ..module_utils.run_operation import failure
from ..plugin_utils.ansible_compat.remote_host import RemoteHost
from ..plugin_utils.inventory.cluster import Inventory
from ..plugin_utils.operation_action import OperationAction
from ..plugin_utils.render.node_files import NodeFiles
from ..plugin_utils.run.turn import Turn

CHANGES = ("started", "restarted", "stopped")
SECOND_OPINION = 3.0  # seconds
BACK_WITHIN = 10.0  # seconds; it was in sync, so only a slow answer is to be excused
UNTOUCHED = ("refused", "bad_input", "cannot")  # failures that leave the member as it was

Starts = dict[str, str | None]


class ActionModule(OperationAction):
    def prepared(self, arguments: Data, inventory: Inventory) -> Data:
        """Make the files as late as possible: patches may have changed the host's Java."""
        if "service" in arguments or not isinstance(arguments.get("step"), dict):
            return arguments
        step = MemberStep.from_data(arguments["step"])
        if step.repositories is None:
            return arguments
        node = NodeFiles(inventory.here, step)
        step = replace(step, wanted=node.wanted_start())
        return {**arguments, "service": node.service(), "step": step.as_data()}

    def run_on_host(self, host: RemoteHost, arguments: Data) -> Data:
        """Refuse a change here: with ``poll: 0``, nobody would read the module's refusal."""
        if arguments.get("state") not in CHANGES or not self._task.async_val:
            return super().run_on_host(host, arguments)
        message = (
            f"No changes were made. state={arguments['state']} cannot run in the background,"
            " because members change one at a time. Remove async from the task."
        )
        return {**failure(AetherError("bad_input", message)), "failed": True}

    @contextmanager
    def around(self, inventory: Inventory, session: Session) -> Iterator[None]:
        """Hold the turn from check to sync. Only founders, or a joining pair, start together."""
        member = session.params["name"]
        state = session.params["state"]
        step = Step.from_data(session.params["step"])
        waits_for_others = step.action == "form" or step.awaits_partner
        if state not in CHANGES or session.check_mode or waits_for_others:
            yield
            return
        turn = Turn(inventory.group, session.endpoints, session.say)
        started = StartedMembers(session, inventory.group, self._task.get_path())
        is_planned = step.count > 0  # a plan has its own order, and ends at a failure
        with turn.held(member):
            if not is_planned and state != "started":
                _prepare_stop(session, member, turn, started)
            if is_planned or state == "stopped":
                yield
                started.forget(member)
            else:
                with started.starting(member):
                    yield
            if state == "stopped" and not session.params["step"]:
                _verify_stop(session, member)


def _verify_stop(session: Session, member: str) -> None:
    """On a host without the service, a stop succeeds."""
    if session.observe().members[member].answers:
        message = (
            f"{member} still runs. Run the task on its host, without delegate_to or"
            " connection: local, and check aether_service_name."
        )
        raise AetherError("not_changed", message, node=member)


def _prepare_stop(session: Session, member: str, turn: Turn, started: StartedMembers) -> None:
    """Let members that are down or out of sync go first, and demand those that have gone before."""
    look = session.look()
    ailing = set(look.ids) - in_sync(look)
    if member in ailing and _stays_out_of_sync(session, member):
        return  # its restart can only help
    if ailing:
        turn.let_pass(ailing)
    started.demand_before_stop(member)
    # Without the lock, a keeper may restart its node while this task prepares the stop.
    session.demanded = frozenset(in_sync(session.last) - {member})


def _stays_out_of_sync(session: Session, member: str) -> bool:
    """One slow answer must not exempt a healthy member."""
    return not session.wait(lambda: (member in in_sync(session.look()), ""), SECOND_OPINION).met


class StartedMembers:
    """The members that a run has started without a plan. Each must be back before the next.

    Ansible runs a task on the other hosts even after it has failed on one, and five members keep
    their majority without two. So the quorum check alone would let a bad file cost a second member.
    A file for each cluster and run maps each member to the ``task`` that has failed to start it, or
    to None after a success. Only the holder of the cluster's turn uses it.
    """

    def __init__(self, session: Session, group: str, task: str):
        self._session = session
        self._task = task
        urls = sorted(endpoint.url for endpoint in session.endpoints)
        cluster = hashlib.sha256(" ".join([group, *urls]).encode()).hexdigest()[:16]
        self._file = Path(C.DEFAULT_LOCAL_TMP, f"started-{cluster}")

    @contextmanager
    def starting(self, member: str) -> Iterator[None]:
        """Note a failure in advance, because the worker may be killed."""
        earlier = self._read()
        self._write({**earlier, member: self._task})
        try:
            yield
        except AetherError as error:
            if error.kind in UNTOUCHED:
                self._write(earlier)
            raise
        self._write({**earlier, member: None})

    def forget(self, member: str) -> None:
        if member in self._read():
            self._write(self._without(member))

    def demand_before_stop(self, member: str) -> None:
        """Raise AetherError (``not_back``) unless all the others are back."""
        session = self._session
        others = self._without(member)
        if not others:
            return
        failed = ", ".join(other for other, task in others.items() if task == self._task)
        if failed:
            raise self._refusal(member, f"This task has failed for {failed}.")

        def poll() -> Polled:
            missing = ", ".join(sorted(others.keys() - in_sync(session.look())))
            return not missing, f"Down or out of sync after a start in this run: {missing}."

        waited = session.wait(poll, BACK_WITHIN)
        if not waited.met:
            raise self._refusal(member, waited.last)

    def _refusal(self, member: str, reason: str) -> AetherError:
        message = f"{member} is not changed. {reason} Fix that, and run the task again."
        result = common_result(self._session, self._session.last)
        return AetherError("not_back", message, node=member, result=result)

    def _without(self, member: str) -> Starts:
        return {other: task for other, task in self._read().items() if other != member}

    def _read(self) -> Starts:
        return dict(json.loads(self._file.read_bytes())) if self._file.exists() else {}

    def _write(self, starts: Starts) -> None:
        self._file.write_text(json.dumps(starts), encoding="utf-8")


def in_sync(look: Look) -> set[str]:
    return {member.id for member in look.members.values() if member.in_sync}
