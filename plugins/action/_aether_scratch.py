# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Makes the scratch node of a step from the inventory, and judges its start."""

from __future__ import annotations

import json
from typing import Any

from ansible.plugins.action import ActionBase

from ..module_utils.basics.causes import explain
from ..module_utils.basics.errors import Data, with_code
from ..module_utils.cluster.members.member_step import MemberStep
from ..module_utils.host.scratch import last_words
from ..plugin_utils.ansible_compat.connections import use_pipelining
from ..plugin_utils.inventory.cluster import Inventory
from ..plugin_utils.inventory.variables import refusing
from ..plugin_utils.plain import plain
from ..plugin_utils.render.scratch_node import ScratchNode
from ..plugin_utils.report.failure_reasons import reason
from ..plugin_utils.run_state import HostResults

FAILED = (
    "Refused, this run has stopped no node. A scratch node was started with the new JAR and"
    " configuration, beside the cluster, and failed."
)
WITHOUT_DROP_INS = (
    " A scratch node gets only the writable folders of %s. If the node needs more from there, add"
    " -e aether_scratch_node=false."
)
UNTRIED = (
    "Refused, this run has stopped no node. No scratch node can be started on %s. To do without"
    " it, add -e aether_scratch_node=false. %s"
)


class ActionModule(ActionBase):
    _supports_check_mode = False

    def run(self, tmp: Any = None, task_vars: Any = None) -> Data:
        super().run(tmp, task_vars)
        step = plain(self._task.args["step"])
        variables = Inventory(task_vars, self._templar.template).here
        node = refusing(ScratchNode)(variables, MemberStep.from_data(step))
        result = self._start(refusing(node.options)(), task_vars)
        if "outcome" not in result:
            text = UNTRIED % (variables.host, " ".join(reason(result)))
            return {**result, "failed": True, "msg": text}
        outcome = result["outcome"]
        findings = node.findings(outcome)
        if not findings:
            return {**result, "msg": "A scratch node of %s has started." % node.name}
        text = " ".join(filter(None, (FAILED, explain(findings), last_words(outcome))))
        drop_ins = [one["path"] for one in HostResults(variables).state.drop_ins]
        if drop_ins:
            text += WITHOUT_DROP_INS % ", ".join(drop_ins)
        return {"changed": False, "failed": True, "msg": with_code(text, "would_not_start")}

    def _start(self, arguments: Data, task_vars: Any) -> Data:
        use_pipelining(self)  # the files have secrets
        arguments["node"] = json.dumps(plain(arguments["node"]))  # one value, which no log shows
        result: Data = self._execute_module(None, arguments, task_vars=task_vars)
        result.pop("invocation", None)
        return result
