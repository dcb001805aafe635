# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The action of an operation that the hosts of a play must not carry out at the same time."""

from __future__ import annotations

from contextlib import AbstractContextManager, nullcontext

from ..module_utils.api.endpoints import parse_endpoints
from ..module_utils.basics.errors import AetherError, Data
from ..module_utils.operations.session import Session
from ..module_utils.run_operation import failure
from .ansible_compat.remote_host import RemoteHost
from .inventory.cluster import Inventory
from .inventory.variables import as_list
from .operation_action import OperationAction
from .run.turn import Turn, release


class TurnAction(OperationAction):
    inventory: Inventory

    def check_background(self, arguments: Data) -> None:
        """Raise AetherError if the task must not have ``poll: 0``, with which no turn is held."""

    def prepared(self, arguments: Data, inventory: Inventory) -> Data:
        self.inventory = inventory
        return arguments

    def around(self, inventory: Inventory, session: Session) -> AbstractContextManager[object]:
        if session.check_mode:
            return nullcontext()
        turn = Turn(inventory.group, session.endpoints, session.say)
        return turn.held(session.params.get("name") or "")

    def run_on_host(self, host: RemoteHost, arguments: Data) -> Data:
        """With ``async``, the turn ends with this worker, which polls until the job has ended."""
        if self._task.check_mode:
            return super().run_on_host(host, arguments)
        try:
            if self._task.async_val and not self._task.poll:
                self.check_background(arguments)
            endpoints = parse_endpoints(as_list(arguments["endpoints"]))
            Turn(self.inventory.group, endpoints, self._progress).take(arguments.get("name", ""))
            return super().run_on_host(host, arguments)
        except AetherError as error:
            return {**failure(error), "failed": True}
        finally:
            if not self._task.async_val:
                release()
