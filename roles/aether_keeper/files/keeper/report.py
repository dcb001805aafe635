# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the keeper says over HTTP. It needs no key, so it tells no secrets."""

from __future__ import annotations

import json
import socket
from dataclasses import asdict
from http.server import BaseHTTPRequestHandler
from typing import Any
from urllib.parse import urlsplit

from aether.basics.files import read_json
from aether.basics.release import RC4
from aether.host.notes.locking import is_locked
from aether.host.system.cgroups import cpu_limit

from .archive import Archive
from .bounded_server import BoundedServer
from .host import Host
from .listener import listen
from .readers import is_admitted, is_local
from .readiness import Readiness

TLS_HANDSHAKE = b"\x16"
FOR_STRANGERS = (
    "The health check is GET /ready. Only hosts that may use the management port get more."
)


def report(host: Host, archive: Archive) -> dict[str, Any]:
    """The other keepers, the plays and the exporter read this (saving/versions.py)."""
    found = host.shelf.report(host.run_of_node())
    lock = read_json(host.config.lock) if is_locked(host.config.lock) else {}
    # By the unit's name, because a keeper may not see the node's process.
    quota = cpu_limit(0, unit=host.config.node_run.partition("invocation:")[2])
    growth = archive.care.growth_watch.growth
    return {
        **found.states_as_data(),
        "member": host.me,
        "standby": vars(host.standby()),
        "generation": RC4,  # the exporter of collection 0.15.0 counts restarts only with this
        "confirmed_seconds_ago": found.confirmed,
        "holds_back_counts": found.holds_back_counts,
        "may_form": host.may_form() and not archive.seed.is_awaited,  # the launchers ask this
        "archive": archive.own.summary(),
        "verdict": asdict(host.verdict),
        "growth": growth._asdict() if growth else None,
        "trouble": host.has_trouble,
        "cannot_copy": host.cannot_copy,
        # With these, the exporter follows a change of members.
        "endpoints": host.config.options["endpoints"],
        "locked": bool(lock),
        "leaving": lock.get("leaving", []),
        "cpu_limit": quota.cores if quota else None,
    }


class Server(BoundedServer):
    def __init__(self, host: Host, archive: Archive):
        super().__init__(listen(host.config.listen, host.config.port), Handler)
        self.host = host
        self.archive = archive
        self.readiness = Readiness(host)

    def service_actions(self) -> None:
        self.readiness.tick()

    def finish_request(self, request: Any, client_address: Any) -> None:
        """A connection that begins with TLS asks for the archive."""
        request.settimeout(Handler.timeout)
        if request.recv(1, socket.MSG_PEEK) == TLS_HANDSHAKE:
            self.archive.serve(request.dup(), client_address, self)
        else:
            super().finish_request(request, client_address)


class Handler(BaseHTTPRequestHandler):
    server: Server
    timeout = 10  # seconds that a client may take to ask

    def do_GET(self) -> None:
        path = urlsplit(self.path).path.rstrip("/")
        host = self.server.host
        if path == "/ready":
            self._answer_health_check()
        elif path in ("", "/balancers") and not self._may_read():
            self._answer(403, {"error": FOR_STRANGERS})
        elif path == "/balancers":
            self._answer(200, {"balancers": [asdict(each) for each in host.checks.balancers()]})
        elif not path:
            self._answer(200, report(host, self.server.archive))
        else:
            self._answer(404, {"error": "Unknown path. The health check is GET /ready."})

    do_HEAD = do_OPTIONS = do_GET  # the default methods of some health checks

    def _may_read(self) -> bool:
        client = self.client_address[0]
        own = self.connection.getsockname()[0]
        return is_local(client, own) or is_admitted(client, self.server.host.config.service)

    def _answer_health_check(self) -> None:
        why = self.server.readiness.why_not()
        agent = self.headers.get("User-Agent", "")
        state = self.headers.get("X-Haproxy-Server-State", "")
        self.server.host.checks.note(self.client_address[0], agent, state, passed=not why)
        self._answer(503 if why else 200, {"ready": not why, "reason": why})

    def _answer(self, status: int, document: dict[str, Any]) -> None:
        text = json.dumps(document).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(text)

    def log_message(self, format: str, *args: Any) -> None:
        """Do not log each request."""
