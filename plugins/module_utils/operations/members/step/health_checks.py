# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the keepers' records of health checks, and waits for load balancers."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass

from ....basics.waiting import SOON, Lasting, Polled, Waited, wait_for, wait_until
from ....cluster.members.balancers import CHECKS_TO_RISE, Balancer, Records, checking
from ....saving.keepers import ask_for_balancers, ask_keepers
from ...session import Session

FIRST_CHECK_WITHIN = 30.0  # seconds at least; a keeper may still be starting
LONGEST_WAIT = 900.0  # seconds, for a balancer whose checks keep coming


@dataclass(frozen=True)
class HealthChecks:
    """The health checks of one cluster. ``checks``: see ``Balancer.sends_traffic``."""

    session: Session
    keeper_port: int
    checks: int = CHECKS_TO_RISE

    def read(self, members: Collection[str] | None = None) -> Records:
        """Ask the keepers of these members, by default all, who checks them."""
        endpoints = [e for e in self.session.endpoints if members is None or e.name in members]
        return ask_for_balancers(endpoints, self.keeper_port) if self.keeper_port else {}

    def answering_keepers(self) -> set[str]:
        """The members whose keepers answer, whatever their version."""
        return set(ask_keepers(self.session.endpoints, self.keeper_port))

    def wait_for_first_checks(self, member: str) -> list[Balancer]:
        """Give the other members' balancers time to check a new one, and return those that do."""
        known = [each for own in self.read().values() for each in own.values() if each.is_checking]
        if not known:
            return []
        names = {balancer.name for balancer in known}
        patience = max(balancer.longest_silence for balancer in known)
        wait_for(lambda: names <= checking(self.read([member])), patience)
        return [each for each in self.read([member]).get(member, {}).values() if each.is_checking]

    def wait_until_admitted(self, expected: Mapping[str, Collection[Balancer]]) -> Waited:
        """Wait until each member gets traffic from its balancers.

        It gives up early when the checks of one of them fail or stay away.
        """
        silences = [balancer.longest_silence for each in expected.values() for balancer in each]
        patience = max([FIRST_CHECK_WITHIN, *silences])
        stalled = Lasting()

        def poll() -> Polled:
            records = self.read(expected)
            pending = [
                (member, balancer.name)
                for member, balancers in expected.items()
                for balancer in balancers
                if self._is_pending(records, member, balancer.name)
            ]
            obstacle = next(filter(None, (self._obstacle(records, *each) for each in pending)), "")
            if stalled.has_lasted(obstacle, patience) or not pending:
                return True, obstacle
            member, name = pending[0]
            return False, obstacle or f"The load balancer {name} does not use {member} yet."

        return self._wait(poll, f"Waiting for the load balancers to use {', '.join(expected)}.")

    def wait_until_out(self, members: Collection[str]) -> Waited:
        """Wait until each balancer that checks these members has taken them out.

        It gives up early when a keeper does not answer, or goes on answering 200.
        """
        stalled = Lasting()

        def poll() -> Polled:
            records = self.read(members)
            for member in members:
                if member not in records:
                    return stalled.has_lasted(True, FIRST_CHECK_WITHIN), self._no_keeper(member)
                for balancer in records[member].values():
                    if balancer.is_checking and not balancer.has_taken_out:
                        patience = max(FIRST_CHECK_WITHIN, balancer.longest_silence)
                        gives_up = stalled.has_lasted(balancer.passed, patience)
                        return gives_up, f"The load balancer {balancer.name} still uses {member}."
            return True, ""

        purpose = f"Waiting for the load balancers to stop using {', '.join(members)}."
        return self._wait(poll, purpose)

    def _wait(self, poll: Callable[[], Polled], purpose: str) -> Waited:
        """Wait until ``poll`` says True. If it also gives a sentence, it has given up."""
        waited = wait_until(
            poll, LONGEST_WAIT, self.session.say, longest_pause=SOON, purpose=purpose
        )
        waited.met = not waited.last
        return waited

    def _is_pending(self, records: Records, member: str, name: str) -> bool:
        balancers = records.get(member, {})
        if name in balancers and balancers[name].is_checking:
            return not balancers[name].sends_traffic(self.checks)
        # Cloud balancers replace their own nodes. The old one then checks no member any more.
        has_another = any(other.sends_traffic(self.checks) for other in balancers.values())
        return not has_another or name in checking(self.read())

    def _obstacle(self, records: Records, member: str, name: str) -> str:
        """Why the checks of this balancer do not succeed. Empty if they do."""
        if member not in records:
            return self._no_keeper(member)
        balancer = records[member].get(name)
        if balancer is None or not balancer.is_checking:
            return f"No health check of {name} reaches port {self.keeper_port} of {member}."
        return "" if balancer.passed else f"The last health check of {name} got 503 from {member}."

    def _no_keeper(self, member: str) -> str:
        return f"The keeper of {member} does not answer on port {self.keeper_port}."
