# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A keeper repairs routes and subscriptions that the autoscaler, or a call of the API, has cost.

The next play removes the instances that it adds, because that may take drains.
"""

from __future__ import annotations

import time
from collections.abc import Collection

from ....basics.errors import AetherError
from ....cluster.failures import changed_by_autoscaler
from ....cluster.look import Look
from ....cluster.routes import Routing
from ....operations.session import Session
from ....operations.state.upkeep import KeeperHost, log
from ..instances.owner import owner_of

# So many repairs of one slice within so many seconds: something undoes them.
MOST_REPAIRS = 5
REPAIRS_WITHIN = 600.0


class RouteRepairs:
    def __init__(self, host: KeeperHost):
        self.host = host
        self._repairs: list[tuple[float, str]] = []  # when, and of which slice

    def repair(self, session: Session, look: Look, routing: Routing) -> bool:
        """Repair what is lost, or leave that to another keeper. True if a repair is going on.

        A slice that lacks a wanted instance although a member is free is left to other repairs.
        """
        lost = owner_of(session).repairable() if routing.problems() else set()
        if lost and self._is_responsible(look):
            self._add_instances(routing, lost)
        return bool(lost)

    def _add_instances(self, routing: Routing, lost: set[str]) -> None:
        contested = self._contested()
        if lost <= contested:
            self.host.say("Repairs are undone again and again. The keeper waits before the next.")
            return
        log(f"{' '.join(routing.problems())} The keeper starts an instance.")
        self._repairs += [(time.monotonic(), artifact) for artifact in lost - contested]
        with self.host.connect() as writing:
            writing.observe()
            owner_of(writing).repair(ignored=contested)
            _keep_from_autoscaler(writing, lost - contested)

    def _is_responsible(self, look: Look) -> bool:
        """Only the first keeper that works acts. Else each would add an instance."""
        others = [i for i, report in self.host.other_keepers().items() if not report.trouble]
        candidates = {self.host.me, *others}.intersection(look.healthy)
        return self.host.me == min(candidates, default="")

    def _contested(self) -> set[str]:
        since = time.monotonic() - REPAIRS_WITHIN
        self._repairs = [repair for repair in self._repairs if repair[0] > since]
        artifacts = [artifact for _at, artifact in self._repairs]
        return {artifact for artifact in artifacts if artifacts.count(artifact) >= MOST_REPAIRS}


def _keep_from_autoscaler(session: Session, artifacts: Collection[str]) -> None:
    """Raise the minimums of those that the autoscaler has changed. It never goes below them."""
    counts = session.observe().layout.targets
    autoscaled = changed_by_autoscaler(session.events()).intersection(artifacts, counts)
    try:
        owner_of(session).keep_from_autoscaler(autoscaled)
    except AetherError as error:  # the repair itself is done
        log(f"The autoscaler may undo the repair. {error.message}")
        return
    for artifact in sorted(autoscaled):
        log(f"The autoscaler must leave {artifact} at {counts[artifact]} instances.")
