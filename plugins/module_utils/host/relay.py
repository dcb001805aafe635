# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Carries connections over the input and output of one ssh session. Both ends use this file.

The host gets it as text, and needs only Python's own library. So sshd need not allow forwarding,
and nothing listens or stays on the host.
"""

from __future__ import annotations

import json
import queue
import socket
import struct
import sys
import threading
import time
from collections.abc import Iterator
from contextlib import suppress
from typing import IO, Any, Callable

# The controller sends OPEN. The host answers OPENED, or FAILED with the error.
OPEN, OPENED, FAILED, DATA, CLOSE, BEAT = range(6)
HEADER = struct.Struct("!BII")  # kind, number of the connection, length
GREETING = b"pragmatica.aether relay\n"  # a login shell may print something before it
CHUNK = 2**16  # bytes
MOST_WAITING = 1024  # chunks of one connection
BEAT_EVERY = 0.5  # seconds


def in_background(work: Callable[..., object], *arguments: Any) -> None:
    threading.Thread(target=work, args=arguments, daemon=True).start()


class Channel:
    """One end. ``most_waiting``: a connection ends if so many chunks are not read. 0: no limit."""

    def __init__(self, source: IO[bytes], sink: IO[bytes], most_waiting: int = 0):
        self._source, self._sink, self._most_waiting = source, sink, most_waiting
        self._sending = threading.Lock()
        self._waiting: dict[int, queue.SimpleQueue[bytes]] = {}

    def send(self, kind: int, number: int = 0, data: bytes = b"") -> None:
        """If the other end has gone, ``messages`` ends, too."""
        with self._sending, suppress(OSError, ValueError):
            self._sink.write(HEADER.pack(kind, number, len(data)) + data)
            self._sink.flush()

    def messages(self) -> Iterator[tuple[int, int, bytes]]:
        """(kind, number, data) of each, until the other end has gone. Data is passed on."""
        while True:
            header = self._source.read(HEADER.size)
            if len(header) < HEADER.size:
                return
            kind, number, length = HEADER.unpack(header)
            if length > CHUNK:
                return
            data, waiting = self._source.read(length), self._waiting.get(number)
            if waiting and kind == DATA and not 0 < self._most_waiting <= waiting.qsize():
                waiting.put(data)
            elif kind in (DATA, CLOSE):
                self.close(number)
            yield kind, number, data

    def expect(self, number: int) -> queue.SimpleQueue[bytes]:
        """Keep the data of this connection from now on."""
        return self._waiting.setdefault(number, queue.SimpleQueue())

    def carry(
        self, number: int, connection: socket.socket, waiting: queue.SimpleQueue[bytes]
    ) -> None:
        """Pass on data in both directions, until one side closes. ``waiting``: of ``expect``."""
        connection.settimeout(None)
        in_background(self._deliver, connection, waiting)
        in_background(self._collect, number, connection)

    def close(self, number: int) -> None:
        """The data that waits is delivered first."""
        waiting = self._waiting.pop(number, None)
        if waiting:
            waiting.put(b"")

    def close_all(self) -> None:
        for number in list(self._waiting):
            self.close(number)

    @staticmethod
    def _deliver(connection: socket.socket, waiting: queue.SimpleQueue[bytes]) -> None:
        """Each connection has a thread for this, so a member that hangs holds up no other."""
        with suppress(OSError):
            for data in iter(waiting.get, b""):
                connection.sendall(data)
            connection.shutdown(socket.SHUT_RDWR)

    def _collect(self, number: int, connection: socket.socket) -> None:
        with connection, suppress(OSError):
            for data in iter(lambda: connection.recv(CHUNK), b""):
                self.send(DATA, number, data)
        self.send(CLOSE, number)
        self.close(number)


def serve() -> None:
    """On the host: make the connections that the controller asks for, until it has gone."""
    channel = Channel(sys.stdin.buffer, sys.stdout.buffer)
    sys.stdout.buffer.write(b"\n" + GREETING)
    in_background(_beat, channel)
    for kind, number, data in channel.messages():
        if kind == OPEN:
            in_background(_open, channel, number, channel.expect(number), *json.loads(data))


def _beat(channel: Channel) -> None:
    """ssh may not notice for minutes that a host on the way has died."""
    while True:
        channel.send(BEAT)
        time.sleep(BEAT_EVERY)


def _open(
    channel: Channel,
    number: int,
    waiting: queue.SimpleQueue[bytes],
    address: str,
    port: int,
    timeout: float,
    is_own: bool,
) -> None:
    try:
        try:
            connection = socket.create_connection((address, port), timeout)
        except socket.gaierror:
            if not is_own:
                raise
            # Only the controller's ssh knows the host by that name.
            connection = socket.create_connection(("127.0.0.1", port), timeout)
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    except OSError as error:
        channel.close(number)
        is_refused = isinstance(error, ConnectionRefusedError)
        channel.send(FAILED, number, json.dumps([is_refused, str(error)]).encode())
    else:
        channel.send(OPENED, number)
        channel.carry(number, connection, waiting)
