# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What three healthy members of a cluster with one blueprint answered when they were recorded.

Writes are taken and change nothing, but for the drain and its end.
"""

from __future__ import annotations

import copy
import json
from pathlib import Path
from typing import Any, Dict, Tuple

RECORDINGS = Path(__file__).resolve().parents[2] / "recordings" / "rc1"
MEMBERS = ("node1", "node2", "node3")
BLUEPRINT = "org.example:shop:1.0.0"
SLICE = "org.example.rc1:echo-slice-echo-service:1.0.0"
KEY = "admin-key-0001"
ACTIVATE = "/api/node/activate/"
DRAIN = "/api/node/drain/"
# The recordings have no calls, and their Prometheus text is cut off before the JVM's values.
COUNTERS = {
    "/api/metrics/prometheus": "process_cpu_time_ns_total 1.321E10\nsystem_cpu_count 2.0\n",
    "/api/invocation-metrics": {
        "snapshots": [{"artifact": SLICE, "count": 70, "totalDurationNs": 7347942470}]
    },
}


def _documents() -> Dict[Tuple[str, str], Tuple[int, Any]]:
    """(member, path) -> (status, body) of every GET.

    What a member was not asked, it answers as the first one did.
    """
    found = {}
    for scenario in ("3-ready", "blueprint-active"):
        for file in sorted((RECORDINGS / scenario).glob("node*-GET*.json")):
            exchange = json.loads(file.read_text(encoding="utf-8"))
            found[exchange["node"], exchange["request"]["path"]] = (
                exchange["response"]["status"],
                exchange["response"]["body"],
            )
    found.update({("node1", path): (200, body) for path, body in COUNTERS.items()})
    for path in {path for _member, path in found}:
        for member in MEMBERS:
            same = path in (
                "/api/slices",
                "/api/slices/status",
            )  # the others were not asked again after the blueprint was applied
            if same or (member, path) not in found:
                found[member, path] = found["node1", path]
    return found


DOCUMENTS = _documents()


class Cluster:
    """Answers requests as these members did."""

    def __init__(self):
        self.states = dict.fromkeys(MEMBERS, "ON_DUTY")
        self.writes = 0

    def answer(self, member: str, method: str, path: str) -> Tuple[int, Any]:
        """(status, JSON document or text)."""
        for prefix, state in ((DRAIN, "DECOMMISSIONED"), (ACTIVATE, "ON_DUTY")):
            if method == "POST" and path.startswith(prefix):
                self.states[path[len(prefix) :]] = state
                self.writes += 1
                return 200, {
                    "success": True,
                    "nodeId": path[len(prefix) :],
                    "state": state,
                    "message": "",
                }
        if path.startswith("/repository/info/"):
            return 200, {
                "artifact": SLICE,
                "size": 4,
                "chunkCount": 1,
                "md5": "",
                "sha1": "9069ca78e7450a285173431b3e52c5c25299e473",
                "isDeployed": True,
            }
        if path.startswith("/repository/"):
            return (200, "\0\0\0\0") if method == "GET" else (201, {})
        if method != "GET":
            return 200, {"status": "applied", "valid": True}
        status, body = copy.deepcopy(
            DOCUMENTS.get((member, path), (404, "File not found: " + path))
        )
        if path == "/api/nodes/lifecycle":
            for entry in body:
                entry["state"] = self.states[entry["nodeId"]]
        drained = {i for i, state in self.states.items() if state != "ON_DUTY"}
        if path == "/api/slices":
            (placed,) = body["slices"]
            free = [i for i in MEMBERS if i not in drained][:2]
            placed["instances"] = [{"nodeId": i, "state": "ACTIVE"} for i in free]
        if path == "/api/node/slices" and drained:
            body = {} if member in drained else {"slices": [SLICE]}
        return status, body
