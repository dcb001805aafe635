# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""through-ssh: status and an unchanged site behind the packet filter, against direct connections.

Both sides run on one cluster. For the direct one, aether_management_from admits the controller.
The processor time is that of Ansible and of the hosts, without their nodes and keepers.
"""

from __future__ import annotations

import resource
import statistics
import tempfile
import time
from collections import defaultdict
from itertools import product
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
        samples = measure_cluster([f"n{number}" for number in range(1, size + 1)])
        for playbook, clock in product(PLAYBOOKS, ("wall", "processor")):
            direct = statistics.median(samples[playbook, "direct", clock])
            by_ssh = statistics.median(samples[playbook, "ssh", clock])
            figures[f"{playbook}_{size}_{clock}"] = {
                "direct": round(direct, 1),
                "ssh": round(by_ssh, 1),
                "ratio": round(by_ssh / direct, 2),
            }
    return {**figures, "target": TARGET, "conditions": {"rounds": ROUNDS, "node": "simulated"}}


def measure_cluster(hosts: list[str]) -> dict[tuple[str, str, str], list[float]]:
    """Return the seconds of each run, by playbook, way and clock."""
    samples = defaultdict(list)
    with (
        tempfile.TemporaryDirectory() as folder,
        Lab("bench-ssh", hosts, Path(folder), formation="ok", seed=1) as lab,
    ):
        controller = lab.pool.admitted_address()
        lab.pool.add_witness()
        witness = lab.pool.admitted_address()
        lab.variables.update(VARIABLES)
        lab.more["ANSIBLE_FORKS"] = "20"  # as in README
        lab.form(hosts)
        time.sleep(STEADY_AFTER)  # until then, a run visits a keeper that has started
        for way, admitted in (("ssh", [witness]), ("direct", [witness, controller])):
            lab.variables["aether_management_from"] = admitted
            lab.play("site")
            for playbook in PLAYBOOKS * ROUNDS:
                before = processor_seconds(lab)
                result = lab.play(playbook)
                samples[playbook, way, "processor"].append(processor_seconds(lab) - before)
                samples[playbook, way, "wall"].append(result.seconds)
                if result.changed or (BY_SSH in result.text) != (way == "ssh"):
                    raise SystemExit(f"bench: {playbook} has changed a host, or has not run {way}.")
    return samples


def processor_seconds(lab: Lab) -> float:
    children = resource.getrusage(resource.RUSAGE_CHILDREN)
    services = lab.pool.cgroup.glob("*/system.slice/aether*.service")
    of_hosts = used_by(lab.pool.cgroup) - sum(map(used_by, services))
    return children.ru_utime + children.ru_stime + of_hosts


def used_by(cgroup: Path) -> float:
    """Read the seconds from the first line of cpu.stat, which is usage_usec."""
    return int((cgroup / "cpu.stat").read_text(encoding="ascii").split()[1]) / 1e6
