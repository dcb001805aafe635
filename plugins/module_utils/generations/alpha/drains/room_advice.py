# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tells what lets aether_drain make room, when a lower count could cost a route.

Each unload can make the route tables forget another member (docs/product.md 6). So a way out is
named only if every slice with routes is then known on more members than there are unloads.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping

from ....basics.option_names import named
from ....cluster.drain_plan import room_for_drain
from ....cluster.routes import Routing
from ..instances.route_tables import names

RESTART = "Run {restart}, which announces the routes, and drain again."
CONSENT = "If {singletons} may run twice for a while, drain with {consent}."
RESTART_AND_CONSENT = (
    "If {singletons} may run twice for a while, run {restart}, which announces the routes, and then"
    " drain with {consent}."
)
MAY_RUN_TWICE = "Requests may fail then, and {} may run twice until its routes are safe."


def safe_way(
    routing: Routing,
    wanted: Mapping[str, int],
    lowered: Mapping[str, int],
    members: int,
    singletons: Collection[str],
) -> str:
    """Say how to reach the ``lowered`` counts without losing a route. Empty if nothing is certain.

    ``wanted``: the counts without extra instances. ``singletons``: those that may not run twice.
    """
    routed = {artifact: wanted[artifact] for artifact in routing.routes}
    unloads = sum(count > lowered.get(artifact, count) for artifact, count in routed.items())
    # Extra instances protect the other slices, but must leave one member free for the drain.
    room = room_for_drain(members)
    known_on = members if min(routed.values(), default=0) > room else room
    if unloads >= known_on:
        return ""
    needs_restart = any(map(routing.forgotten_hosts, routed))
    restart = "the playbook rolling_restart -e aether_drain=never"  # drains forget hosts again
    if singletons:
        sentence = RESTART_AND_CONSENT if needs_restart else CONSENT
        consent = named("allow: [only_instance]")
        return sentence.format(singletons=names(singletons), restart=restart, consent=consent)
    return RESTART.format(restart=restart) if needs_restart else ""


def unsafe_way(singletons: Collection[str]) -> str:
    accept = f"To drain all the same, set {named('allow: [lost_routes]')}."
    return f"{accept} {MAY_RUN_TWICE.format(names(singletons))}" if singletons else accept
