# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the archive needs beside the node's logs, from the cluster and from the other keepers."""

from __future__ import annotations

import time
from contextlib import suppress

from aether.api.client import EndpointTrouble
from aether.basics.errors import AetherError
from aether.operations.data.catalog import enter_streams
from aether.operations.data.cursors import read_cursors, read_voters
from aether.operations.session import Session

from .archive_peers import ArchivePeers
from .archiver import Archiver
from .growth_watch import GrowthWatch
from .host import RENEWAL, Host, log
from .seed import Seed

# Seconds
INTERVAL = 2.0
ASK_PEERS_EVERY = 15.0


class ArchiveCare:
    """It has a thread and a session of its own, because the keeper's loop may wait for minutes."""

    def __init__(self, host: Host, archiver: Archiver, peers: ArchivePeers, seed: Seed):
        self._host = host
        self._archiver = archiver
        self._peers = peers
        self._seed = seed
        self.growth_watch = GrowthWatch(host)
        self._asked_peers_at = float("-inf")
        self._said = ""
        self._entered_in = ""

    def run(self) -> None:
        while True:
            try:
                self._run_in_session()
            except (AetherError, OSError) as error:
                if str(error) != self._said:
                    log(str(error))
                self._said = str(error)
                time.sleep(INTERVAL)

    def _run_in_session(self) -> None:
        """Return when the session is old, or the node has started again."""
        opened_at = time.monotonic()
        run = self._host.run_of_node()
        with self._host.connect() as session:
            while run == self._host.run_of_node() and time.monotonic() - opened_at < RENEWAL:
                self.round(session)
                time.sleep(INTERVAL)

    def round(self, session: Session) -> None:
        if self._note_serving(session):
            self._seed.discard()
            self._ask_peers()
            self._enter_streams(session)
            if self._archiver.index.about.declared.streams:
                self.growth_watch.follow(session)
        else:
            self._seed.prepare()

    def _enter_streams(self, session: Session) -> None:
        """Do it once for each run of a founder, and leave out what has been deleted since."""
        run = self._host.run_of_node()
        if run != self._entered_in:
            present = self._archiver.index.about.declared.by_folder
            streams = [each for each in self._host.seeded_streams() if each.folder in present]
            with suppress(EndpointTrouble):  # the next round tries it again
                session.ask(self._host.me, enter_streams, streams)
                self._entered_in = run

    def _note_serving(self, session: Session) -> bool:
        """Note the members and the cursors. Tell whether the own node is in a cluster."""
        about = self._archiver.index.about
        try:
            members = session.ask(self._host.me, read_voters)
            if members:
                cursors = session.ask(self._host.me, read_cursors, about.declared.streams)
                self._archiver.note_serving(about.generation, members, cursors)
        except EndpointTrouble:
            return False
        return bool(members)

    def _ask_peers(self) -> None:
        index = self._archiver.index
        declared = index.about.declared
        lacks_something = any(
            copy.has_gap or copy.place.folder not in declared.by_folder for copy in index.copies
        )
        if lacks_something or time.monotonic() - self._asked_peers_at > ASK_PEERS_EVERY:
            self._asked_peers_at = time.monotonic()
            self._peers.complete_own()
