# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""When things happen: the simulated node against the recorded timelines, within 20 %.

Measured in virtual time, at a fraction of the product's, and scaled back. What is one fixed time in the product (a timer) is
compared with the recorded number. What differs from start to start there (starting itself: 5 s to 15 s) is compared
with the range that was seen, docs/product.md 2, widened by 20 %.
"""

from __future__ import annotations

import time

import pytest
from recordings import RECORDINGS, Timeline
from replay import SAME, counts
from scenarios import apply, hosts, state_of
from simnode.testing import SimCluster

FACTOR, FACTOR_OF_LONG_ONES = 0.14, 0.07
LIVE, READY, ON_DUTY = (2.0, 4.0), (5.0, 15.0), (0.0, 4.0)
READY_OUT_OF_SYNC = (2.0, 4.0)
CONNECTED_FOR = (3.0, 7.0)  # a node that came back too early
TIMELINES = {
    ("rc1", "failures"): "kill-term-restart", ("rc1", "drain"): "drain", ("alpha", "drain"): "drain", ("rc1", "drain-restart"): "drain-restart", ("rc1", "grow"): "grow", ("alpha", "grow"): "grow",
    ("rc1", "quick-restart-heal"): "quick-restart-heal", ("rc1", "2-of-3-start-connected"): "two-of-three-start", ("rc1", "builtin-deploy"): "builtin-deploy-and-resurrect",
}


def recorded(release: str, scenario: str, name: str = "") -> Timeline:
    name = name or TIMELINES[release, scenario]
    counts[release, "%s, timeline %s" % (scenario, name)][SAME] = 1
    return Timeline(release, scenario, name)


class Watch:
    """Product seconds since it was made."""

    def __init__(self, cluster):
        self.cluster, self.begin = cluster, time.monotonic()

    @property
    def seconds(self) -> float:
        return (time.monotonic() - self.begin) / self.cluster.time_factor

    def until(self, condition, what) -> float:
        self.cluster.wait(condition, what)
        return self.seconds


@pytest.fixture
def clusters():
    made = []

    def make(factor=FACTOR, started=True):
        while made:
            made.pop().close()
        cluster = SimCluster(0, time_factor=factor, sync_interval=5.0)  # the product's default, with which these were recorded
        made.append(cluster)
        for number in (1, 2, 3):
            cluster.add_member("node%d" % number)
        if started:
            cluster.start_all()
        return cluster

    yield make
    while made:
        made.pop().close()


def like(seconds: float, cluster):
    """Within 20 %, or what two beats and a poll take here: 0.43 s of the product's time."""
    return pytest.approx(seconds, rel=0.2, abs=0.06 / cluster.time_factor)


def within(seconds: float, span) -> bool:
    return span[0] * 0.8 <= seconds <= span[1] * 1.2


def count(cluster, node):
    return cluster.get(node, "/api/status")["cluster"]["nodeCount"]


def leader(cluster, node):
    return cluster.get(node, "/api/status")["leader"]


def led(cluster, by, *nodes) -> bool:
    return all(leader(cluster, n) == by for n in nodes)


def ready(cluster, node) -> bool:
    return cluster.request("GET", node, "/health/ready")[0] == 200


def on_duty(cluster, node):
    return {e["nodeId"] for e in cluster.get(node, "/api/nodes/lifecycle") if e["state"] == "ON_DUTY"}


def active(cluster, node="node1"):
    return [i["nodeId"] for s in cluster.get(node, "/api/slices").get("slices", []) for i in s.get("instances", []) if i["state"] == "ACTIVE"]


def start_as_usual(cluster, node, seen_by):
    """Live, ready, on duty when the product was."""
    watch = Watch(cluster)
    cluster.start(node)
    live = watch.until(lambda: cluster.request("GET", node, "/health/live")[0] == 200, "live")
    is_ready = watch.until(lambda: ready(cluster, node), "ready")
    duty = watch.until(lambda: node in on_duty(cluster, seen_by), "on duty") - is_ready
    assert within(live, LIVE) and within(is_ready, READY) and within(duty, ON_DUTY), (live, is_ready, duty)


