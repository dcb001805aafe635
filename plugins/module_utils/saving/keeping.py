# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Decides when a keeper saves or restores the cluster's state.

Pure functions. A keeper runs on each member's host (role aether_keeper). choice.py says which
saved state counts. docs/keeper.md gives the reasons for the rules.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from collections.abc import Set as AbstractSet
from dataclasses import dataclass, field, replace
from itertools import groupby
from typing import Any, NamedTuple

from ..basics.times import seconds_of, utc
from ..cluster.applications.failures import Event
from ..cluster.look import Look
from .ancestry import has_all_of, lineage_of
from .april import restorable_part
from .choice import Choice, choose
from .difference import difference
from .lineage import Copy, Lineage, Version
from .saved import Saved
from .state import State, Thresholds, digest
from .versions import Keepers
from .wanted_counts import with_saved_counts
from .wanted_state import removals, wanted

FORMED_ANEW = "The cluster has started again without its state."
NOTHING_TO_RESTORE = "The cluster has started again, and no saved state has to come back."
SAVED_ELSEWHERE = "Another host has saved this state already."
SAVE, RESTORE, WAIT, NOTHING = "save", "restore", "wait", "nothing"

# Seconds by which uptimes may differ from the time between two looks. A restart takes longer.
INACCURACY = 3.0
# Seconds without any change, after which the next keeper restores the state.
TURN = 120.0
# Seconds without any change, after which counts are saved although a playbook still runs.
COUNTS_REST = 90.0


class Decision(NamedTuple):
    """What a keeper does in one round.

    ``action``: SAVE, RESTORE, WAIT or NOTHING; ``why``: a sentence for the journal.
    """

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
    healthy ones. ``is_locked``: a playbook runs. ``capped``: see ``capped_slices``.
    """

    state: State
    active: AbstractSet[str]
    events: Collection[Event]
    uptimes: Mapping[str, float]
    quiet: float
    defaults: Thresholds
    is_locked: bool = False
    capped: Collection[str] = ()


@dataclass(frozen=True)
class Verdict:
    """What people want of the state that the cluster shows, and what the keeper does now.

    ``version``: the one to restore, or to save with ``lineage``.
    """

    state: State
    decision: Decision
    version: Version
    lineage: Lineage = Lineage()


def ran_on(
    confirmed: Confirmed,
    uptimes: Mapping[str, float],
    now: float,
    runs: Mapping[str, str] | None = None,
    me: str = "",
) -> list[str]:
    """Find the members that have not restarted since they last showed the saved state.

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


def consider(seen: Seen, shelf: Any, keepers: Keepers, clock: float, at: float) -> Verdict:
    """Decide one round of a keeper.

    Notes in ``shelf`` (shelf.py) which blueprints Aether has removed, and whether the cluster has
    temporary counts. ``at``: the time of day.
    """
    running = ran_on(shelf.confirmed, seen.uptimes, clock, keepers.runs, keepers.me)
    lasted = len(running) >= keepers.enough_to_last
    anew = not lasted and keepers.me not in running and not _carriers(seen, keepers)
    saved = shelf.copy.state if shelf.copy else State()
    # After a power cut, a blueprint that was removed before gets another chance.
    before = shelf.removals if lasted else replace(shelf.removals, by_product=frozenset())
    removed = removals(seen.state, saved, seen.active, seen.events, before)
    if removed.by_product and keepers.agree(digest(wanted(seen.state, saved, seen.active))):
        removed = replace(removed, by_product=frozenset())  # only this host takes that for wanted
    shelf.removals = removed
    shown = wanted(seen.state, saved, seen.active, removed.by_product)
    now = shown
    if not _is_saved_by_another(shown, keepers):  # this host may have missed the end of an outage
        are_moving = seen.is_locked and seen.quiet < COUNTS_REST
        now = with_saved_counts(shown, saved, seen.capped, are_moving)
    shelf.holds_back_counts = now != shown

    choice = choose(keepers)
    decision = decide(now, seen, shelf, keepers, lasted, anew)
    if choice.version and decision.action == RESTORE:
        return Verdict(now, decision, choice.version)
    number = keepers.next_number(digest(now), anew and not keepers.up_to_date)
    if number == keepers.own.number:  # the clock may have been set back
        at = max(at, seconds_of(keepers.own.at) + 1)
    present = Saved(Version(number, utc(at), digest(now)), now)
    restored = [] if lasted else _restored_heads(now, seen, shelf, keepers, choice)
    lineage = lineage_of(present, keepers, shelf.copy_of, lasted, restored)
    return Verdict(now, decision, present.version, lineage)


