# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Stands in for the launcher and the list of members, which scratch nodes have no unit for.

It follows the same ``launch_rules`` as the launcher on a member's host.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from ...api.client import Client, Endpoint
from ...api.management.views import CLUSTER_CONFIG, FORMING, STATUS
from ...api.reading import FLAG, MOST_NODES, NODE, below, read
from ...basics.waiting import SOON, Polled
from ...cluster.members.launch_rules import Launch, Report, Wait, joining
from ...cluster.members.plan import Start, Step
from ...host.installed.launcher_files import LauncherFiles, Listed
from ..via_leader import ask_members
from .cluster import ScratchCluster
from .rows import expect

LAUNCH_TIMEOUT = 120.0  # seconds; young members may need that long to notice a death
NO_KEEPER = "-"


def admit(cluster: ScratchCluster, names: Iterable[str]) -> None:
    """Write the list that the admission adapter of each node reads."""
    hosts = [cluster.host(name) for name in names]
    url_of = {endpoint.name: endpoint.url for endpoint in cluster.endpoints}
    members = [Listed(host.id, host.socket, url_of[host.id], NO_KEEPER) for host in hosts]
    LauncherFiles(str(cluster.session.folder)).write_members(members)


def joining_step(cluster: ScratchCluster, name: str) -> Step:
    """Wait until the node may start, and return its id and its peers. Raises AetherError."""
    launches: list[Launch] = []

    def poll() -> Polled:
        try:
            launches.append(joining(name, read_reports(cluster), cluster.ids, is_entitled=True))
        except Wait as wait:
            return False, f"{name} cannot start: {wait}."
        return True, f"{name} may start."

    waited = cluster.session.wait(poll, LAUNCH_TIMEOUT, longest_pause=SOON)
    expect(waited.met, waited.last)
    launch = launches[-1]
    return Step(name, "join", start=Start(launch.node_id, entries=tuple(launch.peers)))


def read_reports(cluster: ScratchCluster) -> list[Report]:
    """Return what each process says that answers."""
    reports, _troubles = ask_members(cluster.session, list(cluster.nodes), _read_report)
    return list(reports.values())


def _read_report(client: Client, endpoint: Endpoint) -> Report:
    """Send the requests of the launcher, so that a JAR without one of them fails a row."""
    node_id = read(client, endpoint, "/health/live", accept=(200, 503)).node("nodeId")
    status = read(client, endpoint, below(STATUS, node_id))
    voting = status.inner("voterReconfiguration")
    if voting.text("stage") == FORMING:
        return Report(node_id)
    membership = read(client, endpoint, "/api/v1/cluster/membership")
    report = Report(
        node_id,
        leader=status.text("leader"),
        has_quorum=not membership.need("belowThreshold", FLAG),
        voters=frozenset(voting.entries("installedVoters", NODE, MOST_NODES)),
        states={
            entry.node("nodeId"): entry.text("state") for entry in membership.objects("members")
        },
    )
    if report.leader != node_id:
        return report
    nodes = read(client, endpoint, "/api/v1/nodes/live").objects("nodes", MOST_NODES)
    sockets = {node.node("nodeId"): node.text("address") for node in nodes if node.text("address")}
    wanted = read(client, endpoint, CLUSTER_CONFIG).count("coreCount")
    return replace(report, sockets=sockets, wanted=wanted)
