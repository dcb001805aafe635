# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a member's keeper knows about a load balancer, from its health checks."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

UP = "up"
DOWN = "down"
# Checks in a row after which a balancer that reports no state has made up its mind. These are the
# highest common defaults: AWS's for a healthy target, and HAProxy's for an unhealthy one.
CHECKS_TO_RISE = 5
CHECKS_TO_FALL = 3
MISSED_CHECKS = 3  # then a balancer has stopped checking
LATENESS = 2.0  # seconds that a busy host may add


@dataclass(frozen=True)
class Balancer:
    """One load balancer, as one member sees it."""

    name: str  # the same on all members
    interval: float  # seconds between its checks
    silent_for: float  # seconds since its last check
    passed: bool  # whether that check got 200
    in_a_row: int  # checks with the same answer; 0 if none has come since the keeper's start
    state: str = ""  # UP or DOWN, if it reports what it thinks of the member
    is_guessed: bool = False  # only its steady rate shows it, so it may be a monitoring probe
    has_whole_weight: bool = False  # it reports that the member's weight is that of all in use

    @property
    def longest_silence(self) -> float:
        return MISSED_CHECKS * self.interval + LATENESS

    @property
    def is_checking(self) -> bool:
        return self.in_a_row > 0 and self.silent_for <= self.longest_silence

    @property
    def is_passing(self) -> bool:
        return self.is_checking and self.passed

    @property
    def has_taken_out(self) -> bool:
        """Whether it has seen enough failed checks to send no more requests."""
        if self.passed:
            return False
        return self.state == DOWN if self.state else self.in_a_row >= CHECKS_TO_FALL

    def has_been_out_for(self, seconds: float) -> bool:
        return self.has_taken_out and (self.in_a_row - CHECKS_TO_FALL) * self.interval >= seconds

    def sends_traffic(self, checks: int = CHECKS_TO_RISE) -> bool:
        """Whether it uses the member. ``checks``: how many must pass if it reports no state."""
        if not self.is_passing:
            return False
        return self.state == UP if self.state else self.in_a_row >= checks


# Member -> name -> balancer. A member whose keeper does not tell is missing.
Records = Mapping[str, Mapping[str, Balancer]]


def checking(records: Records) -> set[str]:
    """The names of the balancers that check any member now."""
    return {
        balancer.name
        for balancers in records.values()
        for balancer in balancers.values()
        if balancer.is_checking
    }


def serves_alone(records: Records, member: str, name: str) -> bool:
    """Whether the weights of this balancer leave no other member in use.

    HAProxy reports UP also for a server that is drained, or has the weight 0.
    """
    seen = {node: own[name] for node, own in records.items() if name in own}
    own = seen.pop(member, None)
    are_others_up = any(other.sends_traffic() for other in seen.values())
    return own is not None and own.is_passing and own.has_whole_weight and are_others_up


def are_all_out(records: Records) -> bool:
    """Whether several members are checked, and all answer 503, as without a majority."""
    expected = [expected_on(records, member) for member in records]
    checked = [balancers for balancers in expected if balancers]
    answers = [balancer for balancers in checked for balancer in balancers.values()]
    return len(checked) > 1 and all(each.is_checking and not each.passed for each in answers)


def expected_on(records: Records, member: str) -> dict[str, Balancer]:
    """The balancers that should send traffic to a member.

    That includes one that has not come back since a failed check, although it checks others. One
    that went silent while the member was ready was configured so.
    """
    active = checking(records)
    return {
        name: balancer
        for name, balancer in records.get(member, {}).items()
        if balancer.is_checking or (not balancer.passed and name in active)
    }
