# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The downtime of forming a cluster of 1.0.0-rc4 anew, against that of the nodes alone.

Three simulated nodes on sandbox hosts, at their normal speed. Both downtimes are measured from
outside: from the first stop until the application answers on every host again. For the nodes
alone, a program stops and starts all at the same moment, and applies the blueprint as soon as a
leader takes it.
"""

from __future__ import annotations

import statistics
import tempfile
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from lab_rc4 import CART, SHOP, Rc4Lab

THREE = ["n1", "n2", "n3"]
ROUNDS = 3
RATIO_BAR = 1.3
FILES = {"aether_blueprint_files": ["shop.toml"]}  # the program leaves no note of its blueprint
PAUSE = 0.05  # seconds between two questions
# $1: the number of the fresh ids. systemd keeps the running process, so this costs no downtime.
RENUMBER = (
    'sed -i -E "s/\\b(n[0-9])-[0-9]+/\\1-$1/g" /etc/systemd/system/aether.service'
    " && systemctl daemon-reload"
)


def measure(say) -> dict:
    played, alone = [], []
    with (
        tempfile.TemporaryDirectory() as folder,
        Rc4Lab("bench-anew", THREE, Path(folder), time_factor=1.0) as lab,
    ):
        lab.variables["aether_keeper"] = False
        say("forming a cluster of three")
        lab.play("site")
        lab.release_shop(THREE)
        for number in range(1, ROUNDS + 1):
            say("round %d of %d" % (number, ROUNDS))
            alone.append(downtime(lab, lambda number=number: by_program(lab, 100 * number)))
            played.append(downtime(lab, lambda: lab.play("full_restart", given=FILES)))
    ratio = statistics.median(played) / statistics.median(alone)
    return {
        "downtime_seconds": round(statistics.median(played), 1),
        "nodes_alone_seconds": round(statistics.median(alone), 1),
        "downtime_ratio": round(ratio, 2),
        "ratio_bar": RATIO_BAR,
        "within": ratio <= RATIO_BAR,
        "all_downtime_seconds": [round(seconds, 1) for seconds in played],
        "all_nodes_alone_seconds": [round(seconds, 1) for seconds in alone],
        "conditions": {"members": len(THREE), "rounds": ROUNDS, "node": "simulated"},
    }


def holds(condition) -> bool:
    try:
        return bool(condition())
    except (OSError, KeyError, ValueError):
        return False


def until(condition) -> None:
    ends = time.monotonic() + 120
    while not holds(condition):
        if time.monotonic() > ends:
            raise TimeoutError("the cluster has not come back")
        time.sleep(PAUSE)


def downtime(lab, change) -> float:
    """Seconds from the first stop until the application is back, while ``change`` runs."""
    former, back, failed = lab.node_id("n1"), [], threading.Event()

    def is_back():
        return failed.is_set() or lab.node_id("n1") != former and lab.serves(THREE)

    with ThreadPoolExecutor(1) as watcher:
        watched = watcher.submit(lambda: (until(is_back), back.append(time.monotonic())))
        try:
            change()
        except BaseException:
            failed.set()
            raise
        watched.result()
    return back[0] - min(stopped_at(lab, host) for host in THREE)


def stopped_at(lab, host) -> float:
    """When systemd began its last stop, by the monotonic clock that all hosts share."""
    command = "journalctl --unit=aether --output=short-monotonic | grep Stopping | tail -1"
    return float(lab.pool.exec(host, "sh", "-c", command).stdout.lstrip("[ ").partition("]")[0])


def by_program(lab, number) -> None:
    def on_all(*command):
        with ThreadPoolExecutor(len(THREE)) as workers:
            list(workers.map(lambda host: lab.pool.exec(host, *command), THREE))

    on_all("sh", "-c", RENUMBER, "sh", str(number))
    on_all("systemctl", "stop", "aether")
    on_all("systemctl", "start", "aether")
    until(lambda: lab.is_cluster(THREE))
    until(lambda: lab.request("POST", "n1", "/api/v1/blueprints", SHOP % (CART, 3)))
