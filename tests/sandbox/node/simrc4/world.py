# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Hosts with rc4 nodes, without sockets, threads or real time. The same seed gives the same run."""

from __future__ import annotations

import json
import math
import random
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from typing import Any

from . import admission, api, serving
from .disk import MemoryDisk
from .http import Request, Response
from .node import Node
from .settings import Refusal, derived_key, read
from .state import Beacon
from .switches import Switches
from .witness import View, Witness

BEGINNING = 1_790_000_000.0  # seconds since 1970
NAME, SECRET = "simulated", "a secret for simulated nodes only"
CONFIG, REPOSITORY = "/etc/aether/aether.toml", "/var/lib/aether/repository"
ADAPTER = "/opt/aether/admission/classes"
MEMBERS = "/opt/aether/admission/members"
MOST_ROUNDS = 200  # at one moment; more would be a fault of the simulation


@dataclass
class Run:
    """One start of a process."""

    node: Node | None = None  # None: it refused to start
    exit_code: int | None = None
    log: list[str] = field(default_factory=list)


class World:
    """A host is any name, and runs one node at most. ``switches`` hold for every node."""

    def __init__(self, seed: int = 1, **switches: Any):
        self.now = BEGINNING
        self.switches = Switches().update(switches)
        self.disks: dict[str, MemoryDisk] = defaultdict(MemoryDisk)
        self.runs: dict[str, Run] = {}  # the latest of each host
        self.running: dict[str, Node] = {}
        self.witness = Witness()
        self.key = derived_key(SECRET)
        self.admitted: list[str] = []  # the names in MEMBERS
        self._random = random.Random(seed)
        self._sides: dict[str, int] = {}
        self._beacons: dict[str, Beacon] = {}
        self._heard: dict[str, list[Beacon]] = {}
        self._dials: dict[str, set[str]] = {}

    # --- processes

    def start(
        self, host: str, command: Sequence[str], environ: Mapping[str, str], **switches: Any
    ) -> Run:
        """``command`` may begin with java and its options. Files come from ``disks[host]``."""
        run, own = Run(), replace(self.switches).update(switches)
        with self._changing():
            own.boot_delay += self._random.random()
            try:
                settings = read(command, environ, self.disks[host], own, host)
                token = "%016x" % self._random.getrandbits(64)
                run.node = Node(settings, own, self.disks[host], token, self.now, run.log.append)
                self.witness.started(settings.node_id, host)
                if host in self.running:
                    raise Refusal(1, "Failed to start node: Address already in use")
                self.running[host] = run.node
            except Refusal as refusal:
                run.log.append(str(refusal))
                run.exit_code = refusal.code
            if run.exit_code is None or host not in self.running:
                self.runs[host] = run
        return run

    def stop(self, host: str, wait: bool = True) -> None:
        """SIGTERM. As systemctl does, it waits for the end."""
        with self._changing():
            if host in self.running:
                self.running[host].terminate(self.now)
                self._heard.pop(host, None)
        if wait:
            self.until(lambda: host not in self.running)

    def kill(self, *hosts: str) -> None:
        """SIGKILL, a reboot or a power cut: the others hear nothing of it."""
        with self._changing():
            for host in hosts:
                if host in self.running:
                    self._end(host, 137)

    def switch(self, host: str, **switches: Any) -> None:
        with self._changing():
            self.running[host].meter.advance()
            self.running[host].switches.update(switches)
            self._heard.pop(host, None)

    def exit_code(self, host: str) -> int | None:
        """Of the host's latest process; None while it runs."""
        return self.runs[host].exit_code

    def log(self, host: str) -> str:
        return "\n".join(self.runs[host].log)

    # --- the network between nodes; requests from outside still arrive

    def cut(self, *sides: str | Iterable[str]) -> None:
        """Each side is a host or several. Hosts that are not named stay together."""
        with self._changing():
            self._sides = {
                host: number
                for number, side in enumerate(sides, 1)
                for host in ([side] if isinstance(side, str) else side)
            }

    def heal(self) -> None:
        self.cut()

    # --- time

    def advance(self, seconds: float) -> None:
        self._run_to(self.now + seconds)

    def until(self, condition: Callable[[], Any], seconds: float = 120.0) -> Any:
        """Lets time pass until the condition gives something true. Raises TimeoutError."""
        ends = self.now + seconds
        while not (result := condition()):
            if self.now >= ends:
                raise TimeoutError("The condition did not hold within %g s." % seconds)
            self._wait_for_change(ends)
        return result

    # --- requests

    def request(
        self,
        host: str,
        method: str,
        path: str,
        body: Any = b"",
        headers: Mapping[str, str] | None = None,
        application: bool = False,
    ) -> Response:
        """Raises ConnectionRefusedError or TimeoutError. Without ``headers`` it sends ``key``.

        ``body``: bytes, text, or data for JSON. The answer's body is data, if it is JSON.
        """
        if not isinstance(body, bytes):
            body = (body if isinstance(body, str) else json.dumps(body)).encode()
        headers = {"x-api-key": self.key} if headers is None else headers
        path, _, query = path.partition("?")
        lowered = {name.lower(): value for name, value in headers.items()}
        return self._answer(
            host, Request(method, path, query, lowered, body, "127.0.0.1"), application
        )

    def get(self, host: str, path: str) -> Any:
        """The body of an answer that must be good. ``path`` is below /api/v1."""
        response = self.request(host, "GET", "/api/v1" + path)
        if response.status != 200:
            raise AssertionError("GET %s on %s: %d %s" % (path, host, *response[:2]))
        return response.body

    # --- short ways for tests that need no command line of their own

    def ports(self, host: str) -> tuple[str, int, int, int]:
        """Its address, and the ports for the cluster, the management and the application."""
        return host, 8090, 8080, 8070

    def start_node(
        self,
        host: str,
        node_id: str,
        peers: Mapping[str, str] | None = None,
        toml: str = "",
        environ: Mapping[str, str] | None = None,
        adapter: bool = True,
        **switches: Any,
    ) -> Run:
        """``peers``: id -> host, its whole peer list. ``toml`` is added to the file.

        Without ``peers`` it is a joiner: it has a role, and the others as peers and founders.
        """
        address, port, management, application = self.ports(host)
        given = {"AETHER_CLUSTER_NAME": NAME, "AETHER_CLUSTER_SECRET": SECRET}
        if peers is None:
            peers = {node.id: other for other, node in list(self.running.items())}
            given.update(AETHER_ROLE="core", AETHER_ADVERTISE_HOST=address)
        entries = ["%s:%s:%d" % (i, *self.ports(h)[:2]) for i, h in peers.items()]
        own = "[app-http]\nenabled = true\nport = %d\n" % application
        if adapter:
            own = f'[cloud]\nprovider = "{admission.PROVIDER}"\n{own}'
        self.disks[host].files[CONFIG] = own + toml
        command = ["-Dmaven.repo.local=" + REPOSITORY, "--config=" + CONFIG, "--node-id=" + node_id]
        command += ["--port=%d" % port, "--management-port=%d" % management]
        if adapter:
            command = [*self.install_adapter(host), *command]
        if adapter and peers:
            command.insert(0, "-Daether.cluster.genesis_voters=" + ",".join(peers))
        given.update(environ or {})
        return self.start(host, [*command, "--peers=" + ",".join(entries)], given, **switches)

    def form(self, size: int = 3, number: int = 1, **options: Any) -> None:
        """Starts n1-1, n2-1, … on the hosts n1, n2, …, and waits until all are ready."""
        peers = {"n%d-%d" % (n, number): "n%d" % n for n in range(1, size + 1)}
        self.admit(*peers.values())
        nodes = [self.start_node(h, i, peers, **options).node for i, h in peers.items()]
        self.until(lambda: all(node and node.runtime == "ACTIVE" for node in nodes))
        self.until(lambda: all(node and node.is_warm() for node in nodes))

    # --- admission

    def install_adapter(self, host: str) -> list[str]:
        """Put the adapter and the admitted names on a host. Return the JVM's options for them."""
        files = self.disks[host].files
        files[f"{ADAPTER}/{admission.CLASS}"] = b"compiled"
        files[f"{ADAPTER}/{admission.SERVICE}"] = "OwnHosts\n"
        files[MEMBERS] = "\n".join(self.admitted)
        return [f"-D{admission.MEMBERS_PROPERTY}={MEMBERS}", "-cp", f"aether-node.jar:{ADAPTER}"]

    def admit(self, *names: str) -> None:
        """Add names to the list of members on every host."""
        self._list_members(sorted({*self.admitted, *names}))

    def revoke(self, *names: str) -> None:
        """Take names off the list of members on every host."""
        self._list_members([name for name in self.admitted if name not in names])

    def _list_members(self, names: list[str]) -> None:
        with self._changing():
            self.admitted = names
            for disk in self.disks.values():
                if MEMBERS in disk.files:
                    disk.files[MEMBERS] = "\n".join(names)

    # --- streams and their copies

    def declare_stream(self, name: str, partitions: int = 1, rate: float = 0.0) -> None:
        """Declare a stream. A client writes ``rate`` records a second to each partition."""
        self._ask_leader("POST", "/declare", stream=name, partitions=partitions, rate=rate)

    def write_records(self, name: str, records: int = 1) -> None:
        """Write to each partition of a stream."""
        self._ask_leader("POST", "/write", stream=name, records=records)

    def damage_copy(self, name: str, partition: int = 0, node_id: str = "") -> str:
        """Damage the copy that an id has or will get, or else any replica. Return the id."""
        answer = self._ask_leader("POST", "/damage", stream=name, partition=partition, node=node_id)
        return answer["node"]

    def give_log_fault(self, name: str, node_id: str, fault: str, partition: int = 0) -> None:
        """``fault``: one of streams.LOG_FAULTS."""
        body = {"stream": name, "partition": partition, "node": node_id, "fault": fault}
        self._ask_leader("POST", "/log-fault", **body)

    def partitions(self, name: str) -> list[dict[str, Any]]:
        """Return ``owner``, ``copies``, ``damaged``, ``records`` and ``lost`` of each partition."""
        return self._ask_leader("GET", "")[name]

    def _ask_leader(self, method: str, path: str, **body: Any) -> Any:
        leaders = [host for host, node in list(self.running.items()) if node.can_write()]
        if not leaders:
            raise AssertionError("The cluster has no leader.")
        response = self.request(leaders[0], method, "/sim/streams" + path, body)
        if response.status != 200:
            raise AssertionError(response.body["detail"])
        return response.body

    # --- inside

    @contextmanager
    def _changing(self) -> Iterator[None]:
        yield
        self._settle()

    def _wait_for_change(self, at_most: float) -> None:
        self._run_to(min(at_most, self._next_wake()))

    def _next_wake(self) -> float:
        return min((node.wake for node in self.running.values()), default=math.inf)

    def _run_to(self, moment: float) -> None:
        while (wake := self._next_wake()) <= moment:
            self.now = max(self.now, wake)
            self._settle()
        self.now = max(self.now, moment)

    def _settle(self) -> None:
        """Lets the nodes react to each other, until none has anything new to say."""
        for _ in range(MOST_ROUNDS):
            if not any([self._step(host, node) for host, node in list(self.running.items())]):
                break
        else:
            raise AssertionError("The simulated nodes do not come to rest.")
        views = [
            View(node.id, node.state.voters, [node.id, *node.membership.heard])
            for node in self.running.values()
            if node.runtime not in ("DRAINING", "STOPPED")
        ]
        self.witness.saw(self.now, views)

    def _step(self, host: str, node: Node) -> bool:
        side, dials = self._sides.get(host), self._dials.get(host, ())
        heard = [
            beacon
            for other, beacon in self._beacons.items()
            if other != host
            and self._sides.get(other) == side
            and (beacon.address in dials or node.address in self._dials[other])
        ]
        if heard == self._heard.get(host) and node.wake > self.now:
            return False
        node.step(self.now, heard)
        self._heard[host] = heard
        if node.exit_code is not None:
            self._end(host, node.exit_code)
        elif node.is_listening:
            beacon, self._dials[host] = node.beacon(), node.membership.dials()
            if beacon != self._beacons.get(host):
                self._beacons[host] = beacon
                del self._heard[host]  # its own change may allow the next one
        return True

    def _end(self, host: str, code: int) -> None:
        self.runs[host].exit_code = self.running.pop(host).exit_code = code
        for table in (self._beacons, self._heard, self._dials):
            table.pop(host, None)

    def _count_on(self, peer: str, artifact: str, method: str) -> None:
        for node in self.running.values():
            if node.id == peer:
                node.meter.count(artifact, method)

    def _answer(self, host: str, request: Request, application: bool) -> Response:
        node = self.running.get(host)
        if node is None or not node.is_listening or (application and not node.settings.app_port):
            raise ConnectionRefusedError("Nothing listens on %s." % host)
        if node.switches.hang and not request.path.startswith("/sim/"):
            raise TimeoutError("%s does not answer." % host)
        node.now = self.now
        if application:
            result = serving.serve(node, request, self._count_on)
        else:
            result = api.receive(node, request)
        if isinstance(result, api.Forward):
            token = node.membership.heard[result.peer].token
            host, node = next((h, n) for h, n in self.running.items() if n.token == token)
            node.now = self.now
            result = api.answer(node, result.request)
        if request.method != "GET":
            self._heard.pop(host, None)
            self._settle()
        return result
