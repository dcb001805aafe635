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
    """``names``: what is lost whole, as in "the keyspace orders". ``is_allowed``: the user has
    agreed. ``risks``: sentences about what is lost in part, or comes twice.
    """

    names: Sequence[str] = ()
    is_allowed: bool = False
    risks: Sequence[str] = ()

    def sentences(self) -> list[str]:
        lost = f"The new cluster starts without the contents of {', '.join(self.names)}."
        return [lost, *self.risks] if self.names else list(self.risks)

    def refusals(self, advice: str = "") -> list[Finding]:
        """Refuse a loss without the consent. ``advice``: a sentence about how to avoid it."""
        if self.is_allowed or not self.sentences():
            return []
        sentences = [*self.sentences(), advice, f"To accept that, add -e {CONSENT}=true."]
        return [Finding("data_loss", " ".join(filter(None, sentences)), CONSENT)]

    def plan_lines(self) -> list[str]:
        """Announce the loss."""
        lost = [f"This loses the contents of {', '.join(self.names)}."] if self.names else []
        return [*lost, *self.risks]

    def closing_lines(self) -> list[str]:
        """Repeat what is gone."""
        return [f"Lost: the previous contents of {', '.join(self.names)}."] if self.names else []