def test_members_killed_and_stopped(clusters):
    cluster, timeline = clusters(), recorded("rc1", "failures")
    watch = Watch(cluster)
    apply(cluster, 2)
    # The product took 0.46 s here, 1.42 s in another recording.
    assert watch.seconds <= 1.42 * 1.2

    # SIGKILL of a follower: all survivors notice at the same time
    watch = Watch(cluster)
    cluster.kill("node3")
    dropped = watch.until(lambda: count(cluster, "node1") == 2, "node3 to be dropped")
    assert dropped == like(timeline.number(r"nodeCount==2 after ([\d.]+)s"), cluster)
    assert watch.until(lambda: count(cluster, "node2") == 2, "node2 to notice as well") - dropped < 1.5
    assert watch.until(lambda: on_duty(cluster, "node1") == {"node1", "node2"} and len(active(cluster)) == 2, "its slices elsewhere") - dropped < 3
    start_as_usual(cluster, "node3", "node1")

    # SIGTERM of a follower: gone from the views before its process ends
    watch = Watch(cluster)
    cluster.terminate("node2")
    dropped = watch.until(lambda: count(cluster, "node1") == 2, "node2 to be dropped")
    assert dropped == like(timeline.seen("node1", "/api/status", r"n=2", after="SIGTERM node2"), cluster)
    assert cluster.stop("node2") == 143
    assert watch.seconds == like(timeline.number(r"exit code 143 after ([\d.]+)s"), cluster)
    assert watch.until(lambda: len(active(cluster)) == 2, "its slices elsewhere") - dropped < 3
    start_as_usual(cluster, "node2", "node1")

    # SIGKILL of the leader, and its return
    watch = Watch(cluster)
    cluster.kill("node1")
    assert watch.until(lambda: led(cluster, "node2", "node2", "node3"), "a new leader") == like(timeline.number(r"new leader node2 agreed after ([\d.]+)s"), cluster)
    watch = Watch(cluster)
    cluster.start("node1")
    assert within(watch.until(lambda: led(cluster, "node1", "node2", "node3"), "node1 to lead again"), READY)
    assert within(timeline.seen("node2", "/api/status", "leader=node1", after="restart node1"), READY)


def test_a_lost_majority(clusters):
    """The survivor believes in the last member for long."""
    cluster, timeline = clusters(FACTOR_OF_LONG_ONES), recorded("rc1", "failures")
    killed = "quorum loss: kill -9 two"
    watch = Watch(cluster)
    cluster.kill("node1")
    cluster.kill("node2")
    assert watch.until(lambda: count(cluster, "node3") == 2, "node2 to be dropped") == like(timeline.seen("node3", "/api/status", "n=2", after=killed), cluster)
    health = cluster.get("node3", "/api/health")
    assert (health["status"], health["quorum"], leader(cluster, "node3")) == ("healthy", True, "node1")
    lost = watch.until(lambda: not ready(cluster, "node3"), "the loss to be noticed")
    # The recorder looked for 60 s in vain, and not again before the end.
    assert 60 < lost <= timeline.seen("node3", "/health/ready", "503", after=killed)
    assert cluster.get("node3", "/api/nodes/lifecycle") == [] and leader(cluster, "node3") == "none"
    watch = Watch(cluster)
    cluster.start("node1")
    cluster.start("node2")
    back = watch.until(lambda: all(ready(cluster, n) for n in cluster.ids) and led(cluster, "node1", *cluster.ids), "all ready and led")
    assert within(back, READY) and within(timeline.number(r"leader node1 agreed ([\d.]+)"), READY)


@pytest.mark.parametrize("release", ["rc1", "alpha"])
def test_drains_and_the_stop_of_a_leader(clusters, release):
    cluster, timeline = clusters(), recorded(release, "drain")
    apply(cluster, 2)
    drained = active(cluster)[1]
    watch = Watch(cluster)
    assert cluster.post("node2", "/api/node/drain/" + drained)["success"]
    assert watch.until(lambda: drained not in hosts(cluster), "its instance to go") == like(timeline.seen("node1", "/api/slices", "node1:ACTIVE,node2:ACTIVE$", after="D1 drain"), cluster)
    assert watch.until(lambda: state_of(cluster, drained) == "DECOMMISSIONED", "the node to be empty") == like(timeline.number(r"D1 DECOMMISSIONED after ([\d.]+)s"), cluster)

    assert cluster.post("node2", "/api/node/activate/" + drained)["success"]
    cluster.wait(lambda: "node1" in active(cluster, "node2"), "an instance on the leader")
    watch = Watch(cluster)
    assert cluster.post("node2", "/api/node/drain/node1")["success"]
    empty = watch.until(lambda: state_of(cluster, "node1") == "DECOMMISSIONED", "the leader to be empty")
    if release == "rc1":  # alpha's had been drained before
        assert empty == like(timeline.number(r"D5 DECOMMISSIONED after ([\d.]+)s"), cluster)
    assert led(cluster, "node1", *cluster.ids), "a drained leader stays"
    watch = Watch(cluster)
    cluster.terminate("node1")
    assert cluster.stop("node1") == 143
    assert watch.seconds == like(timeline.number(r"exit 143 ([\d.]+)"), cluster)
    assert leader(cluster, "node2") == "node1", "nobody notices that the leader is gone while nothing is written"
    assert watch.until(lambda: led(cluster, "node2", "node2", "node3"), "a new leader") == like(timeline.number(r"new leader node2 ([\d.]+)s after TERM"), cluster)
    start_as_usual(cluster, "node1", "node2")
    cluster.wait(lambda: led(cluster, "node1", *cluster.ids), "node1 to lead again")

    watch = Watch(cluster)
    assert cluster.post("node1", "/api/node/shutdown/node3")["success"]
    cluster.wait(lambda: count(cluster, "node2") == 2 and not ready(cluster, "node3"), "node3 to leave")
    assert cluster.request("GET", "node3", "/health/live")[0] == 200, "the process stays"
    watch = Watch(cluster)
    assert cluster.stop("node3") == 143
    assert watch.seconds == like(timeline.number(r"SIGTERM after REST shutdown: exit 143 ([\d.]+)s"), cluster)


