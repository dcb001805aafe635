# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A host's note of what has to follow its member's change. The cluster cannot show that."""

from __future__ import annotations

from dataclasses import dataclass

AFTER_HOOK = "after-hook"
BALANCER = "balancer"
ACTIONS = ("restart", "reboot", "start", "stop")


@dataclass(frozen=True)
class UnfinishedStep:
    """Stored as one line, such as ``reboot after-hook balancer``."""

    action: str = ""  # aether_action
    parts: frozenset[str] = frozenset()

    @classmethod
    def from_line(cls, line: str) -> UnfinishedStep:
        """Read a note. Unknown words are dropped, because hooks get the action."""
        action, _blank, parts = line.partition(" ")
        if action not in ACTIONS:
            return cls()
        return cls(action, frozenset(parts.split()) & {AFTER_HOOK, BALANCER})

    def as_line(self) -> str:
        """Write the note. Empty if nothing is left to do."""
        return " ".join([self.action, *sorted(self.parts)]) if self.parts else ""
