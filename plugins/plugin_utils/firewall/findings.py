# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a plan and ``status`` say about the packet filter."""

from __future__ import annotations

from ansible.errors import AnsibleError

from ...module_utils.cluster.members.host import (
    FILTER_MISSING,
    FILTER_NOT_COMPARED,
    FILTER_OUTDATED,
    FILTER_UNWANTED,
)
from ...module_utils.host.firewall.admission import Admission, Sources
from ...module_utils.host.firewall.state import FilterState
from ..inventory.cluster import Inventory
from ..inventory.variables import value_of
from ..run_state import RegisteredPlan
from .rollout import differing, shut_out
from .wanted import WantedFilters


def lines_of_plan(inventory: Inventory, plan: RegisteredPlan) -> list[str]:
    """Say which filters come and go, and which clients of the management port would lose it."""
    filters = WantedFilters(inventory)
    wanted = filters.before_steps(plan)
    changing = differing(filters, wanted)
    removed = [host for host in changing if wanted[host] is None]
    added = [host for host in changing if wanted[host] and not filters.states[host].is_in_order]
    lines = []
    if added:
        lines.append(
            "A packet filter closes the cluster ports and the management port of"
            f" {', '.join(added)} to strangers. No node restarts for that."
        )
    if removed:
        lines.append(f"The packet filter of {', '.join(removed)} is removed.")
    ids = [member["id"] for member in filters.members.values()]
    clients = {
        address
        for host, admission in wanted.items()
        if admission
        for address in _losing(filters.states[host], admission, filters.exact(host, ids))
    }
    if clients:
        lines.append(shut_out(sorted(clients), value_of("aether_management_from", inventory.here)))
    return lines


def _losing(state: FilterState, during: Admission, at_end: Admission) -> list[str]:
    """List the present clients that a first filter shuts out, or a narrower one."""
    if not state.is_in_order:
        return [address for address in state.clients if not during.admits(address)]
    listed = Admission(clients=state.admission.clients)
    return [one for one in state.clients if listed.admits(one) and not at_end.admits(one)]


def filter_problems(inventory: Inventory) -> dict[str, str]:
    """Say for each host whose node runs what is wrong with its filter. Empty if nothing is."""
    filters = WantedFilters(inventory)
    running = [host for host in filters.running if host in filters.states]
    try:
        return {host: _problem_of(filters, host) for host in running}
    except AnsibleError:  # those who only watch a cluster may lack the password of a vault
        return dict.fromkeys(running, FILTER_NOT_COMPARED)


def _problem_of(filters: WantedFilters, host: str) -> str:
    state = filters.states[host]
    if not filters.is_on(host):
        return FILTER_UNWANTED if state.is_installed else ""
    if not state.is_in_order:
        return FILTER_MISSING
    present = state.admission
    # Other findings are about hosts of the inventory that have left, or have not joined yet.
    ids = [
        member["id"]
        for other, member in filters.members.items()
        if member["id"] in present.members or other in filters.running
    ]
    wanted = filters.exact(host, ids)
    members_fit = _has_each(present.members, wanted.members)
    return "" if members_fit and _has_each(present.clients, wanted.clients) else FILTER_OUTDATED


def _has_each(present: Sources, wanted: Sources) -> bool:
    """Tell whether both have the same hosts, and no address is missing."""
    has_same_hosts = present.keys() == wanted.keys()
    return has_same_hosts and all(set(wanted[name]) <= set(present[name]) for name in wanted)
