# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A side of a pair is gone only if its hosts refuse the ports of its nodes and keepers."""

import socket

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.uninstall.exporter_sides import (  # noqa: E501
    watched_sides,
)


def side(group, node, keeper):
    endpoint = f"n1=http://127.0.0.1:{node.getsockname()[1]}"
    return {
        "group": group,
        "keeper_port": keeper.getsockname()[1],
        "options": {"endpoints": [endpoint]},
    }


@pytest.fixture
def closed():
    with socket.socket() as bound:
        bound.bind(("127.0.0.1", 0))
        yield bound


def test_a_node_or_a_keeper_keeps_its_side(closed):
    with socket.create_server(("127.0.0.1", 0)) as open_port:
        others = [side("stopped", closed, open_port), side("no keepers", open_port, closed)]
        sides = watched_sides({**side("removed", closed, closed), "other_sides": others})
    assert [side["is_gone"] for side in sides] == [True, False, False]


def test_a_host_that_does_not_answer_keeps_its_side(closed, monkeypatch):
    def time_out(*_arguments):
        raise socket.timeout

    monkeypatch.setattr(socket, "create_connection", time_out)
    (dead,) = watched_sides({**side("dead", closed, closed), "other_sides": []})
    assert not dead["is_gone"]
