# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Measures which members do the work. One without an instance only forwards requests."""

from __future__ import annotations

import http.client
import json
import ssl
import time
import urllib.request
from collections.abc import Mapping

COUNTERS = "/api/v1/invocations/metrics"
SECONDS = 5.0


def _served(url: str, key: str, context: ssl.SSLContext | None) -> int | None:
    """Read how many calls the member's own instances have served. None without an answer."""
    handlers = urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=context)
    request = urllib.request.Request(url + COUNTERS, headers={"X-API-Key": key})
    try:
        with urllib.request.build_opener(*handlers).open(request, timeout=10) as response:
            return sum(entry["count"] for entry in json.load(response).get("snapshots", []))
    except (OSError, http.client.HTTPException):
        return None


def measure_shares(urls: Mapping[str, str], key: str, context: ssl.SSLContext | None = None) -> str:
    """Describe the share of each member that answers, while a client sends requests."""
    first = {name: _served(url, key, context) for name, url in urls.items()}
    time.sleep(SECONDS)
    served = {}
    for name, before in first.items():
        after = _served(urls[name], key, context)
        if before is not None and after is not None:
            served[name] = after - before
    total = sum(served.values())
    if not total:
        return "no member has counted any"
    return ", ".join(f"{name} {count / total:.0%}" for name, count in served.items())


def share_lines(before: str, after: str) -> str:
    return f"Requests served before: {before}\nRequests served after:  {after}"
