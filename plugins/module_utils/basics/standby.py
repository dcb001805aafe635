# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The note that a switchover leaves on each host of a cluster. It never expires."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

ACTIVE = "active"  # also without a note
STANDBY = "standby"  # a copy of the other cluster, which the next switchover may discard
PROMOTED = "promoted"  # gets traffic, but the switchover to it has not finished
KEPT = "kept"  # a previous source that still runs, for a rollback
STOPPED = "stopped"  # a previous source that must not start again
PHASES = (ACTIVE, STANDBY, PROMOTED, KEPT, STOPPED)


@dataclass(frozen=True)
class Standby:
    """Where a cluster stands in a switchover."""

    phase: str = ACTIVE
    other: str = ""  # the inventory group of the other cluster
    blueprint: str = ""  # checksum of that switchover's aether_blueprint

    @classmethod
    def from_data(cls, data: Mapping[str, Any]) -> Standby:
        return cls(
            phase=str(data.get("phase") or ACTIVE),
            other=str(data.get("other") or ""),
            blueprint=str(data.get("blueprint") or ""),
        )

    @property
    def gets_traffic(self) -> bool:
        return self.phase in (ACTIVE, PROMOTED)

    @property
    def is_stopped(self) -> bool:
        return self.phase == STOPPED

    def sentence(self) -> str:
        """Say which side has the traffic. Empty without a note."""
        other = self.other or "another cluster"
        if self.phase == ACTIVE:
            return f"This cluster has the traffic, not {other}." if self.other else ""
        if self.phase == PROMOTED:
            return f"This cluster gets traffic, but the switchover from {other} has not finished."
        if self.is_stopped:
            return f"This cluster is stopped after a switchover: {other} has the traffic."
        return f"This cluster is in standby: {other} has the traffic."
