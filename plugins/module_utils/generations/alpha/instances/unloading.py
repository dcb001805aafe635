# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keeps the subscriptions of slices while their instances unload (docs/product.md 6).

Every drain and every lower count goes through ``keeping_subscriptions``. Each write goes to the
member that it is about, so that its own events show which unloads were protected.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from contextlib import contextmanager, suppress

from ....api.client import EndpointTrouble, Write
from ....basics.errors import AetherError
from ....basics.times import utc
from ....basics.waiting import wait_for
from ....cluster.model import ACTIVE
from ....cluster.placement import FAILED, LEAVING
from ....operations.session import Session
from ....operations.via_leader import ask_members, write_through
from ..dialect.api import v1
from ..dialect.topic_override import (
    NOTE,
    UNUSED_NAME,
    TopicOverride,
    key_of,
    override_in,
    without_override,
)

STARTS_WITHIN = 5.0  # seconds; an entry that still shows a start after that is stale


@contextmanager
def keeping_subscriptions(
    session: Session, members: Collection[str], artifact: str = ""
) -> Iterator[bool]:
    """Protect the subscriptions of a slice, or of all slices, on these members.

    Yields whether there are any. The block must last until the instances have unloaded.
    Raises AetherError before the block if they cannot be protected.
    """
    keys_by_member = _subscribed_keys(session, members, artifact)
    if keys_by_member and not session.check_mode:
        _wait_for_starts(session, members)
        keys_by_member = _subscribed_keys(session, members, artifact)  # with those that started
    overrides = {member: _plan(session, member, keys) for member, keys in keys_by_member.items()}
    try:
        for member, override in overrides.items():
            _set(session, member, override)
        yield bool(overrides)
    finally:
        _remove_all(session, overrides)


def remove_left_overrides(session: Session, members: Collection[str]) -> None:
    """Remove what an interrupted run has left on these members. Raises AetherError."""
    if not session.dialect.TOPOLOGY:
        return
    answers, _silent = ask_members(session, sorted(members), v1.shown_overrides)
    overrides = {member: override_in(shown) for member, shown in answers.items()}
    _remove_all(session, {member: left for member, left in overrides.items() if left})


def _subscribed_keys(
    session: Session, members: Collection[str], artifact: str
) -> dict[str, set[str]]:
    """Find the keys of the topic names. A member that is down unloads nothing."""
    if not session.dialect.TOPOLOGY:
        return {}
    running = [view.id for view in session.last.answering if view.id in members]
    answers, unread = ask_members(session, running, session.dialect.member_routes)
    for member, why in unread.items():
        raise AetherError("no_member_answers", f"The subscriptions on {member} are unknown: {why}")
    keys_by_member: dict[str, set[str]] = {}
    for member, answer in answers.items():
        for subscriber, sections in answer.subscribers.items():
            if artifact in ("", subscriber):
                keys_by_member.setdefault(member, set()).update(map(key_of, sections))
    return keys_by_member


def _plan(session: Session, member: str, keys: Collection[str]) -> TopicOverride:
    """Note which overrides of people the unused name replaces."""
    asked = sorted({member, *session.last.reliable_ids})
    answers, unread = ask_members(session, asked, v1.shown_overrides)
    if member in unread:
        raise AetherError("no_member_answers", unread[member].text)
    left = override_in(answers[member]) or TopicOverride()
    all_keys = tuple(sorted({*keys, *left.keys}))
    views = {name: without_override(shown) for name, shown in answers.items()}
    own, shared = {}, {}
    for key in views[member].keys() & set(all_keys):
        value = views[member][key]
        if value is None:
            raise AetherError(
                "cannot",
                f"The API hides the override {key}, so its subscription cannot be protected while"
                " an instance unloads. Move the name to aether_config, and remove the override.",
            )
        if all(view.get(key) == value for view in views.values()):
            shared[key] = value
        else:
            own[key] = value
    return TopicOverride(all_keys, own, shared, utc())


def _wait_for_starts(session: Session, members: Collection[str]) -> None:
    """A publisher that starts under the override would keep the unused name."""

    def is_calm() -> bool:
        entries = session.observe().witness.instances
        states = {entry.state for entry in entries if entry.node in members}
        return states <= {ACTIVE, FAILED, *LEAVING}

    wait_for(is_calm, STARTS_WITHIN)


def _set(session: Session, member: str, override: TopicOverride) -> None:
    why = "keep the subscriptions while an instance unloads"
    _write(session, member, v1.set_override(NOTE, override.as_note(), member), why)
    for key in override.keys:
        _write(session, member, v1.set_override(key, UNUSED_NAME, member), why)


def _remove_all(session: Session, overrides: dict[str, TopicOverride]) -> None:
    """Try every member, also after an error."""
    errors = []
    for member, override in overrides.items():
        try:
            _remove(session, member, override)
        except AetherError as error:
            errors.append(error)
    if errors:
        raise errors[0]


def _remove(session: Session, member: str, override: TopicOverride) -> None:
    why = "restore the topic names"
    for key in override.keys:
        if key in override.own:
            _write(session, member, v1.set_override(key, override.own[key], member), why)
            continue
        _write(session, member, v1.forget_override(key, member), why)
        if key in override.shared:
            _write(session, member, v1.set_override(key, override.shared[key]), why)
    _write(session, member, v1.forget_override(NOTE, member), why)


def _write(session: Session, member: str, request: Write, why: str) -> None:
    """Each request may be repeated. Another member takes it if this one has failed meanwhile."""
    with suppress(AetherError, EndpointTrouble):
        write_through(session, request, why, lambda: False, only=member)
        return
    write_through(session, request, why, lambda: False, last=member)
