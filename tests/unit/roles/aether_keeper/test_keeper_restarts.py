# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the keepers do when members have lost each other, the state, or their slices."""

from __future__ import annotations

import contextlib
import json
import threading
import urllib.error
import urllib.request
from functools import partial
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
from client import failure
from simnode.testing import SimCluster
from support.hosts.keeper_hosts import CART, QUICK, SHOP, Hosts


@pytest.mark.lengthy
def test_state_that_the_survivor_has_lost_comes_back(made):
    """It asked the others before they asked it, and still shows the configuration overrides."""
    hosts = made(sync_interval=0.001)
    cluster, before = hosts.cluster, hosts.saved("n1")
    for node in ("n2", "n3"):
        cluster.kill(node)
    cluster.wait(lambda: not hosts.is_ready("n1"), "n1 to be alone")
    for node in ("n2", "n3"):
        cluster.start(node, sync_interval=1.0)
        cluster.wait(partial(hosts.is_ready, node), "%s to be ready" % node)
    assert cluster.get("n1", "/api/blueprints") == {}
    assert cluster.get("n1", "/api/config/overrides")["greeting"] == "hello"
    hosts.restarted("n2", "n3")
    hosts.settle()
    assert hosts.saved("n1") == before
    assert cluster.get("n3", "/api/config/overrides")["greeting"] == "hello"


@pytest.mark.lengthy
def test_a_member_that_never_gets_ready_restarts_and_holds_up_nothing(made, monkeypatch):
    hosts = made()
    hosts.restart_cluster(without=["n3"])
    hosts.cluster.start("n3", never_ready=True)
    hosts.start("n3")
    keeper = hosts.keepers.pop("n3")
    hosts.rounds_until(lambda: hosts.running() == {CART}, "the slice to run")
    hosts.keepers["n3"] = keeper
    monkeypatch.setattr("aether.generations.alpha.keeper.own_node.NEVER_READY", 0.0)
    monkeypatch.setattr("aether_keeper.LOOK_EVERY", 0.0)
    hosts.rounds_until(hosts.ending, "a restart")
    assert hosts.ending() == ["n3"]


@pytest.fixture
def left_over(made, monkeypatch):
    """Makes hosts of which only the third has not lost power."""
    monkeypatch.setattr("aether.generations.alpha.keeper.own_node.ALONE", 0.0)
    monkeypatch.setattr("aether_keeper.LOOK_EVERY", 0.0)

    def make(**of_cluster):
        hosts = made(**of_cluster)
        for node in ("n1", "n2"):
            hosts.cluster.kill(node)
            hosts.stop(node)
        return hosts, hosts.keepers["n3"]

    return make


@pytest.mark.lengthy
def test_a_survivor_restarts_when_the_other_hosts_are_back(left_over):
    hosts, survivor = left_over()
    before = hosts.versions()
    assert not any(survivor.round() for _time in range(4))
    assert hosts.ending() == [], "it serves its slices until then"
    assert hosts.versions() == before, "nothing is saved without a majority"
    for node in ("n1", "n2"):
        hosts.start(node)
    hosts.cluster.wait(lambda: [survivor.round(), hosts.ending()][1], "a restart", 10)
    hosts.obey("n3")
    survivor = hosts.keepers["n3"]
    assert not any(survivor.round() for _time in range(4))
    assert hosts.ending() == [], "once is enough"


def test_a_survivor_is_not_restarted_without_the_first_member(left_over):
    """A new cluster would have no leader. So the others join the survivor.

    It has to notice for that, which would take 84 s.
    """
    hosts, survivor = left_over(time_factor=0.1)
    hosts.start("n2")

    def noticed():
        survivor.round()
        return not hosts.is_ready("n3")

    assert hosts.cluster.wait(noticed, "n3 to notice") < 70
    assert not survivor.round() and hosts.ending() == []


def cut_apart(hosts):
    cluster = hosts.cluster
    cluster.cut(["n1"], ["n2", "n3"])
    cluster.cut(["n2"], ["n3"])
    cluster.wait(lambda: not any(map(hosts.is_ready, cluster.ids)), "everyone to be alone")


def test_members_that_do_not_find_each_other_again_form_anew(made, monkeypatch):
    """They may stay apart after a failure of the network, although all of them answer."""
    monkeypatch.setattr("aether.generations.alpha.keeper.own_node.STUCK", 0.0)
    hosts = made()
    cluster = hosts.cluster
    cut_apart(hosts)
    cluster.heal()
    hosts.rounds_until(lambda: hosts.ending() == cluster.ids, "all nodes to restart")


