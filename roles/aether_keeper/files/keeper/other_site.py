# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Copies each new state to another site, while the keeper goes on with its other work."""

from __future__ import annotations

import hashlib
import os
import shlex
import subprocess
import threading

from aether.cluster.look import Look
from aether.host.notes.notes import COPIED
from aether.host.system.machine import read_text
from aether.saving import stored

from .host import Host, log

LONGEST_COPY = 600.0  # seconds


class OtherSite:
    """``config.copy`` is a folder, or a command that gets the path of a state.

    ``copying``: the thread of the last copy.
    """

    def __init__(self, host: Host):
        self.host = host
        self.copying = threading.Thread(target=self.send)  # never runs: the first copy replaces it
        self._note = os.path.join(host.shelf.folder, COPIED)
        self._said = ""

    def send(self, look: Look) -> None:
        """Begin to copy the newest state, unless this keeper has copied it to that site.

        Only the leader's keeper does it. A new leader cannot know what the former one has copied,
        so it copies the state again.
        """
        target, copy = self.host.config.copy, self.host.shelf.copy
        if not target or copy is None or look.leader != self.host.me:
            self.host.cannot_copy = False
            return
        # The command may have a password.
        note = "%s %s" % (os.path.basename(copy.path), hashlib.sha256(target.encode()).hexdigest())
        if not self.copying.is_alive() and read_text(self._note) != note:
            arguments = target, copy.path, note
            self.copying = threading.Thread(target=self._copy, args=arguments, daemon=True)
            self.copying.start()

    def _copy(self, target: str, path: str, note: str) -> None:
        why = ""
        try:
            command = ["cp", "-r", "-t", target] if os.path.isdir(target) else shlex.split(target)
            words = [*command, path]
            subprocess.run(words, stdin=subprocess.DEVNULL, timeout=LONGEST_COPY, check=True)
            stored.write(self._note, note.encode())
        except (OSError, ValueError, subprocess.SubprocessError) as error:
            if isinstance(error, (subprocess.CalledProcessError, subprocess.TimeoutExpired)):
                error.cmd = words[0]  # its arguments may have a password
            why = "The state is not copied to the other site: %s" % error
        if why and why != self._said:
            log(why)
        self.host.cannot_copy, self._said = bool(why), why
