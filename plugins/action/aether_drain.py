# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Drains one member at a time, and reaches the notes of drains, which are on hosts."""

from __future__ import annotations

from contextlib import AbstractContextManager, nullcontext

from ..module_utils.api.endpoints import parse_endpoints
from ..module_utils.basics.errors import AetherError, Data
from ..module_utils.operations.session import Session
from ..module_utils.run_operation import failure
from ..plugin_utils.ansible_compat.remote_host import RemoteHost
from ..plugin_utils.hosts.disks import HostDisks, disks_behind
from ..plugin_utils.inventory.cluster import Inventory
from ..plugin_utils.inventory.variables import as_list
from ..plugin_utils.operation_action import OperationAction
from ..plugin_utils.run.turn import Turn, release
from ..plugin_utils.tunnel.via import has_notes_there

IN_BACKGROUND = (
    "No changes were made. With poll: 0, several members could drain at the same time. Remove"
    " poll: 0, or drain a single member with run_once and without a loop."
)


class ActionModule(OperationAction):
    _inventory: Inventory

    def prepared(self, arguments: Data, inventory: Inventory) -> Data:
        self._inventory = inventory
        return arguments

    def around(self, inventory: Inventory, session: Session) -> AbstractContextManager[object]:
        if session.check_mode:
            return nullcontext()
        turn = Turn(inventory.group, session.endpoints, session.say)
        return turn.held(session.params["name"] or "")

    def run_on_host(self, host: RemoteHost, arguments: Data) -> Data:
        """With ``async``, the turn ends with this worker, which polls until the job has ended."""
        if self._task.check_mode:
            return super().run_on_host(host, arguments)
        try:
            if arguments.get("state", "drained") == "drained" and self._starts_several_jobs():
                raise AetherError("bad_input", IN_BACKGROUND)
            endpoints = parse_endpoints(as_list(arguments["endpoints"]))
            Turn(self._inventory.group, endpoints, self._progress).take(arguments.get("name", ""))
            return super().run_on_host(host, arguments)
        except AetherError as error:
            return {**failure(error), "failed": True}
        finally:
            if not self._task.async_val:
                release()

    def _starts_several_jobs(self) -> bool:
        """Tell whether the task may start a job while its last one runs, also in a later batch."""
        task = self._task
        inventory = self._inventory
        if not task.async_val or task.poll:
            return False
        if inventory.variable("ansible_loop_var"):
            return True
        own_groups = ("", inventory.group)
        hosts = {h for h in inventory.play_hosts() if inventory.cluster_of(h) in own_groups}
        if task.run_once:
            return not hosts <= set(inventory.variable("ansible_play_batch"))
        return len(hosts) > 1

    def disks_with_endpoints(self, arguments: Data, inventory: Inventory) -> HostDisks | None:
        if self._task.check_mode:
            return None
        return disks_behind(self, inventory, as_list(arguments["endpoints"]))

    def belongs_on(self, via: str, arguments: Data, inventory: Inventory) -> bool:
        if super().belongs_on(via, arguments, inventory):
            return True
        return has_notes_there(self, inventory, via, arguments)
