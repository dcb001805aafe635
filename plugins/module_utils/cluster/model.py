# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plain, immutable data about members: no HTTP, no Ansible.

A :class:`View` has the answers of one endpoint.
Views are never merged: what one member shows about another proves nothing (docs/product.md 8).
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cached_property

from ..basics.findings import LABEL, Finding, Opening, about

ON_DUTY = "ON_DUTY"
DRAINING = "DRAINING"
ACTIVE = "ACTIVE"
LOCKED = ("unauthorized", "tls")  # kinds of trouble with a node that does not let us in
UNASKED = (*LOCKED, "out_of_reach")  # those that tell nothing of its health


@dataclass(frozen=True)
class Trouble:
    """Why an endpoint could not be read.

    ``kind``: ``down`` (no connection), ``hanging`` (connected, no answer in time),
    ``unauthorized`` (401/403), ``tls`` (certificates, or HTTP instead of HTTPS), ``not_aether`` (an
    unexpected answer), ``out_of_reach`` (the way there is closed, and it may be healthy).
    ``problem``: without secrets. It follows the ``url``, which follows the words of ``lead``.
    """

    kind: str
    problem: str
    url: str = ""
    lead: str = ""
    has_invalid_certificate: bool = False

    def __str__(self) -> str:
        return self.text

    @property
    def text(self) -> str:
        return " ".join(filter(None, (self.lead, self.url, self.problem)))

    def of(self, node: str, label: Opening = LABEL) -> Finding:
        """Make the finding about a member. ``label``: the words before the trouble."""
        of_one = of_several = ""
        if self.lead:
            of_one = of_several = f" {self.lead} {{urls}}"
        elif self.url:
            of_one = " {urls}"
            of_several = " each"
        opening = Opening(label.of_one + of_one, (label.of_several or label.of_one) + of_several)
        return about(node, self.kind, self.problem, opening, urls=(self.url,), node=node)


@dataclass(frozen=True, order=True)
class Instance:
    """One slice instance as a member reports it; ``state`` as in docs/product.md 9."""

    artifact: str
    node: str
    state: str
    reason: str = ""


@dataclass(frozen=True)
class Processes:
    """The node ids that a member knows, each of one process.

    ``own``: its id. ``voters``: those with a seat, also dead ones; empty before the cluster has
    formed. ``live``: those that it hears, also without a seat. ``dead``: those that it has lost.
    ``stage``: of the list of voters, as the product calls it. ``known``: all that it has heard of.
    ``wanted``, ``floor``: the number of seats, and the smallest possible one. Only the leader's
    view has them, once the cluster has its configuration.
    """

    own: str
    voters: tuple[str, ...] = ()
    live: tuple[str, ...] = ()
    dead: tuple[str, ...] = ()
    stage: str = ""
    known: tuple[str, ...] = ()
    wanted: int = 0
    floor: int = 0


@dataclass(frozen=True)
class View:
    """The answers of one endpoint, about itself and the cluster.

    ``name``: the member expected behind ``endpoint`` (None when the caller gave no name);
    ``node_id``: the id that the endpoint answers (None when it could not be read).
    ``peers``: ids of the members that it is connected to, itself included.
    ``leader``: the id of the leader that it follows, None without one.
    ``cluster_size``: the number of nodes that it counts its majority from; ``core_nodes``: the
    members that have a seat.
    ``lifecycle``: id -> state,
    ``instances``: every slice instance it knows, ``targets``: artifact -> instances wanted,
    ``loaded``: artifacts that the node itself has loaded, None if it was not asked,
    ``minimums``: artifact -> the smallest number that its blueprint allows, ``blueprints``: their
    ids.
    ``evidence``: sorted pairs (what, value) of state that a member out of sync lacks:
    blueprints, thresholds that differ from the product's defaults, wanted instances. Empty in an
    empty cluster.
    ``uptime``: seconds since its start.

    An id lives as long as one process (docs/product.md 3). So all the fields above have
    the names of members, and ``processes`` has the ids.
    """

    endpoint: str
    name: str | None = None
    node_id: str | None = None
    trouble: Trouble | None = None
    ready: bool = False
    leader: str | None = None
    peers: frozenset[str] = frozenset()
    cluster_size: int = 0
    core_nodes: frozenset[str] = frozenset()
    lifecycle: Mapping[str, str] = field(default_factory=dict)
    evidence: tuple[tuple[str, str], ...] = ()
    instances: tuple[Instance, ...] = ()
    loaded: frozenset[str] | None = None
    targets: Mapping[str, int] = field(default_factory=dict)
    minimums: Mapping[str, int] = field(default_factory=dict)
    blueprints: tuple[str, ...] = ()
    uptime: int | None = None
    processes: Processes | None = None

    @property
    def answers(self) -> bool:
        return self.trouble is None

    @cached_property
    def placed(self) -> dict[str, list[Instance]]:
        """The instances of each artifact. Searching all of them for each slice would take long."""
        found: dict[str, list[Instance]] = {}
        for instance in self.instances:
            found.setdefault(instance.artifact, []).append(instance)
        return found

    @property
    def id(self) -> str:
        """The name for messages: its own id, else the expected one, else its endpoint."""
        return self.node_id or self.name or self.endpoint
