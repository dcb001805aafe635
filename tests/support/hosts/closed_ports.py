# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Ports that refuse every connection, because the test holds them and does not listen."""

import socket

_HELD = []


def closed_port():
    held = socket.socket()
    held.bind(("", 0))
    _HELD.append(held)
    return held.getsockname()[1]
