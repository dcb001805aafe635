# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Scaling while the application is busy. Run it with -e aether_slice_instances=100%.

--application must be one slice of three instances. Each serves ten requests a second, rejects
what would wait for two seconds, and answers with a name of its own as "instance".
"""

from __future__ import annotations

import time
from collections import Counter

from client import Requests
from cluster import Cluster, ids
from orders import remove
from serving import MOST_FAILED, Run, deploy_options, measured, serving, usual_counts
from switchover import serving_pair

# Requests a second.
CALM = 12
BUSY = 24  # 80 % of three instances
PEAK = 40  # 80 % of five
SAMPLE = 10  # seconds


def loaded_peak(cluster: Cluster) -> None:
    """five members serve more than three could, also through a deploy of the same blueprint"""
    what = f"under load: five members, and `deploy` of the same blueprint, {PEAK} a second"
    with serving(cluster, 5), measured(cluster, what, PEAK) as run:
        run.most_failed = 0
        require_shares(run)
        run.play("deploy", *deploy_options(cluster.deployed))
        require_shares(run)


def loaded_shrink(cluster: Cluster) -> None:
    """remove two members of five, which all run an instance"""
    what = f"under load: `remove_node` 5 -> 3, {CALM} a second"
    with serving(cluster, 5), measured(cluster, what, CALM) as run:
        run.most_failed = 5 * MOST_FAILED
        remove(run, "n5", "n4")
        require_shares(run)


def loaded_switchover(cluster: Cluster) -> None:
    """switch from three members that are 80 percent busy to five"""
    pair = serving_pair(cluster)
    pair.sides.hosts[pair.idle] = ids(5)
    what = f"under load: 3 to 5, {BUSY} a second"
    pair.measure(what, rate=BUSY, check=lambda requests: missing_shares(requests, 5))


def require_shares(run: Run) -> None:
    time.sleep(SAMPLE)
    instances = max(usual_counts(run.cluster, len(run.cluster.members)).values())
    run.faults += missing_shares(run.requests, instances)


def missing_shares(requests: Requests, instances: int) -> list[str]:
    """An instance serves if it has lately answered at least half of an equal share."""
    since = requests.elapsed - SAMPLE
    answered = Counter(each.answer.text for each in requests.served if each.sent > since)
    answered = Counter({text: count for text, count in answered.items() if "instance" in text})
    print(f"    requests of each instance: {sorted(answered.values())}", flush=True)
    half_share = answered.total() / instances / 2
    busy = sum(count >= half_share for count in answered.values())
    return [] if busy >= instances else [f"{busy} of {instances} instances serve"]


SCENARIOS = (loaded_peak, loaded_shrink, loaded_switchover)
