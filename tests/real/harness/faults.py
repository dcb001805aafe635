# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rows in which something breaks, and no playbook runs."""

from __future__ import annotations

import ssl
import time

from . import nodes, proxy
from .bed import HOSTS, Bed, RowFailed
from .row import Row

SHORT_VALIDITY = "/api/v1/certificates/configure-short-validity"
CUT_SECONDS = 100
CUT = """
table inet cut_off {
  chain arriving { type filter hook input priority -10; ip saddr { %(others)s } drop; }
  chain leaving { type filter hook postrouting priority -10; ip daddr { %(others)s } drop; }
}
"""


def victim(row: Row, is_leader: bool = False) -> tuple[str, str | None]:
    """Return the host of a member, and the id that runs there."""
    bed = row.bed
    name = nodes.leader(bed) if is_leader else row.chance.choice(nodes.followers(bed))
    host = bed.state.members[name]
    node_id = nodes.id_on(bed, host)
    row.figures["victim"] = node_id
    row.note(f"the victim is {node_id} on {host}")
    return host, node_id


def fault_of_return(bed: Bed, host: str, old_id: str | None) -> str:
    status = nodes.status_on(bed, host)
    node_id = status.get("nodeId")
    if node_id in (None, old_id):
        return f"no fresh id runs on {host}"
    witness = next(other for other in bed.state.members.values() if other != host)
    if node_id not in nodes.voters_in(nodes.status_on(bed, witness)):
        return f"{node_id} has no seat"
    return ""


def wait_for_return(row: Row, host: str, old_id: str | None) -> None:
    with row.timed():
        row.wait_for(lambda: fault_of_return(row.bed, host, old_id))
    row.wait_until_whole()


def kill_node(bed: Bed, host: str) -> None:
    pids = bed.pool.exec(host, "pgrep", "--exact", "java").stdout.split()
    bed.pool.exec(host, "kill", "-9", *pids)


def kill(row: Row, is_leader: bool = False) -> None:
    host, node_id = victim(row, is_leader)
    kill_node(row.bed, host)
    wait_for_return(row, host, node_id)


def host_reboot(row: Row) -> None:
    host, node_id = victim(row)
    row.bed.pool.exec(host, "systemctl", "reboot", check=False)
    wait_for_return(row, host, node_id)


def minority(row: Row) -> None:
    """The rules are loaded on the host that is cut off. HAProxy still reaches it."""
    bed = row.bed
    host, old_id = victim(row)
    others = ", ".join(bed.pool.ip(other) for other in HOSTS if other != host)
    bed.pool.exec(host, "nft", "-f", "-", input=CUT % {"others": others})
    started = row.figures["started_while_cut_off"] = []
    try:
        end = time.monotonic() + CUT_SECONDS
        while time.monotonic() < end:
            status = nodes.status_on(bed, host)
            is_fresh = status.get("nodeId") not in (None, old_id)
            if is_fresh and status["nodeId"] not in started:
                started.append(status["nodeId"])
            if status.get("isLeader") or (is_fresh and status["cluster"]["quorate"]):
                raise RowFailed(f"{status['nodeId']} has a cluster of its own")
            time.sleep(1)
    finally:
        bed.pool.exec(host, "nft", "delete", "table", "inet", "cut_off")
        row.note("the cut has healed")
    with row.timed():
        row.wait_for(lambda: nodes.fault_of_seats(bed))
    row.wait_until_whole()


def renewal(row: Row) -> None:
    """Every member renews its certificate. That needs Aether's development mode."""
    bed = row.bed
    hosts = list(bed.state.members.values())

    def certificate_on(host: str) -> str:
        address = bed.pool.ip(host), proxy.APPLICATION_PORT
        try:
            return ssl.get_server_certificate(address, timeout=5)
        except OSError:
            return before[host]

    def fault() -> str:
        unchanged = [host for host in hosts if certificate_on(host) == before[host]]
        return f"{', '.join(unchanged)} has its first certificate" if unchanged else ""

    before: dict[str, str] = {}
    for host in hosts:
        before[host] = certificate_on(host)
        status, text = nodes.ask(bed, host, SHORT_VALIDITY, {"validitySeconds": 30})
        if status != 200:
            raise RowFailed(f"{host} answers {status}: {text}")
    with row.timed():
        row.wait_for(fault)
    row.wait_until_whole()
