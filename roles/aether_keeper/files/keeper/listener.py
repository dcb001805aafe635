# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The keeper's port. systemd holds it open while the keeper restarts.

So a health check waits for a moment instead of failing, also when all keepers restart at once.
"""

from __future__ import annotations

import os
import socket

from aether.host.system.notifying import notify

FIRST_DESCRIPTOR = 3  # sd_listen_fds(3)


def listen(address: str, port: int) -> socket.socket:
    """Raises OSError."""
    name = "%s-%d" % (address.replace(":", "."), port)
    if os.environ.get("LISTEN_PID") == str(os.getpid()):
        kept, kept_name = socket.socket(fileno=FIRST_DESCRIPTOR), os.environ["LISTEN_FDNAMES"]
        if kept_name == name:
            return kept
        with kept:
            kept.shutdown(socket.SHUT_RDWR)  # frees the port, although systemd still has it
        notify("FDSTOREREMOVE=1\nFDNAME=" + kept_name)
    is_for_all = address == "0.0.0.0" and socket.has_dualstack_ipv6()
    family = socket.AF_INET6 if is_for_all or ":" in address else socket.AF_INET
    place = ("" if is_for_all else address, port)
    listener = socket.create_server(place, family=family, dualstack_ipv6=is_for_all)
    notify("FDSTORE=1\nFDNAME=" + name, listener.fileno())
    return listener
