# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Scales a slice or puts a member on duty, and waits until the members show that.

The product does not report the end of a scaling (docs/product.md 5).
Whatever unloads here keeps the subscriptions.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence

from ....api.client import Write
from ....basics.errors import AetherError
from ....basics.waiting import SOON, Lasting, Polled, Purpose, Waited, wait_until
from ....cluster.drain_plan import GONE
from ....cluster.model import DECOMMISSIONED, DRAINING, ON_DUTY, View
from ....cluster.placement import unsettled
from ....cluster.report import short
from ....operations.session import Session
from ....operations.via_leader import ask, write_through
from .applying import set_minimums
from .minimums import fixed_minimums, forbidden_counts, minimums_for
from .route_tables import names
from .unloading import keeping_subscriptions, remove_left_overrides

OFF_DUTY = {DRAINING, DECOMMISSIONED}

# All in seconds.
PATIENCE = 30.0  # if the leader is lost or a node restarts, nothing moves for up to 18 s
PER_SLICE = 5.0  # a drain moves one slice at a time
INSTANCE_TIMEOUT = 5.0  # for one instance to start or to go
UNLOADED_WITHIN = 10.0  # less than a keeper leaves the override of topic names alone
RECOUNTS_AFTER = 1.2  # the leader counts the instances again 1 s after an entry has gone


def counted_hosts(view: View, artifact: str) -> set[str]:
    """Find the members whose entries of a slice the leader counts as instances."""
    return {entry.node for entry in view.placed.get(artifact, ()) if entry.state not in GONE}


def without_room(view: View, node: str) -> dict[str, int]:
    """Find the slices that no member can take from ``node``, with the counts that make room.

    ``view``: the leader's, uncorrected. Even a stale entry keeps it from using that member.
    """
    on_duty = {i for i, state in view.lifecycle.items() if state == ON_DUTY and i in view.peers}
    counts = {}
    for artifact, instances in view.placed.items():
        live = counted_hosts(view, artifact)
        free = on_duty - {i.node for i in instances}
        if node in live and len(live) > 1 and artifact in view.targets and not free:
            counts[artifact] = min(len(live) - 1, view.targets[artifact])
    return counts


def surplus_after_move(view: View, node: str) -> list[str]:
    """List the slices that have more instances than wanted beside ``node``.

    Its own entry does not matter: a stale one is why the leader has moved the slice again.
    """
    surplus = []
    for artifact, count in view.targets.items():
        live = counted_hosts(view, artifact)
        if len(live - {node}) > count:
            surplus.append(artifact)
    return surplus


def _forbidden_by_minimum(artifacts: Collection[str]) -> AetherError:
    return AetherError(
        "cannot",
        f"The minAvailable of {names(artifacts)} allows no fewer instances. Lower it in the"
        " blueprint.",
    )


