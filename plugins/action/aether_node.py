# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Changes one member at a time, whatever the play says, and makes the node's files for a step."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace

from ..module_utils.basics.errors import AetherError, Data
from ..module_utils.cluster.members.member_step import MemberStep
from ..module_utils.cluster.members.plan import Step
from ..module_utils.operations.session import Session
from ..module_utils.run_operation import failure
from ..plugin_utils.ansible_compat.remote_host import RemoteHost
from ..plugin_utils.inventory.cluster import Inventory
from ..plugin_utils.operation_action import OperationAction
from ..plugin_utils.render.node_files import NodeFiles
from ..plugin_utils.run.started_members import StartedMembers, in_sync
from ..plugin_utils.run.turn import Turn

CHANGES = ("started", "restarted", "stopped")
SECOND_OPINION = 3.0  # seconds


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
