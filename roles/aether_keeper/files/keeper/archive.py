# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The parts of the keeper that work on the archive of entities, streams and topics."""

from __future__ import annotations

import socket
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
        self._data_dir = host.config.data

    def serve(self, connection: socket.socket, client: Any, server: BaseServer) -> None:
        with connection, tls_context().wrap_socket(connection, server_side=True) as encrypted:
            ArchiveHandler(self.own, self.seed, self._data_dir, encrypted, client, server)
