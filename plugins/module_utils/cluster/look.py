# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What every member said at one moment: their health, what is wrong, and where the slices are."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import cached_property
from typing import NamedTuple

from ..basics.causes import in_words
from ..basics.errors import Data
from ..basics.findings import Finding
from .health import Health
from .model import ACTIVE, ON_DUTY, Instance, View
from .symptoms import symptoms

NO_VIEW = "no member in sync with a quorum answers"


class Layout(NamedTuple):
    """Which nodes run which slices, in the view of one reliable member (``witness``), or nothing.

    ``on_duty``: ids that can take a slice. ``states``: id -> lifecycle state.
    ``hosts``: artifact -> node -> instance.
    ``targets``, ``minimums``: artifact -> instances.
    """

    witness: str
    on_duty: frozenset[str]
    states: Mapping[str, str]
    hosts: Mapping[str, Mapping[str, Instance]]
    targets: Mapping[str, int]
    minimums: Mapping[str, int]

    def on(self, node: str) -> list[str]:
        """Slices with an instance on ``node``, whatever its state."""
        return sorted(a for a, placed in self.hosts.items() if node in placed)

    def active(self, artifact: str) -> list[str]:
        """Nodes with an active instance of the slice."""
        placed = self.hosts.get(artifact, {}).items()
        return [node for node, instance in placed if instance.state == ACTIVE]


class Look(Health):
    # --- what is wrong

    @cached_property
    def reasons(self) -> tuple[Finding, ...]:
        return tuple(symptoms(self))

    def holds(self, requirement: str) -> bool:
        """``requirement``: ``majority`` or ``complete``."""
        return not any(requirement in reason.blocks for reason in self.reasons)

    def explaining(self, requirement: str) -> tuple[Finding, ...]:
        """What blocks it. If too few members are healthy, also what the others lack."""
        is_lost = any(reason.code == "lost_majority" for reason in self.reasons)
        return tuple(r for r in self.reasons if requirement in r.blocks or is_lost and r.blocks)

    def why_not(self, requirement: str) -> str:
        """Empty if it holds."""
        return in_words(self.explaining(requirement))

    @property
    def agreed(self) -> bool:
        disagreement = {"two_leaders", "split_views", "dead_leader"}
        return self.have > 0 and not disagreement & {reason.code for reason in self.reasons}

    def as_data(self) -> Data:
        names = ("needed", "have", "can_lose", "survives_without", "agreed", "state_evidence")
        shown = {name: getattr(self, name) for name in names}
        return {**shown, "reasons": reasons_as_data(self.reasons)}

    # --- where the slices are

    @cached_property
    def reliable(self) -> tuple[View, ...]:
        """The views of the cluster that count, the leader's first.

        These members are in sync, have a quorum, and are connected to more than half of such
        members. A member that is cut off still shows the others for a while.
        The others notice sooner.
        """
        able = self.views_with_quorum
        found = [v for v in able if 2 * sum(v.id in other.peers for other in able) > len(able)]
        return tuple(sorted(found, key=lambda view: view.id != self.leader))

    @property
    def reliable_ids(self) -> tuple[str, ...]:
        return tuple(view.id for view in self.reliable)

    @property
    def witness(self) -> View:
        """The first reliable view, usually the leader's. Without one, it shows nothing."""
        return next(iter(self.reliable), View(""))

    @cached_property
    def layout(self) -> Layout:
        view = self.witness
        artifacts = {**view.targets, **view.placed}
        hosts = {a: {i.node: i for i in view.placed.get(a, ())} for a in artifacts}
        silent = {*self.ids} - {v.id for v in self.answering if v.ready}
        on_duty = (view.peers | {view.id}) - silent
        on_duty = frozenset(i for i in on_duty if view.lifecycle.get(i) == ON_DUTY)
        return Layout(view.id, on_duty, view.lifecycle, hosts, view.targets, view.minimums)


def reasons_as_data(reasons: Sequence[Finding]) -> list[Data]:
    return [{**r.as_data("code", "node", "sentence"), "blocks": [*r.blocks]} for r in reasons]


def separate_clusters(look: Look) -> list[str]:
    """The members of two clusters, if they do not see each other and their lists are disjoint."""
    views = [view for view in look.answering if view.core_nodes]  # else none are shown
    known = {view.id: view.core_nodes | view.peers | {view.id} for view in views}
    others = [i for i in known if not known[i] & known[views[0].id]]
    mine = [i for i in known if i not in others]
    return [", ".join(mine), ", ".join(others)] if others else []
