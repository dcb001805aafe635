# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds lost subscriptions in the members' events: no request shows the subscription itself.

An instance that unloads is told as started once more, and then is gone (docs/product.md 6). Each
member is judged by its own events alone, so no clocks of two hosts are compared.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass

from ....api.client import Client, Endpoint
from ....cluster.delivery import Delivery, Sections
from ....cluster.failures import BEGUN, STARTED
from ....cluster.model import DRAINING
from ....cluster.report import short
from ....cluster.routes import Routing
from ....cluster.stale_calls import StaleCall
from ....operations.session import Session
from ....operations.via_leader import ask_members
from ..dialect.api import OVERRIDE_REMOVED, OVERRIDE_SET, Step, v1
from ..dialect.topic_override import NOTE, key_of, override_in

REPEATED_WITHIN = 3  # seconds; a busy cluster tells one unload several times


@dataclass(frozen=True)
class MemberLog:
    """``loaded``: its slices. ``overridden``: the keys that protect a subscription now."""

    member: str
    steps: Sequence[Step]
    loaded: Collection[str]
    overridden: Collection[str]
    is_complete: bool = True  # it reaches back to the start of the member

    def has_lost(self, subscriber: str, sections: Collection[str]) -> bool:
        """Tell whether an unprotected unload on this member is newer than every start."""
        told_at = self._positions(STARTED, subscriber)
        if not (told_at and self._is_unload(told_at[-1], subscriber)):
            return False
        if self._starts_after(told_at[-1], subscriber):
            return False
        since = self.steps[told_at[-1]].second - REPEATED_WITHIN
        of_unload = [at for at in told_at if self.steps[at].second >= since]
        return all(self._overridden_at(at, sections) != set(sections) for at in of_unload)

    def misdirects(self, publisher: str, sections: Collection[str]) -> bool:
        """Tell whether the instance on this member has started with the unused topic name."""
        begins = self._positions(BEGUN, publisher)
        if publisher not in self.loaded or not begins:
            return False
        ends = [at for at in self._positions(STARTED, publisher) if at > begins[-1]]
        loading = range(begins[-1], min(ends, default=begins[-1]) + 1)
        return any(self._overridden_at(at, sections) for at in loading)

    def _positions(self, kind: str, artifact: str) -> list[int]:
        return [
            at
            for at, step in enumerate(self.steps)
            if (step.kind, step.subject, step.node) == (kind, artifact, self.member)
        ]

    def _is_unload(self, position: int, artifact: str) -> bool:
        """Tell whether the instance has gone with this event, which is its last one."""
        begins = self._positions(BEGUN, artifact)
        if self.is_complete and not any(at < position for at in begins):
            return False  # the entry is from before the member's restart
        has_successor = any(at > position for at in begins)  # which may be loaded already
        return has_successor or artifact not in self.loaded

    def _starts_after(self, position: int, artifact: str) -> bool:
        begun_on = set()
        for step in self.steps[position + 1 :]:
            if (step.kind, step.subject) == (BEGUN, artifact):
                begun_on.add(step.node)
            elif (step.kind, step.subject) == (STARTED, artifact) and step.node in begun_on:
                return True
        return False

    def _overridden_at(self, position: int, sections: Collection[str]) -> set[str]:
        """Find the sections whose topic name was the unused one at this point of the log."""
        if not self._is_set(NOTE, position):
            return set()
        return {section for section in sections if self._is_set(key_of(section), position)}

    def _is_set(self, key: str, position: int) -> bool:
        """An override counts until its removal. It may be from before the member's restart."""
        changes = [
            (at, step.kind)
            for at, step in enumerate(self.steps)
            if (step.subject, step.node) == (key, self.member)
        ]
        earlier = [kind for at, kind in changes if at < position]
        later = [kind for at, kind in changes if at > position]
        if not earlier:
            return later[0] == OVERRIDE_REMOVED if later else key in self.overridden
        # Without a later change, and without the override now, another member has removed it.
        return earlier[-1] == OVERRIDE_SET and (bool(later) or key in self.overridden)


def read_delivery(session: Session, routing: Routing) -> Delivery:
    """Ask the members that were in sync at the last look, if any slice has a topic."""
    stale_calls = _harmful_calls(session, routing)
    if not (routing.subscribers or routing.publishers):
        return Delivery(stale_calls=stale_calls)
    look = session.last
    views = {session.endpoint_of(view.id): view for view in look.reliable}

    def read_log(client: Client, endpoint: Endpoint) -> MemberLog:
        view = views[endpoint]
        steps, is_complete = v1.steps(client, endpoint)
        override = override_in(v1.shown_overrides(client, endpoint))
        overridden = (NOTE, *override.keys) if override else ()
        # An instance that has come or gone since the look is judged next time.
        loaded = v1.loaded(client, endpoint).union(view.loaded or ())
        return MemberLog(view.id, steps, loaded, overridden, is_complete)

    answers, unread = ask_members(session, look.reliable_ids, read_log)
    logs = [answers[member] for member in sorted(answers)]
    # Nothing starts on a member that drains, and its drain still needs the override.
    overridden = [log.member for log in logs if log.overridden]
    return Delivery(
        unsubscribed=_unsubscribed(logs, routing.subscribers),
        misdirected=_misdirected(logs, routing.publishers),
        overridden=frozenset(m for m in overridden if look.layout.states.get(m) != DRAINING),
        unread=unread,
        stale_calls=stale_calls,
    )


def _harmful_calls(session: Session, routing: Routing) -> frozenset[StaleCall]:
    """Leave out members that are out of sync, and a slice that nobody can call."""
    look = session.last
    has_callers = len(look.layout.targets) > 1
    called = routing.hosts if has_callers else routing.subscribers
    calls = session.entries.stale_calls
    return frozenset(c for c in calls if c.caller in look.reliable_ids and c.artifact in called)


def _unsubscribed(logs: Sequence[MemberLog], subscribers: Sections) -> dict[str, str]:
    sentences = {}
    for artifact, sections in subscribers.items():
        members = [log.member for log in logs if log.has_lost(artifact, sections)]
        if members:
            sentences[artifact] = (
                f"Lost messages: {short(artifact)} has no subscription to"
                f" {', '.join(sorted(sections))} since it was unloaded on {', '.join(members)}."
            )
    return sentences


def _misdirected(logs: Sequence[MemberLog], publishers: Sections) -> dict[str, frozenset[str]]:
    by_member = {}
    for log in logs:
        artifacts = [a for a, sections in publishers.items() if log.misdirects(a, sections)]
        if artifacts:
            by_member[log.member] = frozenset(artifacts)
    return by_member
