# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Decides from the keepers' notes which side of a blue-green pair has to serve clients."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from aether.basics.standby import Standby


def sides_with_traffic(notes: Mapping[str, Standby | None], previous: Sequence[str]) -> list[str]:
    """Return their groups, first the one that has had the traffic longest.

    ``notes``: by group, None if no keeper of it answers. ``previous``: the last result.

    A silent side may be dead, not built yet, or uninstalled. It counts if it had the traffic, or if
    the other side says that it has, until the other side has taken over.
    """
    known = [note for note in notes.values() if note]
    if not known:
        return list(previous) or list(notes)[:1]
    expected = {*previous, *(note.other for note in known if not note.gets_traffic)}
    expected -= {note.other for note in known if note.gets_traffic}

    def has_traffic(group: str) -> bool:
        note = notes[group]
        return note.gets_traffic if note else group in expected

    return list(filter(has_traffic, dict.fromkeys([*previous, *notes])))
