# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Lowers instance counts, so that a drain finds a free member for each slice.

A member runs one instance of a slice at most, and a drain starts the replacement before it unloads
an instance. So it never ends for a slice that runs on every member (docs/product.md 5).
"""

from __future__ import annotations

from collections.abc import Callable, Mapping

from ....basics.errors import AetherError
from ....cluster.count_rule import describe_changes
from ..instances.owner import Leeway, Owner


def make_room(
    owner: Owner,
    counts: Mapping[str, int],
    note: Callable[[Mapping[str, int]], object],
    leeway: Leeway,
    may_lose_routes: bool = False,
) -> bool:
    """Lower slices to these counts, and tell whether every route has stayed reachable.

    1. Let ``note`` write down the debt (debts.py), because the run may be killed from here on.
    2. Raise AetherError (``cannot``) if a minimum forbids a count, and cannot be lowered. Each of
       the others falls together with its count.
    3. Give up the wanted instances that do not run. That unloads nothing.
    4. Unload the others one at a time, each only if no member loses a route or a subscription by
       it. Where none can go, the owner first moves instances, for which it needs free members.
    5. If the owner finds no safe move, raise AetherError (``routes_at_risk``). The note still
       holds then. With ``may_lose_routes``, unload the rest instead.
    6. Write the lower counts into the blueprints, so that they stay when the leader changes.
    """
    session = owner.session
    note(counts)
    owner.moves.require_allowable(counts)
    if session.check_mode:
        for artifact, count in _not_reached(owner, counts).items():
            owner.moves.lower(artifact, count)
        return True
    before = session.last.layout.targets
    keeps_routes = True
    try:
        owner.moves.drop_unplaced(counts, leeway.member)
        if _not_reached(owner, counts):
            session.say("Making room, so that members can be drained.")
            owner.lower(counts, keep_room=True, leeway=leeway)
    except AetherError as error:
        if not (may_lose_routes and error.kind == "routes_at_risk"):
            raise
        owner.lower_at_once(counts)
        keeps_routes = False
    finally:
        _say_what_was_lowered(owner, before)
    if counts:
        owner.align_lowered_counts()
    return keeps_routes


def _not_reached(owner: Owner, counts: Mapping[str, int]) -> dict[str, int]:
    targets = owner.session.last.layout.targets
    return {a: count for a, count in counts.items() if targets.get(a, 0) > count}


def _say_what_was_lowered(owner: Owner, before: Mapping[str, int]) -> None:
    targets = owner.session.last.layout.targets
    lowered = {a: count for a, count in targets.items() if count < before.get(a, 0)}
    if lowered:
        owner.session.say(
            f"Lowered until the drains are over: {describe_changes(before, lowered)}."
        )
