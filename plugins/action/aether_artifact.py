# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Brings the JAR of aether_artifact to the disks of all hosts, wherever the module runs."""

from __future__ import annotations

from ansible.module_utils.parsing.convert_bool import boolean

from ..module_utils.basics.errors import AetherError, Data
from ..module_utils.run_operation import failure
from ..plugin_utils.ansible_compat.remote_host import RemoteHost
from ..plugin_utils.hosts.jar_transfer import CarriedJars
from ..plugin_utils.operation_action import OperationAction


class ActionModule(OperationAction):
    needs_disks = True

    def run_on_host(self, host: RemoteHost, arguments: Data) -> Data:
        outcome = super().run_on_host(host, arguments)
        uploaded = outcome.get("artifact")
        if self.disks is None or not uploaded or outcome.get("failed"):
            return outcome
        jars = CarriedJars(self.disks, host, self._task.check_mode)
        overwrite = boolean(arguments.get("overwrite", False))
        try:
            jars.of_file(uploaded["artifact"], arguments["src"], uploaded["sha1"], overwrite)
        except AetherError as error:
            outcome = {**failure(error), "failed": True}
        return {**outcome, "changed": True} if jars.changed else outcome
