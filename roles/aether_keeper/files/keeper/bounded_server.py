# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An HTTP server with few threads, which idle connections cannot use up."""

from __future__ import annotations

import socket
import threading
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

THREADS = 16  # the unit allows 64, and the keeper needs some for each member
MAKES_ROOM_EVERY = 0.05  # seconds


class BoundedServer(ThreadingHTTPServer):
    def __init__(self, listener: socket.socket, handler: type[BaseHTTPRequestHandler]):
        super().__init__(("", 0), handler, bind_and_activate=False)
        self.socket.close()
        self.socket = listener
        self._changed = threading.Condition()
        self._connections: list[socket.socket] = []  # the oldest first

    def process_request(self, request: Any, client_address: Any) -> None:
        """Start a thread. Without a free one, stop waiting for the requests of old connections."""
        with self._changed:
            while len(self._connections) >= THREADS:
                for connection in self._connections[: THREADS // 2]:
                    with suppress(OSError):  # a request that has arrived still gets its answer
                        connection.shutdown(socket.SHUT_RD)
                self._changed.wait(MAKES_ROOM_EVERY)
            self._connections.append(request)
        super().process_request(request, client_address)

    def shutdown_request(self, request: Any) -> None:
        with self._changed:
            if request in self._connections:
                self._connections.remove(request)
            self._changed.notify()
        super().shutdown_request(request)

    def handle_error(self, request: Any, client_address: Any) -> None:
        """Ignore clients that close the connection."""
