# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""When a keeper restarts a node that hangs, and when it leaves it alone."""

from __future__ import annotations

import json
import time
from types import SimpleNamespace

import pytest
from support.hosts.keeper_hosts import CART

OWN_NODE = "aether.generations.alpha.keeper.own_node"


@pytest.fixture
def hosts(made, monkeypatch):
    """``hosts.seconds``: by how much the clock of the keepers' timers is ahead."""
    hosts = made()
    hosts.seconds = 0.0
    clock = SimpleNamespace(monotonic=lambda: time.monotonic() + hosts.seconds, sleep=time.sleep)
    monkeypatch.setattr("aether.basics.waiting.time", clock)
    monkeypatch.setattr("aether.host.system.liveness.PATIENCE", 0.3)
    for keeper in hosts.keepers.values():
        keeper.host.config.options.update(api="v1", read_timeout=0.3)
        keeper.host.close()
    return hosts


def restarts_after(hosts, seconds, *nodes):
    """Run a round of these keepers, let time pass, and run another one."""
    for passing in (seconds, 0):
        for node in nodes:
            hosts.keepers[node].round()
        hosts.seconds += passing
    return hosts.ending()


def order(hosts, node):
    return (hosts.folder / node / "restart-node").read_text(encoding="utf-8")


@pytest.mark.parametrize("node", ["n1", "n3"])
def test_a_frozen_node_is_killed_and_is_a_member_again(hosts, node):
    hosts.cluster.freeze(node)
    hosts.cluster.wait(lambda: hosts.cluster.connected("n2") == 1, "the others to drop it")
    hosts.cluster.wait(lambda: hosts.active("n2") == 2, "the instances to move")
    assert restarts_after(hosts, 46, node) == [node]
    assert order(hosts, node) == "0 kill\n"
    hosts.obey(node)
    hosts.cluster.wait(lambda: hosts.cluster.sees_all(node, hosts.cluster.ids), "it to be back")


def test_a_node_that_hangs_and_stays_connected_is_away_until_the_others_notice(hosts):
    hosts.cluster.set("n3", hang=True)
    assert restarts_after(hosts, 46, "n3") == ["n3"]
    assert order(hosts, "n3") == "20 kill\n"


def test_pauses_of_30_seconds_are_no_hang(hosts):
    for _pause in range(2):
        hosts.cluster.set("n3", hang=True)
        assert restarts_after(hosts, 30, "n3") == []
        hosts.cluster.set("n3", hang=False)
        assert restarts_after(hosts, 30, "n3") == []


def test_the_silence_of_a_previous_start_does_not_count(hosts):
    hosts.cluster.set("n3", hang=True)
    assert restarts_after(hosts, 30, "n3") == []
    hosts.restarted("n3")
    assert restarts_after(hosts, 30, "n3") == []


def test_a_node_that_is_stopped_stays_so(hosts):
    hosts.cluster.stop("n3")
    assert restarts_after(hosts, 600, "n3") == []


def test_no_restart_under_the_lock_of_a_play(hosts):
    lock = hosts.folder / "lock"
    lock.write_text(json.dumps({"until": time.time() + 600}), encoding="utf-8")
    hosts.cluster.set("n3", hang=True)
    assert restarts_after(hosts, 600, "n3") == []
    lock.unlink()
    assert restarts_after(hosts, 0, "n3") == ["n3"]


def test_no_restart_where_the_keepers_may_only_save(hosts):
    hosts.keepers["n3"].host.config.restore = False
    hosts.cluster.set("n3", hang=True)
    assert restarts_after(hosts, 600, "n3") == []


def test_the_last_copy_of_the_state_is_not_restarted(hosts, monkeypatch):
    monkeypatch.setattr(f"{OWN_NODE}.STUCK", 0.0)
    hosts.cluster.freeze("n3")
    for node in ("n1", "n2"):
        hosts.cluster.kill(node)
        hosts.stop(node)
    assert restarts_after(hosts, 3600, "n3") == []
    hosts.start("n2")  # now most hosts show that they have saved it
    assert restarts_after(hosts, 0, "n3") == ["n3"]


@pytest.mark.lengthy
def test_all_nodes_hang_and_come_back_with_the_state(hosts):
    cluster, before = hosts.cluster, hosts.saved("n1")
    for node in cluster.ids:
        cluster.freeze(node)
    assert restarts_after(hosts, 46, *cluster.ids) == cluster.ids
    assert {order(hosts, node) for node in cluster.ids} == {"20 kill\n"}
    hosts.restart_cluster()  # in turn, as booting.py sees to
    for node in cluster.ids:
        hosts.start_again(node)
    hosts.rounds_until(lambda: hosts.running() == {CART}, "the slice to run")
    hosts.settle()
    assert hosts.saved("n1") == before
    assert cluster.get("n2", "/api/config/overrides")["greeting"] == "hello"
