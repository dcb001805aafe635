# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the protocol and the secret with which a member answers, where these are in doubt.

* Aether turns a plain port into HTTPS when it renews its certificate, on each node at its own time.
* Until a full restart is over, a node may still run without TLS, or with the previous secret.

Plain HTTP is tried only where the endpoint or the member's host says so. Otherwise, whoever is on
the network could make the client send its API key unencrypted.
"""

from __future__ import annotations

from collections.abc import Callable, Collection
from dataclasses import dataclass, replace
from typing import Protocol, TypeVar

from .endpoints import Endpoint, EndpointTrouble

WRONG_KEY = (403, 401)  # of 1.0.0-rc4, and of the release after it


class HasStatus(Protocol):
    @property
    def status(self) -> int:
        """The HTTP status."""


Answer = TypeVar("Answer", bound=HasStatus)


@dataclass(frozen=True)
class Access:
    has_tls: bool
    has_previous_secret: bool = False

    def endpoint(self, given: Endpoint) -> Endpoint:
        scheme = "https" if self.has_tls else "http"
        return Endpoint(f"{scheme}://{given.url.partition('://')[2]}", given.name)


class Accesses:
    """``can_verify``: whether the client knows the authority of a port that has turned."""

    def __init__(self, plain_members: Collection[str], can_verify: bool, has_two_secrets: bool):
        self._plain_members = plain_members
        self._can_verify = can_verify
        self._has_two_secrets = has_two_secrets
        self._last: dict[str, Access] = {}

    def send(self, endpoint: Endpoint, request: Callable[[Access], Answer]) -> Answer:
        """Send a request in each way until TLS lets it through. No node has seen the earlier tries.

        Raises EndpointTrouble. If all ways fail, it is that of TLS with the current secret.
        """
        failures: dict[Access, EndpointTrouble] = {}
        for access in self._candidates(endpoint):
            try:
                return self._send_with_either_key(endpoint, access, request)
            except EndpointTrouble as error:
                if error.trouble.kind != "tls":
                    raise
                failures[access] = error
        raise failures.get(Access(has_tls=True)) or next(iter(failures.values()))

    def _candidates(self, endpoint: Endpoint) -> list[Access]:
        has_tls = endpoint.url.startswith("https:")
        candidates = []
        if not has_tls or endpoint.name in self._plain_members:
            candidates.append(Access(False, self._has_two_secrets))
        if has_tls or self._can_verify:
            candidates.append(Access(True))
        if self._has_two_secrets:
            candidates.append(Access(True, has_previous_secret=True))
        last = self._last.get(endpoint.url)
        return list(dict.fromkeys([last, *candidates])) if last else candidates

    def _send_with_either_key(
        self, endpoint: Endpoint, access: Access, request: Callable[[Access], Answer]
    ) -> Answer:
        """Without TLS, only the key that a node accepts shows which secret it has."""
        answer = request(access)
        if answer.status in WRONG_KEY and self._has_two_secrets and not access.has_tls:
            access = replace(access, has_previous_secret=not access.has_previous_secret)
            answer = request(access)
        self._last[endpoint.url] = access
        return answer
