# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Copies the state and the data to another site, while the keeper goes on with its other work."""

from __future__ import annotations

import hashlib
import os
import shlex
import shutil
import subprocess
import threading
import time
from functools import partial
from pathlib import Path

from aether.archive.assembly import scratch_folder
from aether.archive.choice import choose
from aether.basics.files import replacing
from aether.cluster.look import Look
from aether.host.notes.notes import COPIED
from aether.host.system.machine import read_text
from aether.saving import saved, stored
from aether.saving.layout import DATA, MANIFEST

from .archive import Archive
from .host import Host, log

# Seconds
LONGEST_COPY = 600.0
DATA_EVERY = 20.0


class OtherSite:
    """``config.copy`` is a folder, or a command that gets the path of a state.

    ``copying``: the thread of the last copy.
    """

    def __init__(self, host: Host, archive: Archive):
        self.host = host
        self.copying = threading.Thread()  # never runs: the first copy replaces it
        self._archive = archive
        self._note = os.path.join(host.shelf.folder, COPIED)
        self._said = ""
        self._data_due_at = float("-inf")

    def send(self, look: Look) -> None:
        """Begin to copy the newest state, if it is new or the data may have changed.

        Only the leader's keeper does it. A new leader cannot know what the former one has copied,
        so it copies the state again.
        """
        target, copy = self.host.config.copy, self.host.shelf.copy
        if not target or copy is None or look.leader != self.host.me:
            self.host.cannot_copy = False
            return
        # The command may have a password.
        name = f"{os.path.basename(copy.path)} {hashlib.sha256(target.encode()).hexdigest()}"
        is_new = read_text(self._note).partition("\n")[0] != name
        is_due = is_new or (self._has_data() and time.monotonic() > self._data_due_at)
        if is_due and not self.copying.is_alive():
            arguments = target, Path(copy.path), name
            self.copying = threading.Thread(target=self._try, args=arguments, daemon=True)
            self.copying.start()

    def _has_data(self) -> bool:
        return bool(self._archive.own.index.about.declared.streams)

    def _try(self, target: str, state: Path, name: str) -> None:
        began = time.monotonic()
        why = ""
        try:
            if self._has_data():
                self._copy_with_data(target, state, name)
            else:
                _copy(target, state)
                stored.write(self._note, name.encode())
        except (OSError, ValueError, subprocess.SubprocessError) as error:
            why = f"The state is not copied to the other site: {error}"
        if why and why != self._said:
            log(why)
        self.host.cannot_copy, self._said = bool(why), why
        # Large data must not keep the keepers busy all the time.
        self._data_due_at = began + max(DATA_EVERY, 3 * (time.monotonic() - began))

    def _copy_with_data(self, target: str, state: Path, name: str) -> None:
        """An incomplete archive does not replace the last copy."""
        indexes = self._archive.peers.indexes()
        choice = choose(indexes)
        if choice.missing:
            raise ValueError(" ".join(choice.missing))
        ends = [(copy.place, copy.rank) for index in indexes.values() for copy in index.copies]
        cursors = [cursor[:4] for cursor in choice.about.cursors]
        progress = repr([choice.about.generation, ends, cursors])
        note = f"{name}\n{hashlib.sha256(progress.encode()).hexdigest()}"
        if note == read_text(self._note):
            return
        with scratch_folder() as folder:
            whole = Path(shutil.copytree(state, folder / state.name))
            self._archive.peers.pack(choice, whole / DATA)
            saved.note_data(whole)
            _copy(target, whole)
        stored.write(self._note, note.encode())


def _copy(target: str, state: Path) -> None:
    if os.path.isdir(target):
        _copy_into(Path(target, state.name), state)
        return
    words = [*shlex.split(target), str(state)]
    try:
        subprocess.run(words, stdin=subprocess.DEVNULL, timeout=LONGEST_COPY, check=True)
    except (subprocess.CalledProcessError, subprocess.TimeoutExpired) as error:
        error.cmd = words[0]  # its arguments may have a password
        raise


def _copy_into(folder: Path, state: Path) -> None:
    """Replace file by file, and the manifest last. So the previous copy is never torn."""
    without_manifest = shutil.ignore_patterns(MANIFEST)
    copy = partial(shutil.copytree, copy_function=_replace, dirs_exist_ok=True)
    copy(state, folder, ignore=without_manifest)
    _replace(state / MANIFEST, folder / MANIFEST)


def _replace(source: str | Path, target: str | Path) -> None:
    with open(source, "rb") as original, replacing(target) as file:
        shutil.copyfileobj(original, file)
