# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Lets a deployment end when its entities, streams and topics take writes."""

from __future__ import annotations

import time
from collections.abc import Collection

from ...basics.causes import in_words
from ...basics.waiting import Polled
from ...cluster.data.copies import NOT_SERVED
from ..session import Session
from .copy_reading import REGISTERS_WITHIN, read_copies

SERVED_WITHIN = 90.0  # seconds
COST = (
    "Every 30 s, Aether 1.0.0-rc4 adds the whole state of each changed partition of {} to the"
    " heaps, and never deletes it. status says how long they last, and full_restart empties them."
)


def wait_until_served(session: Session, earlier_names: Collection[str]) -> None:
    """Ask the owner of each partition, which makes it serve. Say what a new keyspace costs.

    Another application's partition may be broken, so one that stays unserved is only a warning.
    """
    registered_by = time.monotonic() + REGISTERS_WITHIN
    names: list[str] = []

    def poll() -> Polled:
        copies = read_copies(session, session.observe())
        names[:] = copies.keyspaces
        unserved = [finding for finding in copies.findings() if finding.code == NOT_SERVED]
        may_register = bool(copies.unused) and time.monotonic() < registered_by
        return not (unserved or may_register), in_words(unserved)

    purpose = "Waiting until entities, streams and topics take writes."
    waited = session.wait(poll, SERVED_WITHIN, purpose=purpose)
    if not waited.met:
        session.warnings.append(waited.last)
    if new := [name for name in names if name not in earlier_names]:
        session.say(COST.format(", ".join(new)))
