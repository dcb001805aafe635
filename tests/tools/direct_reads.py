# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""On the virtual clock, a GET that a simulated node answers at once needs no socket.

Polls are most of the requests, and HTTP would be most of their cost. Writes, TLS, tunnels, and
requests to nodes that are down, hang or are slow still take the real connections.
"""

from __future__ import annotations

import sys
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial
from types import SimpleNamespace
from typing import Any

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.client import Client
from ansible_collections.pragmatica.aether.plugins.module_utils.api.exchange import (
    Connections,
    Incoming,
    Outgoing,
)
from simrc4.http import Request, Response, answer_at_once
from virtual_waits import CLOCK, ThreadsOnDemand

LOOPBACK = "127.0.0.1"
# Seconds. A loop that asks without a pause must let time pass. And a real leader reacts to a write
# at once, but the simulated one only at its next tick.
READ_DURATION = 0.0002
WRITE_DURATION = 0.02


def read_directly(method: str, url: str, headers: Mapping[str, str]) -> Response | None:
    """None if this request needs a connection."""
    address, _, target = url.removeprefix("http://").partition("/")
    host, _, port = address.partition(":")
    if method != "GET" or host != LOOPBACK or not port.isdigit() or not CLOCK.own.participant:
        return None
    if not target.isascii() or " " in target:  # a client would quote it
        return None
    CLOCK.spend(READ_DURATION)
    path, _, query = target.partition("?")
    lower_case = {name.lower(): value for name, value in headers.items()}
    return answer_at_once(int(port), Request(method, f"/{path}", query, lower_case, b"", LOOPBACK))


@dataclass
class DirectConnections:
    """Implements ``Connections``. ``connect`` returns the real ones."""

    connect: Callable[[], Connections]

    @contextmanager
    def send(self, request: Outgoing) -> Iterator[Incoming | SimpleNamespace]:
        response = read_directly(request.method, request.url, request.headers)
        if response is not None:
            # The keepers of earlier versions also read the last two.
            yield SimpleNamespace(
                status=response.status, chunks=[response.content()], certificate=None, request_id=""
            )
        else:
            with self.connect().send(request) as incoming:
                yield incoming
            if request.method != "GET":
                time.sleep(WRITE_DURATION)


def connect_client(patch: pytest.MonkeyPatch, client_class: Any = Client) -> None:
    """Let the collection's client read directly, or the copy of it that a keeper has."""
    real = client_class._connections_to

    def connections_to(client: Any, url: str) -> Any:
        if client.way or client._use_proxy or client._transport:
            return real(client, url)
        return DirectConnections(partial(real, client, url))

    patch.setattr(client_class, "_connections_to", connections_to)
    patch.setattr(sys.modules[client_class.__module__], "ThreadPoolExecutor", ThreadsOnDemand)
