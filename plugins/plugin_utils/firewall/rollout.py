# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Brings the hosts' packet filters to what is wanted, without costing the cluster its majority.

1. Where a running node may lose a peer or a client, the new rules only count for some seconds.
   A packet on the cluster's ports that they would drop refuses the change. Nothing has changed yet.
2. All other hosts get their filter at once: it admits more than before, or no node runs there.
3. The rest get it one at a time. If a member that was healthy is not any more, they all get their
   previous filter back.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from typing import Protocol

from ...module_utils.basics.errors import AetherError, Data, with_code
from ...module_utils.host.firewall.admission import Admission
from ...module_utils.host.firewall.state import FilterState
from .filter_hosts import FilterHosts, Request, Visits
from .wanted import WantedFilters

WAY_OUT = "If your network protects these ports, set aether_firewall: false."
WATCH_SECONDS = 2.0  # after a host has got its first filter


class Cluster(Protocol):
    """How the rollout asks the members."""

    def healthy(self) -> Sequence[str]:
        """List the healthy members. Empty if they are no majority."""

    def why_not_healthy(self, host: str, members: Sequence[str], seconds: float) -> str:
        """Check the members after ``host`` has got its filter. Empty if they stay healthy."""


def differing(filters: WantedFilters, wanted: Mapping[str, Admission | None]) -> list[str]:
    """List the hosts whose filter is not as wanted."""
    return [host for host, one in wanted.items() if not _has(filters.states[host], one)]


def _has(state: FilterState, wanted: Admission | None) -> bool:
    if wanted is None:
        return not state.is_installed
    return state.is_in_order and state.admission == wanted


def _may_shut_out(wanted: Admission, state: FilterState) -> bool:
    return not (state.is_in_order and wanted.covers(state.admission))


def shut_out(addresses: Sequence[str], listed: Sequence[str]) -> str:
    """Name the clients of the management port that lose it. ``listed``: aether_management_from."""
    line = f"aether_management_from: [{', '.join(map(repr, [*listed, *addresses]))}]"
    sentence = (
        f"The packet filter shuts out {', '.join(addresses)}, which has used the management port."
        " The playbooks themselves go through ssh. For a dashboard or a script there, put this"
        f" into the inventory, and run site: {line}"
    )
    return with_code(sentence, "shut_out")


class Rollout:
    """``shut_out``: the addresses that were seen on the management port, and have lost it."""

    def __init__(self, hosts: FilterHosts, cluster: Cluster, say: Callable[[str], None]):
        self._hosts = hosts
        self._cluster = cluster
        self._say = say
        self.shut_out: list[str] = []

    def run(
        self,
        states: Mapping[str, FilterState],
        wanted: Mapping[str, Admission | None],
        running: Collection[str],
    ) -> None:
        """Change the hosts in ``wanted``. Raises AetherError."""
        narrowing = {
            host: admission
            for host, admission in wanted.items()
            if admission and host in running and _may_shut_out(admission, states[host])
        }
        self._count(narrowing)
        harmless = {host: _request(wanted[host]) for host in wanted if host not in narrowing}
        _demand(self._hosts.visit(harmless))
        if narrowing:
            self._enforce(states, narrowing)

    def _count(self, narrowing: Mapping[str, Admission]) -> None:
        requests = {host: Request("counted", admission) for host, admission in narrowing.items()}
        results = _demand(self._hosts.visit(requests))
        strangers = {host: result["strangers"] for host, result in results.items()}
        self.shut_out = sorted({one for seen in strangers.values() for one in seen["management"]})
        sources = sorted({one for seen in strangers.values() for one in seen["cluster"]})
        if sources:
            targets = [host for host, seen in strangers.items() if seen["cluster"]]
            message = (
                "The packet filter stays as it is: it would drop the packets that"
                f" {', '.join(sources)} sends to the cluster ports of {', '.join(targets)}, and no"
                " member has that address. If a node that has left sends them, stop it. If a"
                " member does, through address translation, let it send from its aether_address"
                f" or from an address of its host. {WAY_OUT}"
            )
            raise AetherError("unlisted_source", message, sources=sources)

    def _enforce(self, before: Mapping[str, FilterState], wanted: Mapping[str, Admission]) -> None:
        healthy = self._cluster.healthy()
        rollback: dict[str, Request] = {}
        for host, admission in wanted.items():
            state = before[host]
            self._say(f"{host} loads its packet filter, and its node keeps running.")
            _demand(self._hosts.visit({host: _request(admission)}))
            had_table = state.is_in_order or state.admitted is not None
            rollback[host] = _request(state.admission if had_table else None)
            seconds = 0.0 if state.is_in_order else WATCH_SECONDS
            if why := self._cluster.why_not_healthy(host, healthy, seconds):
                _demand(self._hosts.visit(rollback))
                message = (
                    f"The new packet filter was taken away again from {', '.join(rollback)},"
                    f" because the check of the members has failed after {host} got it: {why}"
                    " If the controller has no ssh connection to the hosts, add its address to"
                    f" aether_management_from. {WAY_OUT}"
                )
                raise AetherError("firewall", message)


def _request(admission: Admission | None) -> Request:
    return Request("loaded", admission) if admission else Request("absent")


def _demand(visits: Visits) -> Mapping[str, Data]:
    """Return the results. Raises AetherError (``firewall``) if a visit has failed."""
    if visits.errors:
        reasons = "; ".join(f"on {host}, {why}" for host, why in visits.errors.items())
        message = (
            f"The packet filter cannot be changed: {reasons}. Fix that, and run the playbook"
            f" again. {WAY_OUT}"
        )
        raise AetherError("firewall", message)
    return visits.results
