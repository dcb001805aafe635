# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Ports on loopback that no other test on this machine gets, however many processes run tests.

A node that found its port taken would be asked in vain, or a stranger would answer for it. A port
must also stay free while its node is stopped. So each process reserves blocks of them, below those
that Linux gives to clients. A block has cluster ports, their gossip ports, and TCP ports.
"""

from __future__ import annotations

import itertools
import os
import socket
import threading
from collections import deque
from collections.abc import Iterator

NODES = 100  # of one block; a gossip port is so much higher than its cluster port
BLOCKS = range(10000, 31000, 3 * NODES)
KEPT_BLOCKS = 3  # so a port stays reserved while at least 200 further ones are given out


def _bound(kind: int, port: int) -> socket.socket | None:
    made = socket.socket(socket.AF_INET, kind)
    if kind == socket.SOCK_STREAM:
        made.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    try:
        made.bind(("127.0.0.1", port))
    except OSError:
        made.close()
        return None
    return made


def _is_free(kind: int, port: int) -> bool:
    if made := _bound(kind, port):
        made.close()
    return made is not None


def _reserved_ports() -> Iterator[int]:
    """A block belongs to the process that has bound the UDP twin of its first TCP port."""
    reservations: deque[socket.socket] = deque()
    for first in itertools.islice(itertools.cycle(BLOCKS), os.getpid() % len(BLOCKS), None):
        if reservation := _bound(socket.SOCK_DGRAM, first + 2 * NODES):
            reservations.append(reservation)
            yield from range(first, first + NODES)
            if len(reservations) == KEPT_BLOCKS:
                reservations.popleft().close()


_RESERVED = _reserved_ports()
_ONE_THREAD = threading.Lock()


def free_ports() -> tuple[int, int]:
    """Return a UDP port whose gossip port is free too, and a TCP port."""
    while True:
        with _ONE_THREAD:
            port = next(_RESERVED)
        has_udp = all(_is_free(socket.SOCK_DGRAM, each) for each in (port, port + NODES))
        if has_udp and _is_free(socket.SOCK_STREAM, port + 2 * NODES):
            return port, port + 2 * NODES
