# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A keeper puts back what the cluster has lost of its state."""

from __future__ import annotations

import time

from ....api.client import ReceiverVanished
from ....basics.errors import AetherError
from ....cluster.look import Look
from ....cluster.placement import given_up, wanted_numbers
from ....operations.applications.jars import upload_through
from ....operations.session import Session
from ....operations.state.upkeep import KeeperHost, log
from ....operations.via_leader import key_refusals
from ..instances.missing_instances import downgraded
from ..instances.owner import owner_of

# Seconds until lost parts are applied again: first, and at most.
FIRST, LONGEST = 20.0, 600.0


class LostParts:
    def __init__(self, host: KeeperHost):
        self.host = host
        self._lacks: set[str] = set()
        self._pause = self._next = 0.0
        self._uploaded = float("-inf")  # when all artifacts were in the repository
        self._has_ended_node = False  # by an upload, which would then end each next start

    def upload_artifacts(self, look: Look) -> None:
        """Upload the saved artifacts through the own node, once after each of its starts.

        It has lost its part of the cluster's repository then, and the product never restores it.
        That matters where members look there first (docs/product.md 6). Plays do it themselves.
        """
        if self._has_ended_node:
            return
        me, copy, now = self.host.me, self.host.shelf.copy, time.monotonic()
        uptime = look.uptimes.get(me)
        if uptime is None or uptime > now - self._uploaded or not copy or self.host.why_wait(look):
            return
        with self.host.connect() as session:
            session.last = look
            is_first = session.ask(me, session.dialect.repositories)[:1] == ["builtin"]
            may_write = is_first and not key_refusals("OPERATOR", session)
            for artifact, path in copy.jars.items() if may_write else ():
                try:
                    upload_through(session, me, artifact, path)
                except ReceiverVanished:
                    self._has_ended_node = True
                    raise
                self.host.say("%s is in the cluster's repository again." % artifact)
        self._uploaded = now

    def try_again(self, session: Session, look: Look) -> None:
        """Apply what the product has removed because a slice could not start, and start instances.

        After a failure, a slice may also stay on fewer instances than wanted, for good. The cause
        may have passed. The autoscaler may have replaced a slice by a former version.
        """
        copy, removed = self.host.shelf.copy, self.host.shelf.removals.by_product
        if not copy:
            return
        names, numbers = set(copy.state.names()), wanted_numbers(look)
        replaced = {} if names >= set(numbers) else downgraded(session)
        lacks = names.intersection(given_up(look)).union(removed, replaced)
        if not self._is_due(lacks) or not self.host.may_change(look):
            return
        if self.host.all_keepers(look).restorers(copy.version)[:1] != [self.host.me]:
            return  # another keeper does it
        log("%s does not run as wanted. The keeper applies it again." % ", ".join(sorted(lacks)))
        if removed:
            self.host.restore(copy.path)
        with self.host.connect() as writing:
            now = writing.look()  # older counts would unload what another keeper has just added
            sentences = writing.generation.members.start_missing(writing, now)
            try:
                sentences += owner_of(writing).restore_versions(replaced)
            except AetherError as error:  # it is tried again later
                sentences.append(error.message)
            for sentence in sentences:
                log(sentence)

    def _is_due(self, lacks: set[str]) -> bool:
        """Nothing tells when the cause has passed, so it is tried less and less often."""
        now = time.monotonic()
        if not self._lacks or not self._lacks <= lacks:
            self._pause, self._next = FIRST, now + FIRST
        self._lacks = lacks
        if not lacks or now < self._next:
            return False
        self._pause = min(LONGEST, 2 * self._pause)
        self._next = now + self._pause
        return True
