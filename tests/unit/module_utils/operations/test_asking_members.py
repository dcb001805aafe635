# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which members a session asks after a look."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.endpoints import EndpointTrouble
from ansible_collections.pragmatica.aether.plugins.module_utils.api.management.api import API
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.session import Session
from support.clusters.builders import cluster, gone, member

THREE = ["n1", "n2", "n3"]


@pytest.fixture
def session():
    endpoints = ["n%d=http://127.0.0.1:%d" % (number, number) for number in (1, 2, 3)]
    with Session({"endpoints": endpoints}) as made:
        yield made


def name(_client, endpoint):
    return [endpoint.name]


def test_a_member_that_is_down_is_not_asked_for_its_events(session, monkeypatch):
    monkeypatch.setattr(API, "slice_events", name)
    session.last = cluster(gone("n1"), member("n2", THREE), member("n3", THREE))
    assert session.events() == ["n2"]


def test_the_witness_is_the_leader(session):
    session.last = cluster(*(member(node, THREE, leader="n2") for node in THREE))
    assert session.ask_witness(name) == ["n2"]


def test_nothing_is_known_without_a_witness_that_answers(session):
    def silent(_client, _endpoint):
        raise EndpointTrouble("down", "no connection")

    session.last = cluster(*(member(node, THREE) for node in THREE))
    assert session.ask_witness(silent) is None
    session.last = cluster(*map(gone, THREE))
    assert session.ask_witness(name) is None and session.last.layout.hosts == {}
