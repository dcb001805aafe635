# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""One node as a process: the real clock, UDP to the others, HTTP and signals."""

from __future__ import annotations

import asyncio
import itertools
import os
import secrets
import signal
import socket
import threading
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from . import api, serving
from .answers import problem
from .datagrams import Datagrams, Source, resolved
from .disk import Disk
from .http import Request, Response
from .membership import NOTICE
from .node import Node
from .ports import close_ports, open_ports
from .settings import Refusal, read
from .state import Beacon, State
from .switches import load

HEARTBEAT, PATIENCE = 0.5, 5.0  # real seconds
GOSSIP = 100  # its port is this far above the cluster port
EVERYWHERE = "0.0.0.0"


@dataclass
class Link:
    beacon: Beacon
    silence: float = 0.0


class Process:
    def __init__(self, node: Node):
        self.node = node
        self._links: dict[Source, Link] = {}
        self._datagrams = Datagrams(self._receive)
        self._stirred = asyncio.Event()
        self._answers: dict[int, Response | None] = {}
        self._numbers = itertools.count()
        self._sent: Beacon | None = None
        self._sent_at = 0.0
        switches = node.switches
        node.membership.noticed_after = min(NOTICE, switches.min_silence / switches.time_factor)

    async def run(self) -> int:
        node, loop, servers = self.node, asyncio.get_running_loop(), []
        for number in (signal.SIGTERM, signal.SIGINT):
            loop.add_signal_handler(number, self._terminate)
        port = node.settings.cluster_port
        try:
            await loop.create_datagram_endpoint(lambda: self._datagrams, (EVERYWHERE, port))
            if not await self._take_gossip_port(port + GOSSIP):
                return 2
            while self._step():
                if node.is_listening and not servers:
                    servers = await open_ports(node, EVERYWHERE, self._manage, self._serve)
                await self._rest()
        except OSError as error:
            node.say("Failed to start node: %s" % error)
            return 1
        await close_ports(servers)
        return node.exit_code or 0

    async def _take_gossip_port(self, port: int) -> bool:
        loop = asyncio.get_running_loop()
        try:
            await loop.create_datagram_endpoint(asyncio.DatagramProtocol, (EVERYWHERE, port))
        except OSError as error:
            self.node.say("SWIM failed to start on UDP port %d: %s" % (port, error.strerror))
            return False
        return True

    def _now(self) -> float:
        return time.time() / self.node.switches.time_factor

    def _terminate(self) -> None:
        self.node.terminate(self._now())
        self._stirred.set()

    def _step(self) -> bool:
        node = self.node
        node.step(self._now(), [link.beacon for link in self._links.values()])
        beacon = node.beacon()
        if beacon != self._sent:
            self._stirred.set()  # its own change may allow the next one
        if beacon != self._sent or time.monotonic() >= self._sent_at + HEARTBEAT:
            self._sent, self._sent_at = beacon, time.monotonic()
            targets = {*self._links, *map(resolved, node.membership.dials())}
            for target in filter(None, targets) if node.is_listening else ():
                self._tell(beacon, target)
        return node.exit_code is None

    async def _rest(self) -> None:
        node, began = self.node, time.monotonic()
        until_due = (node.wake - self._now()) * node.switches.time_factor
        seconds = max(0.001, min(until_due, self._sent_at + HEARTBEAT - began))
        timer = asyncio.get_running_loop().call_later(seconds, self._stirred.set)
        await asyncio.sleep(0)
        await self._stirred.wait()
        timer.cancel()
        self._stirred.clear()
        # A standstill of this machine is no silence of the others.
        passed = min(time.monotonic() - began, HEARTBEAT)
        for source, link in list(self._links.items()):
            link.silence += passed
            if link.silence > node.switches.min_silence:
                del self._links[source]

    def _tell(self, beacon: Beacon, target: Source) -> None:
        link = self._links.get(target)
        is_behind = link is not None and link.beacon.version < beacon.version
        self._send(target, beacon=beacon if is_behind else beacon._replace(state=None))

    def _send(self, target: Source, **message: Any) -> None:
        self._datagrams.send(dict(message, realm=self.node.realm), target)

    def _receive(self, message: dict, source: Source) -> None:
        if message["realm"] != self.node.realm or not self.node.is_listening:
            return
        if "beacon" in message:
            *fields, state = message["beacon"]
            beacon, known = Beacon(*fields, state and State(*state)), self._links.get(source)
            if known and known.beacon.version == beacon.version and not state:
                beacon = beacon._replace(state=known.beacon.state)
            self._links[source] = Link(beacon)
            if known is None or known.beacon.token != beacon.token:
                self._sent = None  # it has not heard from this node yet
            if known is None or known.beacon != beacon:
                self._stirred.set()
        elif "served" in message:
            self.node.meter.count(*message["served"])
        elif "request" in message:
            asyncio.ensure_future(self._answer_forwarded(message, source))
        elif message["number"] in self._answers:
            status, body, kind, is_binary = message["response"]
            body = body.encode("latin-1") if is_binary else body
            self._answers[message["number"]] = Response(status, body, kind)

    async def _serve(self, request: Request) -> Response:
        return serving.serve(self.node, request, self._count_on)

    def _count_on(self, peer: str, artifact: str, method: str) -> None:
        for source, link in self._links.items():
            if link.beacon.node_id == peer:
                self._send(source, served=[artifact, method])

    async def _manage(self, request: Request) -> Response:
        result = await self._committed(api.receive, request)
        if isinstance(result, Response):
            return result
        sources = [s for s, link in self._links.items() if link.beacon.node_id == result.peer]
        number, sent = next(self._numbers), result.request
        self._answers[number] = None
        if sources:
            self._send(sources[0], number=number, request=[*sent[:3], sent.body.decode("latin-1")])
            await _until(lambda: self._answers[number] or sources[0] not in self._links)
        return self._answers.pop(number) or api.not_forwarded(request, result.peer)

    async def _answer_forwarded(self, message: dict, source: Source) -> None:
        method, path, query, body = message["request"]
        request = Request(method, path, query, {}, body.encode("latin-1"), source[0])
        status, body, kind = await self._committed(api.answer, request)
        is_binary = isinstance(body, bytes)
        response = [status, body.decode("latin-1") if is_binary else body, kind, is_binary]
        self._send(source, number=message["number"], response=response)

    async def _committed(self, handle: Callable[[Node, Request], Any], request: Request) -> Any:
        """The answer to a write waits until a majority has it."""
        node = self.node
        node.now, before = self._now(), node.state
        result, state = handle(node, request), node.state
        if request.method != "GET":
            self._stirred.set()

        def has_majority() -> bool:
            beacons = [link.beacon for link in self._links.values()]
            having = {b.node_id for b in beacons if b.version >= [state.term, state.index]}
            return len(having.intersection(state.voters)) + 1 >= state.majority

        if state is before or await _until(has_majority):
            return result
        return problem(503, "Promise timed out", request.path)


