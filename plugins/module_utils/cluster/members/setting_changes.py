# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which settings the next start of a node adds, changes or removes. It knows only their names."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from .host import Host

OF_OTHER_PLAYS = (
    "variables of another play or role do not count here. To keep a setting that would be removed,"
    " put it into the inventory."
)


@dataclass(frozen=True)
class SettingChanges:
    removed: Sequence[str]
    changed: Sequence[str]
    added: Sequence[str]

    def in_words(self) -> str:
        """Such as "removes A, B; adds C". Empty if nothing changes."""
        by_verb = {"removes": self.removed, "changes": self.changed, "adds": self.added}
        return "; ".join(f"{verb} {', '.join(names)}" for verb, names in by_verb.items() if names)


def setting_changes(host: Host, paths: Iterable[str]) -> SettingChanges:
    """Compare these files together, because a setting may move from one to another."""
    before: dict[str, str] = {}
    after: dict[str, str] = {}
    for path in paths:
        if path in host.state.setting_digests and path in host.wanted.setting_digests:
            before.update(host.state.setting_digests[path])
            after.update(host.wanted.setting_digests[path])
    return SettingChanges(
        removed=sorted(before.keys() - after.keys()),
        changed=sorted(name for name in before if after.get(name, before[name]) != before[name]),
        added=sorted(after.keys() - before.keys()),
    )


def of_next_start(host: Host) -> list[str]:
    """Say what the start of a node that is down changes. The sentences lack the node's name."""
    changes = setting_changes(host, host.wanted.setting_digests)
    sentences = [f"the start {changes.in_words()}."] if changes.in_words() else []
    return [*sentences, OF_OTHER_PLAYS] if changes.removed else sentences
