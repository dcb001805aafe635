# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Makes the node's files for a step, as late as possible: patches may have changed its Java."""

from __future__ import annotations

import re
from dataclasses import replace

from ..module_utils.basics.errors import Data
from ..module_utils.cluster.member_step import MemberStep
from ..plugin_utils.inventory.cluster import Inventory
from ..plugin_utils.operation_action import OperationAction
from ..plugin_utils.render.node_files import NodeFiles
from ..plugin_utils.run_state import HostResults

STEP_NUMBER = re.compile(r"^Step \d+ of \d+: ")


class ActionModule(OperationAction):
    _is_in_switchover = False

    def as_shown(self, line: str) -> str:
        """The steps of a switchover have numbers of their own."""
        return STEP_NUMBER.sub("", line) if self._is_in_switchover else line

    def prepared(self, arguments: Data, inventory: Inventory) -> Data:
        self._is_in_switchover = bool(HostResults(inventory.here).stage)
        if "service" in arguments or not isinstance(arguments.get("step"), dict):
            return arguments
        step = MemberStep.from_data(arguments["step"])
        if step.repositories is None:
            return arguments
        node = NodeFiles(inventory.here, step)
        step = replace(step, wanted=node.wanted_start())
        return {**arguments, "service": node.service(), "step": step.as_data()}
