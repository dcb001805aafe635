# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Follows the state of the cluster: saves it, or restores it when the cluster has formed anew."""

from __future__ import annotations

import time
from functools import partial

from aether.cluster.look import Look
from aether.cluster.model import ACTIVE
from aether.host.notes.locking import is_locked
from aether.operations.session import Session
from aether.operations.state.gathered import Gathered, store
from aether.saving import keeping
from aether.saving.shelf import clock
from aether.saving.state import digest
from aether.saving.wanted_counts import capped_slices

from .host import Host, log


class SavedState:
    """``is_shared``: whether a majority of hosts has the newest state.

    ``is_final``: whether the whole state need not be read again before something changes.
    """

    def __init__(self, host: Host):
        self.host, self.shelf = host, host.shelf
        self.is_shared = self.is_final = False
        self._shown = "", 0.0  # checksum of what the cluster shows, and since when
        self._searched = ""  # path of the state whose missing JARs were looked for

    def follow(self, session: Session, look: Look) -> bool:
        """Do what keeping.py decides. Returns whether the state is saved."""
        self.shelf.refuse_newer_format()
        gathered = Gathered(session, look)
        copy = self.shelf.copy
        if not gathered.agreed.is_certain(look.needed):
            self.host.say("Nothing is saved until a majority of members shows the same state.")
            return False
        shown = gathered.state
        if self._shown[0] != digest(shown):
            self._shown = digest(shown), clock()
        seen = keeping.Seen(
            shown,
            {i.artifact for view in look.reliable for i in view.instances if i.state == ACTIVE},
            session.events([b.id for b in copy.state.blueprints] if copy else ()),
            keeping.healthy_uptimes(look),
            clock() - self._shown[1],
            gathered.defaults,
            is_locked(self.host.config.lock),
            capped_slices(look),
        )
        keepers = self.host.all_keepers(look)
        verdict = keeping.consider(seen, self.shelf, keepers, clock(), time.time())
        action, why = verdict.decision
        version = verdict.version
        gathered.state = verdict.state
        is_complete = action in (keeping.SAVE, keeping.NOTHING)
        self.host.restore_watch.note(keepers, set(shown.counts or ()), seen.active, is_complete)
        if action == keeping.NOTHING and self._finds_missing_jars(gathered):
            action, why = keeping.SAVE, "The saved state lacks JARs that this host has."
        has_run = [blueprint.own for blueprint in verdict.state.blueprints]
        new = [blueprint for blueprint in shown.blueprints if blueprint.own not in has_run]
        starting = [blueprint.id for blueprint in new if not blueprint.own <= seen.active]
        self.is_final = not starting or seen.quiet > keeping.TURN
        if starting:
            why += " %s is saved when each of its slices has run." % ", ".join(starting)
        if action == keeping.RESTORE:
            files = self.shelf.copy_of(version)
            if not self.host.config.restore:
                why = keeping.FORMED_ANEW + " Run restore_state (aether_restore is 'never')."
            elif is_locked(self.host.config.lock):
                why = f"{keeping.FORMED_ANEW} A playbook changes the cluster."
            elif files:
                self.host.say(why)
                self.host.restore(files.path)
                return False
        self.host.say(why)
        if action == keeping.SAVE:
            about = {"cluster": self.shelf.cluster, **version._asdict()}
            about["passed_over"] = self.shelf.passed_over(version)
            about["lineage"] = verdict.lineage.as_data()
            # Also if something cannot be read. The manifest names it.
            write = partial(store, gathered=gathered, previous=copy, **about)
            self.shelf.add(version, write)
            log("Version %d is saved in %s." % (version.number, self.shelf.path_of(version)))
        return is_complete

    def _finds_missing_jars(self, gathered: Gathered) -> bool:
        """Earlier releases saved no JARs from the disk. It is searched once for each state."""
        copy = self.shelf.copy
        if not copy or not copy.missing_jars or self._searched == copy.path:
            return False
        self._searched = copy.path
        gathered.find_jars(copy)
        return bool(set(gathered.state.artifacts) - set(copy.state.artifacts))

    def confirm(self, look: Look) -> None:
        """Note that members in sync show the newest saved state."""
        keepers, copy = self.host.all_keepers(look), self.shelf.copy
        self.is_shared = copy is None or keepers.agree(copy.version.digest)
        self.shelf.confirm(keeping.healthy_uptimes(look), keepers.runs, self.is_shared)
        self.shelf.amend(keepers)
        if not is_locked(self.host.config.lock):  # a playbook may have chosen any state
            self.shelf.rotate()
