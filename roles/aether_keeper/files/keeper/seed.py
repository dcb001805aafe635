# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Prepares the data with which the launchers form a halted cluster again.

The first member's keeper does it, so all founders get the same file. That file belongs to one start
of this member's service: it must not change while the other founders still need it.
"""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path

from aether.archive.choice import Choice, choose
from aether.archive.follower import NOT_READABLE
from aether.archive.index import Index
from aether.cluster.data.data_loss import DataLoss
from aether.saving.saved_data import jars_of, names_in_jars

from .archive_peers import ArchivePeers
from .archiver import Archiver
from .host import Host, log

PREFIX = "archive-seed-"


class Seed:
    def __init__(self, host: Host, archiver: Archiver, peers: ArchivePeers):
        self._host = host
        self._archiver = archiver
        self._peers = peers

    @property
    def path(self) -> Path:
        return Path(self._host.config.folder, PREFIX + self._host.run_of_node())

    @property
    def is_awaited(self) -> bool:
        """Whether the founders would need a file that this keeper does not have."""
        return self._is_first() and not self.path.exists()

    def prepare(self) -> None:
        """Pack the best copies, unless a new cluster would lose something. Raises OSError."""
        path = self.path
        if not (self.is_awaited and self._host.may_form()):
            return
        indexes = self._peers.all_indexes()
        if indexes is None:
            return
        choice = choose(indexes)
        if refusal := self._refusal(choice) or _old_launchers(choice, indexes):
            if refusal != self._archiver.refusal:
                log(f"The cluster does not start by itself. {refusal}")
            self._archiver.refusal = refusal
            return
        self.discard()
        self._peers.pack(choice, path)
        log(f"A new cluster gets {len(choice.sources)} partitions from the archives.")

    def discard(self) -> None:
        self._archiver.refusal = ""
        for path in Path(self._host.config.folder).glob(f"{PREFIX}*"):
            path.unlink()

    def _is_first(self) -> bool:
        return [member.name for member in self._host.launcher.members()[:1]] == [self._host.me]

    def _refusal(self, choice: Choice) -> str:
        state = self._host.shelf.copy
        names = names_in_jars(jars_of(state) if state else {}, is_archived=choice.is_known)
        return " ".join(DataLoss(names, risks=choice.losses).sentences())


def _old_launchers(choice: Choice, indexes: Mapping[str, Index]) -> str:
    """A member that has not restarted since it got an archive would found without the data."""
    old = sorted(member for member, index in indexes.items() if index.trouble == NOT_READABLE)
    if old and choice.sources:
        return f"The launcher of {', '.join(old)} cannot start with data. The playbook site can."
    return ""
