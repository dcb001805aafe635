# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the critical warnings of Aether's event log that still hold (docs/product.md 9).

A change of members causes only warnings of lower severities, or critical ones that end with it.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from .model import View

NO_CONSUMER = "stream-consumer-not-registered"
# The code of a warning, by the code that ends it.
ENDED_BY = {
    "backup-config-restored": "backup-config-missing",
    "backup-restore-unblocked": "backup-restore-blocked",
    "stream-consumer-registered-again": NO_CONSUMER,
    "stream-event-exceeds-read-cap-resolved": "stream-event-exceeds-read-cap",
    "stream-owner-lineage-committed": "stream-owner-lineage-refused",
    "stream-owner-promotion-holders-answering": "stream-owner-promotion-holders-unreachable",
}
# Any stop of an owner can cause it, and nothing ends it. The new owner has all confirmed records.
OF_A_DEPARTURE = "stream-promotion-past-unreachable-peers"


@dataclass(frozen=True)
class OperatorWarning:
    """One event. ``node_id``: the process of ``member`` that has raised it."""

    code: str
    subject: str
    member: str
    node_id: str
    summary: str = ""
    is_critical: bool = True


def open_warnings(events: Iterable[OperatorWarning], view: View) -> list[OperatorWarning]:
    """Return the critical warnings that nothing has ended. ``view``: of a reliable member."""
    latest = {}
    for event in events:
        code = ENDED_BY.get(event.code, event.code)
        latest[code, event.subject, event.node_id] = event
    return [event for event in latest.values() if _holds(event, view)]


def _holds(warning: OperatorWarning, view: View) -> bool:
    """A process that has ended takes no warning back. Its successor would raise it again."""
    if not warning.is_critical or warning.code == OF_A_DEPARTURE:
        return False
    if view.processes is None or warning.node_id not in view.processes.live:
        return False
    if warning.code == NO_CONSUMER:  # nothing ends it if another version replaces the slice
        return any(warning.subject.startswith(f"{artifact}.") for artifact in view.targets)
    return True
