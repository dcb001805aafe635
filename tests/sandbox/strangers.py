# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds out which ports of a sandbox host's node another sandbox host reaches.

A gossip port answers no stranger. So a table behind all filters counts what arrives there.
"""

from __future__ import annotations

import json

PORTS = {"application": 8070, "management": 8080, "cluster": 8090, "gossip": 8190}
OPEN = list(PORTS)
CLOSED = ["application"]
COUNTERS = """table inet arrivals {
  chain input {
    type filter hook input priority 2000;
    ip saddr %(source)s udp dport %(cluster)d counter drop comment "cluster"
    ip saddr %(source)s udp dport %(gossip)d counter drop comment "gossip"
  }
}
"""
KNOCK = """
import json, socket, sys
address, ports = sys.argv[1], json.loads(sys.argv[2])
for name in ("cluster", "gossip"):
    socket.socket(type=socket.SOCK_DGRAM).sendto(b"?", (address, ports[name]))
for name in ("application", "management"):
    if socket.socket().connect_ex((address, ports[name])) == 0:
        print(name)
"""


def reached_from(pool, source: str, target: str, offset: int = 0) -> list[str]:
    """Name the ports, in the order of PORTS. ``offset``: 200 for the instance green."""
    ports = {name: port + offset for name, port in PORTS.items()}
    pool.exec(target, "nft", "-f", "-", input=COUNTERS % {"source": pool.ip(source), **ports})
    try:
        reached = pool.exec(
            source, "python3", "-Sc", KNOCK, pool.ip(target), json.dumps(ports)
        ).stdout.split()
        table = json.loads(
            pool.exec(target, "nft", "--json", "list", "table", "inet", "arrivals").stdout
        )
    finally:
        pool.exec(target, "nft", "delete", "table", "inet", "arrivals")
    rules = [part["rule"] for part in table["nftables"] if "rule" in part]
    return reached + [rule["comment"] for rule in rules if rule["expr"][-2]["counter"]["packets"]]
