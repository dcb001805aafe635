# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Does a node or a keeper react on its own host? No firewall changes that answer."""

from __future__ import annotations

import socket

from ...basics.files import read_json

PATIENCE = 2.0  # seconds without an answer until a node counts as hanging
KEEPER_TRIES = 3  # its port is open while it starts
LOOPBACK = {"": "127.0.0.1", "0.0.0.0": "127.0.0.1", "::": "::1"}
QUESTION = b"GET /health/live HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"


def reacts(port: int, address: str = "") -> bool | None:
    """Whether the port answers, or closes the connection without an answer.

    One with TLS does that. None if it listens on another address.
    """
    place = LOOPBACK.get(address, address), port
    try:
        with socket.create_connection(place, timeout=PATIENCE) as connection:
            connection.sendall(QUESTION)
            connection.recv(1)
    except ConnectionRefusedError:
        return None
    except socket.timeout:
        return False
    except OSError:
        pass
    return True


def hangs(port: int) -> bool:
    """Whether the port is open and stays silent. A node that starts or has ended refuses."""
    return reacts(port) is False


def keeper_hangs(service: str) -> bool:
    """Whether this service is a keeper whose port is open and stays silent."""
    config = read_json(f"/etc/{service}/keeper.json")
    if "port" not in config:
        return False
    answers = (reacts(config["port"], config.get("listen", "")) for _try in range(KEEPER_TRIES))
    return all(answer is False for answer in answers)
