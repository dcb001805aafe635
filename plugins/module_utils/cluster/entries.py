# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Leaves out the entries of slice instances that their nodes do not have.

An entry outlasts its instance if the node cannot write to the cluster, until the leader removes it
(docs/product.md 9). What a node has loaded is its own word, and counts more.
"""

from __future__ import annotations

import time
from collections.abc import Sequence
from dataclasses import replace

from .model import ACTIVE, Instance, View

OLD_AFTER = 20.0  # seconds for which an entry may lag behind its node
# States in which a node has not loaded the slice.
NOT_LOADED = ("LOAD", "LOADING", "FAILED")


class Entries:
    """Remembers since when a node has contradicted each entry."""

    def __init__(self) -> None:
        self._since: dict[Instance, float] = {}

    def corrected(self, views: Sequence[View]) -> list[View]:
        """Return the views without stale entries.

        An active one is stale at once. Others get time, because their node may still clean up.
        """
        now = time.monotonic()
        denied = [entry for view in views for entry in _denied_by(view)]
        self._since = {entry: self._since.get(entry, now) for entry in denied}
        stale = {e for e in denied if e.state == ACTIVE or now - self._since[e] >= OLD_AFTER}
        return [
            replace(view, instances=tuple(e for e in view.instances if e not in stale))
            for view in views
        ]


def _denied_by(view: View) -> list[Instance]:
    """List the member's own entries whose slice it has not loaded.

    It is asked for the entries first, so an instance that starts meanwhile is not among them.
    """
    if view.loaded is None:
        return []
    own = [e for e in view.instances if e.node == view.id and e.state not in NOT_LOADED]
    return [entry for entry in own if entry.artifact not in view.loaded]
