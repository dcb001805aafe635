# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Decides how long a read is repeated while Aether only answers "not yet".

That happens after a cluster has formed, and after a stream has got a new owner. A missing leader
or quorum is a verdict about the cluster, and does not belong here.
"""

from __future__ import annotations

import time

from .deadlines import time_left
from .endpoints import EndpointTrouble

# Parts of the errors of 1.0.0-rc4 (docs/product.md 9).
PHRASES = (
    "is not yet promoted",
    "Stream config not yet visible",
    "has not yet caught up to the handover offset",
    "is being sealed to storage",
    "Management forwarding not yet available",
)
PATIENCE = 20.0  # seconds
PAUSE = 0.5  # seconds


def says_not_yet(error: EndpointTrouble) -> bool:
    return error.status >= 500 and any(phrase in error.said for phrase in PHRASES)


class Patience:
    """Gives each path one waiting time, until it is answered.

    Otherwise an error that stays would delay each poll of a wait, and that for each member.
    """

    def __init__(self) -> None:
        self._ends: dict[str, float] = {}

    def may_wait(self, path: str) -> bool:
        """Tell whether there is time for another pause. Half of the caller's time stays its own."""
        now = time.monotonic()
        left = time_left()
        ends = self._ends.setdefault(_without_query(path), now + min(PATIENCE, left / 2))
        return now + PAUSE < ends and left > 2 * PAUSE

    def renew(self, path: str) -> None:
        self._ends.pop(_without_query(path), None)


def _without_query(path: str) -> str:
    return path.partition("?")[0]
