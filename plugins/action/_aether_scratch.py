# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Makes the scratch node of a step from the inventory, and judges its start.

Before an upgrade, it also asks the new JAR about the applications.
"""

from __future__ import annotations

import json
from dataclasses import replace
from typing import Any

from ansible.plugins.action import ActionBase

from ..module_utils.basics.causes import explain
from ..module_utils.basics.errors import AetherError, Data, with_code
from ..module_utils.cluster.members.member_step import MemberStep
from ..module_utils.host.scratch import last_words
from ..module_utils.saving import saved
from ..plugin_utils.ansible_compat.connections import use_pipelining
from ..plugin_utils.inventory.cluster import Inventory
from ..plugin_utils.inventory.variables import refusing
from ..plugin_utils.plain import plain
from ..plugin_utils.render.acceptance_check import (
    check_options,
    checks_applications,
    documents_in,
    objections_in,
)
from ..plugin_utils.render.node_files import NO_STEP, NodeFiles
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
NOT_ACCEPTED = (
    "Refused, this run has stopped no node. The new JAR does not accept these applications:\n%s\n"
    "Deploy versions that both Aether versions accept. Or run undeploy for them, then this"
    " playbook, and deploy versions that are built for the new one."
)
NOT_ASKED = "The new JAR could not be asked whether it accepts the applications. %s"


class ActionModule(ActionBase):
    _supports_check_mode = False

    def run(self, tmp: Any = None, task_vars: Any = None) -> Data:
        super().run(tmp, task_vars)
        step = plain(self._task.args.get("step"))
        state_path = plain(self._task.args.get("state_path"))
        variables = Inventory(task_vars, self._templar.template).here
        if not step:
            installed = replace(NO_STEP, group=HostResults(variables).state.default_group)
            return self._check_applications(NodeFiles(variables, installed), state_path, task_vars)
        node = refusing(ScratchNode)(variables, MemberStep.from_data(step))
        result = self._start(refusing(node.options)(), task_vars)
        if "outcome" not in result:
            text = UNTRIED % (variables.host, " ".join(reason(result)))
            return {**result, "failed": True, "msg": text}
        outcome = result["outcome"]
        findings = node.findings(outcome)
        if not findings:
            result["msg"] = "A scratch node of %s has started." % node.name
            if state_path and checks_applications(node.node.step):
                result.update(self._check_applications(node.node, state_path, task_vars))
            return result
        text = " ".join(filter(None, (FAILED, explain(findings), last_words(outcome))))
        drop_ins = [one["path"] for one in HostResults(variables).state.drop_ins]
        if drop_ins:
            text += WITHOUT_DROP_INS % ", ".join(drop_ins)
        return {"changed": False, "failed": True, "msg": with_code(text, "would_not_start")}

    def _check_applications(self, node: NodeFiles, state_path: str, task_vars: Any) -> Data:
        """Return a refusal, a warning or nothing, as fields of the result.

        The parsers are no public interface of Aether, so a JAR without them only gets a warning.
        """
        try:
            documents = list(documents_in(saved.read(state_path, with_checksums=False)))
        except AetherError as error:
            return {"failed": True, "msg": with_code(error.message, error.kind)}
        if not documents:
            return {}
        result = self._start(check_options(node, documents), task_vars)
        if "outcome" not in result:
            return {"warnings": [NOT_ASKED % " ".join(reason(result))]}
        outcome = result["outcome"]
        if objections := objections_in(outcome):
            text = NOT_ACCEPTED % "\n".join(f"- {objection}" for objection in objections)
            return {"failed": True, "msg": with_code(text, "would_not_start")}
        return {} if outcome["exit_code"] == 0 else {"warnings": [NOT_ASKED % last_words(outcome)]}

    def _start(self, arguments: Data, task_vars: Any) -> Data:
        use_pipelining(self)  # the files have secrets
        arguments["node"] = json.dumps(plain(arguments["node"]))  # one value, which no log shows
        result: Data = self._execute_module(None, arguments, task_vars=task_vars)
        result.pop("invocation", None)
        return result
