# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reports each id that two processes have used, and each span without a majority.

It imports nothing of the collection or of the simulated node, and so can watch real nodes, too:

    python3 tests/sandbox/node/simrc4/witness.py --seconds 60 n1=http://127.0.0.1:8080 …

The key comes from AETHER_API_KEY. It prints JSON, and ends with 1 if it has anything to report.
"""

from __future__ import annotations

import argparse
import contextlib
import http.client
import json
import os
import re
import ssl
import sys
import threading
import time
import urllib.request
from collections.abc import Iterable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import asdict, dataclass
from typing import Any, NamedTuple

INTERVAL, TIMEOUT = 0.2, 2.0  # seconds
STARTED = re.compile(r"Starting Aether node NodeId\[id=([^\]]+)\]")


class View(NamedTuple):
    """Of one node that runs, and is not on its way out."""

    node_id: str
    voters: Sequence[str]
    reaches: Sequence[str]


@dataclass
class Span:
    begin: float
    end: float | None  # None: it lasts
    excuse: str  # empty: it was not announced


class Witness:
    """Judges what it is told. Spans count from the first majority on."""

    def __init__(self) -> None:
        self.starts: dict[str, list[str]] = {}  # id -> the host of each process
        self.spans: list[Span] = []
        self.has_seen_majority = False
        self._excuse = ""

    def started(self, node_id: str, host: str) -> None:
        self.starts.setdefault(node_id, []).append(host)

    def saw(self, moment: float, views: Iterable[View]) -> None:
        """There is a majority if one voter reaches more than half of its voters, and they run."""
        running = {view.node_id: view for view in views}
        has_majority = any(
            2 * sum(v in running and v in view.reaches for v in view.voters) > len(view.voters)
            for view in running.values()
            if view.node_id in view.voters
        )
        is_open = bool(self.spans) and self.spans[-1].end is None
        if has_majority and is_open:
            self.spans[-1].end = moment
        if not has_majority and not is_open and self.has_seen_majority:
            self.spans.append(Span(moment, None, self._excuse))
        self.has_seen_majority |= has_majority

    @contextlib.contextmanager
    def excusing(self, excuse: str) -> Iterator[None]:
        """For an announced downtime, or a test's own fault: spans that begin meanwhile have it."""
        before, self._excuse = self._excuse, excuse
        try:
            yield
        finally:
            self._excuse = before

    def reused_ids(self) -> dict[str, list[str]]:
        return {node_id: hosts for node_id, hosts in self.starts.items() if len(hosts) > 1}

    def complaints(self) -> list[str]:
        """Empty if both rules have held. A witness that saw no cluster complains, too."""
        found = [] if self.has_seen_majority else ["No majority was ever seen."]
        for node_id, hosts in self.reused_ids().items():
            found.append("%s was started %d times: %s." % (node_id, len(hosts), ", ".join(hosts)))
        for span in self.spans:
            if not span.excuse:
                length = "good" if span.end is None else "%.1f s" % (span.end - span.begin)
                found.append("The majority was lost at %.1f, for %s." % (span.begin, length))
        return found


class Watcher(Witness):
    """Asks nodes over HTTP while it is entered. ``urls``: host -> its management port."""

    def __init__(
        self, urls: Mapping[str, str], key: str = "", context: ssl.SSLContext | None = None
    ):
        super().__init__()
        self._urls, self._headers = dict(urls), {"X-API-Key": key} if key else {}
        handlers = urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=context)
        self._opener = urllib.request.build_opener(*handlers)
        self._latest_start: dict[tuple[str, str], float] = {}
        self._done = threading.Event()
        self._thread = threading.Thread(target=self._watch, daemon=True)

    def __enter__(self) -> Watcher:
        self.look()
        self._thread.start()
        return self

    def __exit__(self, *unused: object) -> None:
        self._done.set()
        self._thread.join()
        self.look()

    def read_log(self, host: str, text: str) -> None:
        """Adds the starts in a host's journal: a refused process may end before it is asked."""
        logged = STARTED.findall(text)
        for node_id in set(logged):
            for _ in range(logged.count(node_id) - self.starts.get(node_id, []).count(host)):
                self.started(node_id, host)

    def look(self) -> None:
        with ThreadPoolExecutor(len(self._urls)) as pool:
            views = list(pool.map(self._view, self._urls))
        self.saw(time.time(), filter(None, views))

    def _watch(self) -> None:
        while not self._done.wait(INTERVAL):
            self.look()

    def _view(self, host: str) -> View | None:
        try:
            node_id = self._get(host, "/health/live")["nodeId"]
            asked = time.monotonic()
            status = self._get(host, "/api/v1/nodes/status/" + node_id)
        except (OSError, ValueError, http.client.HTTPException):
            return None
        if status["nodeId"] != node_id or status["runtimeState"] in ("DRAINING", "STOPPED"):
            return None
        # The uptime is rounded down. A start after the latest possible one is another process.
        uptime, known = status["uptimeSeconds"], self._latest_start.get((host, node_id))
        if known is None or asked - uptime - 1 > known:
            self._latest_start[host, node_id] = time.monotonic() - uptime
            self.started(node_id, host)
        nodes = status["cluster"]["nodes"]
        reached = [node["id"] for node in nodes if node["derivedStatus"] != "UNKNOWN"]
        return View(node_id, status["voterReconfiguration"].get("installedVoters", []), reached)

    def _get(self, host: str, path: str) -> Any:
        request = urllib.request.Request(self._urls[host] + path, headers=self._headers)
        with self._opener.open(request, timeout=TIMEOUT) as response:
            return json.load(response)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("nodes", nargs="+", metavar="HOST=URL")
    parser.add_argument("--seconds", type=float, default=3600, help="or until Ctrl-C")
    options = parser.parse_args()
    if not all(re.match(r"[^=]+=https?://", node) for node in options.nodes):
        parser.error("Name each node as HOST=http://ADDRESS:PORT.")
    urls = dict(node.split("=", 1) for node in options.nodes)
    watcher = Watcher(urls, os.environ.get("AETHER_API_KEY", ""))
    with watcher, contextlib.suppress(KeyboardInterrupt):
        time.sleep(options.seconds)
    spans = [asdict(span) for span in watcher.spans]
    print(
        json.dumps({"starts": watcher.starts, "spans": spans, "complaints": watcher.complaints()})
    )
    return 1 if watcher.complaints() else 0


if __name__ == "__main__":
    sys.exit(main())
