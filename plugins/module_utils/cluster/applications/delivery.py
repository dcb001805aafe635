# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Do published messages arrive? Publishing succeeds even if they do not (docs/product-rc4.md 9)."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field

from ...basics.causes import by_cause
from ...basics.findings import Opening
from ..model import Trouble
from ..report import short, some
from .stale_calls import StaleCall

Sections = Mapping[str, frozenset[str]]  # artifact -> the sections that name its topics


@dataclass(frozen=True)
class Delivery:
    """What keeps messages from their subscribers."""

    unsubscribed: Mapping[str, str] = field(default_factory=dict)  # artifact -> a sentence
    # Member -> its slices that have started with a wrong topic name, and publish to that.
    misdirected: Mapping[str, frozenset[str]] = field(default_factory=dict)
    overridden: frozenset[str] = frozenset()  # members on which a slice would start that way
    unread: Mapping[str, Trouble] = field(default_factory=dict)  # member -> why it cannot tell
    stale_calls: frozenset[StaleCall] = frozenset()

    def losing_slices(self) -> set[str]:
        called = {call.artifact for call in self.stale_calls}
        return called.union(self.unsubscribed, *self.misdirected.values())

    def restart_reasons(self) -> dict[str, str]:
        """Find the members whose own restart ends a loss -> a sentence."""
        reasons = {member: self._misdirection(member) for member in self.misdirected}
        for call in sorted(self.stale_calls):
            if not call.is_on_duty:  # no instance can start on that node
                reasons[call.caller] = call.sentence
        return reasons

    def problems(self) -> list[str]:
        return [*self.repairable_problems(), *self.publisher_problems(), *self.unknowns()]

    def repairable_problems(self) -> list[str]:
        sentences = [sentence for _artifact, sentence in sorted(self.unsubscribed.items())]
        sentences += [call.sentence for call in sorted(self.stale_calls)]
        if self.overridden:
            sentences.append(
                f"A topic name is overridden on {', '.join(sorted(self.overridden))}, to protect a"
                " subscription. Unless its playbook still runs, remove the override: a slice that"
                " starts there would publish to the wrong topic."
            )
        return sentences

    def publisher_problems(self) -> list[str]:
        return [self._misdirection(member) for member in sorted(self.misdirected)]

    def _misdirection(self, member: str) -> str:
        publishers = some(sorted(map(short, self.misdirected[member])))
        return (
            f"Lost messages: on {member}, {publishers} started while a topic name was overridden,"
            " and publishes to the wrong topic."
        )

    def unknowns(self) -> list[str]:
        label = Opening("The subscriptions on {names} cannot be checked:")
        unread = by_cause(why.of(member, label) for member, why in sorted(self.unread.items()))
        return [cause.sentence for cause in unread]
