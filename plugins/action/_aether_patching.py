# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tells _aether_patching where the controller runs. Names and addresses would not show it."""

from __future__ import annotations

import os
from typing import Any

from ansible.plugins.action import ActionBase

from ..module_utils.basics.errors import Data
from ..module_utils.host.system.rebooting import place_of


class ActionModule(ActionBase):
    def run(self, tmp: Any = None, task_vars: Any = None) -> Data:
        super().run(tmp, task_vars)
        arguments = {**self._task.args, "controller": place_of(os.getpid())}
        return dict(self._execute_module(None, arguments, task_vars=task_vars))
