# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""One node as a process: how it starts, lives and stops (docs/product.md 1). What it does as a member is in
network.py, consensus.py and duties.py.

Several nodes may live in one process, each with its own sockets; they share nothing else. Times are seconds of the
product at ``time_factor`` 1; ``t`` scales them.
"""

from __future__ import annotations

import asyncio
import os
import random
import time
from collections import deque
from datetime import datetime, timezone
from typing import Any, Callable, Coroutine, Dict, List, Optional

from .api import Api
from .application import Application
from .consensus import Consensus
from .duties import Duties
from .http import HttpServer, with_request_ids
from .meter import Meter
from .network import BEAT, Network
from .repository import Repository
from .routes import RouteTable
from .runbook import RunbookApi
from .settings import RUNBOOK, Exit, Settings, log_line, node_info
from .switches import Switches
from .tls import Certificate, from_files, realm
from .topics import Arrival, Topics, report

GOSSIP_OFFSET = 100
BOOT = (2.0, 4.0)
SLOW_BOOT_CHANCE, SLOW_BOOT = 0.1, 2.5  # why fixed gaps between cold starts fail now and then
BYE_AFTER, EXIT_AFTER = 3.0, 4.1
EXIT_AFTER_SHUTDOWN = 2.1  # of a node that left by POST shutdown before
TAKEN_MANAGEMENT_PORT, TAKEN_CLUSTER_PORT = 2.0, 4.0


class Node:
    def __init__(self, settings: Settings, switches: Switches, say=print, bind: str = "0.0.0.0", clock: Callable[[], float] = time.monotonic, store_arrival: Callable[[Arrival], None] = report):
        self.settings, self.switches, self.say, self.bind, self.now = settings, switches, say, bind, clock
        self.id = settings.node_id
        self.inc = os.urandom(4).hex()
        self.random = random.Random(None if switches.seed is None else "%s/%s" % (switches.seed, self.id))
        self.events: deque = deque(maxlen=1000)
        self.started = self.now()
        self.frozen = False
        self.leaving = self.gone = False
        self.failing_until = 0.0
        self.controller: Dict[str, Any] = {}
        self.realm, self.certificate = realm(settings.secret), None
        self.network = Network(self)
        self.consensus = Consensus(self)
        self.duties = Duties(self)
        self.meter = Meter(switches, self.duties.slices.loaded)
        self.repository = Repository(self)
        self.application = Application(self)
        self.routes = RouteTable(self)
        self.topics = Topics(self, store_arrival)
        self._last_event = 0  # nanoseconds
        self._gossip = None
        self._tasks: set = set()
        self._done, self._code = asyncio.Event(), 0  # a node may be ended before it runs
        api = RunbookApi(self) if settings.api == RUNBOOK else Api(self)
        self.http = HttpServer(with_request_ids(api, self.wall_ms), lambda: self.frozen)
        self.app_http = HttpServer(self.application.serve, lambda: self.frozen, self.application.is_simple)

    # --- what its parts ask it --------------------------------------------------------------------------------

    def t(self, seconds: float) -> float:
        return seconds * self.switches.time_factor

    def wall_ms(self) -> int:
        """Its own date, in milliseconds."""
        return int((time.time() + self.switches.clock_ahead) * 1000)

    def between(self, span) -> float:
        return self.t(self.random.uniform(*span))

    def spawn(self, coroutine: Coroutine) -> None:
        """Run it until it ends or the node does."""
        task = asyncio.ensure_future(coroutine)
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)

    def later(self, seconds: float, function: Callable[[], Any]) -> None:
        """Call it so many seconds of the product from now, or as soon as the process goes on after that."""

        async def wait():
            await asyncio.sleep(self.t(seconds))
            while self.frozen:
                await asyncio.sleep(0.02)
            function()

        self.spawn(wait())

    @property
    def store(self):
        return self.consensus.store

    @property
    def links(self):
        return self.network.links

    @property
    def active(self) -> bool:
        """Does it take part in decisions? The product calls that ready, in sync or not."""
        return self.consensus.active

    @property
    def majority(self) -> int:
        return self.settings.size // 2 + 1

    def members(self) -> List[str]:
        return list(self.links) + [self.id]

    def leader(self) -> Optional[str]:
        return self.duties.leader

    def load(self) -> Dict[str, float]:
        switches = self.switches
        cpu = min(1.0, os.getloadavg()[0] / (os.cpu_count() or 1)) if switches.cpu is None else min(1.0, switches.cpu + switches.other_cpu)
        used = switches.heap + switches.garbage
        heap = float(switches.heap_mb * 2**20)
        own = {"cpu.usage": cpu, "heap.used": used * heap, "heap.max": heap, "heap.usage": used, "mgmt.port": float(self.settings.management_port)}
        return {**own, **self.meter.gossiped()}

    def event(self, kind, summary, details, severity="INFO"):
        self._last_event = max(time.time_ns(), self._last_event + 1000)
        seconds, nanoseconds = divmod(self._last_event + int(self.switches.clock_ahead * 10**9), 10**9)
        stamp = f"{datetime.fromtimestamp(seconds, timezone.utc):%Y-%m-%dT%H:%M:%S}.{nanoseconds:09d}Z"
        event = {"timestamp": stamp, "type": kind, "severity": severity, "summary": summary}
        if details:
            event["details"] = details
        self.events.append(event)

    # --- a life -----------------------------------------------------------------------------------------------

    async def run(self) -> int:
        """Live until stopped; returns the exit code."""
        for line in self.settings.log:
            self.say(line)
        for part in (self._start(), self._every(BEAT, self._tick, 0.02), self._repeat(self._pause_of_work, self._work), self._own_writes()):
            self.spawn(part)
        try:
            await self._done.wait()
            return self._code
        finally:
            for task in list(self._tasks):
                task.cancel()
            for transport in (self.network.transport, self._gossip):
                if transport is not None:
                    transport.close()
            await self.http.close()
            await self.app_http.close()

    def finish(self, code: int) -> None:
        if not self._done.is_set():
            self._code = code
            self._done.set()

    def terminate(self) -> None:
        """SIGTERM: it says nothing more, closes its connections after 3 s, and ends with 143 after 4.1 s."""
        if not self.leaving:
            self.leaving = True
            self.spawn(self._leave())

    async def _leave(self):
        self.say("Shutting down node %s" % self.id)
        if self.gone:
            await asyncio.sleep(self.t(EXIT_AFTER_SHUTDOWN))
            self.finish(143)
            return
        await asyncio.sleep(self.t(BYE_AFTER))
        self.network.say_bye()
        self.gone = True
        await asyncio.sleep(self.t(EXIT_AFTER - BYE_AFTER))
        self.finish(143)

    def leave_cluster(self) -> None:
        """The process stays."""
        self.network.say_bye()
        self.gone = True
        self.links.clear()
        self.consensus.count_members()

    async def _start(self):
        try:
            await self._listen()
        except Exit as end:
            for line in end.lines:
                self.say(line)
            await asyncio.sleep(self.t(end.after))
            self.finish(end.code)
            return
        self.network.start()
        if self.shut_off:
            self._say_shut_off()

    async def _listen(self):
        """Raises Exit where a port is taken that the product cannot do without."""
        context, loop = self._tls(), asyncio.get_running_loop()
        boot = self.between(BOOT) + (self.t(SLOW_BOOT) if self.random.random() < SLOW_BOOT_CHANCE else 0.0)
        try:
            await self.http.take(self.bind, self.settings.management_port, context)
        except OSError:
            raise Exit(1, TAKEN_MANAGEMENT_PORT, [log_line("ERROR", "exitWithError", "Failed to start node: Failed to bind to port %d: Address already in use" % self.settings.management_port)])
        try:
            self.network.transport, _ = await loop.create_datagram_endpoint(lambda: self.network, local_addr=(self.bind, self.settings.cluster_port))
        except OSError:
            raise Exit(1, TAKEN_CLUSTER_PORT, [
                log_line("ERROR", "exitWithError", "Failed to start node: Failed to bind QUIC server to port %d: Cause:" % self.settings.cluster_port),
                "  java.net.BindException: Address already in use",
            ])
        try:
            self._gossip, _ = await loop.create_datagram_endpoint(asyncio.DatagramProtocol, local_addr=(self.bind, self.settings.cluster_port + GOSSIP_OFFSET))
        except OSError:
            pass  # the product says nothing and keeps running
        self.say(log_line("INFO", "start", "Starting Aether node NodeId[id=%s]" % self.id))
        await asyncio.sleep(boot + self.t(self.switches.boot_delay))
        if self.settings.app_enabled:
            try:
                await self.app_http.take(self.bind, self.settings.app_port, context)
                await self.app_http.answer()
            except OSError:
                self.say(log_line("ERROR", "start", "Failed to bind to port %d: Address already in use" % self.settings.app_port))
        await self.http.answer()

    def _tls(self):
        """The context for HTTPS, or None."""
        if not self.settings.tls:
            return None
        if self.settings.tls_files:
            try:
                return from_files(*self.settings.tls_files)
            except (OSError, ValueError) as error:
                raise Exit(1, 0.5, ["The files of [tls] cannot be used: %s" % error])
        host = self.settings.peers.get(self.id, ("localhost", 0))[0]
        try:
            self.certificate = Certificate(self.settings.secret, self.id, host, self.switches.certificate_days)
        except ImportError as error:
            raise Exit(1, 0.5, ["This simulated node needs the Python library cryptography for TLS (%s): install python3-cryptography." % error])
        return self.certificate.context

    @property
    def shut_off(self) -> bool:
        """With TLS on, the nodes of alpha and the April candidate never shake hands."""
        return self.settings.tls and self.settings.api != RUNBOOK and not self.switches.tls_forms

    def _say_shut_off(self):
        own = node_info(self.id, *self.settings.peers.get(self.id, ("localhost", self.settings.cluster_port)))
        for entry, (host, port) in self.network.addresses.items():
            if entry == self.id:
                continue
            self.say("%s [] WARN  o.p.c.n.q.QuicClusterNetwork.onConnectFailed() [rid=] - Failed to connect from %s to %s: Failed to connect to QUIC peer at /%s:%d: Cause:" % (
                datetime.now().strftime("%H:%M:%S.%f")[:-3], own, node_info(entry, *self.settings.peers[entry]), host, port))
            self.say("  javax.net.ssl.SSLHandshakeException: error:10000133:SSL routines:OPENSSL_internal:NO_APPLICATION_PROTOCOL")

    async def _repeat(self, pause: Callable[[], float], function: Callable[[], None]):
        """Call it after each pause, once the node answers, and as long as the process is not stopped."""
        while True:
            await asyncio.sleep(pause())
            if not self.frozen and self.network.connecting_since is not None:
                function()

    def _about(self, seconds: float, floor: float) -> float:
        """``floor``: real seconds, for a quick cluster at rest costs processor time, too."""
        return max(floor, self.t(seconds) * self.random.uniform(0.8, 1.2))

    async def _every(self, seconds: float, function: Callable[[], None], floor: float = 0.005):
        await self._repeat(lambda: self._about(seconds, floor), function)

    def _pause_of_work(self) -> float:
        """Ten times a second on the leader and while an instance starts. Else more seldom, for each turn costs processor time."""
        is_busy = self.leader() in (None, self.id) or any(i["state"] == "ACTIVATING" for _, i in self.store.items("instance/"))
        return (1 if is_busy else 4) * self._about(0.1, 0.01)

    def _work(self):
        self.duties.lead()
        self.repository.load()

    def _tick(self):
        if not self.leaving:
            self.network.tick()
            self.duties.withdraw()

    async def _own_writes(self):
        """The switch ``write_every``: a client that writes all the time, one write after the other."""
        last, value = None, 0.5
        while True:
            every = self.switches.write_every
            await asyncio.sleep(max(0.01 if every else 0.05, self.t(every or 1.0)))
            if every and self.active and not self.frozen and (last is None or last.done()):
                value = 1.1 - value
                last = self.consensus.submit({"threshold/sim.busy": {"warning": value, "critical": 0.9}})
