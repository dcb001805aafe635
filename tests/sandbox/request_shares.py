# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Measures which members do the work. One without an instance only forwards requests."""

from __future__ import annotations

import json
import time
from collections.abc import Mapping

from client import send

APRIL_COUNTERS = "/api/invocation-metrics"
RC4_COUNTERS = "/api/v1/invocations/metrics"
SECONDS = 5.0


def _served(address: str, path: str) -> int | None:
    """Read how many calls the member's own instances have served. None without an answer."""
    answer = send(address, "GET", path)
    if not answer.is_success:
        return None
    return sum(entry["count"] for entry in json.loads(answer.text).get("snapshots", []))


def measure_shares(addresses: Mapping[str, str], path: str = APRIL_COUNTERS) -> str:
    """Describe the share of each member that answers, while a client sends requests."""
    first = {name: _served(address, path) for name, address in addresses.items()}
    time.sleep(SECONDS)
    served = {}
    for name, before in first.items():
        after = _served(addresses[name], path)
        if before is not None and after is not None:
            served[name] = after - before
    total = sum(served.values())
    if not total:
        return "no member has counted any"
    return ", ".join(f"{name} {count / total:.0%}" for name, count in served.items())


def share_lines(before: str, after: str) -> str:
    return f"Requests served before: {before}\nRequests served after:  {after}"
