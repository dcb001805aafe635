# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""through-ssh: status and an unchanged site behind the packet filter, against direct connections.

Both sides run on one cluster. For the direct one, aether_management_from admits the controller.
"""

from __future__ import annotations

import statistics
import tempfile
import time
from collections import defaultdict
from pathlib import Path

from ansible_collections.pragmatica.aether.plugins.module_utils.host.inspection import STEADY_AFTER
from ansible_collections.pragmatica.aether.plugins.plugin_utils.tunnel.routing import BY_SSH
from lab import Lab

ROUNDS = 3
SIZES = (3, 15)
PLAYBOOKS = ("status", "site")
TARGET = 1.3
VARIABLES = {"aether_keeper": True, "aether_allow_large": True}


def measure(say) -> dict:
    figures: dict = {}
    for size in SIZES:
        say(f"{size} members")
        seconds = measure_cluster([f"n{number}" for number in range(1, size + 1)])
        for playbook in PLAYBOOKS:
            direct = statistics.median(seconds[playbook, "direct"])
            by_ssh = statistics.median(seconds[playbook, "ssh"])
            figures[f"{playbook}_{size}_direct_seconds"] = round(direct, 1)
            figures[f"{playbook}_{size}_ssh_seconds"] = round(by_ssh, 1)
            figures[f"{playbook}_{size}_ratio"] = round(by_ssh / direct, 2)
    return {**figures, "target": TARGET, "conditions": {"rounds": ROUNDS, "node": "simulated"}}


def measure_cluster(hosts: list[str]) -> dict[tuple[str, str], list[float]]:
    seconds = defaultdict(list)
    with (
        tempfile.TemporaryDirectory() as folder,
        Lab("bench-ssh", hosts, Path(folder), formation="ok", seed=1) as lab,
    ):
        controller = lab.pool.admitted_address()
        lab.pool.add_witness()
        lab.variables.update(VARIABLES)
        lab.form(hosts)
        time.sleep(STEADY_AFTER)  # until then, a run visits a keeper that has started
        witness = lab.pool.admitted_address()
        for way, admitted in (("ssh", [witness]), ("direct", [witness, controller])):
            lab.variables["aether_management_from"] = admitted
            lab.play("site")
            for playbook in PLAYBOOKS * ROUNDS:
                result = lab.play(playbook)
                if result.changed or (BY_SSH in result.text) != (way == "ssh"):
                    raise SystemExit(f"bench: {playbook} has changed a host, or has not run {way}.")
                seconds[playbook, way].append(result.seconds)
    return seconds