async def _until(condition: Callable[[], Any]) -> bool:
    ends, pause = time.monotonic() + PATIENCE, 0.001
    while not condition() and time.monotonic() < ends:
        await asyncio.sleep(pause)
        pause = min(2 * pause, 0.05)
    return bool(condition())


def _say(text: str) -> None:
    level = "ERROR" if text.startswith(("FATAL", "Failed", "SWIM")) else "INFO"
    stamp = datetime.now().strftime("%H:%M:%S.%f")[:-3]
    print("%s [main] %-5s o.p.a.Main - %s" % (stamp, level, text), flush=True)


def main(arguments: Sequence[str], packed: Mapping[str, Any]) -> int:
    """``packed``: the switches in the JAR."""
    if os.environ.get("SIMNODE_CHILD"):
        end_with_the_parent()
    command = [*os.environ.get("SIMNODE_PROPERTIES", "").splitlines(), *arguments]
    switches, disk = load(packed, os.environ), Disk()
    try:
        settings = read(command, os.environ, disk, switches, socket.gethostname())
    except Refusal as refusal:
        _say(str(refusal))
        return refusal.code
    now = time.time() / switches.time_factor
    node = Node(settings, switches, disk, secrets.token_hex(8), now, _say)

    async def live() -> int:
        return await Process(node).run()

    return asyncio.run(live())


def end_with_the_parent():
    """End with the JAR's launcher, which holds the standard input open."""

    def watch():
        while os.read(0, 4096):
            pass
        os._exit(137)

    threading.Thread(target=watch, daemon=True).start()
