# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Connections that need only Python's standard library, for keepers and other work on hosts."""

from __future__ import annotations

import io
import select
import socket
import ssl
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from http.client import HTTPConnection, HTTPException, HTTPResponse
from urllib.parse import SplitResult, quote, urlsplit, urlunsplit
from weakref import WeakSet

from .exchange import Incoming, NoResponse, Outgoing
from .routing import connect_directly

CHUNK = 64 * 2**10  # bytes
LONGEST_IDLE = 5.0  # seconds; on an older connection, a host that has died would seem to hang
NOT_QUOTED = "!$%&'()*+,/:;=?@[]"
ERRORS = (OSError, HTTPException, ValueError)  # the last one for a header or chunk that is no HTTP


class StandardConnections:
    """Implements ``Connections``. Adds each socket to ``sockets``, for deadlines to cut it."""

    def __init__(self, tls: ssl.SSLContext, sockets: WeakSet[socket.socket]):
        self._tls = tls
        self._sockets = sockets
        self._idle: list[tuple[HTTPConnection, float]] = []

    @contextmanager
    def send(self, request: Outgoing) -> Iterator[Incoming]:
        place = urlsplit(request.url)
        connection = self._reuse() or self._connect(place, request.connect_timeout)
        is_reusable = False
        try:
            connection.sock.settimeout(request.read_timeout)
            _write(connection, place, request)
            with connection.getresponse() as response:
                yield Incoming(response.status, _chunks(response))
                is_read = response.isclosed() or response.length == 0
                is_reusable = is_read and not response.will_close
        except ERRORS as error:
            raise _no_response(error, is_connected=True) from None
        finally:
            if is_reusable:
                self._idle.append((connection, time.monotonic()))
            else:
                connection.close()

    def close(self) -> None:
        while connection := self._reuse():
            connection.close()

    def _reuse(self) -> HTTPConnection | None:
        """Take an idle connection that the other side has neither closed nor written to."""
        with suppress(IndexError):  # another thread may take the last one at any time
            while True:
                connection, since = self._idle.pop()
                events = select.poll()
                events.register(connection.sock, select.POLLIN)
                if time.monotonic() - since < LONGEST_IDLE and not events.poll(0):
                    return connection
                connection.close()
        return None

    def _connect(self, place: SplitResult, timeout: float) -> HTTPConnection:
        has_tls = place.scheme == "https"
        host = place.hostname or ""
        port = place.port or (443 if has_tls else 80)
        connection = HTTPConnection(host, port, blocksize=CHUNK)
        try:
            connection.sock = connect_directly(host, port, timeout)
            if has_tls:
                connection.sock = self._tls.wrap_socket(connection.sock, server_hostname=host)
        except ERRORS as error:
            connection.close()
            raise _no_response(error, is_connected=False) from None
        self._sockets.add(connection.sock)
        return connection


def _write(connection: HTTPConnection, place: SplitResult, request: Outgoing) -> None:
    """Send the request. The body goes in chunks, so that the timeout counts for each."""
    target = quote(urlunsplit(("", "", place.path, place.query, "")), safe=NOT_QUOTED)
    headers = dict(request.headers)
    body = None
    if request.content is not None:
        headers["Content-Length"] = str(len(request.content))
        body = io.BytesIO(request.content)
    # A server that refuses a request may close before it has read it. Its response says why.
    with suppress(ConnectionError, ssl.SSLEOFError):
        connection.request(request.method, target, body, headers)


def _chunks(response: HTTPResponse) -> Iterator[bytes]:
    while chunk := response.read1(CHUNK):
        yield chunk
    if response.length:  # read1 does not notice
        raise HTTPException(f"the last {response.length} bytes of the answer are missing")


def _no_response(error: Exception, is_connected: bool) -> NoResponse:
    is_timeout = isinstance(error, (socket.timeout, TimeoutError))  # two classes on Python 3.9
    is_cut = isinstance(error, (HTTPException, ConnectionResetError))
    return NoResponse(error, is_connected, is_timeout, is_cut)
