# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Does a node react on its own host? No firewall between the hosts changes that answer."""

from __future__ import annotations

import socket

PATIENCE = 2.0  # seconds without an answer until a node counts as hanging
QUESTION = b"GET /health/live HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"


def reacts(port: int) -> bool | None:
    """Whether the port answers, or closes the connection without an answer.

    One with TLS does that (docs/product.md 7). None if it listens on another address.
    """
    try:
        with socket.create_connection(("127.0.0.1", port), timeout=PATIENCE) as connection:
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