def _carriers(seen: Seen, keepers: Keepers) -> list[str]:
    """Find the healthy members that have carried the state through a playbook's restarts so far.

    A playbook may start a majority between two looks of a keeper, as a replacement does. A
    keeper that knows the running cluster has the last word: it may have seen a restore.
    """
    if not seen.is_locked or keepers.up_to_date:
        return []
    return [member for member in keepers.witnesses if member in seen.uptimes]


def decide(
    now: State, seen: Seen, shelf: Any, keepers: Keepers, lasted: bool, anew: bool = False
) -> Decision:
    """Decide whether to save or to restore a state.

    ``now``: what people want of ``seen.state``. ``lasted``: a majority has run on since it showed
    the newest saved state, so all differences are wanted. ``anew``: neither a majority nor the own
    node has, and no member has carried the state through a playbook's restarts.
    """
    mine = shelf.copy
    has_content = now.anything(seen.defaults)
    if not keepers.believed:
        if not has_content:
            return Decision(NOTHING, "The cluster is empty.")
        return Decision(SAVE, "This is the first state.")
    winner = keepers.winner()
    voted = winner.digest if winner else ""
    # The own copy is an older one if the newest is damaged.
    is_saved = mine and mine.version == keepers.own and mine.state == now
    is_known = lasted or (voted == digest(now) and not anew) or _is_in_present_epoch(keepers)
    if is_saved and is_known:
        return Decision(NOTHING, "The state is saved.")
    if lasted and (keepers.own.number or has_content):
        # What this host has missed, or cannot read any more, may still be wanted.
        has_it = mine and mine.version.digest == voted
        is_of_present = _is_of_present_cluster(voted, keepers)
        if not has_it and voted != digest(now) and keepers.agree(voted) and is_of_present:
            return Decision(WAIT, "The newest state is not here. The other hosts compare it.")
        return Decision(SAVE, "The state has changed.")
    return _after_absence(now, seen, keepers) or _after_new_start(now, seen, shelf, keepers)


def _after_absence(now: State, seen: Seen, keepers: Keepers) -> Decision | None:
    """Follow the keepers that know the running cluster, as a host that is new or was away."""
    others = [member for member in keepers.up_to_date if member != keepers.me]
    if not others:
        carriers = _carriers(seen, keepers)
        return _wait_for_save(carriers[0]) if carriers and keepers.me not in carriers else None
    if _is_saved_by_another(now, keepers):
        # One host's word must not keep a cluster empty.
        is_credible = len(others) > 1 or now.anything(seen.defaults)
        return Decision(SAVE, SAVED_ELSEWHERE) if is_credible else None
    # This host may have joined after the counts were lowered.
    has_temporary_counts = any(keepers.told[member].holds_back_counts for member in others)
    if seen.quiet < TURN or seen.is_locked or has_temporary_counts:
        return _wait_for_save(others[0])
    return Decision(SAVE, "The state has changed.") if len(others) > 1 else None


def _wait_for_save(member: str) -> Decision:
    return Decision(WAIT, f"The state is saved here when {member} has saved it.")


