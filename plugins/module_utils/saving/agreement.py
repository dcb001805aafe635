# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""One state from those that the members of a cluster show."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass

from .difference import difference
from .state import State, Thresholds


@dataclass(frozen=True)
class Agreement:
    """``state`` of the ``members`` that agree.

    ``others``: other ``members``, and their ``difference``. ``tied``: members of another group of
    the same size.
    """

    state: State = State()
    members: tuple[str, ...] = ()
    others: Sequence[Mapping[str, list[str]]] = ()
    tied: tuple[str, ...] = ()

    def is_certain(self, needed: int) -> bool:
        """Whether enough members agree, and on a complete state."""
        return self.state.counts is not None and not self.tied and len(self.members) >= needed


def agreement(
    told: Mapping[str, State],
    defaults: Thresholds,
    source: str = "",
    healthy: Collection[str] = (),
    needed: int = 0,
) -> Agreement:
    """The state of the largest group of members that show the same.

    ``told``: member -> state, in the members' order. ``source``: the member whose state counts in
    any case. ``needed``: how many of the ``healthy`` members are a majority.

    Members that show nothing are out of sync. They only count if a majority of healthy members
    shows nothing.
    """
    if not told:
        return Agreement()
    empty = {member for member in told if not told[member].anything(defaults)}
    has_lost = needed and len(empty.intersection(healthy)) >= needed
    like = {
        member: [m for m in told if (m in empty) == (member in empty) and _agree(state, told[m])]
        for member, state in told.items()
    }

    def rank(member: str) -> tuple[bool, bool, int]:
        return member == source, (member in empty) == bool(has_lost), len(like[member])

    members = like[max(told, key=rank)]
    voices = [member for member in members if member in healthy] or members
    # A member that is not ready hides the counts.
    state = min((told[member] for member in voices), key=lambda state: state.counts is None)
    outside = [member for member in told if member not in members]
    others: dict[tuple[str, ...], list[str]] = {}
    for member in outside:
        found = difference(state, told[member], {}).sentences()
        shows = ("nothing at all",) if member in empty else tuple(found)
        others.setdefault(shows, []).append(member)
    tied = tuple(m for m in outside if m not in empty and len(like[m]) == len(members))
    return Agreement(
        state,
        tuple(members),
        [{"members": group, "difference": list(shows)} for shows, group in others.items()],
        () if source in told else tied,
    )


def _agree(one: State, other: State) -> bool:
    """Whether they show the same, apart from what one of them hides."""
    return not (difference(one, other, {}).sentences() or difference(other, one, {}).sentences())
