# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The addresses of this host, of names, and of those who connect to a port."""

from __future__ import annotations

import re
import socket
import struct
from ipaddress import IPv6Address, ip_address

from .machine import read_text

LOCAL_ROUTE = re.compile(r"-- ([\d.]+)\n(?: +/.*\n)*? +/32 host LOCAL")
# Its own port, and the other address. A listener has the other port 0.
CONNECTION = r": \w+:%04X (\w+):(?!0000)"
TEMPORARY = 0x01  # a flag of an IPv6 address that lasts for some days only


def own_addresses() -> list[str]:
    """List the lasting addresses from which this host can send to others."""
    addresses = LOCAL_ROUTE.findall(read_text("/proc/net/fib_trie"))
    for line in read_text("/proc/net/if_inet6").splitlines():
        digits, _device, _prefix, _scope, flags, _name = line.split()
        if not int(flags, 16) & TEMPORARY:
            addresses.append(str(IPv6Address(int(digits, 16))))
    return sorted({address for address in addresses if not _is_of_one_link(address)})


def _is_of_one_link(address: str) -> bool:
    parsed = ip_address(address)
    return parsed.is_loopback or (parsed.version == 6 and parsed.is_link_local)


def resolve(name: str) -> list[str]:
    """List the addresses of a name. Empty if this host does not know it."""
    try:
        answers = socket.getaddrinfo(name, None, type=socket.SOCK_DGRAM)
    except (OSError, UnicodeError):
        return []
    return sorted({str(answer[4][0]).partition("%")[0] for answer in answers})


def clients_of(port: int) -> list[str]:
    """List the other hosts that are connected to a TCP port, or have just been."""
    table = read_text("/proc/net/tcp") + read_text("/proc/net/tcp6")
    addresses = map(_from_kernel, re.findall(CONNECTION % port, table))
    return sorted({address for address in addresses if not ip_address(address).is_loopback})


def _from_kernel(digits: str) -> str:
    """Convert an address of /proc/net/tcp, whose words have the byte order of the processor."""
    words = re.findall(".{8}", digits)
    address = ip_address(b"".join(struct.pack("=I", int(word, 16)) for word in words))
    return str(getattr(address, "ipv4_mapped", None) or address)
