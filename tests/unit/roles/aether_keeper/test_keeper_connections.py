# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How a keeper is reached, and what it does with a key that may only read."""

from __future__ import annotations

import socket
from contextlib import contextmanager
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

    with Server(SimpleNamespace(config=SimpleNamespace(listen="0.0.0.0", port=0))) as server:
        port = server.socket.getsockname()[1]
        socket.create_connection((address, port), timeout=2).close()


@pytest.mark.parametrize(("trouble", "accepts"), [("unauthorized", None), ("hanging", False)])
def test_only_a_write_that_hangs_is_a_reason_to_restart(trouble, accepts):
    from aether.api.client import EndpointTrouble
    from aether.generations.alpha.keeper.own_node import OwnNode

    class Session:
        dialect = SimpleNamespace(change_nothing=lambda: ("POST", "/", {}))

        def endpoint_of(self, node):
            return node

        @contextmanager
        def within(self, requests):
            yield

        def write(self, *unused):
            raise EndpointTrouble(trouble, "no")

    @contextmanager
    def to_write():
        session = Session()
        session.client = session
        yield session

    node = OwnNode(SimpleNamespace(me="n1", connect=to_write))
    assert node._can_write(Session()) is accepts
