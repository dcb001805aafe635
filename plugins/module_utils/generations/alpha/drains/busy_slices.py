# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tells for how long a member that drains has to stay in the load balancer.

After the first unload, the route tables have forgotten the member, so only the balancer brings
requests to its other instances (docs/product.md 6). A busy slice cannot do without one of them. But
an unload can fail a request that the balancer has sent there. So the member leaves as soon as its
busy slices have their replacements, which is 3 s before the last of them unloads.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping

from ....cluster.counters import Calls
from ....cluster.model import View
from ....operations.routes import read_routing
from ....operations.session import Session
from ....operations.via_leader import ask_members
from ..instances.moves import counted_hosts

BUSY_SHARE = 0.5  # of the time that the member has spent on its busiest slice


def read_busy_slices(session: Session, member: str) -> set[str]:
    """Find the member's busy slices with routes. Empty if it does not tell its counters."""
    answers, _silent = ask_members(session, [member], session.dialect.read_counters)
    calls = answers[member].calls if member in answers else {}
    if not calls:
        return set()
    routed = read_routing(session).routes.keys() & set(session.last.layout.on(member))
    return busiest({artifact: calls[artifact] for artifact in routed & calls.keys()})


def busiest(calls: Mapping[str, Calls]) -> set[str]:
    """Choose the slices on whose calls a member has spent most of its time."""
    most = max((each.seconds for each in calls.values()), default=0.0)
    return {artifact for artifact, each in calls.items() if each.seconds > BUSY_SHARE * most}


def are_replaced(view: View, member: str, artifacts: Collection[str]) -> bool:
    """Tell whether the leader has placed all wanted instances of these slices on other members."""
    for artifact in artifacts:
        hosts = counted_hosts(view, artifact)
        if member in hosts and len(hosts) <= view.targets.get(artifact, 0):
            return False
    return True
