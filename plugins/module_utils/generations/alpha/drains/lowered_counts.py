# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds numbers of instances that a drain has lowered, and that no play has restored."""

from __future__ import annotations

from ....operations.session import Session
from ..instances.owner import owner_of


def lowered_counts(session: Session) -> list[str]:
    """A sentence for each such slice. A member that stays drained on purpose does not count."""
    targets = session.last.layout.targets
    sentences = []
    for intent in owner_of(session).debts.intents.all():
        if intent["hold"] and intent["phase"] == "drained":
            continue
        for artifact, counts in intent["restore"].items():
            if targets.get(artifact) == counts["to"] < counts["from"]:
                sentences.append(
                    f"A drain has lowered {artifact} from {counts['from']} to {counts['to']}"
                    " instances. Unless its playbook still runs, restore the number."
                )
    return list(dict.fromkeys(sentences))
