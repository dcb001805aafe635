# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Messages of any size over UDP, as the product's cluster port is one of UDP."""

from __future__ import annotations

import asyncio
import itertools
import json
import socket
import struct
import zlib
from collections.abc import Callable
from functools import lru_cache
from typing import Any

HEAD = struct.Struct("!IHH")  # number of the message, of this part, and of its parts
PART = 32000
Source = tuple[str, int]


class Datagrams(asyncio.DatagramProtocol):
    def __init__(self, receive: Callable[[dict, Source], None]):
        self._receive = receive
        self._numbers = itertools.count()
        self._parts: dict[Source, tuple[int, dict[int, bytes]]] = {}

    def connection_made(self, transport: Any) -> None:
        self._transport = transport

    def send(self, message: dict, to: Source) -> None:
        data, number = zlib.compress(json.dumps(message).encode(), 1), next(self._numbers)
        parts = [data[start : start + PART] for start in range(0, len(data), PART)]
        for position, part in enumerate(parts):
            self._transport.sendto(HEAD.pack(number, position, len(parts)) + part, to)

    def datagram_received(self, data: bytes, source: Any) -> None:
        try:
            number, position, count = HEAD.unpack_from(data)
            if self._parts.get(source, (None,))[0] != number:
                self._parts[source] = number, {}
            parts = self._parts[source][1]
            parts[position] = data[HEAD.size :]
            if len(parts) < count:
                return
            del self._parts[source]
            message = json.loads(zlib.decompress(b"".join(parts[p] for p in sorted(parts))))
        except (struct.error, zlib.error, ValueError):
            return  # from another program
        self._receive(message, source)


def resolved(address: str) -> Source | None:
    host, _, port = address.rpartition(":")
    try:
        return _address_of(host), int(port)
    except OSError:
        return None


_address_of = lru_cache(socket.gethostbyname)
