# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Adds the data of a saved state to that of a cluster. It replaces none without consent."""

from __future__ import annotations

from dataclasses import replace

from ...archive.assembly import describe
from ...archive.choice import Choice, repeats
from ...archive.seeding import count_restored
from ...archive.store import Store
from ...cluster.data.copies import names_of_streams
from .host_archives import HostArchives


class SavedArchive:
    """``brought``: the streams that come from the file. ``kept``: those that the cluster keeps."""

    def __init__(self, saved: Store, cluster: HostArchives, may_replace: bool):
        self._saved = saved
        self._cluster = cluster.choice
        with_records = {place.stream for place in saved.copies if count_restored(saved, place)}
        self._newer = with_records & cluster.streams_with_records()
        self.kept = set() if may_replace else self._newer
        self.brought = with_records - self.kept

    def repeated(self) -> list[str]:
        """Say which records the consumers of the file's streams get again."""
        saved = self._saved
        return [
            sentence
            for name in sorted(self.brought)
            for sentence in repeats(
                saved.about.declared.streams[name],
                [copy for place, copy in saved.copies.items() if place.stream == name],
                saved.about,
            )
        ]

    def lines(self) -> list[str]:
        lines = [f"The saved state has {describe(self._saved)}."]
        if self.brought:
            lines.append(f"A full restart brings {_in_words(self.brought)} into the cluster.")
        if replaced := self._newer - self.kept:
            lines.append(f"This replaces what the cluster has in {_in_words(replaced)}.")
        if self.kept:
            lines.append(
                f"Not restored, because the cluster has records there: {_in_words(self.kept)}. To"
                " replace them with the saved ones, add -e aether_allow_data_loss=true."
            )
        return lines

    def choice_of_cluster(self) -> Choice:
        """Return what comes from the hosts, with the declarations and cursors of both."""
        own, saved = self._cluster.about, self._saved.about
        streams = {**own.declared.streams, **{n: saved.declared.streams[n] for n in self.brought}}
        declared = replace(
            own.declared if own.declared.lineage else saved.declared, streams=streams
        )
        cursors = [cursor for cursor in own.cursors if cursor.stream not in self.brought]
        cursors += [cursor for cursor in saved.cursors if cursor.stream in self.brought]
        sources = self._cluster.sources
        return replace(
            self._cluster,
            about=replace(own, declared=declared, cursors=tuple(cursors)),
            sources={
                place: sources[place] for place in sources if place.stream not in self.brought
            },
        )

    def add_to(self, seed: Store) -> None:
        for place in self._saved.copies:
            if place.stream in self.brought:
                seed.take(self._saved, place)


def _in_words(streams: set[str]) -> str:
    return ", ".join(names_of_streams(streams))