def _after_new_start(now: State, seen: Seen, shelf: Any, keepers: Keepers) -> Decision:
    """Restore the chosen state, unless the cluster has it already."""
    choice = choose(keepers)
    chosen = choice.version
    if chosen is None:
        return _without_choice(now, seen, shelf, keepers, choice)
    holders = keepers.restorers(chosen)
    if chosen.digest == digest(now):
        stays = now.anything(seen.defaults) and seen.quiet >= TURN
        if stays or keepers.agree(chosen.digest) or not keepers.silent:
            return Decision(SAVE, SAVED_ELSEWHERE)
        return Decision(
            WAIT,
            f"Only {', '.join(holders)} has saved the present state. It is compared when more"
            " keepers answer.",
        )
    own = shelf.copy_of(chosen)
    if own and not _lacks_parts(now, own, seen):
        return Decision(SAVE, NOTHING_TO_RESTORE)
    if not holders:
        return _wait_for_keepers(keepers)
    # One keeper restores the state. If nothing changes, the next one does.
    if own and keepers.me in holders and seen.quiet >= holders.index(keepers.me) * TURN:
        return Decision(RESTORE, f"{FORMED_ANEW} Restoring version {chosen.number} of {chosen.at}.")
    why = f"The keeper of {holders[0]} restores version {chosen.number}."
    return Decision(WAIT, f"{FORMED_ANEW} {why}")


def _without_choice(
    now: State, seen: Seen, shelf: Any, keepers: Keepers, choice: Choice
) -> Decision:
    """Save what people put into a cluster that no keeper may fill, but never its empty start."""
    has_content = now.anything(seen.defaults)
    versions = [head.copy.version for head in choice.candidates]
    is_known = digest(now) in {version.digest for version in versions}
    own = filter(None, map(shelf.copy_of, versions))
    is_restored = is_known or any(has_all_of(now, saved) for saved in own)
    if has_content and is_restored:
        return Decision(SAVE, NOTHING_TO_RESTORE)
    may_get_votes = len(keepers.believed) + len(keepers.silent) >= keepers.majority
    is_in_use = has_content and (now.blueprints or seen.quiet >= 5 * TURN)
    if keepers.silent and may_get_votes and not is_in_use:
        return _wait_for_keepers(keepers)
    if is_known or not versions:
        return Decision(SAVE, NOTHING_TO_RESTORE)
    advice = f"{FORMED_ANEW} {choice.reason} The playbook status says how to restore it."
    # A playbook may be half-way through a restore.
    return Decision(SAVE if has_content and not seen.is_locked else WAIT, advice)


def _wait_for_keepers(keepers: Keepers) -> Decision:
    return Decision(WAIT, f"{FORMED_ANEW} It waits for the keepers of {', '.join(keepers.silent)}.")


def _is_saved_by_another(state: State, keepers: Keepers) -> bool:
    others = [copy for member, copy in keepers.up_to_date.items() if member != keepers.me]
    return digest(state) in {copy.version.digest for copy in others}


def _is_in_present_epoch(keepers: Keepers) -> bool:
    """Tell whether a keeper that knows the running cluster has this host's newest version, too."""
    own = keepers.told[keepers.me].heads[:1]
    present = keepers.up_to_date.values()
    return any(mine.includes(copy) and copy.includes(mine) for mine in own for copy in present)


def _is_of_present_cluster(voted: str, keepers: Keepers) -> bool:
    """Tell whether a state's hosts know the running cluster. Earlier keepers do not tell."""
    return any(
        member in keepers.up_to_date or not report.confirmed_runs
        for member, report in keepers.believed.items()
        if report.versions[0].digest == voted
    )


def _restored_heads(
    now: State, seen: Seen, shelf: Any, keepers: Keepers, choice: Choice
) -> list[Copy]:
    """Find the chosen state on this host, if the cluster has each part of it or a newer one."""
    own = shelf.copy_of(choice.version) if choice.version and not keepers.up_to_date else None
    if not own or _lacks_parts(now, own, seen):
        return []
    own_heads = keepers.told[keepers.me].heads
    return [head for head in own_heads if head.version.digest == own.version.digest]


def _lacks_parts(now: State, back: Any, seen: Seen) -> bool:
    """Tell whether a part of a saved state is missing.

    A pause that cannot be restored must not keep every later state from being saved.
    """
    found = difference(restorable_part(back), now, seen.defaults, back.lost)
    return bool((found.without_pauses() if seen.quiet >= TURN else found).missing)


def healthy_uptimes(look: Look) -> dict[str, float]:
    return {member: look.uptimes[member] for member in look.healthy}


def outdated(versions: Iterable[Version], keep: int) -> list[Version]:
    """Choose the versions to remove.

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
