# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tasks change one member at a time, and none after a member that is not back."""

import multiprocessing
import signal
import time
from contextlib import contextmanager

import pytest
from ansible import constants
from ansible_collections.pragmatica.aether.plugins.action import aether_node
from ansible_collections.pragmatica.aether.plugins.module_utils.api.endpoints import parse_endpoints
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.ending import (
    finished_first,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.step import (
    drain,
    member_process,
    node,
    node_change,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run import turn
from simrc4.testing import Cluster
from simrc4.world import SECRET
from support.plays.actions import action

FORK = multiprocessing.get_context("fork")
SHOP = ["n1=http://127.0.0.1:1", "n2=http://127.0.0.1:2"]
BLOG = ["n1=http://127.0.0.1:3", "n2=http://127.0.0.1:4"]
PLANNED = {"action": "restart", "count": 2}
pytestmark = pytest.mark.filterwarnings("ignore:.*fork:DeprecationWarning")


@pytest.fixture(autouse=True)
def own_run(tmp_path, monkeypatch):
    (tmp_path / "run").mkdir()
    monkeypatch.setattr(constants, "DEFAULT_LOCAL_TMP", str(tmp_path / "run"))
    monkeypatch.setattr(turn, "LONGEST_TURN", 0.2)
    monkeypatch.setattr(turn, "WORKERS_START_WITHIN", 0.0)
    monkeypatch.setattr(aether_node, "BACK_WITHIN", 1.0)
    monkeypatch.setattr(aether_node, "SECOND_OPINION", 0.5)
    turn._lock_file.cache_clear()
    yield
    turn.release()
    turn._lock_file.cache_clear()


def turn_of(endpoints):
    return turn.Turn("aether_nodes", parse_endpoints(endpoints), print)


@contextmanager
def other_worker(endpoints):
    """Let a process hold the turn, and kill it afterwards."""
    reader, writer = FORK.Pipe()

    def hold():
        writer.send(all(map(turn._try_lock, turn_of(endpoints)._places)))
        signal.pause()

    worker = FORK.Process(target=hold)
    worker.start()
    try:
        yield reader.recv()
    finally:
        worker.kill()
        worker.join()


def is_free(endpoints):
    with other_worker(endpoints) as has_turn:
        return has_turn


def run(module, task="play.yml:7", poll=1, variables=None, **options):
    plugin = action(module, cluster_secret=SECRET, **options)
    plugin._task.get_path = lambda: task
    plugin._task.poll = poll
    return plugin.run(task_vars=variables or {})


@pytest.mark.parametrize(
    ("module", "options", "holds"),
    [
        ("aether_node", {"state": "restarted"}, True),
        ("aether_node", {"state": "stopped"}, True),
        ("aether_node", {"state": "started"}, True),
        ("aether_node", {"state": "restarted", "step": PLANNED}, True),
        ("aether_node", {"state": "restarted", "step": {"action": "form"}}, False),
        ("aether_node", {"state": "restarted", "check_mode": True}, False),
        ("aether_node", {"state": "present"}, False),
        ("aether_drain", {}, True),
        ("aether_drain", {"state": "active"}, True),
        ("aether_drain", {"check_mode": True}, False),
    ],
)
def test_a_change_holds_the_turn_of_its_own_cluster(monkeypatch, module, options, holds):
    def probe(_params, _session):
        return {"free": [is_free(SHOP), is_free(SHOP[1:]), is_free(BLOG)]}

    monkeypatch.setattr(node, "run", probe)
    monkeypatch.setattr(drain, "run", probe)
    result = run(module, name="n1", endpoints=SHOP, **options)
    assert result["free"] == [not holds, not holds, True]
    assert is_free(SHOP)


@pytest.mark.parametrize("keywords", [{"delegate_to": "n2"}, {"async_val": 60}])
def test_a_drain_on_a_host_waits_until_the_other_worker_has_gone(keywords):
    with other_worker(SHOP):
        refused = run("aether_drain", name="n1", endpoints=SHOP, **keywords)
    assert refused["failure"]["kind"] == "busy"
    assert "failed" not in run("aether_drain", name="n1", endpoints=SHOP, **keywords)
    assert is_free(SHOP) is ("async_val" not in keywords)


def test_a_restart_in_the_background_is_refused():
    result = run("aether_node", name="n1", state="restarted", endpoints=SHOP, async_val=9, poll=0)
    assert result["failed"] and "Remove async" in result["msg"]


def test_the_timeout_of_a_task_stands_still_while_it_waits():
    earlier = signal.setitimer(signal.ITIMER_REAL, 500)
    timers = []
    waiting = turn.Turn(
        "aether_nodes",
        parse_endpoints(SHOP),
        lambda _line: timers.append(signal.getitimer(signal.ITIMER_REAL)[0]),
    )
    with other_worker(SHOP), pytest.raises(AetherError):
        waiting.take("n1")
    left, _interval = signal.setitimer(signal.ITIMER_REAL, *earlier)
    assert timers == [0] and left > 400


def test_the_timeout_of_a_task_does_not_come_between_stop_and_start():
    earlier = signal.setitimer(signal.ITIMER_REAL, 30)
    with finished_first():
        during, _interval = signal.getitimer(signal.ITIMER_REAL)
    after, _interval = signal.setitimer(signal.ITIMER_REAL, *earlier)
    assert 0 < after <= 31 and during > 120


@pytest.fixture
def five():
    with Cluster() as cluster:
        cluster.form(5)
        yield cluster


@pytest.fixture
def change(five, monkeypatch):
    """Run a task whose operation ends as told. Returns the kind of its failure."""
    endpoints = five.endpoint_list()

    def run_task(name, state="restarted", error="", **more):
        def operation(_params, _session):
            if error:
                raise AetherError(error, "It has failed.")
            return {}

        monkeypatch.setattr(node, "run", operation)
        result = run("aether_node", name=name, state=state, endpoints=endpoints, **more)
        return result.get("failure", {}).get("kind")

    return run_task


def kill(cluster, member):
    cluster.kill(member)
    time.sleep(1)


@pytest.mark.parametrize("error", ["", "bad_start"])
def test_no_member_stops_after_one_that_is_not_back(five, change, error):
    change("n5", error=error)
    kill(five, "n5")
    assert change("n2") == "not_back"
    assert change("n3", "stopped", task="play.yml:20") == "not_back"
    assert change("n5") is None


def test_a_failed_canary_ends_its_task_until_it_succeeds(change):
    change("n5", error="worse")
    assert change("n2") == "not_back"
    assert change("n2", task="play.yml:20") is None
    change("n5")
    assert change("n2") is None


def test_a_member_that_is_down_may_always_start(five, change):
    change("n5", error="bad_start")
    kill(five, "n4")
    assert change("n4") is None


def test_a_task_has_the_turn_again_after_it_let_a_member_go_first(five, monkeypatch):
    endpoints = five.endpoint_list()
    monkeypatch.setattr(node, "run", lambda *_arguments: {"is_free": is_free(endpoints)})
    kill(five, "n4")
    assert run("aether_node", name="n2", state="restarted", endpoints=endpoints)["is_free"] is False


def test_a_refusal_and_a_wanted_stop_hold_up_nobody(five, change):
    change("n4", error="refused")
    change("n5")
    kill(five, "n5")
    assert change("n5", "stopped") is None
    assert change("n2") is None


def test_a_stop_on_the_wrong_host_is_no_success(change):
    assert change("n5", "stopped") == "not_changed"


def test_a_member_that_stops_during_the_preparation_prevents_the_restart(five, monkeypatch):
    """Five members would keep their majority without both."""
    monkeypatch.setattr(member_process, "GATE_TIMEOUT", 1.0)
    monkeypatch.setattr(member_process.MemberProcess, "change_service", lambda *_own: {})
    monkeypatch.setattr(node_change.NodeChange, "provide_jars", lambda *_own: kill(five, "n4"))
    result = run("aether_node", name="n3", state="restarted", endpoints=five.endpoint_list())
    assert [refusal["code"] for refusal in result["failure"]["refusals"]] == ["vacant_seat"]
