# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A server that speaks TLS as a node does."""

from __future__ import annotations

import http.server
import json
import ssl
import threading

from simrc4.tls import Certificate


class Answers(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_GET(self):
        body = json.dumps({"nodeId": "n1"}).encode()
        self.send_response(200)
        self.send_header("content-length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *unused):
        pass


class Server(http.server.ThreadingHTTPServer):
    daemon_threads = True

    def handle_error(self, request, client_address):
        pass  # a handshake that fails is what the tests are about


def served(context=None):
    server = Server(("127.0.0.1", 0), Answers)
    if context:
        server.socket = context.wrap_socket(
            server.socket, server_side=True, do_handshake_on_connect=False
        )
    threading.Thread(
        target=server.serve_forever, kwargs={"poll_interval": 0.01}, daemon=True
    ).start()
    return server


def node_context(secret, host, **more):
    """Return the TLS context of a node, which asks for no client certificate."""
    context = Certificate(secret, "n1", host, **more).context
    context.verify_mode = ssl.CERT_NONE
    return context
