# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs _aether_service with the files for the node's next start, for a role without a plan."""

from __future__ import annotations

from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.action import ActionBase

from ..module_utils.basics.errors import Data, with_code
from ..module_utils.cluster.members.member_step import MemberStep
from ..module_utils.cluster.members.plan import Start, Step
from ..module_utils.host.installed.running import NOT_OURS
from ..plugin_utils.ansible_compat.remote_host import RemoteHost
from ..plugin_utils.hosts.identity_gate import failure_of_visit
from ..plugin_utils.inventory.cluster import SERVICE_OPTIONS, Inventory, member_of, members_of
from ..plugin_utils.inventory.variables import refusing
from ..plugin_utils.render.node_files import NodeFiles, node_findings
from ..plugin_utils.run.build_step import repositories_of
from ..plugin_utils.run_state import HostResults, RunState


class ActionModule(ActionBase):
    def run(self, tmp: Any = None, task_vars: Any = None) -> Data:
        super().run(tmp, task_vars)
        inventory = Inventory(task_vars, self._templar.template)
        # The play may have ignored the failure of the inspection.
        if failure := failure_of_visit(inventory, HostResults(task_vars).inspection):
            return failure
        options = refusing(next_start)(inventory)
        if self._task.args["state"] == "checked":
            return {"changed": False}
        return RemoteHost(self, task_vars).run_task(
            self, "pragmatica.aether._aether_service", options
        )


def next_start(inventory: Inventory) -> Data:
    """Return the options of _aether_service. Raises AnsibleError if the node could not start."""
    variables = inventory.here
    run = RunState(inventory.hostvars, variables.host)
    state = run.own.state
    own = member_of(variables)
    release = state.release or run.own.verified_release or variables.get("aether_release")
    names = [member["id"] for member in members_of(inventory.nodes)]
    problems = node_findings(variables, names)
    if own["id"] not in names:
        problems.append(f"It is not in the group {inventory.group}.")
    if state.foreign:
        problems.append(f"There, {NOT_OURS % ' and '.join(state.foreign)}")
    if not release:
        problems.append("Set aether_jar or aether_jar_url.")
    if not state.has_launcher:
        problems = ["The first start of a node needs a plan. Use role aether_roll, or site."]
    if problems:
        message = f"No changes were made on {variables.host}. {' '.join(problems)}"
        raise AnsibleError(with_code(message, "configuration"))
    entries = tuple(state.peers or (member["peer"] for member in members_of(inventory.nodes)))
    step = MemberStep(
        Step(own["id"], "", start=Start(entries=entries)),
        group=state.default_group,
        repositories=repositories_of(run),
    )
    files = NodeFiles(variables, step).files()
    service = inventory.options_of(SERVICE_OPTIONS)
    return {**service, "node_id": own["id"], "release": release, "files": files, "report": False}
