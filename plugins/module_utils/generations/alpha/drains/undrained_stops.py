# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Predicts which members of a plan stop without the drain of eviction.py.

That drain is given up if counts have to fall for it, and the route planner finds no safe way. The
plan asks the same planner. The route tables are known only before the first step, and stale
entries cannot be foreseen.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from ....cluster.drain_plan import room_for_drain
from ....cluster.host import Host
from ....cluster.look import Look
from ....cluster.model import ON_DUTY
from ....cluster.plan import Step
from ....cluster.routes import Routing
from ....cluster.serving_capacity import restores_counts
from ....operations.session import Session
from ..instances.moves import without_room
from ..instances.route_plan import RoutePlanner
from ..instances.route_tables import RouteTables


def undrained_stops(
    session: Session, steps: Sequence[Step], hosts: Sequence[Host]
) -> dict[str, bool]:
    """See operations/generation.py."""
    look = session.last
    must_drain = {host.id for host in hosts if host.must_drain}  # their steps fail instead
    asks_for_drain = must_drain | {host.id for host in hosts if host.tries_drain}
    stops = {}
    for step in steps:
        stops_with_slices = step.action in ("restart", "stop") and look.layout.on(step.node)
        can_drain = step.drain and (session.dialect.CAN_APPLY or step.node in asks_for_drain)
        if stops_with_slices and step.node in step.running and not can_drain:
            stops[step.node] = step.drain  # the entries of a member out of sync may be stale
    if not session.dialect.CAN_APPLY:
        return stops
    tables = RouteTables(session)
    for step, counts in _lower_counts(look, steps):
        if step.node in must_drain:
            continue
        # Nobody asks a member on a host outside of the group for its table.
        knows_tables = step is steps[0] and step.node in look.with_state
        planner = tables.planner() if knows_tables else _at_best(tables.planner(), step, counts)
        is_sure_to_lower = _always_lowers if knows_tables else _is_harmless
        if not planner.can_lower_together(counts):
            stops[step.node] = True
        elif not is_sure_to_lower(planner, counts):
            stops.setdefault(step.node, False)
    if _may_lack_room(look, steps, tables):
        for step in steps:
            if step.drain and step.node not in must_drain:
                stops.setdefault(step.node, False)
    return stops


def _may_lack_room(look: Look, steps: Sequence[Step], tables: RouteTables) -> bool:
    """Tell whether a removal may fail to lower the counts before its first step."""
    most = steps[0].most_instances if steps else 0
    counts = {artifact: most for artifact, count in look.layout.targets.items() if 0 < most < count}
    if not counts or _is_harmless(tables.planner(), counts):
        return False
    if not look.holds("complete"):
        return True
    # With a free member, a move can announce the instances that an unload has made unknown.
    is_crowded = max(look.layout.targets.values()) > room_for_drain(len(look.layout.on_duty))
    return is_crowded and not _always_lowers(tables.planner(), counts)


def _lower_counts(look: Look, steps: Sequence[Step]) -> Iterator[tuple[Step, dict[str, int]]]:
    """Yield each step whose drain needs lower counts, with these counts."""
    counts: dict[str, int] = {}
    off_duty = set(look.layout.states) - look.layout.on_duty
    for step in steps:
        if step.action == "stop" and look.layout.states.get(step.node) == ON_DUTY:
            off_duty.discard(step.node)  # on an old host it only seems silent
        usual = {artifact: count for artifact, (count, _minimum) in step.numbers.items()}
        if step.most_instances:  # a removal lowers the counts before its first step
            usual = {artifact: min(count, step.most_instances) for artifact, count in usual.items()}
        counts = {**usual, **counts}
        if step.drain and not step.skips_drain and step.node not in off_duty:
            room = room_for_drain(len(set(step.running) - off_duty))
            lower = {artifact: room for artifact, count in counts.items() if count > room > 0}
            crowded = without_room(look.witness, step.node) if step is steps[0] else lower
            if needed := {artifact: lower[artifact] for artifact in lower if artifact in crowded}:
                yield step, needed
            if step.precedes_stop:  # without a drain, the counts fall while the member is stopped
                counts.update(lower)
        has_trial = step.trial and not step.untried
        if has_trial or restores_counts(step, steps):
            counts = {artifact: max(count, usual[artifact]) for artifact, count in counts.items()}
        counts.update(step.raised_counts)
        off_duty.discard(step.node)


def _at_best(planner: RoutePlanner, step: Step, counts: Mapping[str, int]) -> RoutePlanner:
    """Assume that these slices run on all members of the step, and no table has forgotten one."""
    hosts = {**planner.routing.hosts, **dict.fromkeys(counts, frozenset(step.running))}
    return replace(planner, routing=replace(planner.routing, hosts=hosts, tables={}))


def _is_harmless(planner: RoutePlanner, counts: Mapping[str, int]) -> bool:
    """Tell whether these unloads cost no other slice a known host, whatever the tables are."""
    routed = planner.routing.routes.keys()
    return len(routed) < 2 or routed.isdisjoint(counts)


def _always_lowers(planner: RoutePlanner, counts: Mapping[str, int]) -> bool:
    """Tell whether unloads alone reach these counts, even if each hits the worst member."""
    while planner.above(counts):
        move = planner.unloading(counts)
        if move is None:
            return False
        artifact = move.subject
        routing = planner.routing
        if artifact in routing.routes:
            hosts = sorted(routing.hosts[artifact])
            outcomes = [planner.routing_after_unload(artifact, member) for member in hosts]
            routing = min(outcomes, key=_known_hosts, default=routing)
        targets = {**planner.layout.targets, artifact: planner.layout.targets[artifact] - 1}
        planner = replace(planner, routing=routing, layout=planner.layout._replace(targets=targets))
    return not planner.routing.unread


def _known_hosts(routing: Routing) -> list[int]:
    """Count the hosts that all tables name for each slice, the lowest number first."""
    return sorted(len(routing.hosts[a] - routing.forgotten_hosts(a)) for a in routing.routes)
