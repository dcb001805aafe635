# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the keeper says over HTTP. It needs no key, so it tells no secrets."""

from __future__ import annotations

import json
import socket
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

from aether.host.machine import read_text
from aether.saving.keepers import MOST

from .host import Host


def report(host: Host) -> dict[str, Any]:
    """The other keepers, the plays and the exporter read this (aether/saving/keepers.py)."""
    found = host.shelf.report(host.run_of_node())
    return {
        **(found.version._asdict() if found.version else {}),
        "versions": [version._asdict() for version in found.versions[:MOST]],
        "agreed": dict(zip(("number", "digest"), found.agreed or ())),
        "run": found.run,
        "damaged": sorted(found.damaged),
        "cluster": found.cluster,
        "member": host.me,
        "generation": host.generation,
        "confirmed_seconds_ago": found.confirmed,
        "trouble": host.has_trouble or host.cannot_copy,
        # What booting.py has noted about the start of the node.
        "short_interval": "=" in read_text(host.config.start_environment),
    }


class Server(ThreadingHTTPServer):
    def __init__(self, host: Host):
        listen, port = host.config.listen, host.config.port
        is_for_all = listen == "0.0.0.0" and socket.has_dualstack_ipv6()
        family = socket.AF_INET6 if is_for_all or ":" in listen else socket.AF_INET
        address = ("" if is_for_all else listen, port)
        super().__init__(address, Handler, bind_and_activate=False)
        self.socket.close()
        self.socket = socket.create_server(address, family=family, dualstack_ipv6=is_for_all)
        self.host = host

    def handle_error(self, request: Any, client_address: Any) -> None:
        """Ignore clients that close the connection."""


class Handler(BaseHTTPRequestHandler):
    server: Server
    timeout = 10  # seconds that a client may take to ask

    def do_GET(self) -> None:
        text = json.dumps(report(self.server.host)).encode()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text)

    def log_message(self, format: str, *args: Any) -> None:
        """Do not log each request."""
