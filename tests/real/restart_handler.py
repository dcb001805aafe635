# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The manual's restart handler, in a play without serial."""

from __future__ import annotations

import itertools
import shutil
import time

from cluster import Cluster
from lab import ROOT
from own_roles import defaults_of_ansible
from serving import extra_vars, measured, serving

EXAMPLE = ROOT / "docs" / "site" / "examples" / "restart_handler.yml"


def restart_handler(cluster: Cluster) -> None:
    """aether_node as a handler restarts five members one at a time"""
    playbook = shutil.copy(EXAMPLE, cluster.lab.folder).removesuffix(".yml")
    what = "`aether_node` as a restart handler of 5, without `serial`"
    with serving(cluster, 5), measured(cluster, what) as run, defaults_of_ansible(cluster):
        before = set(downtimes(cluster))
        with cluster.lab.witness(cluster.members) as witness:
            run.play(playbook, *extra_vars(shop_options=f"-Dchanged={time.time()}"))
        print(witness.table(), flush=True)
        restarts = sorted(set(downtimes(cluster)) - before)
        if len(restarts) != len(cluster.members):
            run.faults.append(f"{len(restarts)} members have restarted")
        if any(stop < start for (_, start), (stop, _) in itertools.pairwise(restarts)):
            run.faults.append("two members were down together")
        if not witness.report["majority_kept"]:
            run.faults.append("the majority was lost")


def downtimes(cluster: Cluster) -> list[tuple[int, int]]:
    """Return each node's last stop and start, by the clock that the hosts share."""

    def moment(host: str, event: str) -> int:
        command = ("systemctl", "show", "aether", "--value", f"-p{event}TimestampMonotonic")
        return int(cluster.lab.pool.exec(host, *command).stdout)

    hosts = cluster.members.values()
    return [(moment(host, "ActiveExit"), moment(host, "ActiveEnter")) for host in hosts]


SCENARIOS = (restart_handler,)
