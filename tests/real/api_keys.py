# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Hosts whose nodes require an API key."""

from __future__ import annotations

import contextlib
import json
import re
import secrets
import urllib.error
import urllib.request
from collections.abc import Iterator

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


class LabWithOperatorKey(LabWithKey):
    """Playbooks get a key of the role OPERATOR once ``is_deployed`` is set.

    Only aether_api_key changes, so the keepers get that key from the next playbook that updates
    them. The lab's own requests and the clients keep the ADMIN key.
    """

    def __init__(self, *arguments, **options):
        self.operator_key = secrets.token_hex(16)
        self.is_deployed = False
        super().__init__(*arguments, **options)

    @property
    def key_variables(self) -> dict[str, object]:
        variables = super().key_variables
        operator = {"key": self.operator_key, "name": "operator", "role": "OPERATOR"}
        return {**variables, "aether_api_keys": [*variables["aether_api_keys"], operator]}

    def command(self, *arguments, **options) -> list[str]:
        words = super().command(*arguments, **options)
        return [*words, "-e", f"aether_api_key={self.operator_key}"] if self.is_deployed else words

    def empty(self) -> None:
        self.is_deployed = False
        super().empty()


@contextlib.contextmanager
def deploying(lab: Lab) -> Iterator[None]:
    """Run the block's playbooks with the ADMIN key, and later ones with an OPERATOR key, if any."""
    if not isinstance(lab, LabWithOperatorKey):
        yield
        return
    lab.is_deployed = False
    yield
    lab.is_deployed = True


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
