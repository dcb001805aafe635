# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Adds the name of this run to the arguments of aether_lock.

Takes over the lock of a dead run on the same controller.
"""

from __future__ import annotations

import os
import socket
from typing import Any

from ansible.plugins.action import ActionBase

from ..module_utils.basics.errors import Data
from ..plugin_utils.run.lifetime import dead, name_of, part_of_run


class ActionModule(ActionBase):
    @part_of_run()
    def run(self, tmp: Any = None, task_vars: Any = None) -> Data:
        super().run(tmp, task_vars)
        lock = {
            **self._task.args,
            # Tasks run in child processes of ansible-playbook. The run is named after that parent.
            "run": name_of(os.getppid()),
            "owner": "%s@%s" % (os.environ.get("USER", os.getuid()), socket.gethostname()),
            "instead_of": [*(self._task.args.get("instead_of") or [])],
        }
        while True:
            answer = dict(self._execute_module(None, dict(lock), task_vars=task_vars))
            other = answer.get("holder", {}).get("run", "")
            if answer.get("held") or other in lock["instead_of"] or not dead(other):
                return answer
            lock["instead_of"].append(other)
