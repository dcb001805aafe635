# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The consent to lose entities, streams and durable topics (docs/site/data.md)."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from ...basics.findings import Finding

CONSENT = "aether_allow_data_loss"
UNKNOWN = "any entities, streams and topics, which no member lists"


@dataclass(frozen=True)
class DataLoss:
    """What a change loses, as in "the keyspace orders". ``is_allowed``: the user has agreed."""

    names: Sequence[str] = ()
    is_allowed: bool = False

    def refusals(self) -> list[Finding]:
        """Refuse a loss without the consent."""
        if self.is_allowed or not self.names:
            return []
        problem = (
            f"The new cluster starts without the contents of {', '.join(self.names)}. No backup"
            f" has them. To accept that loss, add -e {CONSENT}=true."
        )
        return [Finding("data_loss", problem, CONSENT)]

    def plan_lines(self) -> list[str]:
        """Announce the loss."""
        return [f"This loses the contents of {', '.join(self.names)}."] if self.names else []

    def closing_lines(self) -> list[str]:
        """Repeat what is gone."""
        return [f"Lost: the previous contents of {', '.join(self.names)}."] if self.names else []
