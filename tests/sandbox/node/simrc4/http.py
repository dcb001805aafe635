# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A small HTTP/1.1 server with keep-alive: enough for a management API, and cheap."""

from __future__ import annotations

import asyncio
import json
import ssl
from typing import Any, NamedTuple, Optional
from weakref import WeakValueDictionary

REASONS = {
    200: "OK",
    201: "Created",
    401: "Unauthorized",
    403: "Forbidden",
    404: "Not Found",
    409: "Conflict",
    500: "Internal Server Error",
    503: "Service Unavailable",
}
MAX_BODY = 64 * 1024 * 1024


class Request(NamedTuple):
    method: str
    path: str  # without the query
    query: str
    headers: dict
    body: bytes
    peer: str  # address of the asker


class HandWritten(dict):
    """A map that Aether writes without its JSON library.

    Quotes, backslashes and the control characters ``escaped`` are escaped. All else is sent raw.
    """

    def __init__(self, entries, escaped="\n\r\t\b\f"):
        super().__init__(entries)
        self.escapes = {ord(c): json.dumps(c)[1:-1] for c in '"\\' + escaped}

    def encode(self) -> bytes:
        entries = (f"{self._written(name)}:{self._written(value)}" for name, value in self.items())
        return ("{%s}" % ",".join(entries)).encode(errors="replace")

    def _written(self, value) -> str:
        if isinstance(value, str):
            return '"%s"' % value.translate(self.escapes)
        return json.dumps(value, separators=(",", ":"))


class Response(NamedTuple):
    status: int
    body: Any  # dict or list: JSON; str or bytes: as it is
    content_type: str = "application/json; charset=UTF-8"

    def content(self) -> bytes:
        if isinstance(self.body, bytes):
            return self.body
        if isinstance(self.body, HandWritten):
            return self.body.encode()
        text = (
            self.body
            if isinstance(self.body, str)
            else json.dumps(self.body, separators=(",", ":"))
        )
        return text.encode()

    def encode(self) -> bytes:
        body = self.content()
        head = (
            "HTTP/1.1 %d %s\r\ncontent-type: %s\r\ncontent-length: %d\r\nconnection: keep-alive\r\n"
            % (self.status, REASONS.get(self.status, "-"), self.content_type, len(body))
        )
        return head.encode() + b"\r\n" + body






class HttpServer:
    """``handle`` is a coroutine function Request -> Response."""

    def __init__(self, handle):
        self._handle = handle
        self._server: Optional[asyncio.base_events.Server] = None
        self._writers: set = set()
        self.answering = False

    async def take(self, host: str, port: int, context=None) -> None:
        """Take the port, which refuses connections until :meth:`answer`. ``context``: of TLS."""
        self._server = await asyncio.start_server(
            self._serve, host, port, ssl=context, start_serving=False
        )
        if context is None:
            _PLAIN_SERVERS[port] = self

    async def answer(self) -> None:
        await self._server.start_serving()
        self.answering = True

    async def close(self) -> None:
        if self._server is not None:
            self._server.close()
            for writer in list(self._writers):
                writer.transport.abort()
            self._server = None

    async def _serve(self, reader, writer):
        self._writers.add(writer)
        try:
            while True:
                request = await self._read(reader, writer)
                if request is None:
                    return
                response = await self._handle(request)
                writer.write(response.encode())
                await writer.drain()
        except (
            ConnectionError,
            ssl.SSLError,
            asyncio.IncompleteReadError,
            asyncio.LimitOverrunError,
            ValueError,
        ):
            pass
        finally:
            self._writers.discard(writer)
            writer.close()

    async def _read(self, reader, writer):
        try:
            head = await reader.readuntil(b"\r\n\r\n")
        except asyncio.IncompleteReadError:
            return None
        lines = head.decode("latin-1").split("\r\n")
        method, target, _ = lines[0].split(" ", 2)
        headers = {}
        for line in lines[1:]:
            if ":" in line:
                name, value = line.split(":", 1)
                headers[name.strip().lower()] = value.strip()
        length = int(headers.get("content-length") or 0)
        if length > MAX_BODY:
            return None
        body = await reader.readexactly(length) if length else b""
        path, _, query = target.partition("?")
        return Request(method, path, query, headers, body, writer.get_extra_info("peername")[0])


_PLAIN_SERVERS: WeakValueDictionary[int, HttpServer] = WeakValueDictionary()  # by port


def answer_at_once(port: int, request: Request) -> Optional[Response]:
    """Answer a GET in the caller's thread, while the event loop stands still.

    None if no server of this process answers there without TLS, or if the answer would wait.
    """
    server = _PLAIN_SERVERS.get(port)
    if server is None or server._server is None or not server.answering:
        return None
    try:
        server._handle(request).send(None)
    except StopIteration as end:
        return end.value
    except RuntimeError:  # it has asked for the event loop, in order to sleep
        pass
    return None
