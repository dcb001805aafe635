# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which ports of this host are in use, and which ones a node may open."""

from __future__ import annotations

import re

from .machine import read_text
from .ports import LISTENER
from .process import processes
from .unit import Unit, main_process

IN_USE = {"tcp": "0A", "udp": "07"}  # states of sockets as /proc/net has them


def listening(protocol: str) -> list[tuple[str, int]]:
    """List the sockets that wait for requests, as a process links to them, with their ports."""
    # Its own address, the other one, the state, five other fields, the inode.
    row = r": \w+:(\w{4}) \S+ %s(?: +\S+){5} +(\d+)" % IN_USE[protocol]
    table = read_text(f"/proc/net/{protocol}") + read_text(f"/proc/net/{protocol}6")
    return [(f"socket:[{inode}]", int(port, 16)) for port, inode in re.findall(row, table)]


def ports_of_others(unit: Unit) -> dict[str, list[int]]:
    """List, for each protocol, the ports on which processes outside of this service listen.

    The listener of a preflight ends by itself. A socket counts only if it is there before and
    after the processes are read, because the node may just start or end.
    """
    before = {protocol: set(listening(protocol)) for protocol in IN_USE}
    of_service = [one for one in processes() if unit["Id"] in one.units or one.name == LISTENER]
    own = {link for process in (main_process(unit), *of_service) for _at, link in process.opened()}
    lasting = {protocol: before[protocol].intersection(listening(protocol)) for protocol in IN_USE}
    return {
        protocol: sorted({port for link, port in sockets if link not in own})
        for protocol, sockets in lasting.items()
    }


def lowest_unprivileged_port() -> int:
    return int(read_text("/proc/sys/net/ipv4/ip_unprivileged_port_start") or 1024)
