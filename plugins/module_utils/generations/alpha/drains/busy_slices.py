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

import time
from collections.abc import Collection, Mapping

from ....cluster.counters import Calls, Counters, usage_between
from ....cluster.model import View
from ....operations.routes import read_routing
from ....operations.session import Session
from ....operations.via_leader import ask_members
from ..instances.moves import counted_hosts

BUSY_SHARE = 0.5  # of the time that the member has spent on its busiest slice
SHORTEST_PERIOD = 1.0  # seconds between the two readings


class BusySlices:
    """Measures from now on, because a member's counters cover its whole life."""

    def __init__(self, session: Session, member: str):
        self._session = session
        self._member = member
        self._first = self._read_counters()

    def read(self) -> set[str]:
        """Find the member's busy slices with routes. Empty if it does not tell its counters."""
        if self._first is None:
            return set()
        time.sleep(max(0.0, self._first.at + SHORTEST_PERIOD - time.monotonic()))
        second = self._read_counters()
        usage = usage_between(self._first, second) if second else None
        if not (usage and usage.calls):
            return set()
        on_member = self._session.last.layout.on(self._member)
        routed = read_routing(self._session).routes.keys() & set(on_member)
        return busiest({a: calls for a, calls in usage.calls.items() if a in routed})

    def _read_counters(self) -> Counters | None:
        session = self._session
        answers, _silent = ask_members(session, [self._member], session.dialect.read_counters)
        return answers.get(self._member)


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
