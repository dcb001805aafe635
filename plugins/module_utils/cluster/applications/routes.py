# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Can every member serve every route?

A member serves a route if it runs the slice, or if its own table names a member that does. Else it
answers 404, although every instance is active (docs/product.md 9).
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field

from ...basics.causes import by_cause
from ...basics.errors import Data
from ...basics.findings import Opening
from ..look import Look
from ..model import Trouble
from ..report import short
from .placement import FAILED, LEAVING, LOADED

RouteTable = Mapping[str, frozenset[str]]  # route -> the members to which it is forwarded
Sections = Mapping[str, frozenset[str]]  # artifact -> the sections that name its topics
NOT_SERVING = {LOADED, FAILED, *LEAVING}
MOST_NAMED = 3  # routes in one sentence

BySlice = Mapping[str, frozenset[str]]
VERSION = re.compile(r"/v\d+(?=/|$)")


def route_name(method: str, path: str) -> str:
    """Name a route as a node matches it: by its path up to the first parameter."""
    prefix = re.split(r"[{?]", path)[0]
    segments = [segment for segment in prefix.strip().split("/") if segment]
    return f"{method.upper()} /{'/'.join(segments)}"


@dataclass(frozen=True)
class MemberRoutes:
    """What one member says about routes and topics."""

    table: RouteTable
    of_slices: Mapping[str, frozenset[str]]  # artifact that it has loaded -> its routes
    subscribers: Sections = field(default_factory=dict)
    publishers: Sections = field(default_factory=dict)


@dataclass(frozen=True)
class LostRoutes:
    """The routes of one slice that one member answers with 404."""

    artifact: str
    member: str
    routes: tuple[str, ...]


@dataclass(frozen=True)
class Routing:
    """How requests and messages reach the slices that run."""

    tables: Mapping[str, RouteTable] = field(default_factory=dict)  # by member
    routes: Mapping[str, frozenset[str]] = field(default_factory=dict)  # by artifact
    # By artifact, of the slices with routes or subscriptions: the members that run them.
    hosts: Mapping[str, frozenset[str]] = field(default_factory=dict)
    # By member: why its table is missing.
    unread: Mapping[str, Trouble] = field(default_factory=dict)
    subscribers: Sections = field(default_factory=dict)
    publishers: Sections = field(default_factory=dict)
    # By artifact: a sentence about the consumers and scheduled tasks that it lacks.
    unsubscribed: Mapping[str, str] = field(default_factory=dict)

    def lost(self) -> list[LostRoutes]:
        """List what each member neither runs nor can forward."""
        return self._short_of_hosts(1)

    def at_risk(self) -> set[str]:
        """Find the slices with several instances that some member knows on one host only."""
        depending = {loss.artifact for loss in self._short_of_hosts(2)}
        replicated = {artifact for artifact in depending if len(self.hosts[artifact]) > 1}
        return replicated - {loss.artifact for loss in self.lost()}

    def _short_of_hosts(self, needed: int) -> list[LostRoutes]:
        """List the routes for which a member without their slice knows too few of its hosts."""
        losses = []
        for artifact, routes in sorted(self.routes.items()):
            hosts = self.hosts[artifact]
            for member in sorted(self.tables.keys() - hosts):
                table = self.tables[member]
                few = [r for r in routes if len(hosts.intersection(table.get(r, ()))) < needed]
                if few:
                    losses.append(LostRoutes(artifact, member, tuple(sorted(few))))
        return losses

    def problems(self) -> list[str]:
        return [*self.route_problems(), *self.message_problems()]

    def message_problems(self) -> list[str]:
        return [sentence for _artifact, sentence in sorted(self.unsubscribed.items())]

    def route_problems(self) -> list[str]:
        """Describe the lost routes, and the tables that could not be read."""
        members_by_loss: dict[tuple[str, tuple[str, ...]], list[str]] = {}
        for loss in self.lost():
            members_by_loss.setdefault((loss.artifact, loss.routes), []).append(loss.member)
        sentences = [
            f"Lost routes of {short(artifact)}: 404 on {', '.join(members)} for {listed(routes)}."
            for (artifact, routes), members in members_by_loss.items()
        ]
        label = Opening("The routes of {names} cannot be read:")
        unread = by_cause(why.of(member, label) for member, why in sorted(self.unread.items()))
        return [*sentences, *(cause.sentence for cause in unread)]

    def as_data(self) -> Data:
        lost = [
            {"artifact": loss.artifact, "node": loss.member, "routes": list(loss.routes)}
            for loss in self.lost()
        ]
        return {
            "lost": lost,
            "at_risk": sorted(self.at_risk()),
            "lost_messages": sorted(self.unsubscribed),
            "problems": self.problems(),
        }


def listed(routes: Sequence[str]) -> str:
    """Name the first routes, and count the others."""
    named = ", ".join(routes[:MOST_NAMED])
    unnamed = len(routes) - MOST_NAMED
    return f"{named} and {unnamed} more" if unnamed > 0 else named


def routing_of(
    look: Look, answers: Mapping[str, MemberRoutes], unread: Mapping[str, Trouble]
) -> Routing:
    """Combine the answers of the members that are in sync.

    A slice without an active instance is left out: other checks name it.
    """
    reliable = {member: answers[member] for member in look.reliable_ids if member in answers}
    routes = _of_active_slices(look, (answer.of_slices for answer in reliable.values()))
    subscribers = _of_active_slices(look, (answer.subscribers for answer in reliable.values()))
    return Routing(
        tables={member: answer.table for member, answer in reliable.items()},
        routes=routes,
        hosts={artifact: hosts_of(look, artifact) for artifact in {**routes, **subscribers}},
        unread=unread,
        subscribers=subscribers,
        publishers=_of_active_slices(look, (answer.publishers for answer in reliable.values())),
    )


def _of_active_slices(
    look: Look, answers: Iterable[Mapping[str, frozenset[str]]]
) -> dict[str, frozenset[str]]:
    combined: dict[str, frozenset[str]] = {}
    for answer in answers:
        for artifact, names in answer.items():
            if artifact in look.layout.targets and look.layout.active(artifact):
                combined[artifact] = names.union(combined.get(artifact, ()))
    return combined


def hosts_of(look: Look, artifact: str) -> frozenset[str]:
    """Find the members that run a slice."""
    entries = look.witness.placed.get(artifact, ())
    return frozenset(entry.node for entry in entries if entry.state not in NOT_SERVING)


def routes_of_slices(declared: BySlice, hosts: BySlice, table: RouteTable) -> BySlice:
    """Name the routes of each slice as a member's table does. The API tells only a part.

    ``declared`` has only the slices that the leader runs. Any other slice gets the remaining routes
    that the table forwards to exactly its ``hosts``.
    """
    routes = {
        artifact: frozenset(_as_mounted(route, table) for route in own_routes)
        for artifact, own_routes in declared.items()
    }
    remaining = set(table).difference(*routes.values())
    for artifact in hosts.keys() - declared.keys():
        forwarded = frozenset(route for route in remaining if table[route] == hosts[artifact])
        if forwarded:
            routes[artifact] = forwarded
    return routes


def _as_mounted(route: str, table: RouteTable) -> str:
    """Leave out the version, if the node takes it from a header instead of the path."""
    unversioned = [route[: part.start()] + route[part.end() :] for part in VERSION.finditer(route)]
    return next((name for name in (route, *unversioned) if name in table), route)
