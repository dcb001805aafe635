# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whom the packet filter of each host is to admit, by the inventory and by what the hosts show."""

from __future__ import annotations

from collections.abc import Collection
from functools import cached_property

from ...module_utils.basics.host_state import HostState
from ...module_utils.host.firewall.admission import Admission, Sources
from ...module_utils.host.firewall.state import FilterState
from ...module_utils.host.system.ports import named_ports
from ..inventory.cluster import Inventory, Member, member_of, members_of
from ..inventory.monitoring import MONITORING, watching
from ..inventory.variables import value_of
from ..run_state import HostResults, RegisteredPlan
from .filter_hosts import known_state

PORTS = ("cluster_port", "management_port", "app_http_port")


class WantedFilters:
    """It reads each host's state once, so make a new one after a visit."""

    def __init__(self, inventory: Inventory):
        self._inventory = inventory
        self.members: dict[str, Member] = {m["host"]: m for m in members_of(inventory.nodes)}
        states = {host: known_state(inventory, host) for host in self.members}
        self.states: dict[str, FilterState] = {host: s for host, s in states.items() if s}

    def is_on(self, host: str) -> bool:
        return bool(value_of("aether_firewall", self._inventory.variables_of(host)))

    def inspected(self, host: str) -> HostState:
        return HostResults(self._inventory.variables_of(host)).state

    @cached_property
    def running(self) -> list[str]:
        """The hosts whose nodes ran at the inspection."""
        return [host for host in self.members if self.inspected(host).active]

    @cached_property
    def client_hosts(self) -> list[str]:
        """The monitoring hosts, and those that aether_via names."""
        inventory = self._inventory
        exporters = inventory.groups.get(MONITORING, ())
        hosts = watching(exporters, inventory.hostvars, inventory.group)
        hosts += [value_of("aether_via", node) for node in inventory.nodes]
        return sorted({host for host in hosts if host and host in inventory.hostvars})

    def before_steps(self, plan: RegisteredPlan) -> dict[str, Admission | None]:
        """Return what each host needs during the change. None removes its filter.

        Nobody is shut out yet. A host that the run leaves out only learns of new members.
        """
        starting = {step.host for step in plan.steps if step.action != "stop"}
        wanted: dict[str, Admission | None] = {}
        for host, state in self.states.items():
            inspected = self.inspected(host)
            has_node = inspected.active or inspected.peers or host in starting or state.is_installed
            if host not in plan.everyone:
                if state.has_rules and self.is_on(host):
                    wanted[host] = state.admission.widened(self.exact(host, plan.members))
            elif not self.is_on(host):
                wanted[host] = None
            elif has_node:
                present = state.admission if state.has_rules else self._of_running_nodes
                wanted[host] = present.widened(self.exact(host, plan.members))
        return wanted

    def at_end(self, plan: RegisteredPlan, restarted: Collection[str]) -> dict[str, Admission]:
        """Return what the members need once the others have left."""
        return {
            host: self.exact(host, plan.members, has_restarted=host in restarted)
            for host, state in self.states.items()
            if host in plan.everyone and self.members[host]["id"] in plan.members
            if state.has_rules and self.is_on(host)
        }

    def exact(self, host: str, ids: Collection[str], has_restarted: bool = False) -> Admission:
        """Return the admission for a cluster of these members.

        The ports with which the host's node runs stay closed until it has restarted.
        """
        variables = self._inventory.variables_of(host)
        wanted = {name: value_of(f"aether_{name}", variables) for name in PORTS}
        configured = {} if has_restarted else self.inspected(host).configured_ports
        running = {name: configured.get(f"aether_{name}", wanted[name]) for name in PORTS}
        ports = {*named_ports(wanted), *named_ports(running)}

        def ports_named(*names: str) -> list[str]:
            return sorted({f"{one.port}/{one.protocol}" for one in ports if one.name in names})

        # With HTTP/3, Aether also serves the management API over UDP.
        management = {one.port for one in ports if one.name == "management"}
        over_udp = [f"{port}/udp" for port in management]
        networks = {entry: [entry] for entry in value_of("aether_management_from", variables)}
        return Admission(
            cluster_ports=ports_named("cluster", "gossip"),
            management_ports=sorted([*ports_named("management"), *over_udp]),
            members={node: entries for node, entries in self._members.items() if node in ids},
            clients={**self._clients, **networks},
        )

    @cached_property
    def _members(self) -> Sources:
        """A member that the inventory lacks keeps its place while the plan counts it."""
        recorded = Admission()
        for state in self.states.values():
            recorded = recorded.widened(Admission(members=state.admission.members))
        of_inventory = {
            member["id"]: self._entries(member, recorded.members.get(member["id"], ()))
            for member in self.members.values()
        }
        return {**recorded.members, **of_inventory}

    @cached_property
    def _clients(self) -> Sources:
        recorded = Admission()
        for state in self.states.values():
            recorded = recorded.widened(Admission(clients=state.admission.clients))
        clients = (member_of(self._inventory.variables_of(host)) for host in self.client_hosts)
        return {c["host"]: self._entries(c, recorded.clients.get(c["host"], ())) for c in clients}

    def _entries(self, member: Member, recorded: Collection[str]) -> list[str]:
        """List the address and the interfaces of a host. One that was not seen keeps its last."""
        address = member["address"]
        state = self.states.get(member["host"]) or known_state(self._inventory, member["host"])
        if state:
            return sorted({address, *state.addresses})
        return sorted(recorded) if address in recorded else [address]

    @cached_property
    def _of_running_nodes(self) -> Admission:
        """A first filter also admits the nodes that this change is about to stop."""
        inventory = self._inventory
        ids = [self.members[host]["id"] for host in self.running]
        members = {node: self._members[node] for node in ids}
        old = HostResults(inventory.here).old_host_inspection
        if old.get("active") and inventory.variable("aether_old_host"):
            old_host = member_of(inventory.variables_of(inventory.variable("aether_old_host")))
            members[old_host["host"]] = sorted({old_host["address"], *old["firewall"]["addresses"]})
        return Admission(members=members)
