# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which sides of a blue-green pair does the exporter on this host watch, and which are left?"""

from __future__ import annotations

import socket
from collections.abc import Mapping
from typing import Any
from urllib.parse import urlsplit

from ...basics.errors import Data

CONNECT_TIMEOUT = 2.0  # seconds


def watched_sides(settings: Mapping[str, Any]) -> list[Data]:
    """Describe each side in the exporter's configuration."""
    return [
        {
            "group": side["group"],
            "endpoints": side["options"]["endpoints"],
            "is_gone": _is_gone(side),
        }
        for side in (settings, *settings["other_sides"])
    ]


def _is_gone(side: Mapping[str, Any]) -> bool:
    """Tell whether each host refuses the ports of its node and its keeper.

    A host that does not answer proves nothing: the exporter has to raise the alerts for it.
    """
    urls = [urlsplit(endpoint.rpartition("=")[2]) for endpoint in side["options"]["endpoints"]]
    return all(
        _refuses(str(url.hostname), port)
        for url in urls
        for port in (side["keeper_port"], url.port)
        if port
    )


def _refuses(address: str, port: int) -> bool:
    try:
        socket.create_connection((address, port), CONNECT_TIMEOUT).close()
    except OSError as error:
        return isinstance(error, ConnectionRefusedError)
    return False
