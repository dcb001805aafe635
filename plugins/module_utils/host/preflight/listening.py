# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A listener on the free ports of a host. The preflight tests from every host whether it answers.

It is a child process of the module _aether_preflight_info, and ends by itself.
"""

from __future__ import annotations

import os
import select
import socket
import time
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any

from ...basics.errors import Data
from ..system.ports import LISTENER

DATAGRAM = 1200  # bytes, the packet size that QUIC needs
QUESTION, ANSWER = b"aether-preflight?", b"aether-preflight!"
# Seconds to stay after a test packet: if all hosts have tested all ports, and if not. In the first
# time, a host that missed an answer repeats its packet. A longer one would keep the port from a
# node that starts next.
LINGER, PATIENCE = 1.5, 10.0


def question(me: str, port: str) -> bytes:
    """The test packet of the host ``me`` for the port with this name."""
    return b" ".join((QUESTION, me.encode(), port.encode())).ljust(DATAGRAM)


def listen(ports: Iterable[Data], seconds: float, askers: int) -> None:
    """Start a process that answers on ``ports``. ``askers``: number of hosts that will test them.

    Marks the ports that it cannot open as used by another process.
    """
    opened = []
    for port in ports:
        try:
            opened.append(open_port(port))
        except OSError:
            port["state"] = "other"
    if opened and os.fork() == 0:
        try:
            os.setsid()
            nowhere = os.open(os.devnull, os.O_RDWR)
            for descriptor in (0, 1, 2):
                os.dup2(nowhere, descriptor)
            Path("/proc/self/comm").write_text(LISTENER, encoding="ascii")
            _serve(opened, time.monotonic() + seconds, askers)
        finally:
            os._exit(0)  # without the module's clean-up


def open_port(port: Mapping[str, Any]) -> socket.socket:
    """A socket that is bound to the port on all IPv4 and IPv6 addresses."""
    is_tcp, has_ipv6 = port["protocol"] == "tcp", socket.has_dualstack_ipv6()
    made = socket.socket(
        socket.AF_INET6 if has_ipv6 else socket.AF_INET,
        socket.SOCK_STREAM if is_tcp else socket.SOCK_DGRAM,
    )
    made.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, is_tcp)
    if has_ipv6:
        made.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY, 0)
    made.bind(("", port["port"]))
    if is_tcp:
        made.listen(64)
    return made


def _serve(opened: Sequence[socket.socket], latest: float, askers: int) -> None:
    """Answer test packets until ``latest`` (monotonic), or until no more are to come.

    Each answer has the address from which the packet came, and the hosts that were heard before.
    """
    waiting, heard, end = list(opened), set[bytes](), latest
    while time.monotonic() < end:
        for ready in select.select(waiting, [], [], max(0.0, end - time.monotonic()))[0]:
            if ready in opened and ready.type == socket.SOCK_STREAM:
                waiting.append(ready.accept()[0])
                continue
            packet = b""
            with suppress(OSError):
                packet, sender = ready.recvfrom(DATAGRAM)
                if packet.startswith(QUESTION) and sender:  # TCP needs no answer
                    hosts = {word for known in heard for word in known.split()[1:2]}
                    source = sender[0].removeprefix("::ffff:").encode()
                    ready.sendto(b" ".join((ANSWER, source, *hosts)), sender)
            if packet.startswith(QUESTION):
                heard.add(packet)
                is_last = len(heard) >= askers * len(opened)
                end = min(latest, time.monotonic() + (LINGER if is_last else PATIENCE))
            elif not packet and ready not in opened:
                waiting.remove(ready)  # the other host closes first, so the port is free at once