@pytest.mark.lengthy
def test_a_new_cluster_that_finds_no_majority_forms_anew_soon(made, monkeypatch):
    """Also a keeper that looks a moment later restarts its node, when the others have stopped."""
    monkeypatch.setattr("aether.generations.alpha.keeper.own_node.STUCK", 1e9)
    monkeypatch.setattr("aether.generations.alpha.keeper.own_node.FORMED", 1.0)
    monkeypatch.setattr("aether.generations.alpha.keeper.own_node.ran_on", lambda *_given: [])
    monkeypatch.setattr("aether_keeper.LOOK_EVERY", 0.0)
    hosts = made()
    cluster = hosts.cluster
    cut_apart(hosts)
    assert not any(keeper.round() for keeper in hosts.keepers.values())
    cluster.kill("n1")
    hosts.rounds_until(lambda: hosts.ending() == cluster.ids, "all nodes to restart")


def test_a_node_that_stays_out_of_sync_is_restarted(made):
    """The keeper leaves a file and ends, and its service restarts the node."""
    hosts = made()
    hosts.cluster.kill("n3")
    hosts.cluster.wait(lambda: hosts.cluster.connected("n1") == 1, "n3 to be gone")
    hosts.cluster.start("n3", out_of_sync_starts=1)
    hosts.cluster.wait(lambda: hosts.is_ready("n3"), "n3 to be ready")
    hosts.rounds_until(hosts.ending, "a restart")
    assert hosts.ending() == ["n3"] and (hosts.folder / "n3" / "restart-node").exists()


def test_a_hang_of_all_writes_ends_with_a_restart_of_the_oldest_member(made):
    hosts = made()
    hosts.cluster.set("n1", lost_vote=True)
    hosts.start_again("n1")  # it tests once after each start of a member
    hosts.rounds_until(hosts.ending, "a restart")
    assert hosts.ending() == ["n1"]


class Liar(BaseHTTPRequestHandler):
    """Passes requests on to a node. ``server.lies``: path -> what it answers instead."""

    def do_GET(self):
        body = self.rfile.read(int(self.headers["Content-Length"] or 0)) or None
        url = self.server.target + self.path
        try:
            request = urllib.request.Request(url, body, method=self.command)
            with urllib.request.urlopen(request, timeout=5) as answer:
                status, text = answer.status, answer.read()
        except urllib.error.HTTPError as error:
            status, text = error.code, error.read()
        if self.path in self.server.lies:
            text = json.dumps(self.server.lies[self.path]).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text)

    do_POST = do_DELETE = do_GET

    def log_message(self, *_unused):
        pass


@pytest.fixture
def with_liar(program, tmp_path, monkeypatch):
    """Makes hosts of which one has a node that lies."""
    for name, seconds in QUICK.items():
        monkeypatch.setattr(name, seconds)
    cluster = SimCluster(3)
    with ThreadingHTTPServer(("127.0.0.1", 0), Liar) as server, contextlib.ExitStack() as opened:

        def make(node, lies):
            server.target, server.lies = cluster.endpoints[node], lies
            threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True).start()
            known = dict(cluster.endpoints, **{node: "http://127.0.0.1:%d" % server.server_port})
            endpoints = ["%s=%s" % entry for entry in known.items()]
            return opened.enter_context(Hosts(program, tmp_path, cluster, endpoints))

        yield make
        server.shutdown()


@pytest.mark.lengthy
def test_a_node_that_does_not_run_its_slices_is_restarted(with_liar, monkeypatch):
    """Members that return after a lost majority may be shown with slices that they ran before."""
    hosts = with_liar("n1", {"/api/node/slices": {"slices": []}})
    hosts.fill()
    assert hosts.ending() == []
    monkeypatch.setattr("aether.generations.alpha.keeper.own_node.OLD_AFTER", 0.0)
    monkeypatch.setattr("aether.cluster.entries.OLD_AFTER", 1.0)
    monkeypatch.setattr("aether_keeper.LOOK_EVERY", 0.0)
    hosts.rounds_until(hosts.ending, "a restart")
    away = (hosts.folder / "n1" / "restart-node").read_text(encoding="utf-8")
    assert hosts.ending() == ["n1"] and int(away) > 17, "the others have to notice that it is gone"


@pytest.mark.lengthy
@pytest.mark.parametrize(("minimum", "restarts"), [(1, False), (2, True)])
def test_a_leader_that_serves_restarts_only_for_a_slice_below_its_minimum(
    with_liar, monkeypatch, minimum, restarts
):
    hosts = with_liar("n1", {"/api/node/slices": {"slices": ["org.example:other:1.0.0"]}})
    hosts.fill()
    text = f'id = "{SHOP}"\n[[slices]]\nartifact = "{CART}"\ninstances = 2\n'
    hosts.cluster.post("n1", "/api/blueprint", f"{text}minAvailable = {minimum}\n")
    hosts.settle()
    said = []
    monkeypatch.setattr(hosts.keepers["n1"].host, "say", said.append)
    monkeypatch.setattr("aether.cluster.entries.OLD_AFTER", 1.0)
    monkeypatch.setattr("aether_keeper.LOOK_EVERY", 0.0)
    hosts.rounds_until(lambda: hosts.ending() or "left to the play" in str(said), "a decision")
    assert hosts.ending() == (["n1"] if restarts else [])


