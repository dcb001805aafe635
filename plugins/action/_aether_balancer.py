# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs _aether_balancer, and renews the maintenance mark while the member is out."""

from __future__ import annotations

import os
from functools import partial
from typing import Any

from ansible import constants as C

from ..module_utils.basics.errors import Data
from ..plugin_utils.ansible_compat.remote_host import RemoteHost
from ..plugin_utils.hosts.mark_renewal import MarkRenewal
from ..plugin_utils.operation_action import OperationAction


class ActionModule(OperationAction):
    def run(self, tmp: Any = None, task_vars: Any = None) -> Data:
        renewal = MarkRenewal(C.DEFAULT_LOCAL_TMP, task_vars["inventory_hostname"])
        if self._task.args.get("state") == "in":
            renewal.stop()
        elif not self._task.check_mode:
            # It forks, so it comes before the operation's threads and connections.
            mark = str(self._task.args["graceful"]["mark"])
            renewal.start(partial(RemoteHost(self, task_vars).touch_existing, mark), os.getppid())
        return super().run(tmp, task_vars)
