# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The way that connections take from here to the members, their keepers and their applications.

Only the bytes take it. Keys, TLS and deadlines stay with the client. Without a way, connections
are direct. The controller has one that leads through hosts (plugin_utils/tunnel/routing.py).
"""

from __future__ import annotations

import socket
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Protocol
from urllib.parse import urlsplit
from urllib.request import getproxies, proxy_bypass

OUT_OF_REACH = "out_of_reach"  # the kind of a trouble that says nothing about the member


class Way(Protocol):
    lacks_hosts: bool  # a member has refused a connection, and no host could try instead

    @property
    def is_direct(self) -> bool:
        """Whether another program on this machine would reach the members, too."""

    def go_through_hosts(self) -> None:
        """Let the hosts make all further connections, because a port answers only them."""

    def connect(self, address: str, port: int, timeout: float) -> socket.socket:
        """Raises OSError if nothing listens there, and EndpointTrouble if nobody can tell."""


_current: ContextVar[Way | None] = ContextVar("way", default=None)


def current_way() -> Way | None:
    return _current.get()


@contextmanager
def taking(way: Way | None) -> Iterator[None]:
    """Every client that is made inside takes this way."""
    token = _current.set(way)
    try:
        yield
    finally:
        _current.reset(token)


def connect_directly(address: str, port: int, timeout: float) -> socket.socket:
    connection = socket.create_connection((address, port), timeout)
    connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    return connection


def proxy_of(url: str) -> str:
    """Name the proxy that httpx takes from the environment, for messages. Empty without one.

    The name has its host and port, and no user or password.
    """
    target = urlsplit(url)
    proxies = getproxies()
    proxy = proxies.get(target.scheme) or proxies.get("all")
    if not proxy or proxy_bypass(target.netloc):
        return ""
    return proxy.rpartition("://")[2].rpartition("@")[2].rstrip("/")
