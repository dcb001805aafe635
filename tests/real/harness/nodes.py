# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the nodes say of themselves. They are asked on their hosts, so the filter stays closed."""

from __future__ import annotations

import json
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

from hosts import SandboxError

from .access import admin_key
from .bed import Bed, RowFailed

MANAGEMENT_PORT = 8080
COPIES = 3
ATTEMPTS = 6
MOST_LAG = 4  # records that a copy may be behind while the client writes


def ask(bed: Bed, host: str, path: str, body: dict | None = None) -> tuple[int, str]:
    """Return the status and the text of a GET, or of a POST. Without an answer, the status is 0."""
    url = f"https://{bed.pool.ip(host)}:{MANAGEMENT_PORT}{path}"
    command = ["curl", "--silent", "--max-time", "5", "--write-out", "\n%{http_code}", url]
    command += ["--insecure", "--header", f"X-API-Key: {admin_key(bed.state.secret_number)}"]
    command += ["--json", json.dumps(body)] if body is not None else []
    try:
        output = bed.pool.exec(host, *command, check=False, errors="replace").stdout
    except SandboxError as error:
        return 0, str(error)
    text, _, status = output.rpartition("\n")
    return int(status or 0), text


def get(bed: Bed, host: str, path: str) -> dict:
    status, text = ask(bed, host, path)
    try:
        return json.loads(text) if status == 200 else {}
    except ValueError:
        return {}


def id_on(bed: Bed, host: str) -> str | None:
    try:
        return json.loads(ask(bed, host, "/health/live")[1]).get("nodeId")
    except ValueError:
        return None


def status_on(bed: Bed, host: str) -> dict:
    node_id = id_on(bed, host)
    return get(bed, host, f"/api/v1/nodes/status/{node_id}") if node_id else {}


def voters_in(status: dict) -> set[str]:
    return set(status.get("voterReconfiguration", {}).get("installedVoters", []))


def leader(bed: Bed) -> str:
    for name, host in bed.state.members.items():
        if status_on(bed, host).get("isLeader"):
            return name
    raise RowFailed("No member is the leader.")


def has_leader(bed: Bed) -> bool:
    return any(status_on(bed, host).get("isLeader") for host in bed.state.members.values())


def processes(bed: Bed) -> set[int]:
    """Return the nodes of the members, by this machine's process ids."""
    pids = set()
    for host in bed.state.members.values():
        service = bed.pool.cgroup / host / "system.slice/aether.service/cgroup.procs"
        pids.update(_words_in(service))
    return {int(pid) for pid in pids if _words_in(Path("/proc", pid, "comm")) == ["java"]}


def _words_in(path: Path) -> list[str]:
    try:
        return path.read_text().split()
    except OSError:  # the service or the process has ended
        return []


def followers(bed: Bed) -> list[str]:
    return sorted(set(bed.state.members) - {leader(bed)})


def fault_of_seats(bed: Bed) -> str:
    """Each function of this kind returns an empty text if all is well."""
    statuses = {name: status_on(bed, host) for name, host in bed.state.members.items()}
    if silent := [name for name, status in statuses.items() if not status]:
        return f"no answer from {', '.join(silent)}"
    running = {status["nodeId"] for status in statuses.values()}
    for name, status in statuses.items():
        if voters_in(status) != running:
            return f"{name} has the voters {sorted(voters_in(status))}, not {sorted(running)}"
        if ask(bed, bed.state.members[name], "/health/ready")[0] != 200:
            return f"{name} is not ready"
    return ""


def fault_of_slices(bed: Bed) -> str:
    first = next(iter(bed.state.members.values()))
    slices = get(bed, first, "/api/v1/slices").get("slices", [])
    if len(slices) < len(bed.state.applications):
        return f"only {len(slices)} slices are deployed"
    for entry in slices:
        active = sum(instance["state"] == "ACTIVE" for instance in entry.get("instances", []))
        # Aether's autoscaler lowers a count to the number of live members.
        if active < min(COPIES, entry["targetInstances"]):
            return f"{entry['artifact']} has {active} active instances"
    return ""


def fault_of_copies(bed: Bed) -> str:
    if not set(bed.state.applications) - {"test-echo"}:
        return ""
    hosts = {id_on(bed, host): host for host in bed.state.members.values()}
    partitions = get(bed, next(iter(hosts.values())), "/api/v1/ownership/stream").get("entries")
    if not partitions:
        return "no partition has an owner"
    for partition in partitions:
        identity, owner = partition["identity"], partition["owner"]
        if owner not in hosts:
            return f"{identity} belongs to {owner}, which does not run"
        stream, number = identity.rsplit(":", 1)
        view = get(bed, hosts[owner], f"/api/v1/streams/{stream}/{number}/replicas-local")
        if not view:
            return f"{owner} tells nothing of {identity}"
        good = {
            copy["nodeId"]
            for copy in view["replicas"]
            if copy["nodeId"] in hosts
            and (copy["state"] == "CAUGHT_UP" or not view["ownerHeadOffset"])  # or it is empty
            and copy["confirmedOffset"] >= view["ownerHeadOffset"] - MOST_LAG
        }
        if len(good | {owner}) < COPIES:
            return f"{identity} has good copies only on {sorted(good | {owner})}"
    return ""


def wait_for(fault: Callable[[], str], seconds: float, pause: float = 1) -> None:
    deadline = time.monotonic() + seconds
    while found := fault():
        if time.monotonic() > deadline:
            raise RowFailed(f"After {seconds:.0f} s: {found}")
        time.sleep(pause)


def fault_of_cluster(bed: Bed) -> str:
    return fault_of_seats(bed) or fault_of_slices(bed) or fault_of_copies(bed)


def fingerprint(bed: Bed) -> list:
    """Return what no dry run may change: the processes, and the stored state."""
    processes = {
        host: bed.pool.exec(host, "pgrep", "--exact", "java", check=False).stdout
        for host in bed.state.used_hosts
    }
    asked = next((host for host, pid in processes.items() if pid), None)
    if asked is None:
        return [processes]
    blueprints = _certain_answer(bed, asked, "/api/v1/blueprints").get("blueprints", [])
    thresholds = _certain_answer(bed, asked, "/api/v1/thresholds")
    levels = _certain_answer(bed, asked, "/api/v1/logging/levels")
    # Aether lists them in an order that changes.
    return [processes, sorted(map(str, [*blueprints, *thresholds])), levels]


def _certain_answer(bed: Bed, host: str, path: str) -> Any:
    """Ask again while a busy member does not answer, which would look like another state."""
    for _ in range(ATTEMPTS):
        status, text = ask(bed, host, path)
        if status == 200:
            return json.loads(text)
        time.sleep(1)
    raise RowFailed(f"{host} does not answer {path}: {status} {text}")
