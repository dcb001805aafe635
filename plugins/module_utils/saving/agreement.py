# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""One state from those that the members of a cluster show.

Configuration overrides are for all nodes or for one. A member shows those for all nodes and its
own, without telling which is which. In a state, those for one node have the name that the API gives
them when it deletes them: ``node/n1/KEY``.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace

from .difference import difference
from .state import State, Thresholds

Overrides = Mapping[str, "str | None"]  # None: the API hides the value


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
    any case. ``healthy``: members whose own configuration overrides count; without any, all.
    ``needed``: how many of them are a majority.

    Members that show nothing are out of sync. They only count if a majority of
    healthy members shows nothing: the survivor of a lost majority may still show configuration
    overrides. Those may rightly differ, so they make no groups.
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
    # The rest is taken from the first one, so one that shows counts comes first.
    state = min((told[member] for member in voices), key=lambda state: state.counts is None)
    state = replace(state, overrides=joined({m: told[m].overrides for m in voices}, {}))
    outside = [member for member in told if member not in members]
    others: dict[tuple[str, ...], list[str]] = {}
    for member in outside:
        expected = replace(state, overrides=as_shown_by(member, state.overrides))
        found = difference(expected, told[member], {}).sentences()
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
    a, b = (replace(state, overrides={}) for state in (one, other))
    return not (difference(a, b, {}).sentences() or difference(b, a, {}).sentences())


# --- configuration overrides


def node_of(key: str) -> tuple[str, str]:
    """(node, its key). The node is empty if the override is for all."""
    found = re.fullmatch(r"node/([^/]+)/(.+)", key, re.S)
    return (found[1], found[2]) if found else ("", key)


def joined(told: Mapping[str, Overrides], earlier: Overrides) -> Overrides:
    """The overrides of the cluster. ``told``: what each member shows.

    One is for all nodes if every member has it, and most have this value. ``earlier``: what counts
    where the members leave it open.
    """
    common = {}
    for key in {key for shown in told.values() for key in shown}:
        values = [shown[key] for shown in told.values() if key in shown]
        value, times = Counter(values).most_common(1)[0]
        if key in earlier and earlier[key] in values:
            value, times = earlier[key], len(told)
        # A key that itself begins like that of one node keeps its name only behind a real prefix.
        if len(values) == len(told) and times > len(told) / 2 and not node_of(key)[0]:
            common[key] = value
    own = {
        "node/%s/%s" % (member, key): value
        for member, shown in told.items()
        for key, value in shown.items()
        if key not in common or common[key] != value
    }
    return {**common, **own}


def as_shown_by(member: str, overrides: Overrides) -> Overrides:
    """What ``member`` shows in a cluster with these overrides."""
    common = {key: value for key, value in overrides.items() if not node_of(key)[0]}
    own = {node_of(k)[1]: value for k, value in overrides.items() if node_of(k)[0] == member}
    return {**common, **own}


def of_silent(overrides: Overrides, told: Collection[str]) -> Overrides:
    """The overrides for single nodes that do not tell theirs now."""
    return {key: v for key, v in overrides.items() if node_of(key)[0] not in ("", *told)}


def continued(now: Overrides, earlier: Overrides, told: Collection[str]) -> Overrides:
    """``now``, with the earlier overrides of those nodes that do not tell theirs now."""
    shown = {member: as_shown_by(member, now) for member in told}
    return {**of_silent(earlier, told), **joined(shown, earlier)}
