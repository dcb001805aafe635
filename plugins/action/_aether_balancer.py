# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs _aether_balancer, and renews the maintenance mark while the member is out."""

from __future__ import annotations

from typing import Any

from ..module_utils.basics.errors import Data
from ..plugin_utils.ansible_compat.remote_host import RemoteHost
from ..plugin_utils.operation_action import OperationAction
from ..plugin_utils.run.heartbeat import Heartbeat


class ActionModule(OperationAction):
    def run(self, tmp: Any = None, task_vars: Any = None) -> Data:
        heartbeat = Heartbeat(RemoteHost(self, task_vars), str(self._task.args["graceful"]["mark"]))
        if self._task.args.get("state") == "in":
            heartbeat.stop()
        elif not self._task.check_mode:
            heartbeat.start()
        return super().run(tmp, task_vars)
