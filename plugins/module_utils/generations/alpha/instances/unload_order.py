# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Predicts which instance a lower count unloads (docs/product.md 5).

The leader unloads the last entry of one hash table, and its API lists the entries of another one.
Both have the same keys, so they mostly have the same order. Nothing guarantees that, so a
prediction is trusted only after this leader's unloads have confirmed it, or as a last resort.
"""

from __future__ import annotations

from collections import Counter

from ....cluster.drain_plan import GONE
from ....cluster.look import Layout

CONFIRMATIONS = 2


def listed_hosts(layout: Layout, artifact: str) -> list[str]:
    """List the members whose instances the leader counts, in the order of its API."""
    entries = layout.hosts.get(artifact, {})
    return [member for member, entry in entries.items() if entry.state not in GONE]


class UnloadOrder:
    """Remembers whether the unloads of one task have followed the order of the API."""

    def __init__(self) -> None:
        self._confirmations: Counter[str] = Counter()  # by the member that has listed the entries
        self.was_wrong = False

    def compare(self, artifact: str, before: Layout, after: Layout) -> None:
        """Check the prediction against an unload of one instance."""
        hosts = listed_hosts(before, artifact)
        unloaded = [member for member in hosts if member not in listed_hosts(after, artifact)]
        if not unloaded:
            return
        if unloaded == hosts[-1:]:
            self._confirmations[before.witness] += 1
        else:
            self.was_wrong = True

    def is_confirmed(self, leader: str) -> bool:
        return not self.was_wrong and self._confirmations[leader] >= CONFIRMATIONS
