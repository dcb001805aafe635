# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Hosts whose nodes require an API key."""

from __future__ import annotations

import json
import re
import secrets
import urllib.error
import urllib.request

import client
import judge
import yaml
from cluster import Cluster
from lab import ROOT, Lab
from sampler import Sampler

HEADER = "X-API-Key"


class LabWithKey(Lab):
    """Its own requests show the key, and from its start so do those of all clients."""

    def __init__(self, *arguments, **options):
        self.api_key = secrets.token_hex(16)
        client.HEADERS[HEADER] = self.api_key
        super().__init__(*arguments, **options)

    @property
    def key_variables(self) -> dict[str, object]:
        return {
            "aether_api_keys": [{"key": self.api_key, "name": "tests", "role": "ADMIN"}],
            "aether_api_key": self.api_key,
            "aether_allow_closed_routes": True,  # the clients show the key on public routes, too
        }

    def request(self, method: str, host: str, path: str, body: str | bytes | None = None) -> str:
        data = body.encode() if isinstance(body, str) else body
        headers = {HEADER: self.api_key}
        request = urllib.request.Request(self.url(host) + path, data, headers, method=method)
        with urllib.request.urlopen(request, timeout=5, context=self.context) as response:
            return response.read().decode()

    def witness(self, ids: dict[str, str] | None = None, **options) -> Sampler:
        return super().witness(ids, api_key=self.api_key, **options)


def keys_of_the_manual(cluster: Cluster) -> None:
    """the manual's aether_api_keys, and nothing else about keys, forms a cluster of three"""
    page = (ROOT / "docs/site/configure-an-application.md").read_text(encoding="utf-8")
    example = yaml.safe_load(re.search(r"```yaml\n(aether_api_keys:.*?)```", page, re.S)[1])
    vault = {name: secrets.token_hex(16) for name in ("vault_admin_key", "vault_office_key")}
    unset = {"aether_api_key": ""} if isinstance(cluster.lab, LabWithKey) else {}
    variables = cluster.lab.folder / "keys.json"
    variables.write_text(
        json.dumps(example | vault | unset | {"aether_keeper": True}), encoding="utf-8"
    )
    cluster.wipe()
    members = cluster.with_new("n1", "n2", "n3")
    result = cluster.play("site", members, "-e", f"@{variables}")
    if result.code:
        faults = [judge.reason(result.output)]
    else:
        key = vault["vault_admin_key"]
        faults = [fault for host in members.values() for fault in faults_of(cluster.lab, host, key)]
    cluster.judged(
        "`site`: form 3 with `aether_api_keys` alone", "; ".join(faults) or "well", result.seconds
    )


def faults_of(lab: Lab, host: str, key: str):
    def status(headers):
        request = urllib.request.Request(lab.url(host) + "/api/status", headers=headers)
        try:
            with urllib.request.urlopen(request, timeout=5) as response:
                return json.load(response)
        except urllib.error.HTTPError:
            return {}

    if status({}):
        yield f"{host} answers without a key"
    shown = status({HEADER: key})
    if shown.get("leader") not in lab.hosts or len(shown["cluster"]["nodes"]) != 3:
        yield f"{host} shows no cluster of three with a leader"
    if key not in lab.pool.exec(host, "cat", "/etc/aether-keeper/secrets.env", check=False).stdout:
        yield f"the keeper of {host} lacks the key"
