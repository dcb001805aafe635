# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Serves the archive and the node's logs to keepers and launchers, over TLS on its port."""

from __future__ import annotations

import hmac
import json
import os
import shutil
import ssl
import tempfile
from collections.abc import Collection
from dataclasses import asdict
from functools import cache
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from typing import Any

from aether.archive import exchange
from aether.archive.assembly import scratch_folder
from aether.archive.index import Place
from aether.archive.inheritance import pack, places_to_inherit
from aether.host.installed.processes import last_processes

from .archive_peers import identity, key
from .archiver import Archiver
from .seed import Seed

LONGEST_BODY = 8 * 2**20


@cache
def tls_context() -> ssl.SSLContext:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    with tempfile.NamedTemporaryFile("w") as file:
        file.write(identity())
        file.flush()
        context.load_cert_chain(file.name)
    return context


class ArchiveHandler(BaseHTTPRequestHandler):
    timeout = 10  # seconds that a client may be silent

    def __init__(self, archiver: Archiver, seed: Seed, data_dir: str, *arguments: Any):
        self._archiver = archiver
        self._seed = seed
        self._data_dir = data_dir
        super().__init__(*arguments)

    def do_POST(self) -> None:
        shown = self.headers.get(exchange.KEY_HEADER, "")
        if not hmac.compare_digest(shown.encode(), key().encode()):
            self._answer(403, {"error": "The key does not follow from its cluster secret."})
            return
        length = min(int(self.headers.get("Content-Length", 0)), LONGEST_BODY)
        try:
            self._serve(json.loads(self.rfile.read(length)))
        except OSError as error:
            self._answer(503, {"error": str(error)})

    def _serve(self, body: Any) -> None:
        if self.path == exchange.INDEX:
            self._answer(200, asdict(self._archiver.follow()))
        elif self.path == exchange.PARTITIONS:
            with scratch_folder() as folder:
                self._archiver.export([Place(*place) for place in body], folder / "part")
                self._send_file(folder / "part")
        elif self.path == exchange.SEED:
            self._send_file(self._seed.path)
        elif self.path == exchange.LOGS:
            self._send_logs(body["node_id"], body["without"])
        else:
            self._answer(404, {"error": "Unknown path."})

    def _send_logs(self, node_id: str, without: Collection[str]) -> None:
        """Send them as they are read, because they may be large. A torn ZIP file cannot be read."""
        present = last_processes(self._data_dir)[-1:]
        if [process.node_id for process in present] != [node_id]:
            raise OSError(f"{node_id} does not run here.")
        places = [p for p in places_to_inherit(present[0]) if p.identity not in without]
        self.send_response(200)
        self.end_headers()
        pack(present[0], places, self.wfile)

    def _answer(self, status: int, document: object) -> None:
        text = json.dumps(document).encode()
        self._begin(status, len(text))
        self.wfile.write(text)

    def _send_file(self, path: Path) -> None:
        with open(path, "rb") as file:
            self._begin(200, os.fstat(file.fileno()).st_size)
            shutil.copyfileobj(file, self.wfile)

    def _begin(self, status: int, length: int) -> None:
        self.send_response(status)
        self.send_header("Content-Length", str(length))
        self.end_headers()

    def log_message(self, format: str, *args: Any) -> None:
        """Do not log each request."""
