# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How a keeper is reached."""

from __future__ import annotations

import socket
from types import SimpleNamespace

import pytest
from support.hosts.keeper_hosts import keeper_program


@pytest.fixture(scope="module", autouse=True)
def program(tmp_path_factory):
    with keeper_program(tmp_path_factory.mktemp("keeper")):
        yield


@pytest.mark.parametrize("address", ["127.0.0.1", "::1"])
def test_it_listens_on_ipv4_and_ipv6(address):
    from keeper.report import Server

    with Server(SimpleNamespace(config=SimpleNamespace(listen="0.0.0.0", port=0)), None) as server:
        port = server.socket.getsockname()[1]
        socket.create_connection((address, port), timeout=2).close()
