# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Stands in for the keepers' archives, and for the launcher's work on the files of a process."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack, closing, contextmanager
from pathlib import Path

from ...archive.assembly import assemble, export, scratch_folder
from ...archive.choice import choose
from ...archive.errors import ArchiveError
from ...archive.follower import Follower
from ...archive.index import About, Place
from ...archive.processes import OWN_BACKUP, Origin, Process
from ...archive.seeding import write_backup, write_logs
from ...archive.store import Store
from ...host.jars.node_jar import of_jar
from ...host.scratch import Node, Scratch

NO_DECLARATION = "No node has written a backup that declares the stream."


class ScratchData:
    """``folder``: has the JAR, and gets the seed. Its methods raise OSError."""

    def __init__(self, runner: Scratch, folder: Path):
        self._runner = runner
        self._folder = folder
        self._processes: dict[str, Process] = {}  # the last one of each member
        self._seed: Store | None = None

    def prepare(self, node: Node, node_id: str, is_founder: bool) -> None:
        """Give a process a new data folder, because Aether would restore an outdated backup."""
        process = Process(self._runner.data_of(node), node_id)
        with self._runner.new_data(node) as folder:
            if self._seed and is_founder:
                release = of_jar(str(self._folder / "current/aether-node.jar"))
                is_next_release = bool(release and release.is_later)
                about = write_logs(self._seed, process, is_next_release)
                write_backup(folder / OWN_BACKUP, about.declared, is_next_release)
            process.note_origin(Origin(About(), str(folder / OWN_BACKUP)))
        self._processes[node["name"]] = process

    @contextmanager
    def seeding(self, members: Sequence[str]) -> Iterator[None]:
        """Give the founders of this block the data of these members, whose nodes have ended."""
        with closing(Store(self._folder / "seed")) as seed:
            _archive({member: self._processes[member] for member in members}, seed)
            self._seed = seed
            try:
                yield
            finally:
                self._seed = None


def _archive(processes: Mapping[str, Process], seed: Store) -> None:
    """Read the files of each member into an archive, and put the best copies into ``seed``."""
    with scratch_folder() as folder, ExitStack() as stack:
        followers = {m: stack.enter_context(closing(Follower(folder / m))) for m in processes}
        choice = choose({m: followers[m].follow([process]) for m, process in processes.items()})
        if not choice.about.declared.streams:
            raise ArchiveError(NO_DECLARATION)
        if choice.losses:
            raise ArchiveError(" ".join(choice.losses))

        def fetch(member: str, places: Sequence[Place], target: Path) -> None:
            export(followers[member].store, places, target)

        assemble(choice, fetch, seed)
