# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A keeper takes its faulty member out of the load balancer, and gets the turn for its cure."""

from __future__ import annotations

import itertools
import json
import time
from unittest import mock

import pytest

ORDERS = "entity:orders"


@pytest.fixture
def judged(hosts, monkeypatch):
    """The hosts of a cluster with a keyspace. ``judge`` runs one round of some keepers."""
    monkeypatch.setattr("keeper.judge.SOON", 0.0)
    monkeypatch.setattr("aether.cluster.members.turns.FIRST_CURE_AFTER", 0.0)
    hosts.cluster.declare_stream(ORDERS, 1)
    hosts.cluster.until(lambda: len(hosts.cluster.partitions(ORDERS)[0]["copies"]) == 3)

    def judge(*names):
        for name in names or hosts.keepers:
            keeper = hosts.keepers[name]
            with keeper.host.connect(check_mode=True) as session:
                keeper.judge.round(session)

    hosts.judge = judge
    hosts.cluster.until(lambda: judge() or all(verdict(hosts, n).is_whole for n in hosts.keepers))
    return hosts


def verdict(hosts, name):
    return hosts.keepers[name].host.verdict


def stop_logs(hosts, *names):
    for name in names:
        hosts.cluster.give_log_fault(ORDERS, hosts.cluster.running[name].id, "stopped")
    hosts.cluster.advance(2)


def why_not_ready(hosts, name):
    return hosts.servers[name].readiness.why_not()


def test_a_faulty_member_leaves_the_balancer_at_once_and_then_gets_the_turn(judged):
    stop_logs(judged, "n2")
    judged.judge("n2")
    assert "log_stopped" in why_not_ready(judged, "n2")
    assert not (why_not_ready(judged, "n1") or verdict(judged, "n2").may_end)
    judged.judge("n2")
    assert verdict(judged, "n2").may_end


def test_faulty_members_keep_their_traffic_if_no_other_could_take_it(judged):
    stop_logs(judged, "n1", "n2", "n3")
    for _round in range(3):
        judged.judge()
    assert [why_not_ready(judged, name) for name in judged.keepers] == ["", "", ""]
    assert not any(verdict(judged, name).may_end for name in judged.keepers)


@pytest.mark.parametrize("at_once", [False, True])
def test_only_one_of_two_faulty_members_may_end(judged, monkeypatch, at_once):
    stop_logs(judged, "n2", "n3")
    if at_once:  # n2 has asked the others just before n3 claims the turn
        host = judged.keepers["n2"].host
        with monkeypatch.context() as patch:
            earlier = host.other_keepers()
            patch.setattr(host, "other_keepers", lambda: earlier)
            judged.judge("n3", "n2")
        assert verdict(judged, "n2").claims_turn and verdict(judged, "n3").claims_turn
    allowed = set()
    for name in itertools.islice(itertools.cycle(["n2", "n3"]), 8):
        judged.judge(name)
        allowed.update(each for each in judged.keepers if verdict(judged, each).may_end)
    assert allowed == {"n2"}
    assert verdict(judged, "n3").obstacle == "n2 restarts first."


@pytest.mark.parametrize("cause", ["playbook", "keeper of n3"])
def test_no_cure_during_a_playbook_or_beside_a_keeper_that_may_have_the_turn(judged, cause):
    if cause == "playbook":
        (judged.folder / "lock").write_text(json.dumps({"heartbeat": 600}))
    else:
        judged.stop("n3")
    stop_logs(judged, "n2")
    for _round in range(3):
        judged.judge("n2")
    assert not verdict(judged, "n2").may_end and cause in verdict(judged, "n2").obstacle


def test_a_host_that_has_stood_still_gets_no_traffic_until_it_is_judged(judged):
    judged.servers["n1"].readiness._ticked_at = time.monotonic() - 40
    assert "stood still" in why_not_ready(judged, "n1")
    with mock.patch("aether.operations.data.copy_reading.DECLARED", "/api/v1/unknown"):
        judged.judge("n1")
    assert "copy_behind" in why_not_ready(judged, "n1")
    judged.judge("n1")
    assert why_not_ready(judged, "n1") == ""
