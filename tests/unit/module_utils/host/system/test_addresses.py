# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The addresses that the kernel's tables show."""

from __future__ import annotations

import socket
import sys

from ansible_collections.pragmatica.aether.plugins.module_utils.host.system import addresses

ROUTES = """Local:
  +-- 0.0.0.0/0 3 0 5
     |-- 10.0.0.0
        /24 link UNICAST
     |-- 10.0.0.11
        /32 host LOCAL
     |-- 10.0.0.255
        /32 link BROADCAST
     |-- 127.0.0.1
        /32 host LOCAL
     |-- 192.0.2.9
        /32 link UNICAST
        /32 host LOCAL
"""
INTERFACES = """00000000000000000000000000000001 01 80 10 80       lo
fe800000000000000000000000000001 02 40 20 80     eth0
20010db8000000000000000000000011 02 40 00 80     eth0
20010db80000000000000000abcdef01 02 40 00 01     eth0
"""


def as_in_kernel(address):
    packed = socket.inet_pton(socket.AF_INET6 if ":" in address else socket.AF_INET, address)
    words = (packed[start : start + 4] for start in range(0, len(packed), 4))
    return "".join(f"{int.from_bytes(word, sys.byteorder):08X}" for word in words)


def test_a_host_has_its_lasting_addresses_of_both_versions(monkeypatch):
    files = {"/proc/net/fib_trie": ROUTES, "/proc/net/if_inet6": INTERFACES}
    monkeypatch.setattr(addresses, "read_text", files.get)
    assert addresses.own_addresses() == ["10.0.0.11", "192.0.2.9", "2001:db8::11"]


def test_the_clients_of_a_port_are_other_hosts(monkeypatch):
    def row(port, other, other_port=50000):
        return f" 1: {as_in_kernel(other)}:{port:04X} {as_in_kernel(other)}:{other_port:04X} 01\n"

    files = {
        "/proc/net/tcp": row(8080, "0.0.0.0", 0) + row(8080, "127.0.0.1") + row(22, "192.0.2.1"),
        "/proc/net/tcp6": row(8080, "::ffff:192.0.2.7") + row(8080, "2001:db8::7"),
    }
    monkeypatch.setattr(addresses, "read_text", files.get)
    assert addresses.clients_of(8080) == ["192.0.2.7", "2001:db8::7"]
