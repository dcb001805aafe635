# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tells systemd something about the own service."""

from __future__ import annotations

import os
import socket
from array import array
from contextlib import suppress


def notify(message: str, *descriptors: int) -> None:
    """sd_notify(3). Does nothing without systemd."""
    path = os.environ.get("NOTIFY_SOCKET", "")
    rights = [(socket.SOL_SOCKET, socket.SCM_RIGHTS, array("i", descriptors))]
    with suppress(OSError), socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as systemd:
        systemd.connect("\0" + path[1:] if path.startswith("@") else path)
        systemd.sendmsg([message.encode()], rights)
