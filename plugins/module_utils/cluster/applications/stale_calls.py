# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which members call an instance that is gone? (docs/product.md 5)

A member that has missed the removal of an entry keeps sending that node its share of the calls.
Only the leader removes entries, and it does not have this one.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from ..model import ACTIVE, ON_DUTY, View
from ..report import short


@dataclass(frozen=True, order=True)
class StaleCall:
    """``caller`` takes a slice for active on ``node``, which does not run it."""

    caller: str
    artifact: str
    node: str
    is_on_duty: bool  # the node; then an instance that starts there makes the entry true

    @property
    def sentence(self) -> str:
        return (
            f"Lost messages and calls: {self.caller} still sends some to {short(self.artifact)} on"
            f" {self.node}, which no longer runs it."
        )


def stale_calls(views: Sequence[View]) -> frozenset[StaleCall]:
    """Compare each view with the leader's. They may differ for a moment while an instance unloads.

    ``views``: with the entries as the members show them.
    """
    answering = [view for view in views if view.answers]
    leader = next((view for view in answering if view.id == view.leader), None)
    if leader is None:
        return frozenset()
    counted = {(entry.artifact, entry.node) for entry in leader.instances}
    loaded = {(artifact, view.id) for view in answering for artifact in view.loaded or ()}
    accounted_for = counted | loaded
    on_duty = {view.id for view in answering if leader.lifecycle.get(view.id) == ON_DUTY}
    return frozenset(
        StaleCall(view.id, entry.artifact, entry.node, entry.node in on_duty)
        for view in answering
        for entry in view.instances
        if entry.state == ACTIVE and (entry.artifact, entry.node) not in accounted_for
    )
