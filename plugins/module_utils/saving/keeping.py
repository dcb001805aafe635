# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Decides when a keeper saves or restores the cluster's state.

Pure functions. A keeper runs on each member's host (role aether_keeper). versions.py says which
saved state counts. docs/keeper.md gives the reasons for the rules.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from collections.abc import Set as AbstractSet
from dataclasses import dataclass, field, replace
from itertools import groupby
from typing import Any, NamedTuple

from ..basics.times import seconds_of, utc
from ..cluster.failures import Event
from ..cluster.look import Look
from .difference import difference
from .state import State, Thresholds, digest
from .versions import Keepers, Version
from .wanted_state import removals, wanted

FORMED_ANEW = "The cluster has started again without its state."
SAVE, RESTORE, WAIT, NOTHING = "save", "restore", "wait", "nothing"

# Seconds by which uptimes may differ from the time between two looks. A restart takes longer.
INACCURACY = 3.0
# Seconds without any change, after which the next keeper restores the state.
TURN = 120.0


class Decision(NamedTuple):
    """``action``: SAVE, RESTORE, WAIT or NOTHING; ``why``: a sentence for the journal."""

    action: str
    why: str


@dataclass(frozen=True)
class Confirmed:
    """When members in sync last showed the saved state.

    ``at``: seconds on a clock that nobody sets. ``uptimes``: of the members at that time.
    ``runs``: member -> Report.run, if its keeper has told it.
    """

    at: float = 0.0
    uptimes: Mapping[str, float] = field(default_factory=dict)
    runs: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True)
class Seen:
    """The cluster now.

    ``state``: what a majority of members in sync shows, and for how many seconds (``quiet``).
    ``active``: artifacts with an active instance. ``events``: of all members. ``uptimes``: of the
    healthy ones.
    """

    state: State
    active: AbstractSet[str]
    events: Collection[Event]
    uptimes: Mapping[str, float]
    quiet: float
    defaults: Thresholds


def ran_on(
    confirmed: Confirmed,
    uptimes: Mapping[str, float],
    now: float,
    runs: Mapping[str, str] | None = None,
    me: str = "",
) -> list[str]:
    """Members that showed the saved state when it was confirmed, and have not restarted since.

    Their keepers know it. Uptimes tell it of the others, but they are wrong when a clock is set, as
    after a power cut. So they only count if the own node, that of ``me``, has run on.
    """
    passed = max(0.0, now - confirmed.at)
    before = confirmed.runs
    same = {m: run == before[m] for m, run in (runs or {}).items() if run and before.get(m)}

    def lasted(member: str) -> bool:
        if member in same or not same.get(me, True):
            return same.get(member, False)
        known = confirmed.uptimes.get(member)
        return known is not None and uptimes[member] >= known + passed - INACCURACY

    return [member for member in uptimes if lasted(member)]


def consider(
    seen: Seen, shelf: Any, keepers: Keepers, clock: float, at: float
) -> tuple[State, Decision, Version]:
    """What people want of the state that the cluster shows, and what the keeper of a host does now.

    The version is the one to save or to restore. Notes in ``shelf`` (shelf.py) which blueprints the
    product has removed. ``at``: the time of day.
    """
    running = ran_on(shelf.confirmed, seen.uptimes, clock, keepers.runs, keepers.me)
    lasted = len(running) >= keepers.majority
    anew = not lasted and keepers.me not in running
    saved = shelf.copy.state if shelf.copy else State()
    # After a power cut, a blueprint that was removed before gets another chance.
    before = shelf.removals if lasted else replace(shelf.removals, by_product=frozenset())
    found = removals(seen.state, saved, seen.active, seen.events, before)
    if found.by_product and keepers.agree(digest(wanted(seen.state, saved, seen.active))):
        found = replace(found, by_product=frozenset())  # only this host takes that for wanted
    shelf.removals = found
    now = wanted(seen.state, saved, seen.active, found.by_product)
    decision, winner = decide(now, seen, shelf, keepers, lasted, anew), keepers.winner()
    if winner and decision.action == RESTORE:
        return now, decision, winner
    number = keepers.next_number(digest(now), anew)
    if number == keepers.own.number:  # the clock may have been set back
        at = max(at, seconds_of(keepers.own.at) + 1)
    return now, decision, Version(number, utc(at), digest(now))


