# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A keeper restores the counts of a held drain, once the start of its node has ended that drain.

It cannot end the note on the other hosts, so the next playbook does that. Until then people may
scale the slice, so the keeper pays only soon after the start, and stops once it has succeeded.
"""

from __future__ import annotations

import time

from ....basics.errors import AetherError
from ....cluster.drain_plan import Counts
from ....cluster.look import Look
from ....host.disk import Disk
from ....operations.state.upkeep import KeeperHost, log
from ....saving import stored
from ..instances.intents import FORM, Intent
from ..instances.owner import owner_of

PAYS_WITHIN = 600.0  # seconds after the start of the node
RETRY_AFTER = 20.0  # seconds; the keeper's other repairs run in between


class OwnDebt:
    def __init__(self, host: KeeperHost):
        self.host = host
        self._paid_for: str | None = None  # the start of the node
        self._next_try = float("-inf")

    def pay(self, look: Look) -> bool:
        """Returns whether it has changed the cluster. Raises AetherError."""
        host = self.host
        has_just_started = look.uptimes.get(host.me, PAYS_WITHIN) < PAYS_WITHIN
        are_all_on_duty = look.holds("complete") and look.layout.on_duty >= set(look.ids)
        if not (has_just_started and are_all_on_duty and host.may_change(look)):
            return False
        notes = self._open_notes()
        is_draining = any(note["phase"] != "drained" for note in notes)
        own = [note for note in notes if note["node"] == host.me and note["hold"]]
        if is_draining or not own or self._paid_for == host.run_of_node():
            return False
        if time.monotonic() < self._next_try:
            return False
        start = host.run_of_node()
        try:
            has_written = self._restore(own[0]["restore"])
        finally:
            self._next_try = time.monotonic() + RETRY_AFTER
        self._paid_for = start
        return has_written

    def _restore(self, debts: Counts) -> bool:
        """Raise the counts, then the blueprints of all slices: an earlier try may have ended."""
        me = self.host.me
        with self.host.connect() as session:
            session.look()
            owner = owner_of(session)
            payment = owner.debts.due(me, debts)
            for artifact, count in payment.counts.items():
                log(f"The drain of {me} has ended. The keeper raises {artifact} to {count}.")
                owner.moves.scale(artifact, count)
                if session.last.layout.targets.get(artifact) != count:
                    raise AetherError("not_settled", f"{artifact} does not get {count} instances.")
            owner.restore_blueprints(debts, payment.minimums)
            return bool(session.actions)

    def _open_notes(self) -> list[Intent]:
        """Read the notes of drains on this host. One that has ended lacks the fields."""
        try:
            texts = Disk("", "", "", data=self.host.config.data).read_drains()
        except OSError:
            return []
        return [note for note in stored.parse_each(texts) if stored.fits(note, FORM)]
