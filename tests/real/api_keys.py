# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Hosts whose nodes require an API key."""

from __future__ import annotations

import secrets
import urllib.request

import client
from lab import Lab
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
