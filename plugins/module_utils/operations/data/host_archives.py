# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The archives on the members' hosts, as a playbook reaches them."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from pathlib import Path

from ...archive.choice import choose
from ...archive.index import Index, Place
from ..session import Session

PATIENCE = 600.0  # seconds; a host first verifies its archive
USUAL_PART = 1024  # bytes of an entity; sets only the time that a transfer may take


class HostArchives:
    """``members``: those whose hosts are asked, by default all."""

    def __init__(self, session: Session, members: Collection[str] = ()):
        self._disks = session.disks
        self.indexes: dict[str, Index] = {}
        if self._disks:
            asked = [member for member in self._disks.folders if member in members or not members]
            answers = self._disks.ask(asked, "archive_index", PATIENCE).values
            self.indexes = {member: Index.from_data(data) for member, data in answers.items()}
        self.choice = choose(self.indexes)

    def fetch(self, member: str, places: Sequence[Place], target: Path) -> None:
        """Raises OSError."""
        if not self._disks:
            raise OSError(f"the inventory lacks the host of {member}")
        size = sum(copy.size + copy.parts * USUAL_PART for copy in self.indexes[member].copies)
        wanted = [list(place) for place in places]
        done = self._disks.fetch(member, "export_archive", {"part": target}, size, places=wanted)
        if done.errors:
            raise OSError(f"the archive of {member} cannot be read: {done.errors[member]}")

    def streams_with_records(self) -> set[str]:
        present = self.choice.sources
        copies = (copy for index in self.indexes.values() for copy in index.copies)
        return {copy.place.stream for copy in copies if copy.end and copy.place in present}
