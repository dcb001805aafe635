# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds numbers of instances that a drain has lowered, and that no play has restored."""

from __future__ import annotations

from ....operations.session import Session
from ..instances.owner import owner_of

RESTORE = "Unless its playbook still runs, restore the number."


def lowered_counts(session: Session) -> list[str]:
    """Return a sentence for each such slice."""
    targets = session.last.layout.targets
    sentences = []
    for intent in owner_of(session).debts.intents.all():
        is_held = intent["hold"] and intent["phase"] == "drained"
        for artifact, counts in intent["restore"].items():
            if targets.get(artifact) == counts["to"] < counts["from"]:
                change = f"lowered {artifact} from {counts['from']} to {counts['to']} instances."
                of_user = f"The drain of {intent['node']} has {change}"
                sentences.append(of_user if is_held else f"A drain has {change} {RESTORE}")
    return list(dict.fromkeys(sentences))
