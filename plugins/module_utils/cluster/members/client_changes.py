# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What others must change when a cluster gets TLS or API keys. A plan says it before any stop."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from ..applications.needs import Route

GETS_TLS = (
    "The application's port changes to HTTPS. Get the CA's certificate with the playbook authority,"
    " and let the load balancer verify the members. In HAProxy, these are the lines:"
)
LOSES_TLS = "The application's port changes to plain HTTP. Change the load balancer to that."
SERVER = "  server {name} {socket} ssl verify required ca-file /etc/aether-ca.pem"
GETS_KEYS = "The management API will need an API key. If you have an exporter, run monitoring next."


def routes_needing_a_key(routes: Iterable[Route]) -> list[str]:
    """List the routes that everybody may use without keys, and only callers with a key after."""
    return sorted({f"{r.method} {r.path}" for r in routes if r.users in ("unspecified", "")})


def balancer_lines(had_tls: bool, gets_tls: bool, sockets: Sequence[tuple[str, str]]) -> list[str]:
    """``sockets``: each member's name, with the address and port of its application."""
    if had_tls == gets_tls:
        return []
    if not gets_tls:
        return [LOSES_TLS]
    return [GETS_TLS, *(SERVER.format(name=name, socket=socket) for name, socket in sockets)]


def key_lines(routes: Sequence[str]) -> list[str]:
    """Describe the first keys of a cluster. ``routes``: those that will need one."""
    if not routes:
        return [GETS_KEYS, "No route of the applications will need a key."]
    heading = "These routes are not declared public, and will need a key of aether_api_keys:"
    return [GETS_KEYS, heading, *(f"  {route}" for route in routes)]
