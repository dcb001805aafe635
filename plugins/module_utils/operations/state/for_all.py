# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Sets values that all members show: ask, refuse, send, and wait until they do."""

from __future__ import annotations

from collections.abc import Iterable
from itertools import product
from typing import Any, Callable

from ...api.client import Write
from ...basics.causes import by_cause, with_views
from ...basics.errors import AetherError, Data
from ...basics.options import options
from ...basics.waiting import SOON, Polled, Waited
from ...cluster.applications.stored_limits import too_many_settings
from ...cluster.members.refusals import unsafe_to_write
from ...host.config.config_rules import KEY_ROLES
from ..session import Question, Session, common_result
from ..via_leader import able, ask, ask_members, key_refusals, refused, write_through

HIDDEN = "(hidden)"  # a value that the cluster does not show
SPEC = options(allow_starting=False, timeout=30.0)

Shown = Data  # name -> value


def set_for_all(
    session: Session,
    read: Question,
    wanted: Shown,
    request: Callable[[str, Any], Write],
    described: Callable[[Shown], Shown],
) -> Data:
    """The result after all members in sync show ``wanted``.

    ``read``: what a member shows. ``wanted``: None for a value that is to be removed. ``request``:
    sets one. ``described``: what the result tells of all values, without secrets.
    Raises AetherError: ``refused``, ``write_failed``, ``not_shown``, ``no_member_answers``.
    """
    look = session.look()
    members = able(session)
    before = ask(session, read, members=members)
    changes = {name: value for name, value in wanted.items() if before.get(name) != value}
    after = {n: value for n, value in {**before, **changes}.items() if value is not None}

    def result(text: str, waited: Waited | None = None) -> Data:
        diff = {"before": described(before), "after": described(after)}
        shown = diff["after" if session.actions else "before"]
        return common_result(session, session.last, waited, msg=text, diff=diff, **shown)

    def late(members: list[str], names: Iterable[str]) -> list[str]:
        """What the members do not show yet. A hidden value cannot be compared."""
        told, troubles = ask_members(session, members, read)
        missing = [
            (f"{name} is not changed", member)
            for (member, shown), name in product(told.items(), names)
            if shown.get(name) not in (changes[name], changes[name] and HIDDEN)
        ]
        unread = by_cause(trouble.of(member) for member, trouble in troubles.items())
        return [*(cause.sentence for cause in unread), *with_views(missing, members)]

    if not changes:
        return result("Already as wanted: %s." % (", ".join(wanted) or "nothing is to be changed"))
    # Logging levels need the role ADMIN (docs/product.md 7).
    role = KEY_ROLES[2 if any(name.startswith("logging ") for name in changes) else 1]
    refusals = unsafe_to_write(look, session.params["allow_starting"])
    refusals += key_refusals(role, session)
    refusals += too_many_settings(after, before)
    if refusals:
        raise refused(refusals, result=result(""))
    for name, value in changes.items():

        def took_effect(name: str = name) -> bool:
            session.observe()
            return not late(able(session)[:1], [name])

        write_through(session, request(name, value), name, took_effect)
    if session.check_mode:
        return result("Would be changed: %s." % ", ".join(changes))

    def poll() -> Polled:
        found = late(members, changes)
        return not found, "; ".join(found)

    waited = session.wait(poll, session.params["timeout"], longest_pause=SOON)
    if not waited.met:
        text = "It was sent, but after %.0f s not every member shows it: %s."
        text = text % (waited.seconds, waited.last)
        raise AetherError("not_shown", text, result=result("", waited))
    return result("Changed: %s. %d members show it." % (", ".join(changes), len(members)), waited)
