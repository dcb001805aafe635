# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""HTTP to scratch nodes, from their host, in a module that imports little."""

from __future__ import annotations

import ssl
from contextlib import closing
from http.client import HTTPConnection, HTTPSConnection
from typing import Any
from urllib.parse import urlsplit


def send(url: str, timeout: float, most: int, *request: Any) -> tuple[int, bytes]:
    """The status, and ``most`` bytes of the answer. ``request``: method, path, body, headers."""
    place = urlsplit(url)
    connection = HTTPConnection(place.netloc, timeout=timeout)
    if place.scheme == "https":
        # Only scratch nodes are in this network.
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        connection = HTTPSConnection(place.netloc, timeout=timeout, context=context)
    with closing(connection):
        connection.request(*request)
        response = connection.getresponse()
        return response.status, response.read(most)
