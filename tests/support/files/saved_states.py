# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Hosts with saved states, as keepers and inspections describe them."""

import json
from dataclasses import replace

from ansible_collections.pragmatica.aether.plugins.module_utils.basics.host_state import HostState
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.host import Host
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.host_states import HostStates
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.lineage import (
    Copy,
    Lineage,
    Version,
    intact_heads,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.versions import Report

THREE = ("n1", "n2", "n3")
FIVE = (*THREE, "n4", "n5")
SILENT = None


def state(number, cart, epoch="a", after=None, members=THREE):
    """``cart``: the version of the only application, or 0. ``after``: what was restored."""
    lineage = Lineage(epoch, after.history if after else {}, {name: name for name in members})
    return Copy(
        Version(number, "2027-01-02T12:00:00Z", f"cart{cart}"),
        lineage,
        path=f"/states/aether-20270102T120000Z-{number}",
        slices=(f"org.example:cart:{cart}.0.0",) if cart else (),
    )


def discarded(copy):
    return replace(copy, is_discarded=True)


def hosts_with(watching=(), damaged=(), note=None, **copies):
    """``watching``: hosts whose keepers know the running cluster. ``note``: of a full restart."""
    hosts = []
    for name, own in copies.items():
        ranked = sorted(own or (), key=lambda copy: copy.version, reverse=True)
        report = Report(
            tuple(copy.version for copy in ranked),
            run="now",
            damaged=frozenset(copy.version.digest for copy in ranked if copy in damaged),
            told_heads=intact_heads(ranked, lambda copy: copy not in damaged),
            confirmed_runs=dict.fromkeys(copies, "now" if name in watching else "before"),
            unreadable=tuple(f"{copy.path} is damaged." for copy in ranked if copy in damaged),
        )
        seen = HostState(
            state_reports={"aether": json.dumps(report.states_as_data())} if own else {},
            full_restart="" if note is None else "saved",
            interrupted_run=note or {},
        )
        endpoint = f"{name}=http://{name}:8080"
        hosts.append(Host(name, name, endpoint=endpoint, state=seen, is_reached=own is not SILENT))
    return HostStates(hosts)
