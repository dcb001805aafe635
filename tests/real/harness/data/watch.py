# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Follows the health checks of the keepers, and what the subscribers have got."""

from __future__ import annotations

import http.client
import threading
import time
from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass

from balancer import KEEPER_PORT

from ..applications import TIMEOUT
from ..bed import HOSTS, Bed
from .connection import Connection

PAUSE = 0.5  # seconds between two questions to one host


@dataclass(frozen=True)
class Outage:
    """A period in which no keeper has answered 200."""

    began: float
    ended: float

    @property
    def seconds(self) -> float:
        return self.ended - self.began


class Deliveries:
    """Remembers what each instance of the subscriber has got, because it forgets when it ends."""

    def __init__(self) -> None:
        self.subscriber: str | None = None  # the host that has shown a new message last
        self._by_instance: dict[str, list[int]] = {}
        self._lock = threading.Lock()

    def ask(self, connection: Connection) -> None:
        fields = connection.post("durable-topic/order-status", {}).fields
        numbers = [order["sequence"] for order in fields.get("orders", [])]
        with self._lock:
            if numbers and len(numbers) > len(self._by_instance.get(fields["instanceId"], [])):
                self._by_instance[fields["instanceId"]] = numbers
                self.subscriber = connection.host

    def counts(self) -> Counter[int]:
        with self._lock:
            return Counter(n for numbers in self._by_instance.values() for n in numbers)


class Watch:
    """Asks each host that is in use while its block runs."""

    def __init__(self, bed: Bed) -> None:
        self.deliveries = Deliveries()
        self._bed = bed
        self._ready: dict[str, float] = {}  # host: when its last health check began
        self._changes: list[tuple[float, frozenset[str]]] = []  # of the ready hosts
        self._lock = threading.Lock()
        self._finished = threading.Event()

    def __enter__(self) -> Watch:
        for host in HOSTS:
            threading.Thread(target=self._follow_keeper, args=(host,), daemon=True).start()
            if "test-durable-topic" in self._bed.state.applications:
                threading.Thread(target=self._follow_messages, args=(host,), daemon=True).start()
        return self

    def __exit__(self, *_error: object) -> None:
        self._finished.set()

    def ready_hosts(self, since: float = 0) -> list[str]:
        """Return the hosts whose last health check has succeeded, and began after ``since``."""
        with self._lock:
            return sorted(host for host, asked_at in self._ready.items() if asked_at > since)

    def longest_outage(self) -> Outage | None:
        with self._lock:
            changes = list(self._changes)
        ends = [*(moment for moment, _ in changes[1:]), time.time()]
        outages = [Outage(at, end) for (at, ready), end in zip(changes, ends) if not ready]
        return max(outages, key=lambda outage: outage.seconds, default=None)

    def all_ready_at(self, hosts: Iterable[str], since: float) -> float:
        """Return the first moment after ``since`` at which all these hosts were ready."""
        wanted = set(hosts)
        with self._lock:
            moments = [at for at, ready in self._changes if at > since and ready >= wanted]
        return min(moments, default=time.time())

    def _is_in_use(self, host: str) -> bool:
        return host in self._bed.state.used_hosts and self._bed.pool.powered(host)

    def _follow_keeper(self, host: str) -> None:
        while not self._finished.is_set():
            asked_at = time.time()
            is_ready = self._is_in_use(host) and passes_health_check(self._bed.pool.ip(host))
            with self._lock:
                was_ready = self._ready.pop(host, None) is not None
                if is_ready:
                    self._ready[host] = asked_at
                if is_ready != was_ready:
                    self._changes.append((time.time(), frozenset(self._ready)))
            self._finished.wait(PAUSE)

    def _follow_messages(self, host: str) -> None:
        connection = Connection(self._bed, host)
        while not self._finished.wait(PAUSE):
            if self._is_in_use(host):
                self.deliveries.ask(connection)
        connection.close()


def passes_health_check(address: str) -> bool:
    connection = http.client.HTTPConnection(address, KEEPER_PORT, timeout=2)
    try:
        connection.connect()
        connection.sock.settimeout(TIMEOUT)  # as the manual's HAProxy
        connection.request("GET", "/ready")
        answer = connection.getresponse()
        answer.read()
        return answer.status == 200
    except (OSError, http.client.HTTPException):
        return False
    finally:
        connection.close()
