# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which entries of slice instances are old?

The leader's entry of an instance may lag behind its node, and a stuck one stays for minutes. What a
node has loaded is its own word, and counts more than an entry that contradicts it for a while. But
it also lists a slice that is still starting, so an instance counts as active only if a member shows
that.
"""

from __future__ import annotations

import time
from collections import Counter
from collections.abc import Collection, Sequence
from dataclasses import replace

from .applications.placement import FAILED, LEAVING, LOADED
from .model import ACTIVE, Instance, View

OLD_AFTER = 20.0  # seconds for which an entry may lag behind its node
PROVEN_AFTER = 0.9  # seconds; two looks, one second apart, show it
FLICKER = 3.0  # seconds; an entry that is back within them keeps its age
# States that an entry may have while its node has loaded the slice, and while it has not.
WHILE_LOADED = {ACTIVE, LOADED, FAILED, *LEAVING}
WHILE_NOT_LOADED = {"LOAD", "LOADING", FAILED}


class Entries:
    """Remembers since when each entry has been seen.

    ``notes``: artifact -> sentences about its old ones.
    ``contradicted``: whether a node contradicts an entry that may be true.
    ``missing``: (artifact, node) of instances that a majority shows as active, but do not run.
    ``unwanted``: artifacts that a change removes. It is enough that their nodes have unloaded them.
    ``lingering``: (artifact, node) of such instances that are stuck in that. They count as gone.
    """

    def __init__(self) -> None:
        self.notes: dict[str, list[str]] = {}
        self.unwanted: Collection[str] = ()
        self.lingering: set[tuple[str, str]] = set()
        self.contradicted = False
        self.missing: list[tuple[str, str]] = []
        self._since: dict[Instance, float] = {}
        self._gone_at: dict[Instance, float] = {}
        self._unwanted_since: dict[str, float] = {}

    def corrected(self, views: Sequence[View]) -> list[View]:
        """The views with old entries as their nodes tell.

        An instance that is loaded and has started counts as active, one that is not loaded as gone.
        """
        now, answering = time.monotonic(), sum(view.answers for view in views)
        told = Counter(entry for view in views for entry in {*view.instances})
        self._note(told, now)
        self.notes = {}
        self.missing = []
        self.contradicted = False
        self.lingering = set()
        loaded = {v.id: v.loaded for v in views if v.loaded is not None and v.name in (None, v.id)}
        # Only a member that shows an instance of its own is asked what it has loaded.
        idle = {v.id for v in views if _shows_none_of_its_own(v)}
        connected = {peer for view in views for peer in view.peers}
        departed = {e.node for e in told if connected and e.node not in connected}
        in_other_state = {(e.artifact, e.node) for e in told if e.state != LOADED}
        shown_active = {(e.artifact, e.node) for e in told if e.state == ACTIVE}
        true: dict[Instance, list[Instance]] = {}  # what counts instead of an old entry
        for entry, count in sorted(told.items()):
            place, state = (entry.artifact, entry.node), entry.state
            runs, age = entry.artifact in loaded.get(entry.node, ()), now - self._since[entry]
            is_stray = 2 * count <= answering or entry.artifact in self.unwanted
            is_told = entry.node in loaded or entry.node in idle | departed and is_stray
            # Such an entry may come and go, or change its state, so its own age says nothing.
            is_overdue = now - self._unwanted_since.get(entry.artifact, now) >= OLD_AFTER
            if is_overdue and is_told and (state in LEAVING or not runs):
                true[entry] = []
                self.lingering.update([place] if runs else [])
                continue
            known = WHILE_LOADED if runs else WHILE_NOT_LOADED
            # A node lists loaded and active slices alike, so only another member shows more.
            is_outdated = state == LOADED and place in in_other_state
            if not is_told or state in known and not is_outdated:
                continue
            if state == ACTIVE and 2 * count > answering:
                self.missing.append(place)
            is_gone = state == ACTIVE or entry.artifact in self.unwanted or entry.node in departed
            is_proven = is_gone and not runs
            # Only the node of an instance writes ACTIVE.
            may_be_starting = runs and place not in shown_active
            is_old = age >= OLD_AFTER and not may_be_starting
            if is_old or (is_proven and age >= PROVEN_AFTER):
                true[entry] = [replace(entry, state=ACTIVE)] if runs else []
                text = "The cluster shows %s on %s as %s. This is old: the node %s it."
                note = text % (*place, state, "runs" if runs else "does not run")
                self.notes.setdefault(entry.artifact, []).append(note)
            else:
                self.contradicted = True
        found = [[e for entry in v.instances for e in true.get(entry, [entry])] for v in views]
        return [replace(v, instances=tuple(entries)) for v, entries in zip(views, found)]

    def _note(self, told: Collection[Instance], now: float) -> None:
        """The product may write two states of an instance in turn, for minutes."""
        gone_at = {entry: self._gone_at.get(entry, now) for entry in self._since}
        recent = [e for e in self._since if now - gone_at[e] <= FLICKER]
        self._since = {**dict.fromkeys(told, now), **{e: self._since[e] for e in recent}}
        self._gone_at = {entry: gone_at[entry] for entry in recent if entry not in told}
        self._unwanted_since = {a: self._unwanted_since.get(a, now) for a in self.unwanted}


def _shows_none_of_its_own(view: View) -> bool:
    has_own = any(entry.node == view.id for entry in view.instances)
    return view.ready and not has_own
