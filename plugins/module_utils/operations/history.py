# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What an operation saw while it ran: how the cluster was, and what was waited for.

A report of the change shows it afterwards (plugin_utils/report/change_report).
"""

from __future__ import annotations

import time
from dataclasses import replace
from typing import Any, Callable

from ..basics.errors import AetherError, Data
from ..cluster.look import Look
from ..cluster.model import Trouble, View


class History:
    """Notes each difference in ``data``, with its time in seconds since 1970."""

    def __init__(self) -> None:
        self.data: dict[str, list[Data]] = {"cluster": [], "waits": []}
        self._last: Data = {}
        self._waiting = ""
        self._look: Look | None = None

    def saw(self, look: Look) -> None:
        self._look = look
        now = {
            "can_lose": look.can_lose,
            "majority": look.quorate,
            "healthy": list(look.healthy),
            "leader": look.leader,
        }
        if now != self._last:
            self.data["cluster"].append({**now, "at": time.time()})
        self._last = now

    def stops(self, node: str) -> None:
        """No member is asked while a host restarts its node. So the last look has to tell."""
        seen, down = self._look, Trouble("down", "stopped")
        if seen:
            views = tuple(
                View(v.endpoint, v.name, trouble=down)
                if v.id == node
                else replace(v, peers=v.peers - {node})
                for v in seen.views
            )
            self.saw(replace(seen, views=views))

    def waits_for(self, sentence: str) -> None:
        """An empty sentence ends the wait."""
        now, waits = time.time(), self.data["waits"]
        if self._waiting:
            waits[-1]["seconds"] = round(now - waits[-1]["at"], 2)
        if sentence not in ("", self._waiting):
            waits.append({"at": now, "seconds": 0.0, "for": sentence})
        self._waiting = sentence


def with_history(session: Any, run: Callable[[], Data]) -> Data:
    """The result of ``run`` with what the session saw meanwhile, also if it fails."""
    session.history = History()
    try:
        return {**run(), "history": session.history.data}
    except AetherError as error:
        error.data["result"] = {**error.data.get("result", {}), "history": session.history.data}
        raise
