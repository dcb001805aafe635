# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Moves a saved state and its JARs between the hosts' disks and where aether_state runs."""

from __future__ import annotations

import os

from ansible.errors import AnsibleActionFail

from ..module_utils.basics.errors import AetherError, Data, with_code
from ..module_utils.run_operation import failure
from ..plugin_utils.ansible_compat.remote_host import RemoteHost
from ..plugin_utils.hosts.disks import HostDisks, disks_behind
from ..plugin_utils.hosts.jar_transfer import CarriedJars
from ..plugin_utils.hosts.state_copies import from_hosts, kept_for_later
from ..plugin_utils.inventory.cluster import Inventory
from ..plugin_utils.inventory.jobs import job_of
from ..plugin_utils.inventory.paths import refuse_inside_collection
from ..plugin_utils.inventory.variables import as_list
from ..plugin_utils.operation_action import OperationAction


class ActionModule(OperationAction):
    def disks_with_endpoints(self, arguments: Data, inventory: Inventory) -> HostDisks | None:
        if _state(arguments) not in ("saved", "restored"):
            return None
        return disks_behind(self, inventory, as_list(arguments["endpoints"]))

    def prepared(self, arguments: Data, inventory: Inventory) -> Data:
        """Fetch a state that the controller lacks, if a job has left a copy on the hosts."""
        path = arguments.get("path")
        if path and _state(arguments) in ("saved", "fetched"):
            refuse_inside_collection(str(path))
        if _state(arguments) != "restored" or self.is_sent or self.disks is None:
            return arguments
        if not path or os.path.lexists(os.path.expanduser(path)):
            return arguments
        try:
            fetched = from_hosts(self.disks, path)
        except AetherError as error:
            raise AnsibleActionFail(with_code(error.message, error.kind)) from None
        if not fetched:
            return arguments
        copy, member = fetched
        self._progress(f"{path} is not here. The host of {member} has a copy.")
        return {**arguments, "path": copy}

    def files_to_read(self, arguments: Data) -> list[str]:
        files = super().files_to_read(arguments)
        if _state(arguments) == "restored" and arguments.get("path"):
            files.append(str(arguments["path"]))
        return files

    def run_on_host(self, host: RemoteHost, arguments: Data) -> Data:
        if self.disks is None or _state(arguments) != "restored":
            return super().run_on_host(host, arguments)
        jars = CarriedJars(self.disks, host, self._task.check_mode)
        try:
            jars.of_state(str(arguments.get("path")))
            outcome = super().run_on_host(host, arguments)
        except AetherError as error:
            outcome = {**failure(error), "failed": True}
        return {**outcome, "changed": True} if jars.changed else outcome

    def finished(self, outcome: Data, arguments: Data, inventory: Inventory) -> Data:
        if _state(arguments) != "saved" or self.is_sent:
            return outcome
        return kept_for_later(job_of(inventory.here), self.disks, outcome)


def _state(arguments: Data) -> str:
    return str(arguments.get("state", "restored"))
