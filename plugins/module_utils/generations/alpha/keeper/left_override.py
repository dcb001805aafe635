# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A keeper removes the override of topic names that a killed play has left on its node.

It does not wait for the lock: the keeper respects that for 90 s after the kill.
"""

from __future__ import annotations

from ....basics.waiting import Lasting
from ....cluster.look import Look
from ....cluster.model import DRAINING
from ....operations.session import Session
from ....operations.state.upkeep import KeeperHost, log
from ..dialect.api import v1
from ..dialect.topic_override import TopicOverride, override_in
from ..instances.unloading import remove_left_overrides

LEFT_AFTER = 15.0  # seconds; a play needs the override for less, unless the member drains


class LeftOverride:
    def __init__(self, host: KeeperHost):
        self._host = host
        self._seen: TopicOverride | None = None
        self._unneeded = Lasting()

    def remove(self, session: Session, look: Look) -> None:
        me = self._host.me
        if me not in look.reliable_ids or not session.dialect.TOPOLOGY:
            return
        override = override_in(session.ask(me, v1.shown_overrides))
        if override != self._seen:
            self._seen = override
            self._unneeded = Lasting()
        is_unneeded = override and look.layout.states.get(me) != DRAINING
        if self._unneeded.has_lasted(is_unneeded, LEFT_AFTER):
            log(f"A playbook has left topic names overridden on {me}. The keeper restores them.")
            with self._host.connect() as writing:
                writing.observe()
                remove_left_overrides(writing, [me])
