# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A poll of the exporter with 15 members, which each run 50 slices of three methods.

The members have canned answers in the form of real ones. So only the exporter's work is measured.
"""

from __future__ import annotations

import contextlib
import json
import statistics
import tempfile
import threading
import time
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from itertools import product

from prometheus_client import generate_latest
from support.clusters.builders import member
from support.clusters.fakes import spoken
from support.hosts.watching import load

MEMBERS = [f"n{number}" for number in range(1, 16)]
BLUEPRINT = "org.example:shop:1.0.0"
SLICES = [f"org.example:slice-{number}:1.0.0" for number in range(50)]
METHODS = list(product(SLICES, ("create", "read", "update")))
ROUNDS = 5
# Seconds: the role's defaults.
INTERVAL = 15
TIMEOUT = 4


def placement() -> dict[str, object]:
    instances = [{"nodeId": node, "state": "ACTIVE"} for node in MEMBERS]
    wanted = {"targetInstances": len(MEMBERS), "version": "1.0.0", "instances": instances}
    paths = {f"/{artifact.split(':')[1]}/{method}/": artifact for artifact, method in METHODS}
    routes = [{"method": "GET", "path": path, "nodes": MEMBERS} for path in paths]
    endpoints = [
        {"type": "ENDPOINT", "label": f"GET {path}", "sliceArtifact": artifact}
        for path, artifact in paths.items()
    ]
    return {
        "/api/blueprints": {"blueprints": [{"id": BLUEPRINT, "sliceCount": len(SLICES)}]},
        "/api/slices": {"slices": [{"artifact": artifact, **wanted} for artifact in SLICES]},
        "/api/node/slices": {"slices": SLICES},
        "/api/node/routes": {"routes": routes},
        "/api/topology": {"nodes": endpoints},
    }


def metrics() -> dict[str, object]:
    """Each member shows six values for every method of every member."""
    gauges = {"cpu.usage": 0.5, "heap.usage": 0.5, "heap.max": 2.0**30}
    names = ("count", "success", "failure", "totalNs", "p50ns", "p95ns")
    for (artifact, method), name in product(METHODS, names):
        gauges[f"inv|{artifact}|{method}|{name}"] = 6048000.0
    counts = ("count", "successCount", "failureCount", "slowInvocations")
    times = ("totalDurationNs", "p50DurationNs", "p95DurationNs", "avgDurationMs")
    values = dict.fromkeys([*counts, *times], 6048000)
    snapshots = [{"artifact": artifact, "method": method, **values} for artifact, method in METHODS]
    return {
        "/api/metrics": {"load": dict.fromkeys(MEMBERS, gauges)},
        "/api/invocation-metrics": {"snapshots": snapshots},
    }


def answers_of(node: str) -> dict[str, bytes]:
    documents = {path: answer[1] for path, answer in spoken(member(node, MEMBERS)).items()}
    documents |= {"/api/certificate": {}, "/api/events": [], "/check": {}}
    documents |= placement() | metrics()
    bodies = {path: json.dumps(document).encode() for path, document in documents.items()}
    bodies["/api/metrics/prometheus"] = b"process_cpu_time_ns_total 1.0E12\nsystem_cpu_count 2.0\n"
    return bodies


class CannedMember(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_GET(self) -> None:
        body = self.server.answers[self.path.partition("?")[0]]
        self.send_response_only(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


@contextlib.contextmanager
def answering(node: str) -> Iterator[int]:
    with ThreadingHTTPServer(("127.0.0.1", 0), CannedMember) as server:
        server.answers = answers_of(node)
        threading.Thread(target=server.serve_forever, args=(0.1,), daemon=True).start()
        yield server.server_port
        server.shutdown()


def is_complete(scraped: str) -> bool:
    """A poll always ends at its timeout, so it only fits if no metric is missing."""
    expected = {
        "aether_slice_calls_total{": len(MEMBERS) * len(SLICES),
        "aether_slice_lost_routes{": len(MEMBERS) * len(SLICES),
        "aether_heap_usage_ratio{": len(MEMBERS),
        "aether_application_up{": len(MEMBERS),
    }
    return all(scraped.count(metric) == count for metric, count in expected.items())


def measure(say) -> dict:
    with contextlib.ExitStack() as stack:
        exporter = load(stack.enter_context(tempfile.TemporaryDirectory()))
        ports = {node: stack.enter_context(answering(node)) for node in MEMBERS}
        endpoints = [f"{node}=http://127.0.0.1:{port}" for node, port in ports.items()]
        config = {
            "cluster": "shop",
            "timeout": TIMEOUT,
            "keeper_port": 0,
            "options": {"endpoints": endpoints, "api": "v1"},
            "probe": {"path": "/check", "headers": {}},
            "application_ports": ports,
        }
        watcher = exporter.watcher.Watcher(config)
        say(f"{ROUNDS} scrapes")
        seconds = []
        complete = 0
        used_before = time.process_time()
        for _round in range(ROUNDS):
            began = time.monotonic()
            complete += is_complete(generate_latest(watcher).decode())
            seconds.append(time.monotonic() - began)
        used = time.process_time() - used_before
    return {
        "seconds": round(statistics.median(seconds), 2),
        "slowest_seconds": round(max(seconds), 2),
        "cpu_seconds": round(used / ROUNDS, 2),
        "complete_polls": complete,
        "within": complete == ROUNDS and max(seconds) < INTERVAL,
        "conditions": {"members": len(MEMBERS), "slices": len(SLICES), "rounds": ROUNDS},
    }
