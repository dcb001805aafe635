# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A whole cluster in one process, for tests: real sockets on loopback, nothing shared, little time.

    with SimCluster(3, time_factor=0.02) as cluster:
        cluster.start_all()
        cluster.get("n1", "/api/status")
"""

from __future__ import annotations

import asyncio
import itertools
import json
import ssl
import tempfile
import threading
import time
import urllib.error
import urllib.request
from typing import Any, Callable, Dict, Iterable, List, Optional, Sequence, Tuple, Union

from .node import Node
from .ports import free_ports
from .runbook import read_runbook
from .settings import RUNBOOK, V1, Settings, read
from .switches import Switches
from .tls import Certificate
from .topics import Arrival, Subscription, report

PATIENCE = 120.0  # seconds for what takes a moment, unless the machine is busy


class Clock:
    """Seconds that a busy machine's standstills do not count in: from one look to the next it never goes on by more than ``most``.

    All nodes of a cluster in one process look at it many times a second. Half a second without the processor would else be 25 s of silence at a
    fiftieth of the product's time, and members drop each other after 17.7 s of it.
    """

    def __init__(self, most: float):
        self.most, self._seen, self._seconds = most, time.monotonic(), 0.0

    def __call__(self) -> float:
        real = time.monotonic()
        self._seconds += min(real - self._seen, self.most)
        self._seen = real
        return self._seconds


APPLICATION = """[cluster]
nodes = 3
[slice]
repositories = ["builtin"]
[app-http]
enabled = true
port = %d
[database]
async_url = "postgresql://127.0.0.1:5432/shop"
"""


class SimCluster:
    """``ids``: n1, n2, …; every switch given holds for every node. ``api``: v1 or runbook. ``secret``: with TLS from this secret, and the switch ``tls_forms``.

    ``sync_interval``: seconds, as SYNC_RETRY_INTERVAL_MS gives them to a node. Members that start at once find each other
    (``formation="ok"``), and the machine's load is not theirs (``cpu``), unless the test wants it otherwise.
    """

    def __init__(self, size: int = 3, time_factor: float = 0.02, api_keys: Optional[Dict[str, str]] = None, api: str = V1, secret: str = "", sync_interval: float = 0.3, **switches):
        self.sync_interval = sync_interval
        self.time_factor, self.api_keys, self.api, self.secret = time_factor, api_keys or {}, api, secret
        self.context: Optional[ssl.SSLContext] = Certificate(secret, "somebody", "localhost").as_client() if secret else None
        self.defaults = dict({"formation": "ok", "cpu": 0.12, "seed": 1, "tls_forms": bool(secret)}, **switches)
        self.key = ""  # sent with every request that has no headers of its own
        self.ports: Dict[str, Tuple[int, int]] = {}
        self.nodes: Dict[str, Node] = {}
        self.logs: Dict[str, List[str]] = {}
        self.arrivals: List[Arrival] = []  # what all subscribers have stored; it outlasts the nodes
        self._messages = itertools.count(1)
        self._runs: Dict[str, Any] = {}
        self._clock = Clock(max(0.02, self.t(1.0)))
        self._loop = asyncio.new_event_loop()
        self._thread = threading.Thread(target=self._loop.run_forever, daemon=True)
        self._thread.start()
        for number in range(1, size + 1):
            self.add_member("n%d" % number)

    def __enter__(self):
        return self

    def __exit__(self, *unused):
        self.close()

    @property
    def ids(self) -> List[str]:
        return list(self.ports)

    @property
    def endpoints(self) -> Dict[str, str]:
        return {i: "%s://127.0.0.1:%d" % ("https" if self.secret else "http", ports[1]) for i, ports in self.ports.items()}

    def endpoint_list(self, ids: Optional[Iterable[str]] = None) -> List[str]:
        """As the modules take them: ``n1=http://127.0.0.1:PORT``."""
        return ["%s=%s" % (i, self.endpoints[i]) for i in ids or self.ids]

    def add_member(self, node: str) -> None:
        self.ports[node] = free_ports()

    def t(self, seconds: float) -> float:
        return seconds * self.time_factor

    def start(self, node: str, peers: Optional[Sequence[str]] = None, core_max: int = 0, toml: Union[str, Callable[[str], str]] = "", environ: Optional[Dict[str, str]] = None, secret_of_its_own: str = "", sync_interval: Optional[float] = None, **switches) -> Node:
        """Start one node with the peer list ``peers`` (by default every id known now); ``toml``: an aether.toml to read, or what gives one
        for an id, with ``environ``.

        ``out_of_sync_starts=1`` makes this start end out of sync.
        """
        names = list(peers or self.ids)
        if self.api == RUNBOOK:
            others = ",".join("127.0.0.1:%d" % self.ports[i][0] for i in names if i != node)
            settings = read_runbook(["--node-id=" + node, "--port=%d" % self.ports[node][0], "--management-port=%d" % self.ports[node][1], "--peers=" + others])
        elif toml:
            settings = self._read(node, names, toml(node) if callable(toml) else toml, environ or {})
        else:
            settings = Settings(
                node_id=node, cluster_port=self.ports[node][0], management_port=self.ports[node][1],
                peers={i: ("127.0.0.1", self.ports[i][0]) for i in names}, keys=dict(self.api_keys), core_max=core_max,
                tls=bool(self.secret), secret=secret_of_its_own or self.secret,
            )
        settings.sync_interval = self.sync_interval if sync_interval is None else sync_interval
        values = Switches()
        values.update({"time_factor": self.time_factor, **self.defaults, **switches})
        self.logs[node] = []
        simulated = Node(settings, values, self.logs[node].append, bind="127.0.0.1", clock=self._clock, store_arrival=self._store_arrival)
        self.nodes[node] = simulated
        self._runs[node] = asyncio.run_coroutine_threadsafe(simulated.run(), self._loop)
        return simulated

    def _read(self, node, names, toml, environ) -> Settings:
        with tempfile.NamedTemporaryFile("w", suffix=".toml") as file:
            file.write(toml)
            file.flush()
            peers = ",".join("%s:127.0.0.1:%d" % (i, self.ports[i][0]) for i in names)
            return read(["--node-id=" + node, "--port=%d" % self.ports[node][0], "--management-port=%d" % self.ports[node][1], "--peers=" + peers, "--config=" + file.name], environ)

    def start_all(self, ids: Optional[Sequence[str]] = None, peers: Optional[Sequence[str]] = None, **options) -> None:
        """Each next node when the ones before see each other and write nothing, so that all are in sync (docs/product.md 2).

        ``options``: of ``start``.
        """
        names = list(ids or self.ids)
        for position, node in enumerate(names, start=1):
            self.start(node, peers or names, **options)
            if position < len(peers or names) // 2 + 1:
                self.wait(lambda: self.connected(node) >= position - 1, "%s to see %d" % (node, position - 1))
                continue
            self.wait(lambda: all(self.sees_all(n, names[:position]) for n in names[:position]), "all of %s" % ", ".join(names[:position]))
            self.wait_for_quiet()

    def autoscale(self, leader: str, artifact: str, instances: int) -> None:
        """As the autoscaler does, also with a former version. That replaces the wanted one."""
        node, name = self.nodes[leader], artifact.rsplit(":", 1)[0]
        ((wanted, target),) = [(a, t) for a, t in node.store.items("target/") if a.rsplit(":", 1)[0] == name]
        changes = {"target/" + wanted: None, "target/" + artifact: dict(target, instances=instances, min=instances, owner=None)}
        self._call(lambda: node.event("SCALE_UP", "scaled up", {"artifact": artifact, "newInstances": str(instances)}))
        self._call(lambda: node.consensus.submit(changes))
        self.wait(lambda: sum(artifact in self.get(n, "/api/node/slices").get("slices", ()) for n in self.ids) >= instances, artifact)

    def publish(self, node: str, artifact: str) -> str:
        """Let a slice publish one new message to each of its topics, as for a request to ``node``. Returns the message."""
        message = f"message={next(self._messages)}"
        self._let_decisions_arrive()
        self._call(lambda: self.nodes[node].topics.publish(artifact, message))
        return message

    def received(self, artifact: str, topic: Optional[str] = None) -> List[str]:
        """The messages that have reached a subscriber, from one topic or from all."""
        own = [arrival for arrival in self.arrivals if arrival.subscription.artifact == artifact]
        return [arrival.message for arrival in own if topic in (None, arrival.subscription.topic)]

    def subscriptions(self, node: str) -> List[Subscription]:
        """The entries in the cluster's state, which the product's API does not show."""
        self._let_decisions_arrive()
        return self.nodes[node].topics.subscriptions()

    def _store_arrival(self, arrival: Arrival) -> None:
        self.arrivals.append(arrival)
        report(arrival)

    def _let_decisions_arrive(self) -> None:
        """Wait, for at most a second, until the members have applied each other's writes."""
        under_way = [True]

        def look():
            members = [node for name, node in self.nodes.items() if node.active and not self._runs[name].done()]
            under_way[0] = any(node.consensus.pending for node in members) or len({node.store.phase for node in members}) > 1

        deadline = time.monotonic() + 1
        self._call(look)
        while under_way[0] and time.monotonic() < deadline:
            time.sleep(0.001)
            self._call(look)

    def wait_for_quiet(self, seconds: float = 2.5) -> None:
        """Until no member has seen a decision for so many product seconds: what starts then gets in sync."""
        self.wait(lambda: all(node.now() - node.consensus.decided_at > self.t(seconds) for n, node in self.nodes.items() if not self._runs[n].done()), "nothing to be written")

    def connected(self, node: str) -> int:
        """How many others a node sees."""
        return len(self.get(node, "/cluster/status")["nodes"]) - 1 if self.api == RUNBOOK else self.get(node, "/api/health")["connectedPeers"]

    def sees_all(self, node: str, names: Sequence[str]) -> bool:
        if self.api == RUNBOOK:
            return {n["id"] for n in self.get(node, "/cluster/status")["nodes"]} >= set(names) and self.get(node, "/health")["quorum"]
        duty = {e["nodeId"] for e in self.get(node, "/api/nodes/lifecycle") if e["state"] == "ON_DUTY"}
        return duty >= set(names) and self.get(node, "/api/status")["leader"] != "none"

    def terminate(self, node: str) -> None:
        """SIGTERM."""
        self._call(self.nodes[node].terminate)

    def stop(self, node: str, timeout: float = PATIENCE) -> int:
        """SIGTERM, if it has not had one; returns the exit code once the node has ended."""
        self.terminate(node)
        return self._runs[node].result(timeout)

    def kill(self, node: str) -> None:
        """SIGKILL: no farewell."""
        self._call(lambda: self.nodes[node].finish(137))
        self._runs[node].result(PATIENCE)

    def freeze(self, node: str) -> None:
        self.nodes[node].frozen = True

    def thaw(self, node: str) -> None:
        self.nodes[node].frozen = False

    def cut(self, ones: Iterable[str], others: Iterable[str]) -> None:
        for one in ones:
            self.nodes[one].network.cut_from |= set(others)
        for other in others:
            self.nodes[other].network.cut_from |= set(ones)

    def heal(self) -> None:
        for node in self.nodes.values():
            node.network.cut_from = set()

    def set(self, node: str, **switches) -> None:
        self.post(node, "/sim/switches", switches)

    def get(self, node: str, path: str) -> Any:
        return self.request("GET", node, path)[1]

    def post(self, node: str, path: str, body: Any = None) -> Any:
        return self.request("POST", node, path, body)[1]

    def request(self, method: str, node: str, path: str, body: Any = None, headers=None, timeout: float = 5.0) -> Tuple[int, Any]:
        """(status, JSON document or text); (0, {}) when nothing answers."""
        data = body.encode() if isinstance(body, str) else body if isinstance(body, (bytes, type(None))) else json.dumps(body).encode()
        headers = headers or ({"X-API-Key": self.key} if self.key else {})
        try:
            status, text, kind = self._exchange(method, self.endpoints[node] + path, data, headers, timeout)
        except OSError:
            return 0, {"connectedPeers": -1}
        return status, json.loads(text, strict=False) if kind.startswith("application/json") else text

    def _exchange(self, method, url, data, headers, timeout) -> Tuple[int, str, str]:
        """Status, text and content type."""
        request = urllib.request.Request(url, data=data, method=method, headers=headers)
        try:
            with urllib.request.urlopen(request, timeout=timeout, context=self.context) as response:
                return response.status, response.read().decode(), response.headers["content-type"]
        except urllib.error.HTTPError as error:
            return error.code, error.read().decode(), error.headers["content-type"]

    def wait(self, condition, what: str, seconds: float = PATIENCE) -> float:
        """Poll until ``condition``; returns product seconds. AssertionError after ``seconds`` real seconds."""
        start = time.monotonic()
        while time.monotonic() - start < seconds:
            try:
                if condition():
                    return (time.monotonic() - start) / self.time_factor
            except (KeyError, TypeError):
                pass  # a node that does not answer yet has no such field
            time.sleep(0.01)
        raise AssertionError("waited %.0f s for %s" % (seconds, what))

    def close(self) -> None:
        for node, run in self._runs.items():
            if not run.done():
                self._call(lambda n=node: self.nodes[n].finish(137))
                run.result(PATIENCE)
        self._loop.call_soon_threadsafe(self._loop.stop)
        self._thread.join(PATIENCE)
        self._loop.close()

    def _call(self, function) -> None:
        done = threading.Event()
        self._loop.call_soon_threadsafe(lambda: (function(), done.set()))
        done.wait(PATIENCE)


def with_application(_node: str) -> str:
    """For the option ``toml`` of ``start``: slices answer requests, and have a database."""
    return APPLICATION % free_ports()[1]
