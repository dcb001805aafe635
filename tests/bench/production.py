# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A lab as operators have it: README's ansible.cfg, a user with sudo, keepers, an application."""

from __future__ import annotations

import json
import os
import re
import statistics
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from client import Requests, failure
from lab import ROOT, Lab
from support.files.slice_jars import slice_jar

USER = "ansible"  # of the sandbox hosts, with sudo
ARTIFACT = "org.example:cart:1.0.0"
ROUTE = "/cart"
THRESHOLD = {"metric": "cart.size", "warning": 0.6, "critical": 0.85}
APPLICATION_PORT = 8070
KEEPER_PORT = 9186


@dataclass(frozen=True)
class Side:
    """What the play, or the script, has cost in one round."""

    seconds: float
    failed_requests: int


def readme_config() -> str:
    """Return the ansible.cfg that README shows."""
    readme = (ROOT / "README.md").read_text(encoding="utf-8")
    block = re.search(r"^```ini\n(.*?)^```", readme, re.M | re.S)
    if not block:
        raise SystemExit("bench: README.md shows no ansible.cfg in a block of the type ini.")
    return block[1]


def require(condition: bool, problem: str) -> None:
    if not condition:
        raise SystemExit(f"bench: {problem}")


def compare(rounds: Sequence[tuple[Side, Side]]) -> dict:
    """Return the figures of these rounds, each with the play's side and the script's."""
    plays, scripts = zip(*rounds)
    play_seconds = statistics.median(side.seconds for side in plays)
    script_seconds = statistics.median(side.seconds for side in scripts)
    return {
        "seconds": round(play_seconds, 1),
        "script_seconds": round(script_seconds, 1),
        "ratio": round(play_seconds / script_seconds, 2),
        "failed_requests": sum(side.failed_requests for side in plays),
        "script_failed_requests": sum(side.failed_requests for side in scripts),
        "conditions": {"rounds": len(rounds), "time_factor": 1.0, "node": "simulated"},
    }


class Production(Lab):
    def __init__(self, name: str, hosts: Sequence[str], folder: Path):
        (folder / "ansible.cfg").write_text(readme_config(), encoding="utf-8")
        # Without this switch, a simulated node starts a slice whose JAR it lacks.
        super().__init__(name, hosts, folder, artifacts="none")
        self.variables.update(ansible_user=USER, aether_keeper=True, aether_graceful=True)

    def environment(self) -> dict[str, str]:
        """Leave out the settings of the tests, which would win over README's."""
        return {
            **os.environ,
            "ANSIBLE_CONFIG": str(self.folder / "ansible.cfg"),
            "XDG_STATE_HOME": str(self.folder / "state"),
            **self.more,
        }

    def go_live(self, hosts: Sequence[str], instances: int) -> None:
        """Form a cluster, deploy one slice with a route, and set a threshold."""
        slice_jar(self.folder / "cart-1.0.0.jar", ARTIFACT, routes=[("GET", ROUTE, "public")])
        blueprint = (
            'id = "org.example:shop:1.0.0"\n'
            f'[[slices]]\nartifact = "{ARTIFACT}"\ninstances = {instances}\n'
        )
        (self.folder / "shop.toml").write_text(blueprint, encoding="utf-8")
        self.play("site", hosts)
        self.play("deploy", hosts, given={"aether_blueprint": "shop.toml"})
        self.request("POST", hosts[0], "/api/thresholds", json.dumps(THRESHOLD))

    def clients(self, hosts: Sequence[str]) -> Requests:
        """Return clients that ask these hosts through the manual's HAProxy."""
        return Requests([f"{self.ips[host]}:{APPLICATION_PORT}" for host in hosts], ROUTE)

    def passes_health_check(self, host: str) -> bool:
        return not failure(f"{self.ips[host]}:{KEEPER_PORT}", "GET", "/ready")

    def require_serving(self, hosts: Sequence[str], instances: int) -> None:
        """End the benchmark unless each member is on duty, has the state, and serves clients."""
        for host in hosts:
            problem = failure(f"{self.ips[host]}:{APPLICATION_PORT}", "GET", ROUTE)
            require(not problem, f"{host} does not serve {ROUTE}: {problem}")
            require(self.passes_health_check(host), f"{host} fails its health check.")
            state = self.get(host, f"/api/node/lifecycle/{host}")["state"]
            require(state == "ON_DUTY", f"{host} is {state}.")
            active = self.active(host)
            require(active == instances, f"{host} shows {active} of {instances} instances.")
            thresholds = self.request("GET", host, "/api/thresholds")
            require(THRESHOLD["metric"] in thresholds, f"{host} lacks the threshold.")