class Moves:
    """Changes counts and lifecycle states, and waits for the outcome.

    ``asked_last``: the member that gets writes after all others; see ``Owner.asking_last``.
    ``waited``: the sum of all waits. In check mode, writes are only listed.
    """

    def __init__(self, session: Session):
        self.session = session
        self.asked_last = ""
        self.waited = Waited()

    def scale(self, artifact: str, count: int, timeout: float = INSTANCE_TIMEOUT) -> None:
        """Set a count, and wait for the instances. An entry may be stale, so that may time out."""

        def lacks() -> list[str]:
            is_done = self._shows(artifact, count) and not unsettled(self.session.last, [artifact])
            return [] if is_done else [f"Waiting for {short(artifact)} to run {count} instances."]

        self.set_count(artifact, count, waits=True)
        if not self.session.check_mode:
            self.until(lacks, timeout)

    def set_count(self, artifact: str, count: int, waits: bool = False) -> None:
        """Set the wanted number of instances, and keep the slice's subscriptions.

        ``waits``: for instances that unload. Those of a subscriber are always waited for.
        """
        request = self.session.dialect.scale(artifact, count)
        hosts = self._counted_hosts(artifact)
        unloading = hosts if len(hosts) > count else set()
        with keeping_subscriptions(self.session, unloading, artifact) as has_subscriptions:
            self.write(request, f"{count} wanted", lambda: self._shows(artifact, count))
            if unloading and (has_subscriptions or waits) and not self.session.check_mode:
                self._wait_until_unloaded(artifact, hosts, count)

    def drop_unplaced(self, counts: Mapping[str, int], member: str = "") -> None:
        """Lower slices toward these counts as far as that unloads nothing.

        ``member``: one that may be drained already.
        """
        for artifact, count in counts.items():
            layout = self.session.last.layout
            hosts = set(layout.hosts.get(artifact, ()))
            own_view = self.session.last.view(member)
            if member not in layout.on_duty and own_view and not own_view.loaded:
                hosts.discard(member)  # it is drained, so its entry is stale
            fitting = max(count, len(hosts))
            if fitting < layout.targets.get(artifact, 0):
                self.lower(artifact, fitting)

    def lower(self, artifact: str, count: int) -> None:
        """Scale a slice down, and lower its minimum if that is in the way."""
        self.allow_count(artifact, count)
        self.scale(artifact, count)

    def require_allowable(self, counts: Mapping[str, int]) -> None:
        """Raise AetherError if a minimum cannot fall, before other slices give up instances."""
        if fixed := fixed_minimums(self.session, counts):
            raise _forbidden_by_minimum(fixed)

    def allow_count(self, artifact: str, count: int) -> None:
        """Lower the minimum for a count that is set next. Raises AetherError if it stays.

        Do not wait after this: the autoscaler may use the lower minimum within seconds, and its
        unload deletes a subscription (docs/product.md 6).
        """
        self.allow(minimums_for(self.session, {artifact: count}))

    def allow(self, counts: Mapping[str, int]) -> None:
        """Lower the minimums that forbid these counts. Raises AetherError if one stays."""
        set_minimums(self.session, forbidden_counts(self.session, counts))
        still_forbidden = forbidden_counts(self.session, counts)
        if still_forbidden and not self.session.check_mode:
            raise _forbidden_by_minimum(still_forbidden)

    def activate(self, member: str) -> None:
        """Put the member back on duty, if the last look shows it off duty."""

        def is_on_duty() -> bool:
            return not self.states(member) & OFF_DUTY

        if not is_on_duty():
            remove_left_overrides(self.session, [member])
            self.write(self.session.dialect.activate(member), f"put {member} on duty", is_on_duty)

    def until(
        self, lacks: Callable[[], Sequence[str]], timeout: float, purpose: str = ""
    ) -> Waited:
        """Wait until nothing is lacking. ``lacks`` says what the last look lacks, in words."""

        def poll() -> Polled:
            self.session.observe()
            lacking = lacks()
            return not lacking, "; ".join(lacking)

        return self.wait(poll, timeout, purpose)

    def wait(self, poll: Callable[[], Polled], timeout: float, purpose: Purpose = "") -> Waited:
        """Poll often, and add the time to ``waited``."""
        waited = self.session.wait(poll, timeout, longest_pause=SOON, purpose=purpose)
        self.waited.seconds += waited.seconds
        self.waited.polls += waited.polls
        return waited

    def write(
        self, request: Write, why: str, took_effect: Callable[[], bool], only: str = ""
    ) -> None:
        def look_again() -> bool:
            self.session.observe()
            return took_effect()

        write_through(self.session, request, why, look_again, only=only, last=self.asked_last)

    def states(self, member: str) -> set[str | None]:
        """Collect the lifecycle states of the member from all reliable views."""
        return {view.lifecycle.get(member) for view in self.session.last.reliable}

    def leaders_view(self) -> View:
        """Read what the leader goes by, stale entries included."""
        view: View = ask(self.session, self.session.dialect.read_view)
        return view

    def _counted_hosts(self, artifact: str) -> set[str]:
        """Find the members among which the leader chooses when it unloads an instance."""
        return counted_hosts(self.leaders_view(), artifact)

    def _wait_until_unloaded(self, artifact: str, hosts_before: set[str], count: int) -> None:
        """Set the count again if the leader has missed a removal. It then removes that entry."""
        missed = Lasting()
        why = f"remove a stale entry of {short(artifact)}"

        def poll() -> Polled:
            counted = self._counted_hosts(artifact)
            views = self.session.observe().answering
            still_loaded = {view.id for view in views if artifact in (view.loaded or ())}
            has_missed = len(counted) > count >= len(counted & still_loaded)
            if missed.has_lasted(has_missed, RECOUNTS_AFTER):
                missed.reset()
                self.write(self.session.dialect.scale(artifact, count), why, lambda: True)
            return len(counted | (still_loaded & hosts_before)) <= count, ""

        # If an entry comes back, the leader's recount unloads another instance.
        wait_until(poll, UNLOADED_WITHIN, stable_for=RECOUNTS_AFTER, longest_pause=SOON)

    def _shows(self, artifact: str, count: int) -> bool:
        return {view.targets.get(artifact) for view in self.session.last.reliable} == {count}
