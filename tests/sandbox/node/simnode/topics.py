# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Topics, and how an instance that unloads deletes its slice's subscription (docs/product.md 6).

A subscription is one entry for the whole cluster. Each instance looks up the topic's name on its
own node: a subscriber when it starts and again when it unloads, a publisher once when it loads.
"""

from __future__ import annotations

import contextlib
import socket
from collections import Counter
from collections.abc import Callable
from typing import Any, NamedTuple
from urllib.parse import parse_qsl

from .store import Inactive


class Subscription(NamedTuple):
    topic: str
    artifact: str
    method: str

    @property
    def key(self) -> str:
        return "subscription/" + "/".join(self)


class Arrival(NamedTuple):
    subscription: Subscription
    message: str


def report(arrival: Arrival) -> None:
    """Tell the sender of a message that it has arrived, if the message has a host and a port."""
    sender = dict(parse_qsl(arrival.message))
    if "host" in sender and "port" in sender:
        text = f"{arrival.subscription.artifact} {arrival.message}"
        with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as connection:
            connection.sendto(text.encode(), (sender["host"], int(sender["port"])))


class Topics:
    def __init__(self, node, store_arrival: Callable[[Arrival], None]):
        self.node = node
        self._store_arrival = store_arrival
        self._calls: Counter[Subscription] = Counter()
        self._loaded: dict[str, list[str]] = {}  # own instance -> the topics that it publishes to

    def subscriptions(self) -> list[Subscription]:
        entries = self.node.store.items("subscription/")
        return sorted(Subscription(*key.rsplit("/", 2)) for key, _ in entries)

    def load(self, artifact: str) -> dict[str, Any]:
        """Load an own instance; return what is written if it becomes active now."""
        if artifact not in self._loaded:
            names = map(self._name, self.node.application.published_sections(artifact))
            self._loaded[artifact] = [name for name in names if name]
        entries: dict[str, Any] = dict.fromkeys(self._keys(artifact), self.node.id)
        if self.node.application.published_sections(artifact):
            entries[f"publisher/{artifact}/{self.node.id}"] = self._loaded[artifact]
        return entries

    def follow(self, artifact: str, host: str, entry: dict[str, Any] | None) -> None:
        """Delete the subscriptions when an own instance has gone or failed."""
        if host != self.node.id or artifact not in self._loaded or _is_loaded(entry):
            return
        del self._loaded[artifact]
        is_spared = not self.node.switches.drops_subscriptions and self._hosts(artifact)
        keys = self._keys(artifact)
        if keys and not is_spared and not self.node.leaving:
            with contextlib.suppress(Inactive):
                self.node.consensus.submit(dict.fromkeys(keys))

    def rebuild(self) -> None:
        """Forget the own instances that a state which was just taken over does not have."""
        for artifact in list(self._loaded):
            if not _is_loaded(self.node.store.get(f"instance/{artifact}/{self.node.id}")):
                del self._loaded[artifact]

    def publish(self, artifact: str, message: str) -> None:
        """Publish from the own instance of a slice, or else from the first active one.

        A message without a subscriber is dropped, and nobody is told.
        """
        hosts = self._hosts(artifact) + self._hosts(artifact, "UNLOADING")
        host = self.node.id if self.node.id in hosts else next(iter(hosts), "")
        topics = self.node.store.get(f"publisher/{artifact}/{host}", [])
        for subscription in self.subscriptions():
            if subscription.topic in topics and self._reaches(subscription):
                self._store_arrival(Arrival(subscription, message))

    def _reaches(self, subscription: Subscription) -> bool:
        """Call the next instance that this member takes for active; whether that one runs."""
        instances = self.node.duties.slices.instances(subscription.artifact)
        called = sorted(host for host, entry in instances.items() if entry["state"] == "ACTIVE")
        if not called:
            return False
        self._calls[subscription] += 1
        host = called[self._calls[subscription] % len(called)]
        return _is_loaded(instances[host])

    def _hosts(self, artifact: str, wanted: str = "ACTIVE") -> list[str]:
        instances = self.node.duties.slices.instances(artifact).items()
        loaded = {host: entry["state"] for host, entry in instances if _is_loaded(entry)}
        return sorted(host for host, state in loaded.items() if state == wanted)

    def _keys(self, artifact: str) -> list[str]:
        """Name the slice's subscriptions by this node's present configuration."""
        declared = self.node.application.subscribed_sections(artifact)
        named = [(self._name(section), method) for section, method in declared]
        return [Subscription(topic, artifact, method).key for topic, method in named if topic]

    def _name(self, section: str) -> str:
        key = f"{section}.topic_name"
        return self.node.duties.overrides.get(key) or self.node.settings.shown.get(key, "")


def _is_loaded(entry: dict[str, Any] | None) -> bool:
    return entry is not None and "ghost" not in entry and entry["state"] != "FAILED"
