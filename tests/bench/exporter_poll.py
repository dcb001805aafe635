# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A poll of the exporter with 15 members and 50 busy slices, as Debian's Prometheus scrapes it.

The simulated nodes share one process, so the seconds include the time of all their answers.
"""

from __future__ import annotations

import tempfile
import time
from pathlib import Path

from prometheus import monitored
from routed import RoutedCluster, blueprint

MEMBERS = 15
SLICES = 50
INSTANCES = 15
ROUNDS = 5
INTERVAL = 15  # seconds, the role's default
TIME_FACTOR = 1.0
STARTS_WITHIN = 600  # seconds


def start(cluster: RoutedCluster) -> None:
    def are_loaded() -> bool:
        loaded = [cluster.get(node, "/api/node/slices").get("slices", []) for node in cluster.ids]
        time.sleep(1)
        return sum(map(len, loaded)) == SLICES * INSTANCES

    cluster.start_all()
    counts = {f"slice{number}": INSTANCES for number in range(SLICES)}
    cluster.post("n1", "/api/blueprint", blueprint("shop", **counts))
    cluster.wait(are_loaded, "all instances", seconds=STARTS_WITHIN)
    for node in cluster.ids:
        cluster.set(node, requests=10, request_latency=20)


def measure(say) -> dict:
    period = f"[{ROUNDS * INTERVAL}s]"
    queries = {
        "seconds": f"quantile_over_time(0.5, scrape_duration_seconds{period})",
        "slowest_seconds": f"max_over_time(scrape_duration_seconds{period})",
        "cpu_seconds": f"{INTERVAL} * rate(process_cpu_seconds_total{period})",
        "fewest_healthy": f"min_over_time(aether_cluster_healthy_members{period})",
        "counted_instances": "count(aether_slice_calls_total > 0)",
        "heaps": "count(aether_heap_usage_ratio)",
        "probes": "sum(aether_application_up)",
    }
    with (
        RoutedCluster(MEMBERS, time_factor=TIME_FACTOR, routed="org.example") as cluster,
        tempfile.TemporaryDirectory() as logs,
    ):
        say(f"starting {MEMBERS} members and {SLICES} slices")
        start(cluster)
        hostvars = {
            name: {
                "aether_address": "127.0.0.1",
                "aether_management_port": node.settings.management_port,
                "aether_app_http_port": node.settings.app_port,
                "aether_keeper": False,
                "aether_check_path": "/slice0",
            }
            for name, node in cluster.nodes.items()
        }
        say(f"{ROUNDS} scrapes")
        with monitored(hostvars, {"keeper_port": 0}, Path(logs)) as prometheus:
            time.sleep(ROUNDS * INTERVAL)
            results = {name: prometheus.values(query) for name, query in queries.items()}
    figures = {name: round(result.get("", 0), 2) for name, result in results.items()}
    is_whole = figures["fewest_healthy"] == figures["heaps"] == MEMBERS
    return {
        **figures,
        "within": is_whole and figures["slowest_seconds"] < INTERVAL,
        "conditions": {"members": MEMBERS, "slices": SLICES, "instances": INSTANCES},
    }
