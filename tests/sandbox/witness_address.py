# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Lets a test ask the nodes from another address than the playbooks on the same machine."""

from __future__ import annotations

import errno
import re
import socket

WITNESS_OCTET = 2
OF_POOL = re.compile(r"(10\.77\.\d+)\.\d+")
_create_connection = socket.create_connection


def send_from_witness_address() -> None:
    """From now on, this process uses that address in each pool that has one."""
    socket.create_connection = _connect


def _connect(address, timeout=None, source_address=None, **options):
    if not isinstance(timeout, (int, float)):  # http.client has an object for the default
        timeout = socket.getdefaulttimeout()
    pool = OF_POOL.fullmatch(str(address[0]))
    if pool and not source_address:
        try:
            return _create_connection(
                address, timeout, (f"{pool[1]}.{WITNESS_OCTET}", 0), **options
            )
        except OSError as error:
            if error.errno != errno.EADDRNOTAVAIL:
                raise
    return _create_connection(address, timeout, source_address, **options)
