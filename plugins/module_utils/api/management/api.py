# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each read and each write of the management API.

The generations have most requests in the same form, at other paths. So ``Api`` has these, and each
dialect in generations/ names its paths and adds how a member is read. A read takes the client and
an endpoint, and raises EndpointTrouble. A write returns the request, and sends nothing.
"""

from __future__ import annotations

import json
from abc import ABC, abstractmethod
from collections.abc import Sequence
from typing import Any, Callable

from ...basics.errors import Data
from ...cluster.heap import Samples
from ...cluster.model import Instance, View
from ..client import Answer, Client, Endpoint, EndpointTrouble, Write
from ..minting import by_hand
from ..reading import (
    MOST_NODES,
    NUMBER,
    TEXT,
    Entries,
    Fields,
    read,
)
from ..untrusted import printable
from .applications import Applications
from .blueprints import Blueprints
from .counters import CounterReads
from .repository import Repository
from .settings import DEFAULT_THRESHOLDS, Settings

Read = Callable[[Client, Endpoint], Any]


class Api(Applications, Blueprints, CounterReads, Repository, Settings, ABC):
    """``NAME``: for the option ``api``. ``HAS_...`` and ``SHOWS_STATE``: what it shows.

    ``CAN_...``: what it can do. Operations ask these before they send a request that a dialect
    may lack.

    ``TELLS``: what aether_info can gather. For "cluster" one member in sync is asked, for "member"
    each one.
    """

    NAME: str
    HAS_IDS = HAS_LEADER = HAS_LIFECYCLE = HAS_LISTS = SHOWS_STATE = True
    CAN_ACTIVATE = CAN_APPLY = CAN_STORE = True
    TELLS: dict[str, tuple[str, Read]]
    STATUS: str  # needs a key, if the node has any
    HEALTH: str  # every member answers it by itself, and at once
    METRICS: str
    CERTIFICATE: str

    def __init__(self) -> None:
        self.TELLS = {
            "blueprints": ("cluster", self.blueprints),
            "metrics": ("cluster", self.metrics),
            "thresholds": ("cluster", self.thresholds),
            "alerts": ("cluster", self.alerts),
            "events": ("cluster", self.events),
            "deployments": ("cluster", self.all_deployments),
            "certificate": ("member", self.certificate),
        }

    def read_view(self, client: Client, endpoint: Endpoint) -> View:
        """A member that cannot be read has a view with its ``trouble``.

        All requests together take at most twice the time limit of one.
        """
        try:
            with client.within(requests=2):
                return self._view(client, endpoint)
        except EndpointTrouble as error:
            return View(endpoint=endpoint.url, name=endpoint.name, trouble=error.trouble)

    @abstractmethod
    def _view(self, client: Client, endpoint: Endpoint) -> View:
        """Raises EndpointTrouble."""

    @abstractmethod
    def connected_peers(self, client: Client, endpoint: Endpoint) -> frozenset[str]:
        """Nodes that a member is connected to. It answers this before it is ready."""

    @abstractmethod
    def drain(self, node: str) -> Write:
        """The write that takes the slices from a node."""

    def activate(self, node: str) -> Write:
        """The write that puts a node back on duty. Only with ``CAN_ACTIVATE``."""
        raise NotImplementedError

    def peers_since_start(self, client: Client, endpoint: Endpoint) -> set[str]:
        """The nodes to which a member has been connected, even for a moment. Empty if unknown."""
        return set()

    def as_leader(self, client: Client, endpoint: Endpoint, view: View) -> View:
        """Add to a member's view what is read only from the leader. Raises EndpointTrouble."""
        return view

    def glance(self, client: Client, endpoint: Endpoint) -> str:
        """A text that changes when the member shows another state or other members.

        Much faster than a full view. Raises EndpointTrouble.
        """
        status = self._status(client, endpoint)
        slices = read(client, endpoint, self.SLICES).objects("slices")
        names = ("artifact", "targetInstances", "minInstances")
        wanted = sorted(str([s.plain.get(name) for name in names]) for s in slices)
        instance_count = sum(len(s.entries("instances")) for s in slices)
        others = [self.alert_levels(client, endpoint), self.levels(client, endpoint)]
        seen = [status.text("leader"), sorted(peers_in(status)), wanted, instance_count, others]
        seen += [self._sizes(client, endpoint), self.overrides(client, endpoint)]
        return json.dumps(seen, sort_keys=True)

    def read_load(self, client: Client, endpoint: Endpoint) -> Data:
        """Read the member's own gauges: its host's load average, and its heap with garbage."""
        node = self._status(client, endpoint, retries=0).node("nodeId")
        loads = read(client, endpoint, self.METRICS, retries=0).inner("load")
        return _load(node, loads.inner(node))

    def metrics(self, client: Client, endpoint: Endpoint) -> Entries:
        """Of all nodes."""
        found = read(client, endpoint, self.METRICS).inner("load").each()
        return [
            {**_load(printable(node), v), "heap_used": v.number("heap.used")} for node, v in found
        ]

    def samples(self, client: Client, endpoint: Endpoint, members: Sequence[str]) -> Samples | None:
        """Read the latest metrics of these members. None if no long history of them is kept."""
        return None

    def alerts(self, client: Client, endpoint: Endpoint) -> Data:
        """``active`` and ``history``. For a dialect that has them in ``TELLS``."""
        raise NotImplementedError

    def certificate(self, client: Client, endpoint: Endpoint) -> Data:
        """The member's certificate. ``seconds_left`` and the times are None without one."""
        found = read(client, endpoint, self.CERTIFICATE)
        names = {
            "renewal": "renewalStatus",
            "expires_at": "expiresAt",
            "last_renewal": "lastRenewalAt",
        }
        shown = {n: None if v == "N/A" else v for n, v in found.pick(TEXT, **names).items()}
        if shown["renewal"] in (None, "NOT_CONFIGURED"):
            return by_hand(None)
        return {**shown, "seconds_left": found.number("secondsUntilExpiry")}

    def said_no(self, answer: Answer) -> str:
        """The reason of a refused drain or activation, else empty.

        Such a refusal is HTTP 200 with ``success: false`` (docs/product.md 5).
        """
        said = str(answer.get("message") or "no reason given")
        return said if answer.get("success") is False else ""

    def _status(self, client: Client, endpoint: Endpoint, **options: Any) -> Fields:
        """What a member says of itself."""
        return self._of_node(client, endpoint, self.STATUS, **options)

    def _state(self, client: Client, endpoint: Endpoint) -> Data:
        """The fields of a view that are about slices, blueprints and thresholds."""
        slices = read(client, endpoint, self.SLICES).objects("slices")
        sizes = self._sizes(client, endpoint)
        targets, in_blueprints = self._wanted_slices(client, endpoint, sizes, slices)
        instances = tuple(
            Instance(
                s.artifact("artifact"),
                i.node("nodeId"),
                i.sentence("state"),
                i.sentence("failureReason"),
            )
            for s in slices
            for i in s.objects("instances")
        )
        evidence = [
            *(("blueprint %s" % identity, "%d slices" % size) for identity, size in sizes.items()),
            *(
                ("threshold %s" % printable(metric), "%s/%s" % levels)
                for metric, levels in self.state_levels(client, endpoint).items()
                if DEFAULT_THRESHOLDS.get(metric) != levels
            ),
            *(("slice %s" % artifact, "%d wanted" % n) for artifact, n in in_blueprints.items()),
        ]
        return {
            "evidence": tuple(sorted(evidence)),
            "instances": instances,
            "targets": targets,
            "minimums": {s.artifact("artifact"): s.count("minInstances") for s in slices},
            "blueprints": tuple(sizes),
        }


def peers_in(status: Fields) -> frozenset[str]:
    nodes = status.inner("cluster").objects("nodes", MOST_NODES)
    return frozenset(node.node("id") for node in nodes)


def _load(node: str, values: Fields) -> Data:
    """Cpu and heap as parts of 1, the largest heap in bytes."""
    load = values.pick(NUMBER, cpu="cpu.usage", heap="heap.usage", heap_max="heap.max")
    return {"node": node, **load}
