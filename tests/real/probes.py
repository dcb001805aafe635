# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks members after a playbook, and tells one that keeps failing from a single failed request.

On these nodes a request hangs now and then without any change (docs/product.md 5).
"""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field

ROUNDS = 3

Outcome = tuple[str, str]  # a member, and why its request has failed; empty if it has not
Round = Callable[[Sequence[str]], Iterable[Outcome]]  # asks these members


@dataclass
class Probes:
    """Counts every request. ``failures``: a line for each that has failed, in whichever round."""

    rounds: int = ROUNDS
    sent: int = 0
    failures: list[str] = field(default_factory=list)

    def failing(self, members: Iterable[str], ask: Round) -> dict[str, str]:
        """Find the members with a failure in every round, and the last one of each.

        A round may have a request for each instance, so that a single bad one fails each round.
        """
        failing = dict.fromkeys(members, "")
        for _round in range(self.rounds):
            if not failing:
                break
            outcomes = list(ask(list(failing)))
            failures = [(member, why) for member, why in outcomes if why]
            self.sent += len(outcomes)
            self.failures += [f"{time.strftime('%T')} probe of {m}: {why}" for m, why in failures]
            failing = dict(failures)
        return failing
