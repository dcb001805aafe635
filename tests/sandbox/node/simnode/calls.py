# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Calls between slices: each active instance gets its share, wherever it runs (docs/product.md 5).

A node that stops answers none of them, while its connections are still open.
"""

from __future__ import annotations

import asyncio
import itertools


class Calls:
    def __init__(self, node):
        self.node, self._numbers, self._answered = node, itertools.count(), set()
        self._forwards = itertools.count()
        node.network.handle(call=self._on_call, called=self._on_called, served=self._on_served)

    def count_request(self, artifact: str, method: str) -> None:
        """A member with an instance serves a request itself. Another forwards in turn."""
        if artifact in self.node.duties.slices.loaded():
            self.node.meter.count(artifact, method)
            return
        hosts = [host for host in self._active(artifact) if host in self.node.links]
        if hosts:
            host = hosts[next(self._forwards) % len(hosts)]
            self.node.network.send(host, {"t": "served", "artifact": artifact, "method": method})

    async def succeeds(self, artifact: str) -> bool:
        node, number = self.node, next(self._numbers)
        active = self._active(artifact)
        if not active:
            return False
        target = active[number % len(active)]
        while target in node.links and number not in self._answered:
            node.network.send(target, {"t": "call", "number": number})
            await asyncio.sleep(0.02)
        return target == node.id or number in self._answered

    def _active(self, artifact: str) -> list[str]:
        instances = self.node.duties.slices.instances(artifact)
        return sorted(n for n, instance in instances.items() if instance["state"] == "ACTIVE")

    def _on_served(self, _peer, message):
        self.node.meter.count(message["artifact"], message["method"])

    def _on_call(self, peer, message):
        if not self.node.leaving:
            self.node.network.send(peer, {"t": "called", "number": message["number"]})

    def _on_called(self, _peer, message):
        self._answered.add(message["number"])
