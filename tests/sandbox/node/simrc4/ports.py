# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The HTTP ports of a node."""

from __future__ import annotations

import asyncio
import ssl
from collections.abc import Awaitable, Callable
from functools import partial

from .http import HttpServer, Request, Response
from .node import Node
from .tls import Certificate

Handler = Callable[[Request], Awaitable[Response]]


async def open_ports(node: Node, bind: str, manage: Handler, serve: Handler) -> list[HttpServer]:
    """Raises OSError if one is taken."""
    settings, context, servers = node.settings, None, []
    if settings.tls:
        host, days = node.address.rpartition(":")[0], node.switches.certificate_days
        node.certificate = Certificate(settings.secret, node.id, host, days)
        context = node.certificate.context
        context.verify_mode = ssl.CERT_NONE
    try:
        for port, handler in ((settings.management_port, manage), (settings.app_port, serve)):
            if port:
                servers.append(HttpServer(partial(_unless_hung, node, handler)))
                await servers[-1].take(bind, port, context)
                await servers[-1].answer()
    except OSError:
        await close_ports(servers)
        raise
    return servers


async def close_ports(servers: list[HttpServer]) -> None:
    for server in servers:
        await server.close()


async def _unless_hung(node: Node, handler: Handler, request: Request) -> Response:
    while node.switches.hang and node.exit_code is None and not request.path.startswith("/sim/"):
        await asyncio.sleep(0.05)
    return await handler(request)
