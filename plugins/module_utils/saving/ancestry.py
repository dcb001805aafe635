# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Works out the lineage that a keeper gives to the state of the running cluster (lineage.py)."""

from __future__ import annotations

import hashlib
from collections.abc import Callable, Sequence

from .april import NODE_OVERRIDE
from .difference import DEPLOYMENT_NOTE, difference
from .lineage import Copy, Lineage, Version, merged
from .saved import Saved
from .state import State, dormant
from .versions import REACH, Keepers

SETTINGS = ("threshold", "level", "override")


def lineage_of(
    present: Saved,
    keepers: Keepers,
    own_state: Callable[[Version], Saved | None],
    is_continued: bool,
    restored: Sequence[Copy] = (),
) -> Lineage:
    """Include all that the cluster has had since its start, and each state that it has got back.

    ``is_continued``: the cluster has kept running since it showed this host's newest state.
    ``own_state`` reads a state on this host. ``restored``: more states to include.
    """
    own_heads = keepers.told[keepers.me].heads
    since_start = list(keepers.up_to_date.values())
    if is_continued:
        since_start += own_heads[:1]
    epochs = [copy.lineage.epoch for copy in since_start if copy.lineage.epoch]
    epoch = min(epochs, default="") or _new_epoch(present.version, keepers)

    included = [*since_start, *restored]
    for report in keepers.believed.values():
        included += [head for head in report.heads if head.version.digest == present.version.digest]
    for head in own_heads:
        saved = own_state(head.version)
        is_back = saved is not None and has_all_of(present.state, saved)
        is_stale = any(copy.includes_source_of(head) for copy in since_start)
        if head.is_discarded or is_back or is_stale:
            included.append(head)

    limit = present.version.number + REACH  # so that no keeper's answer can use up the numbers
    credible = [copy for copy in included if max(copy.history.values()).number <= limit]
    history = merged(copy.history for copy in credible)
    if epoch in history and history[epoch].number <= present.version.number:
        del history[epoch]  # its own version says as much
    members = {member: keepers.addresses.get(member, "") for member in keepers.members}
    return Lineage(epoch, history, members)


def has_all_of(present: State, saved: Saved) -> bool:
    """Tell whether the cluster has the slices and settings of a saved state, at any counts."""
    started = [each for each in saved.state.blueprints if each.id not in dormant(saved.state)]
    if not all(blueprint.own <= set(present.names()) for blueprint in started):
        return False
    for step in difference(saved.state, present, {}, saved.lost).steps():
        is_saved_setting = step.kind in SETTINGS and step.value is not None
        # A deployment rewrites its notes, and an override for one node is never restored.
        may_differ = DEPLOYMENT_NOTE.fullmatch(step.name) or NODE_OVERRIDE.fullmatch(step.name)
        if is_saved_setting and not may_differ:
            return False
    return True


def _new_epoch(first: Version, keepers: Keepers) -> str:
    """Name an epoch by the nodes' starts, so that keepers which save at once mostly agree.

    Those that do not agree take the lowest name as soon as they hear each other.
    """
    starts = sorted(filter(None, keepers.runs.values())) or [first.at]
    return hashlib.sha256(repr((first.number, starts)).encode()).hexdigest()[:12]
