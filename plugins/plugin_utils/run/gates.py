# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The compound conditions that stop a member, restore a state or fail a run.

They depend on a result that the play has just registered, so no plan or step can have them as a
field. Tasks read them with the lookup ``_gate``. Unlike run_state.py, a gate fails if a result that
must exist is missing, because a misspelled name would otherwise count as success.
"""

from __future__ import annotations

from dataclasses import dataclass

from ...module_utils.cluster.members.member_step import MemberStep
from ..hosts.inventory_jar import KEEPING_BUILD, jar_problem
from ..inventory.variables import HostVariables, value_of
from ..plain import plain
from ..run_state import PLAN, HostResults, Result


@dataclass(frozen=True)
class Gates:
    """Each public property is a gate. tests/gates/conditions has its cases."""

    variables: HostVariables

    # --- before the first step

    @property
    def may_keep_build(self) -> bool:
        """Whether the change may do without the JAR. The plan decides that."""
        return self.variables["aether_change"] in KEEPING_BUILD

    @property
    def has_usable_jar(self) -> bool:
        return not jar_problem(self.variables)

    @property
    def accepts_plan(self) -> bool:
        """Whether neither the plan nor the preflight of new hosts refuses the change."""
        preflight = self._optional_result("aether__ready")
        return not self._plan["refusals"] and bool(preflight.get("ready", True))

    @property
    def needs_confirmation(self) -> bool:
        return not (value_of("aether_yes", self.variables) or self._is_dry_run)

    # --- the step of one member

    @property
    def graceful_step_failed(self) -> bool:
        has_finished = self.variables.get("aether__finished") == self._step.built_at
        return self._step.graceful is not None and not has_finished

    @property
    def stops_for_reboot(self) -> bool:
        is_running = bool(self.variables.get("aether__runs_in"))
        return is_running and bool(self.variables["aether__reboot_is_due"])

    @property
    def members_are_unreadable(self) -> bool:
        """Whether the check itself has failed. The next task reports an unhealthy member."""
        is_unhealthy = self._failure("aether__between").get("kind") == "not_met"
        return self._has_failed("aether__between") and not is_unhealthy

    # --- a full restart

    @property
    def stops_running_cluster(self) -> bool:
        return bool(self._plan["save"]) and not self._is_dry_run

    @property
    def works_during_downtime(self) -> bool:
        has_work = self.variables["aether__has_work"] and self._plan["steps"]
        return bool(has_work) and not self.variables["aether__failed"]

    @property
    def restores_state(self) -> bool:
        has_new_cluster = not (self.variables["aether__failed"] or self._plan["done"])
        return self._has_state and has_new_cluster and not self._is_dry_run

    @property
    def restores_from_hosts(self) -> bool:
        if self._has_failed("aether__formed"):
            return False
        return bool(self._result("aether__choice")["host"])

    @property
    def restores_from_members(self) -> bool:
        from_hosts = self._optional_result("aether__restored")
        if self._has_failed("aether__formed") or from_hosts.get("failed"):
            return False
        return bool(self._result("aether__choice")["from_members"])

    @property
    def rolls_back(self) -> bool:
        """Whether to undo the restart. That would lose what was written to the new cluster."""
        if not self._has_state or self._is_dry_run or self.variables["aether__is_in_use"]:
            return False
        return bool(value_of("aether_go_back", self.variables))

    @property
    def purges_host(self) -> bool:
        """Whether a member has left in a full restart, and its host has files to delete."""
        if self.variables["aether_change"] not in ("remove", "full_restart"):
            return False
        node = self.variables.get("aether_node_id") or self.variables.host
        has_secrets = HostResults(self.variables).state.has_secrets
        has_files = has_secrets or value_of("aether_purge", self.variables)
        return bool(has_files) and node not in self._plan["members"]

    # --- the end of a run

    @property
    def stays_incomplete(self) -> bool:
        """Whether the last check has failed, and no restart follows that could help."""
        restart_helps = self._failure("aether__health").get("restart")
        restart_follows = restart_helps and self.variables["aether__run_end"]["may_restart"]
        return self._has_failed("aether__health") and not restart_follows

    # --- what the gates read

    @property
    def _is_dry_run(self) -> bool:
        return bool(self.variables["ansible_check_mode"])

    @property
    def _has_state(self) -> bool:
        return bool(self.variables["aether__has_state"])

    @property
    def _plan(self) -> Result:
        plan: Result = self._result(PLAN)["plan"]
        return plan

    @property
    def _step(self) -> MemberStep:
        return MemberStep.from_data(plain(self._result("aether__member_step")))

    def _result(self, name: str) -> Result:
        """Render a result. In ``failed_when``, the task's own one can still be an expression."""
        result: Result = self.variables[name]
        return result

    def _optional_result(self, name: str) -> Result:
        return self.variables.get(name) or {}

    def _has_failed(self, name: str) -> bool:
        return bool(self._result(name).get("failed"))

    def _failure(self, name: str) -> Result:
        return self._result(name).get("failure") or {}