def decide(
    now: State, seen: Seen, shelf: Any, keepers: Keepers, lasted: bool, anew: bool = False
) -> Decision:
    """Whether to save or to restore a state.

    ``now``: what people want of ``seen.state``. ``lasted``: a majority has run on since it showed
    the newest saved state, so all differences are wanted. ``anew``: whether the cluster has formed
    anew since then, with the own node.
    """
    mine, quiet = shelf.copy, seen.quiet
    winner, shown = keepers.winner(), digest(now)
    if winner is None:
        if not now.anything(seen.defaults):
            return Decision(NOTHING, "The cluster is empty.")
        return Decision(SAVE, "This is the first state.")
    # The own copy is an older one if the newest is damaged.
    is_saved = mine and mine.version == keepers.own and mine.state == now
    if is_saved and (lasted or winner.digest == shown and not anew):
        return Decision(NOTHING, "The state is saved.")
    if lasted:
        # What this host has missed, or cannot read any more, may still be wanted.
        has_it = mine and mine.version.digest == winner.digest
        if not has_it and winner.digest != shown and keepers.agree(winner.digest):
            return Decision(WAIT, "The newest state is not here. The other hosts compare it.")
        return Decision(SAVE, "The state has changed.")
    # The cluster has formed anew. These hosts may have been part of another one before.
    few = len(keepers.believed) + len(keepers.silent) < keepers.majority
    stays = now.anything(seen.defaults) and quiet >= TURN
    holders, back = keepers.restorers(winner), shelf.copy_of(winner)
    if winner.digest == shown:
        if few or stays or keepers.agree(shown):
            return Decision(SAVE, "Another host has saved this state already.")
        text = "Only %s has saved the present state. It is compared when more keepers answer."
        return Decision(WAIT, text % ", ".join(holders))
    has_all = back and not _lacks_parts(now, back, seen)
    if few or has_all or len(keepers.told) == 1 and stays and quiet >= 5 * TURN:
        return Decision(SAVE, "The cluster has started again, and no saved state has to come back.")
    # One keeper restores the state. If nothing changes, the next one does.
    if len(keepers.believed) < keepers.majority or not holders:
        text = "%s It waits for the keepers of %s."
        return Decision(WAIT, text % (FORMED_ANEW, ", ".join(keepers.silent)))
    if back and keepers.me in holders and quiet >= holders.index(keepers.me) * TURN:
        text = "%s Restoring version %d of %s."
        return Decision(RESTORE, text % (FORMED_ANEW, winner.number, winner.at))
    text = "%s The keeper of %s restores version %d."
    return Decision(WAIT, text % (FORMED_ANEW, holders[0], winner.number))


def _lacks_parts(now: State, back: Any, seen: Seen) -> bool:
    """A pause that cannot be restored must not keep every later state from being saved."""
    found = difference(back.state, now, seen.defaults, back.lost)
    return bool((found.without_pauses() if seen.quiet >= TURN else found).missing)


def healthy_uptimes(look: Look) -> dict[str, float]:
    return {member: look.uptimes[member] for member in look.healthy}


def outdated(versions: Iterable[Version], keep: int) -> list[Version]:
    """Versions to remove.

    The newest ``keep`` stay, and the last one of each day, for the last ``keep`` days with changes.
    A state that only got a new number is there once.
    """
    ranked = sorted(versions, reverse=True)
    changes = [next(same) for _digest, same in groupby(ranked, lambda v: v.digest)]
    of_days: dict[str, Version] = {}
    for version in changes:
        of_days.setdefault(version.at[:10], version)
    kept = {*changes[:keep], *list(of_days.values())[:keep]}
    return [v for v in ranked if v not in kept]
