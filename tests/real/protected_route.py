# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""No playbook opens a route with role:admin, and the advised cure closes one that is open."""

from __future__ import annotations

import json
import secrets
import time
import urllib.error
import urllib.request

import judge
from ansible_collections.pragmatica.aether.plugins.module_utils.host.jars.slice_jar import (
    read_slice,
)
from api_keys import HEADER
from cluster import APPLICATION_PORT, BLUEPRINT_PLAY, Cluster, ScenarioFailed

ROUTES_WITHIN = 90  # seconds


class Trial:
    """Three members with API keys, and the ``path`` of a route for admins."""

    def __init__(self, cluster: Cluster, path: str):
        self.cluster = cluster
        self.path = path
        self.key = secrets.token_hex(16)
        self.members = cluster.with_new("n1", "n2", "n3")

    def play(self, name: str, access: str, *arguments: str, is_refused: bool = False) -> str:
        """Return the output. Raises ScenarioFailed unless the playbook ends as expected."""
        variables = {
            "aether_api_keys": [{"key": self.key, "name": "tests", "role": "ADMIN"}],
            "aether_api_key": self.key,
            "aether_app_access": access,
        }
        result = self.cluster.play(name, self.members, "-e", json.dumps(variables), *arguments)
        if is_refused and not (result.code and "[open_route]" in result.output):
            raise ScenarioFailed(f"{name} with {access} has not failed with open_route")
        if result.code and not is_refused:
            raise ScenarioFailed(f"{name} with {access} failed: {judge.reason(result.output)}")
        return result.output

    def apply_by_hand(self) -> None:
        url = self.cluster.lab.url(self.members["n1"]) + "/api/blueprint"
        text = self.cluster.blueprint.read_bytes()
        urllib.request.urlopen(urllib.request.Request(url, text, {HEADER: self.key}), timeout=30)

    def expect(self, status: int, seconds: float = 0) -> None:
        """Demand that every member answers so to a caller without a key."""
        deadline = time.monotonic() + seconds
        while (answers := set(map(self._answer, self.members.values()))) != {status}:
            if time.monotonic() > deadline:
                raise ScenarioFailed(f"{self.path} answers {sorted(answers)}, and not {status}")
            time.sleep(1)

    def _answer(self, host: str) -> int:
        url = f"http://{self.cluster.lab.ips[host]}:{APPLICATION_PORT}{self.path}"
        try:
            with urllib.request.urlopen(url, timeout=20) as response:
                return response.status
        except urllib.error.HTTPError as error:
            return error.code


def protected_route(cluster: Cluster) -> None:
    """aether_app_access: public opens no route; --slice needs a GET route with role:admin"""
    routes = read_slice(cluster.slice.jar).routes
    paths = [r.path for r in routes if (r.method, r.security) == ("GET", "role:admin")]
    if not paths:
        print("    skipped: --slice has no GET route with role:admin", flush=True)
        return
    began = time.monotonic()
    cluster.wipe()
    trial = Trial(cluster, paths[0])
    deployment = {
        "aether_blueprint": str(cluster.blueprint),
        "aether_jars": [str(cluster.slice.jar.resolve().parent)],
        "aether_allow_closed_routes": True,
        "aether_deploy_allow": ["open_route"],
    }
    trial.play("site", "public")
    trial.play("deploy", "public", "-e", json.dumps(deployment), is_refused=True)
    # This one copies the JAR, and then uses aether_blueprint.
    trial.play(BLUEPRINT_PLAY, "public", *cluster.blueprint_options(), is_refused=True)
    trial.expect(404)

    trial.apply_by_hand()
    trial.expect(200, ROUTES_WITHIN)
    if trial.path not in trial.play("status", "public"):
        raise ScenarioFailed("status does not name the open route")
    trial.play("verify", "public", is_refused=True)
    trial.play("rolling_restart", "api_key")
    trial.expect(401)

    trial.play("rolling_restart", "public", is_refused=True)
    trial.expect(401)
    what = "`aether_app_access: public`: a route for admins stays closed, and an open one is closed"
    cluster.judged(what, "well", time.monotonic() - began)
