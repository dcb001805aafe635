# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rows in which members could go on with wrong answers. They must heal without a playbook."""

from __future__ import annotations

import contextlib
import threading
import time
from collections.abc import Iterator

from . import changes, faults, nodes, proxy
from .applications import call
from .bed import RowFailed
from .data.watch import passes_health_check
from .readers import Readers
from .row import Row

RIGHT_WITHIN = 120  # seconds after the last fault, for the reads and the writes
CALM_FOR = 15  # seconds for which the cluster must be whole
FROZEN_FOR = 40
FILLER = "/var/lib/aether/filler"
FILL = f"fallocate -l $(df -B1 --output=avail /var/lib/aether | tail -1) {FILLER}"
FILL_THE_REST = f"dd if=/dev/zero of={FILLER}.rest bs=4k; true"


@contextlib.contextmanager
def healing(row: Row) -> Iterator[None]:
    """Read on all members during the faults in the block, and until the cluster is whole."""
    with Readers(row) as readers:
        yield
        row.fault_at = row.fault_at or time.time()
        calm_since = time.time()

        def fault() -> str:
            nonlocal calm_since
            if found := fault_of_readiness(row) or nodes.fault_of_cluster(row.bed):
                calm_since = time.time()
            return found or ("it has just healed" if time.time() < calm_since + CALM_FOR else "")

        with row.going_on():
            row.wait_for(fault, pause=5)
    row.figures["whole_after"] = round(calm_since - row.fault_at)
    row.figures["wrong_reads"] = f"{len(readers.wrong_at)}/{len(readers.read_at)}"
    for figure, moments in (("wrong_read", readers.wrong_at), ("failed_write", row.failed_at)):
        seconds = round(max([*moments, row.fault_at]) - row.fault_at)
        row.figures[f"last_{figure}_after"] = seconds
        if seconds > RIGHT_WITHIN:
            row.faults.append(f"a {figure.replace('_', ' ')} came {seconds} s after the fault")


def fault_of_readiness(row: Row) -> str:
    hosts = row.bed.state.members.values()
    unready = [host for host in hosts if not passes_health_check(row.bed.pool.ip(host))]
    return f"the health check fails on {', '.join(unready)}" if unready else ""


def owner_of_most(row: Row) -> tuple[str, str | None]:
    """Return the host and the id of the follower that owns the most partitions."""
    bed = row.bed
    hosts = [bed.state.members[name] for name in nodes.followers(bed)]
    ids = {host: nodes.id_on(bed, host) for host in hosts}
    entries = nodes.get(bed, hosts[0], "/api/v1/ownership/stream")["entries"]
    owners = [entry["owner"] for entry in entries]
    host = max(hosts, key=lambda host: owners.count(ids[host]))
    row.figures["victim"] = ids[host]
    return host, ids[host]


def two_crashes(row: Row) -> None:
    bed = row.bed
    with healing(row):
        host, node_id = owner_of_most(row)
        faults.kill_node(bed, host)
        row.wait_for(lambda: faults.fault_of_return(bed, host, node_id), pause=2)
        faults.kill_node(bed, faults.victim(row, is_leader=True)[0])


def crash_in_growth(row: Row) -> None:
    bed = row.bed
    host, _node_id = faults.victim(row)
    change = changes.begin(row, "grow")
    joiners = sorted(set(change.after.values()) - set(bed.state.members.values()))

    def crash() -> None:
        while bed.pool.exec(joiners[0], "pgrep", "--exact", "java", check=False).returncode:
            time.sleep(1)
        time.sleep(2)
        faults.kill_node(bed, host)

    with healing(row):
        threading.Thread(target=crash, daemon=True).start()
        changes.finish(row, change)


def full_disk(row: Row) -> None:
    """The disk is freed when the node has ended, or after a minute."""
    bed = row.bed
    with healing(row):
        host, node_id = owner_of_most(row)
        bed.pool.exec(host, "sh", "-c", f"{FILL}; {FILL_THE_REST}")
        row.fault_at = time.time()
        try:
            for number in range(16):
                large = {"orderId": f"large-{row.began}-{number}", "status": "x" * 5000}
                call(proxy.address(bed), "/api/entity/create", {**large, "amount": 0})
            while nodes.id_on(bed, host) == node_id and time.time() < row.fault_at + 60:
                time.sleep(2)
        finally:
            bed.pool.exec(host, "rm", "-f", FILLER, f"{FILLER}.rest")
        row.wait_for(lambda: faults.fault_of_return(bed, host, node_id), pause=2)


def thaw(row: Row) -> None:
    with healing(row):
        host, _node_id = faults.victim(row, is_leader=True)
        row.bed.pool.freeze(host)
        time.sleep(FROZEN_FOR)
        row.bed.pool.thaw(host)
        row.note_for_client(f"{host} is thawed")
        if passes_health_check(row.bed.pool.ip(host)):
            row.faults.append(f"{host} passes its health check at once")


def hang(row: Row) -> None:
    with healing(row):
        host, node_id = owner_of_most(row)
        row.bed.pool.exec(host, "pkill", "-STOP", "--exact", "java")
        row.fault_at = time.time()
        row.wait_for(lambda: faults.fault_of_return(row.bed, host, node_id), pause=2)


def restart_by_hand(row: Row) -> None:
    """Each systemctl must return only when the member has its seat and its copies."""
    bed = row.bed
    with healing(row), row.timed():
        for host in list(bed.state.members.values())[:3]:
            bed.pool.exec(host, "systemctl", "restart", "aether")
            row.note(f"systemctl has returned on {host}")
            if fault := nodes.fault_of_seats(bed) or nodes.fault_of_copies(bed):
                raise RowFailed(f"When systemctl returns on {host}: {fault}")
