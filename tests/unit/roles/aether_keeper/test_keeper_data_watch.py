# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""For how long a founder that has started with data gets no traffic."""

from __future__ import annotations

import time
from types import SimpleNamespace

import pytest

pytestmark = pytest.mark.usefixtures("program")

SLICE = "org.example:orders:1.0.0"


@pytest.fixture
def founder(monkeypatch):
    """A member whose slice runs, and whose partitions are not all served yet."""
    from keeper import data_watch

    own = SimpleNamespace(uptime=20, targets={SLICE: 3})
    found = SimpleNamespace(own=own, active=["n1"], findings=["no owner"], unused=[])
    layout = SimpleNamespace(targets=own.targets, active=lambda _slice: found.active)
    look = SimpleNamespace(view=lambda _name: own, layout=layout)

    def read_copies(_session, _look):
        return SimpleNamespace(findings=lambda: found.findings, unused=found.unused)

    monkeypatch.setattr(data_watch, "read_copies", read_copies)
    watch = data_watch.DataWatch(SimpleNamespace(me="n1", seeded_streams=lambda: ["orders"]))

    def is_loading(run="1"):
        time.sleep(data_watch.PAUSE + 0.1)
        return watch.is_loading(SimpleNamespace(look=lambda: look), run)

    found.is_loading = is_loading
    return found


def test_it_waits_once_for_each_run_of_the_node(founder):
    assert founder.is_loading()
    founder.findings = []
    assert not founder.is_loading()
    founder.findings = ["no owner"]
    assert not founder.is_loading()
    assert founder.is_loading(run="2")


def test_a_broken_partition_keeps_no_traffic_from_the_others(founder):
    assert founder.is_loading()
    time.sleep(121)
    assert not founder.is_loading()


def test_a_keyspace_is_awaited_until_the_slices_have_run_for_a_while(founder):
    founder.findings, founder.unused, founder.active = [], ["entity:orders"], []
    assert founder.is_loading()
    time.sleep(30)
    founder.active = ["n1"]
    assert founder.is_loading()
    time.sleep(9)
    assert not founder.is_loading()


def test_the_wait_begins_with_the_applications(founder):
    founder.own.targets.clear()
    assert not founder.is_loading()
    founder.own.targets[SLICE] = 3
    assert founder.is_loading()


def test_a_keeper_that_starts_later_holds_nothing_back(founder):
    founder.own.uptime = 3600
    assert not founder.is_loading()
