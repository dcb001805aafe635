# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""One request and its response, in the terms that httpx and the standard library both can use."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from contextlib import AbstractContextManager
from typing import NamedTuple, Protocol


class Outgoing(NamedTuple):
    """A request. ``url`` has the path. The timeouts are seconds without progress."""

    method: str
    url: str
    headers: Mapping[str, str]
    content: bytes | None
    connect_timeout: float
    read_timeout: float


class Incoming(NamedTuple):
    """A response. ``chunks``: its body, still unread."""

    status: int
    chunks: Iterable[bytes]


class NoResponse(Exception):
    """A request has failed below HTTP. ``is_cut``: the other side closed, or sent no HTTP."""

    def __init__(self, error: Exception, is_connected: bool, is_timeout: bool, is_cut: bool):
        super().__init__(str(error) or type(error).__name__)
        self.is_connected = is_connected
        self.is_timeout = is_timeout
        self.is_cut = is_cut


class Connections(Protocol):
    """The kept-alive connections to one endpoint. Several threads may send at once."""

    def send(self, request: Outgoing) -> AbstractContextManager[Incoming]:
        """Raises NoResponse, also while the body is read."""

    def close(self) -> None:
        """Close the idle connections."""