def test_drained_stopped_and_started(clusters):
    cluster, timeline = clusters(), recorded("rc1", "drain-restart")
    apply(cluster, 2)
    drained = [n for n in active(cluster) if n != "node1"][0]
    for position, words in enumerate((r"DECOMMISSIONED (5[\d.]+)", r"DECOMMISSIONED (0\.12)")):
        watch = Watch(cluster)
        assert cluster.post("node1", "/api/node/drain/" + drained)["success"]
        assert watch.until(lambda: state_of(cluster, drained) == "DECOMMISSIONED", "the node to be empty") == like(timeline.number(words), cluster)
        watch = Watch(cluster)
        cluster.terminate(drained)
        gone = watch.until(lambda: count(cluster, "node1") == 2, "it to be dropped")
        assert gone == like((timeline.number(r"gone from nodes (2[\d.]+)"), timeline.number(r"gone from nodes (3[\d.]+)"))[position], cluster)
        assert watch.until(lambda: cluster.request("GET", "node1", "/api/node/lifecycle/" + drained)[0] == 500, "its entry to go") - gone < 1
        assert cluster.stop(drained) == 143
        assert watch.seconds == like(timeline.number(r"exit 143 after ([\d.]+)"), cluster)
        start_as_usual(cluster, drained, "node1")


def test_the_third_of_three(clusters):
    cluster, timeline = clusters(started=False), recorded("rc1", "2-of-3-start-connected")
    for node in ("node1", "node2"):
        cluster.start(node)
    cluster.wait(lambda: led(cluster, "node1", "node1", "node2"), "a leader of two")
    watch = Watch(cluster)
    cluster.start("node3")
    assert within(watch.until(lambda: ready(cluster, "node3") and led(cluster, "node1", "node3"), "node3 to be led"), READY)
    assert within(timeline.number(r"leader \{'node1'\} ([\d.]+)"), READY)


@pytest.mark.parametrize("after", [5, 12])
def test_killed_and_started_too_early(clusters, after):
    cluster, timeline = clusters(FACTOR_OF_LONG_ONES), recorded("rc1", "quick-restart", "kill9-restart-after-%ds" % after)
    watch = Watch(cluster)
    cluster.kill("node3")
    time.sleep(cluster.t(after))
    cluster.start("node3")
    # It is connected for a moment, to members that take it for its former self.
    connected = watch.until(lambda: count(cluster, "node3") == 3, "node3 to connect")
    alone = watch.until(lambda: count(cluster, "node3") == 1, "node3 to be turned away")
    as_recorded = [timeline.seen("node3", "/api/status", view, after="restarted") for view in ("n=3", "leader=none n=1")]
    assert not ready(cluster, "node3") and within(alone - connected, CONNECTED_FOR) and within(as_recorded[1] - as_recorded[0], CONNECTED_FOR)
    assert watch.until(lambda: count(cluster, "node1") == 2, "the old one to be dropped") == like(timeline.seen("node1", "/api/status", "n=2", after="kill9"), cluster)
    healing = recorded("rc1", "quick-restart-heal")
    time.sleep(max(0.0, cluster.t(healing.time("45 s later")) - watch.seconds * cluster.time_factor))
    assert not ready(cluster, "node3") and count(cluster, "node3") == 1 and count(cluster, "node1") == 2, "stranded"
    watch = Watch(cluster)
    assert cluster.stop("node3") == 143
    assert watch.seconds == like(healing.number(r"SIGTERM 143 ([\d.]+)"), cluster)
    watch = Watch(cluster)
    cluster.start("node3")
    assert within(watch.until(lambda: ready(cluster, "node3"), "ready"), READY) and within(healing.number(r"ready (\d[\d.]+)"), READY)


