# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A whole rc4 cluster in one process, with real HTTP ports on loopback and a fast real clock.

It has all methods of World. Their seconds are the product's: ``time_factor`` real ones each.
"""

from __future__ import annotations

import asyncio
import threading
import time
from collections import defaultdict
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from typing import Any

from .disk import LayeredDisk
from .free_ports import free_ports
from .http import HttpServer, Request, Response
from .node import Node
from .ports import close_ports, open_ports
from .world import World

LOOPBACK = "127.0.0.1"
TICK = 0.01  # real seconds


class Cluster(World):
    def __init__(self, time_factor: float = 0.02, seed: int = 1, **switches: Any):
        super().__init__(seed, time_factor=time_factor, **switches)
        self._epoch = time.time() - time.monotonic()
        self.now = self._clock()
        self.disks = defaultdict(LayeredDisk)
        self._ports: dict[str, tuple[str, int, int, int]] = {}
        self._servers: dict[Node, list[HttpServer]] = {}
        self._lock = threading.RLock()
        self._loop = asyncio.new_event_loop()
        self._thread = threading.Thread(target=self._loop.run_forever, daemon=True)
        self._thread.start()
        self._matching = self._call(_new_lock())
        self._ticking = asyncio.run_coroutine_threadsafe(self._tick(), self._loop)

    def __enter__(self) -> Cluster:
        return self

    def __exit__(self, *unused: object) -> None:
        self.close()

    def close(self) -> None:
        """Raises what has gone wrong in the background."""
        self.kill(*self.running)
        self._call(_cancel_others())
        self._loop.call_soon_threadsafe(self._loop.stop)
        self._thread.join()
        self._loop.close()
        if self._ticking.done() and not self._ticking.cancelled():
            self._ticking.result()

    def ports(self, host: str) -> tuple[str, int, int, int]:
        if host not in self._ports:
            self._ports[host] = (LOOPBACK, *free_ports(), free_ports()[1])
        return self._ports[host]

    def url(self, host: str, application: bool = False) -> str:
        node = self.runs[host].node if host in self.runs else None
        scheme = "https" if node and node.settings.tls else "http"
        own = (node.settings.management_port, node.settings.app_port) if node else None
        return "%s://%s:%d" % (scheme, LOOPBACK, (own or self.ports(host)[2:])[application])

    def endpoint_list(self, hosts: list[str] | None = None) -> list[str]:
        """As the modules take them: ``n1=http://127.0.0.1:PORT``."""
        return ["%s=%s" % (host, self.url(host)) for host in hosts or self.runs]

    def advance(self, seconds: float) -> None:
        time.sleep(seconds * self.switches.time_factor)
        self._call(self._match_ports())

    def until(self, condition: Any, seconds: float = 120.0) -> Any:
        result = super().until(condition, seconds)
        self._call(self._match_ports())
        return result

    def _clock(self) -> float:
        return (self._epoch + time.monotonic()) / self.switches.time_factor

    def _call(self, coroutine: Any) -> Any:
        return asyncio.run_coroutine_threadsafe(coroutine, self._loop).result()

    @contextmanager
    def _changing(self) -> Iterator[None]:
        with self._lock:
            self._run_to(self._clock())
            yield
            self._settle()
        self._call(self._match_ports())

    def _wait_for_change(self, at_most: float) -> None:
        time.sleep(TICK)
        self._call(self._match_ports())

    def _answer(self, host: str, request: Request, application: bool) -> Response:
        with self._lock:
            self._run_to(self._clock())
            return super()._answer(host, request, application)

    async def _handle(self, host: str, application: bool, request: Request) -> Response:
        return self._answer(host, request, application)

    async def _tick(self) -> None:
        while True:
            await self._match_ports()
            await asyncio.sleep(TICK)

    async def _match_ports(self) -> None:
        """Lets time pass, and opens and closes ports as nodes have come and gone."""
        async with self._matching:
            with self._lock:
                self._run_to(self._clock())
                listening = {n: host for host, n in self.running.items() if n.is_listening}
            for node in [node for node in self._servers if node not in listening]:
                await close_ports(self._servers.pop(node))
            for node in [node for node in listening if node not in self._servers]:
                await self._open(listening[node], node)

    async def _open(self, host: str, node: Node) -> None:
        manage, serve = partial(self._handle, host, False), partial(self._handle, host, True)
        try:
            self._servers[node] = await open_ports(node, LOOPBACK, manage, serve)
        except OSError as error:
            node.say("Failed to start node: %s" % error)
            with self._lock:
                if self.running.get(host) is node:
                    self._end(host, 1)
                    self._settle()


async def _new_lock() -> asyncio.Lock:
    return asyncio.Lock()


async def _cancel_others() -> None:
    others = asyncio.all_tasks() - {asyncio.current_task()}
    for task in others:
        task.cancel()
    await asyncio.gather(*others, return_exceptions=True)
