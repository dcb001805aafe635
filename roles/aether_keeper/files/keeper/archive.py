# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The parts of the keeper that work on the archive of entities, streams and topics."""

from __future__ import annotations

import socket
import threading
from socketserver import BaseServer
from typing import Any

from .archive_care import ArchiveCare
from .archive_peers import ArchivePeers
from .archive_requests import ArchiveHandler, tls_context
from .archiver import Archiver
from .host import Host
from .seed import Seed


class Archive:
    def __init__(self, host: Host):
        self.own = Archiver(host)
        self.peers = ArchivePeers(host, self.own)
        self.seed = Seed(host, self.own, self.peers)
        self.care = ArchiveCare(host, self.own, self.peers, self.seed)
        self._threads = [
            threading.Thread(target=job.run, daemon=True) for job in (self.own, self.care)
        ]

    def start(self) -> None:
        for thread in self._threads:
            thread.start()

    @property
    def has_ended(self) -> bool:
        """Whether an unexpected error has ended a thread. Then the keeper must start again."""
        return any(thread.ident and not thread.is_alive() for thread in self._threads)

    def serve(self, connection: socket.socket, client: Any, server: BaseServer) -> None:
        with connection, tls_context().wrap_socket(connection, server_side=True) as encrypted:
            ArchiveHandler(self.own, self.seed, encrypted, client, server)