def test_killed_and_started_when_it_was_dropped(clusters):
    cluster, timeline = clusters(FACTOR_OF_LONG_ONES), recorded("rc1", "quick-restart", "kill9-restart-after-25s")
    watch = Watch(cluster)
    cluster.kill("node3")
    dropped = watch.until(lambda: count(cluster, "node1") == 2, "node3 to be dropped")
    assert dropped == like(timeline.seen("node1", "/api/status", "n=2", after="kill9"), cluster)
    time.sleep(cluster.t(25 - dropped))
    watch = Watch(cluster)
    cluster.start("node3")
    assert within(watch.until(lambda: led(cluster, "node1", "node3"), "node3 to be led"), READY)
    assert within(timeline.seen("node3", "/api/status", "leader=node1", after="restarted"), READY)


@pytest.mark.parametrize("release", ["rc1", "alpha"])
def test_growing(clusters, release):
    """Nodes without state are ready early, and on duty in the founders' views soon after."""
    cluster, timeline = clusters(), recorded(release, "grow")
    apply(cluster, 3)
    for node in ("node4", "node5"):
        cluster.add_member(node)
    for node in ("node4", "node5") if release == "rc1" else ("node4",):
        watch = Watch(cluster)
        cluster.start(node)
        is_ready = watch.until(lambda: ready(cluster, node), "ready")
        duty = watch.until(lambda: node in on_duty(cluster, "node1"), "on duty")
        then = [timeline.number(node + r" ready ([\d.]+)"), timeline.number(node + r" ON_DUTY in node1 view ([\d.]+)")]
        for seconds, until in ((is_ready, duty), then):
            assert within(seconds, READY_OUT_OF_SYNC) and within(until - seconds, ON_DUTY), (node, seconds, until)
        assert cluster.get(node, "/api/nodes/lifecycle")[0]["nodeId"] == node and leader(cluster, node) == "none"
        assert "node4" not in active(cluster) and "node5" not in active(cluster), "instances do not move by themselves"

    # Drained, the newcomer has nothing to give; stopped, it is gone from the views before its process ends.
    newest = node
    watch = Watch(cluster)
    assert cluster.post("node1", "/api/node/drain/" + newest)["success"]
    assert watch.until(lambda: state_of(cluster, newest) == "DECOMMISSIONED", "it to be empty") == like(timeline.number(r"DECOMMISSIONED (0[\d.]+)s"), cluster)
    watch = Watch(cluster)
    before = count(cluster, "node1")
    cluster.terminate(newest)
    gone = watch.until(lambda: count(cluster, "node1") == before - 1, "it to be gone")
    assert gone == like(timeline.seen("node2", "/api/status", r"n=4", after="DECOMMISSIONED 0"), cluster)
    assert cluster.stop(newest) == 143
    assert watch.seconds == like(timeline.number(r"exit 143 ([\d.]+)s"), cluster)

    # A founder drained while there is a newcomer to take its instance.
    if release == "rc1":
        watch = Watch(cluster)
        assert cluster.post("node1", "/api/node/drain/node3")["success"]
        assert watch.until(lambda: "node4" in active(cluster), "the instance on the newcomer") <= 1.5
        assert watch.until(lambda: "node3" not in hosts(cluster), "the founder's to go") == like(timeline.seen("node1", "/api/slices", "node1:ACTIVE,node2:ACTIVE,node4:ACTIVE$", after="drain node3"), cluster)
        assert watch.until(lambda: state_of(cluster, "node3") == "DECOMMISSIONED", "the founder to be empty") == like(timeline.number(r"DECOMMISSIONED (5[\d.]+)s"), cluster)


def test_a_leader_change_brings_a_rejected_blueprint_alive(clusters):
    """What comes alive is in scenarios.py; when: with the new leader."""
    cluster, timeline = clusters(FACTOR_OF_LONG_ONES), recorded("rc1", "builtin-deploy")
    watch = Watch(cluster)
    cluster.kill("node1")
    assert watch.until(lambda: led(cluster, "node2", "node2", "node3"), "a new leader") == like(timeline.number(r"new leader .* after ([\d.]+)"), cluster)


def test_every_timeline_is_compared():
    files = {(path.parent.parent.name, path.parent.name) for path in RECORDINGS.glob("*/*/timeline-*.json")}
    assert files == set(TIMELINES) | {("rc1", "quick-restart")}