@pytest.mark.parametrize(
    ("wanted", "restarts"), [({}, False), ({CART: 1}, False), ({CART: 2}, True)]
)
def test_a_stale_entry_harms_only_a_slice_that_lacks_instances(program, wanted, restarts):
    from aether.cluster.applications.stale_entries import harmful
    from aether.cluster.look import Layout
    from aether.cluster.model import Instance

    entries = {node: Instance(CART, node, "ACTIVE") for node in ("n1", "n2")}
    layout = Layout("n1", frozenset(), {}, {CART: entries}, wanted, {})
    assert bool(harmful({(CART, "n2")}, layout)) is restarts


@pytest.mark.lengthy
@pytest.mark.parametrize("play_begins", [False, True])
def test_a_member_leaves_the_balancer_before_its_restart(with_liar, monkeypatch, play_begins):
    hosts = with_liar("n1", {"/api/node/slices": {"slices": []}})
    hosts.fill()
    host = hosts.keepers["n1"].host
    why_not_ready = partial(failure, f"127.0.0.1:{hosts.ports['n1']}", "GET", "/ready")
    report = partial(host.checks.note, "192.0.2.1", "")
    seen = []

    def balancer_notices(is_out, _timeout):
        seen.append(("about to restart" in why_not_ready(), is_out(), host.restarts))
        report("DOWN", passed=False)
        assert is_out()
        monkeypatch.setattr("keeper.host.is_locked", lambda _path: play_begins)

    monkeypatch.setattr("keeper.check_record.SHORTEST_INTERVAL", 0.0)
    for _check in range(2):  # a single one may be a probe
        report("UP", passed=True)
    monkeypatch.setattr("keeper.host.wait_for", balancer_notices)
    monkeypatch.setattr("keeper.host.OPEN_REQUESTS", 0.0)
    monkeypatch.setattr("aether.generations.alpha.keeper.own_node.OLD_AFTER", 0.0)
    monkeypatch.setattr("aether.cluster.entries.OLD_AFTER", 1.0)
    hosts.rounds_until(lambda: seen, "n1 to leave")
    assert seen == [(True, False, False)]
    assert host.restarts == host.is_leaving == (not play_begins)


@pytest.mark.lengthy
def test_a_keeper_drains_no_leader_and_undoes_a_drain_without_a_restart(made):
    from aether.generations.alpha.keeper.own_drain import drained

    def runs_cart(node):
        return CART in str(hosts.cluster.get(node, "/api/node/slices"))

    hosts = made()
    follower = next(filter(runs_cart, ("n2", "n3")))
    with drained(hosts.keepers["n1"].host):
        assert runs_cart("n1")
    with drained(hosts.keepers[follower].host):
        assert not runs_cart(follower)
    session = hosts.keepers["n1"].host.to_read()
    hosts.cluster.wait(lambda: follower in session.observe().layout.on_duty, "it to be on duty")


@pytest.mark.lengthy
def test_one_member_that_shows_slices_in_an_empty_cluster_changes_nothing(with_liar, monkeypatch):
    """It looks like the only one in sync.

    The others are healthy, and what they show is saved and comes back.
    """
    settings = [
        "aether.generations.alpha.keeper.own_node.STUCK",
        "aether.cluster.entries.OLD_AFTER",
    ]
    for name in (*settings, "aether_keeper.LOOK_EVERY", "aether_keeper.LOOK_SOON"):
        monkeypatch.setattr(name, 0.0)
    slices = {"artifact": CART, "targetInstances": 1, "minInstances": 1, "version": "1.0.0"}
    slices["instances"] = [{"nodeId": "n1", "state": "ACTIVE"}]
    blueprints = {"blueprints": [{"id": SHOP, "sliceCount": 1}]}
    hosts = with_liar("n3", {"/api/blueprints": blueprints, "/api/slices": {"slices": [slices]}})
    hosts.stop("n3")
    assert not all(hosts.round()) and all(hosts.round())
    level = {"logger": "org.example", "level": "DEBUG"}
    hosts.cluster.post("n1", "/api/logging/levels", level)
    hosts.settle()
    hosts.restart_cluster()
    hosts.settle()
    assert hosts.cluster.get("n1", "/api/logging/levels") == {"org.example": "DEBUG"}
    assert hosts.ending() == []


def test_keepers_that_do_not_know_the_leader_restart_no_member(program, tmp_path, monkeypatch):
    """A growth was interrupted after a new id that sorts first had joined."""
    for name, seconds in {**QUICK, "aether.generations.alpha.keeper.own_node.STUCK": 0.0}.items():
        monkeypatch.setattr(name, seconds)
    monkeypatch.setattr("aether_keeper.LOOK_EVERY", 0.0)
    known = ["n2", "n3", "n4"]
    with Hosts(program, tmp_path, SimCluster(5)) as hosts:
        hosts.fill()
        hosts.config["options"] = {
            "endpoints": hosts.cluster.endpoint_list(known),
            "members": known,
        }
        for node in known:
            hosts.start_again(node)
        for _round in range(4):
            hosts.round()
        assert hosts.ending() == []
