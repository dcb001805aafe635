# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a process has served and used since its start.

The switches add steady traffic and processor time. Those run on the clock of the reader, which
``time_factor`` does not scale.
"""

from __future__ import annotations

import time
from collections import defaultdict
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import Any

from .http import Response

STEADY_METHOD = "run"


@dataclass
class Served:
    count: int = 0
    nanoseconds: int = 0


class Meter:
    def __init__(self, switches: Any, loaded: Callable[[], Iterable[str]]):
        self._switches = switches
        self._loaded = loaded
        self._served: dict[tuple[str, str], Served] = defaultdict(Served)
        self._until = time.monotonic()
        self._cpu_seconds = 0.0
        self._unfinished_call = 0.0
        self._slowdown = 0.0  # milliseconds that request_latency_rise has added

    def count(self, artifact: str, method: str) -> None:
        """Count one request. An HTTP 500 is a success, too."""
        self.advance()
        self._add(artifact, method, 1, self._switches.request_latency + self._slowdown)

    def advance(self) -> None:
        """Count up to now. Call it before a switch changes."""
        switches = self._switches
        seconds = max(0.0, time.monotonic() - self._until)
        self._until += seconds
        self._cpu_seconds += max(switches.cpu, 0.0) * switches.cores * seconds
        slower = switches.request_latency_rise * seconds
        self._slowdown = self._slowdown + slower if switches.request_latency_rise else 0.0
        latency = switches.request_latency + self._slowdown - slower / 2
        calls, self._unfinished_call = divmod(
            self._unfinished_call + switches.requests * seconds, 1
        )
        for artifact in self._loaded() if calls else ():
            if switches.requested in artifact:
                self._add(artifact, STEADY_METHOD, int(calls), latency)

    def gossiped(self) -> dict[str, float]:
        """Six values for each method that this process has ever served."""
        self.advance()
        values = {}
        for (artifact, method), served in self._served.items():
            own = dict(count=served.count, success=served.count, totalNs=served.nanoseconds)
            own.update(failure=0, p50ns=0, p95ns=0)
            values.update({f"inv|{artifact}|{method}|{name}": float(own[name]) for name in own})
        return values

    def invocations(self) -> dict[str, Any]:
        self.advance()
        snapshots = [
            {
                "artifact": artifact,
                "method": method,
                "count": served.count,
                "successCount": served.count,
                "failureCount": 0,
                "totalDurationNs": served.nanoseconds,
                "avgDurationMs": served.nanoseconds / served.count / 1e6,
            }
            for (artifact, method), served in self._served.items()
        ]
        return {"snapshots": snapshots} if snapshots else {}

    def prometheus(self, heap_max: float) -> Response:
        self.advance()
        switches = self._switches
        pool = 'jvm_memory_used_bytes{area="heap",id="G1 %s"}'
        samples = {
            "jvm_gc_live_data_size_bytes": 0,  # until the old generation shrinks
            pool % "Eden Space": switches.garbage * heap_max,
            pool % "Old Gen": switches.heap * heap_max,
            "process_cpu_time_ns_total": -1 if switches.cpu < 0 else self._cpu_seconds * 1e9,
            "system_cpu_count": switches.cores,
        }
        lines = ["# HELP jvm_info  \n# TYPE jvm_info gauge\njvm_info 1\n"]
        lines += [f"{name} {float(value)}\n" for name, value in samples.items()]
        return Response(200, "".join(lines), "text/plain; charset=UTF-8")

    def _add(self, artifact: str, method: str, calls: int, milliseconds: float) -> None:
        served = self._served[artifact, method]
        served.count += calls
        served.nanoseconds += round(calls * milliseconds * 1e6)
