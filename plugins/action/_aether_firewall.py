# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Changes the packet filters of the cluster's hosts. Its operation only asks the members."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from ..module_utils.basics.errors import AetherError, Data, with_code
from ..module_utils.host.firewall.admission import Admission
from ..module_utils.run_operation import failure
from ..plugin_utils.firewall.filter_hosts import FilterHosts, Request, known_state
from ..plugin_utils.firewall.rollout import Rollout, differing, shut_out
from ..plugin_utils.firewall.wanted import WantedFilters
from ..plugin_utils.inventory.cluster import Inventory, member_of, members_of
from ..plugin_utils.inventory.variables import as_list, value_of
from ..plugin_utils.operation_action import OperationAction
from ..plugin_utils.run.lifetime import part_of_run
from ..plugin_utils.run_state import HostResults, RegisteredPlan, RunState
from ..plugin_utils.tunnel.relay_hosts import note_if_closed

READ = Request("read")


class ActionModule(OperationAction):
    _supports_async = False

    @part_of_run()
    def run(self, tmp: Any = None, task_vars: Any = None) -> Data:
        self._task_vars = task_vars
        self._inventory = Inventory(task_vars, self._templar.template)
        self._hosts = FilterHosts(self, self._inventory)
        self._warnings: list[str] = []
        phases = {
            "before_probes": self._admit_guests,
            "before_steps": self._prepare_steps,
            "at_end": self._shut_out_others,
            "for_own_node": self._prepare_own_node,
            "for_exporter": self._admit_exporter,
        }
        try:
            changed = phases[self._task.args["phase"]]()
        except AetherError as error:
            return {**failure(error), "failed": True}
        warnings = {"warnings": self._warnings} if self._warnings else {}
        return {"changed": bool(changed), "hosts": changed, **warnings}

    # --- the phases, each of which returns the hosts that it has changed

    def _admit_guests(self) -> list[str]:
        """This expires by itself, so a refused change leaves nothing behind."""
        filters = WantedFilters(self._inventory)
        leaving = as_list(self._inventory.variable("aether_remove") or [])
        ids = {filters.members[host]["id"] for host in filters.states}.difference(leaving)
        addresses = {address for state in filters.states.values() for address in state.addresses}
        requests = {
            host: Request("guests", filters.exact(host, ids))
            for host, state in filters.states.items()
            if state.admitted is not None and not addresses <= set(state.admitted)
        }
        if not self._task.check_mode:
            self._hosts.visit(requests)  # the probes report a host where this fails
        return []

    def _prepare_steps(self) -> list[str]:
        return self._prepare(RunState(self._inventory.hostvars, self._inventory.here.host).plan)

    def _prepare_own_node(self) -> list[str]:
        """The user's own tasks start the node, with all hosts of the inventory as its peers."""
        here = self._inventory.here.host
        ids = [member["id"] for member in members_of(self._inventory.nodes)]
        steps = [{"host": here, "action": "join"}]
        return self._prepare(RegisteredPlan({"steps": steps}, members=ids, everyone=[here]))

    def _prepare(self, plan: RegisteredPlan) -> list[str]:
        filters = WantedFilters(self._inventory)
        changing = differing(filters, filters.before_steps(plan))
        if self._task.check_mode or not changing:
            return changing
        filters = self._with_unseen_hosts(filters)
        batch = self._inventory.variable("ansible_play_batch")
        # A host of a later batch installs nftables in its turn, and then gets its filter.
        wanted = {
            host: admission
            for host, admission in filters.before_steps(plan).items()
            if host in batch or filters.states[host].has_nft or admission is None
        }
        return self._roll_out(filters, wanted, filters.running)

    def _shut_out_others(self) -> list[str]:
        run = RunState(self._inventory.hostvars, self._inventory.here.host)
        if not run.is_planned or run.has_ended or run.steps_left:
            return []
        filters = WantedFilters(self._inventory)
        restarted = [step.host for step in run.plan.steps if run.of(step.host).has_finished_step]
        wanted = filters.at_end(run.plan, restarted)
        if self._task.check_mode:
            return differing(filters, wanted)
        self._task.args["members"] = list(run.plan.members)  # those that have left may be dead
        return self._roll_out(filters, wanted, running=wanted)

    def _admit_exporter(self) -> list[str]:
        inventory = self._inventory
        here = inventory.here.host
        members = [host for group in self._task.args["groups"] for host in inventory.groups[group]]
        filtered = [h for h in members if value_of("aether_firewall", inventory.variables_of(h))]
        if self._task.check_mode or not filtered:
            return []
        self._hosts.visit({here: READ}, as_root=False)
        state = known_state(inventory, here)
        address = member_of(inventory.variables_of(here))["address"]
        exporter = Admission(clients={here: sorted({address, *(state.addresses if state else ())})})
        visits = self._hosts.visit(dict.fromkeys(filtered, Request("widened", exporter)))
        for host, why in visits.errors.items():
            sentence = f"The packet filter of {host} may not admit {here} yet: {why}. Run site."
            self._warnings.append(with_code(sentence, "firewall"))
        return [host for host, result in visits.results.items() if result["changed"]]

    def _with_unseen_hosts(self, filters: WantedFilters) -> WantedFilters:
        """Learn the addresses of the hosts that the plan has not inspected, if they answer."""
        inventory = self._inventory
        left_out = [
            host
            for host in filters.members
            if host not in filters.states
            and not HostResults(inventory.variables_of(host)).inspection
        ]
        self._hosts.visit(dict.fromkeys(left_out, READ))
        clients = [host for host in filters.client_hosts if host not in filters.members]
        unseen = [host for host in clients if not known_state(inventory, host)]
        self._hosts.visit(dict.fromkeys(unseen, READ), as_root=False)
        return WantedFilters(inventory)

    def _roll_out(
        self,
        filters: WantedFilters,
        wanted: Mapping[str, Admission | None],
        running: Collection[str],
    ) -> list[str]:
        changing = differing(filters, wanted)
        rollout = Rollout(self._hosts, self, self._progress)
        rollout.run(filters.states, {host: wanted[host] for host in changing}, running)
        if rollout.shut_out:
            listed = value_of("aether_management_from", self._inventory.here)
            self._warnings.append(shut_out(rollout.shut_out, listed))
        return changing

    # --- the protocol Cluster of firewall/rollout.py

    def healthy(self) -> Sequence[str]:
        return list(self._ask_members().get("healthy", ()))

    def why_not_healthy(self, host: str, members: Sequence[str], seconds: float) -> str:
        if not self._inventory.variable("aether_via"):
            note_if_closed(self._inventory, host)
        if not members:
            return ""
        result = self._ask_members(healthy=list(members), stable_for=seconds)
        return str(result["msg"] if result.get("failed") else result["why"])

    def _ask_members(self, **options: object) -> Data:
        """Run the operation, with new connections: a filter also stops those that are open."""
        self._options = options
        return super().run(None, self._task_vars)

    def prepared(self, arguments: Data, inventory: Inventory) -> Data:
        return {**arguments, **self._options}
