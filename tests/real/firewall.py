# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A cluster of 0.14.0 gets the packet filter, and keeps strangers out while its members change."""

from __future__ import annotations

import contextlib
from collections.abc import Iterator

from cluster import Cluster, ScenarioFailed
from strangers import CLOSED, OPEN, reached_from
from support.plays.former_release import former_release

WITHOUT_FILTER = "ebaede5f"
OUTSIDE = "outside"
KEEPERS = ("-e", "aether_keeper=true")
READY = "curl -sf -o /dev/null --retry 15 --retry-all-errors --retry-delay 1"


def closed_ports(cluster: Cluster) -> None:
    """a cluster of 0.14.0 gets the packet filter, grows, replaces a member and recovers"""
    lab = cluster.lab
    lab.pool.up([OUTSIDE])
    with earlier_collection(cluster):
        cluster.form(3)
        cluster.prepare(3)
        cluster.play_first("keeper", cluster.members, *KEEPERS)
    probe(cluster, OPEN)

    starts = [lab.started(host) for host in cluster.members.values()]
    cluster.measure("`site`: 3 get the packet filter", "site", cluster.members, *KEEPERS)
    if [lab.started(host) for host in cluster.members.values()] != starts:
        raise ScenarioFailed("a node has restarted for the packet filter")
    probe(cluster, CLOSED)

    five = cluster.with_new("n4", "n5")
    cluster.measure("`add_node`: 3 -> 5 with the packet filter", "add_node", five, *KEEPERS)
    probe(cluster, CLOSED)

    replace_n3(cluster)
    recover_without(cluster, "n3", "n4", "n5")


@contextlib.contextmanager
def earlier_collection(cluster: Cluster) -> Iterator[None]:
    lab = cluster.lab
    usual = lab.more
    lab.more = {**usual, **former_release(lab.folder / "earlier", WITHOUT_FILTER)}
    try:
        yield
    finally:
        lab.more = usual


def replace_n3(cluster: Cluster) -> None:
    old_host = cluster.members["n3"]
    after = {**cluster.members, "n3": cluster.free_host("n3", cluster.members)}
    cluster.lose_power("n3")
    cluster.wait_until_unseen("n3", by="n1")
    options = ("-e", "aether_replace=n3", "-e", "aether_confirm_dead=n3", *KEEPERS)
    what = "`replace_node`: 1 of 5 with the packet filter"
    cluster.measure(what, "replace_node", after, *options)
    cluster.boot_without_node(old_host)
    probe(cluster, CLOSED, old_host)


def recover_without(cluster: Cluster, *lost: str) -> None:
    """The two members that are left get a new host, to be three again."""
    before = cluster.members
    after = {**cluster.without(*lost), "n6": cluster.free_host("n6", before)}
    cluster.lose_power(*lost)
    options = [*KEEPERS, "-e", f"aether_state_dir={cluster.lab.folder / 'states'}"]
    options += ["-e", f"aether_blueprint_files={cluster.blueprint}", "-e", "aether_yes=true"]
    options += ["-e", f"aether_remove={','.join(lost)}", "-e", "aether_remove_dead=true"]
    cluster.measure(
        "`recover`: 3 of 5 are gone, with the packet filter", "recover", after, *options
    )
    for node in lost:
        cluster.boot_without_node(before[node])
    probe(cluster, CLOSED, before[lost[-1]])


def probe(cluster: Cluster, expected: list[str], *former_hosts: str) -> None:
    """Check which ports of each member the outside host reaches, and the hosts that have left."""
    pool = cluster.lab.pool
    for source in (OUTSIDE, *former_hosts):
        for host in cluster.members.values():
            reached = reached_from(pool, source, host)
            if reached != expected:
                raise ScenarioFailed(f"{source} reaches these ports of {host}: {reached}")
            ready = f"http://{pool.ip(host)}:9186/ready"
            if pool.exec(source, *READY.split(), ready, check=False).returncode:
                raise ScenarioFailed(f"{source} does not reach /ready on {host}")
    print(f"    a stranger reaches /ready and: {', '.join(expected)}", flush=True)
