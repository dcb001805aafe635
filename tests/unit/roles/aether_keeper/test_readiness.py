# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""GET /ready of the keepers, beside a simulated cluster."""

import os
import socket
import threading
import time
from contextlib import ExitStack

import pytest
from client import failure
from simnode.testing import SimCluster
from support.files.slice_jars import slice_jar
from support.hosts.keeper_hosts import CART, TOML, Hosts, keeper_program


@pytest.fixture(scope="module")
def program(tmp_path_factory):
    with keeper_program(tmp_path_factory.mktemp("program")) as made:
        yield made


@pytest.fixture
def hosts(program, tmp_path, monkeypatch):
    monkeypatch.setattr("keeper.readiness.CACHED_FOR", 0.0)
    with Hosts(program, tmp_path, SimCluster(3)) as made:
        yield made


def why_not(hosts, node, method="GET"):
    return failure("127.0.0.1:%d" % hosts.ports[node], method, "/ready") or ""


def age(path):
    os.utime(path, (0, time.time() - 91), follow_symlinks=False)


def test_a_mark_counts_until_it_expires_and_again_after_a_reboot(hosts):
    mark = hosts.folder / "n2.maintenance"
    mark.touch()
    age(hosts.folder / "n2.run")
    assert "in maintenance" in why_not(hosts, "n2") and why_not(hosts, "n1") == ""
    assert [why_not(hosts, "n2", method)[:3] for method in ("HEAD", "OPTIONS")] == ["503"] * 2
    age(mark)
    assert why_not(hosts, "n2") == ""
    hosts.restarted("n2")
    assert "in maintenance" in why_not(hosts, "n2")


def test_standby_never_expires(hosts):
    note = hosts.folder / "standby.json"
    note.write_text('{"phase": "kept", "other": "green"}')
    age(note)
    assert "in standby" in why_not(hosts, "n2")
    note.write_text('{"phase": "promoted", "other": "green"}')
    assert why_not(hosts, "n2") == ""


def test_the_others_stay_ready_without_their_leader(hosts):
    answers = set()

    def another_leads():
        answers.update([why_not(hosts, "n2"), why_not(hosts, "n3")])
        return hosts.cluster.get("n2", "/api/status")["leader"] == "n2"

    hosts.cluster.kill("n1")
    hosts.cluster.wait(another_leads, "an election")
    assert answers == {""} and "not running" in why_not(hosts, "n1")


def test_a_member_that_is_out_of_sync_has_no_routes(hosts):
    cluster = hosts.cluster
    jar = slice_jar(hosts.folder / "cart", CART, routes=[("GET", "/cart", "public")]).read_bytes()
    cluster.request("PUT", "n1", "/repository/org/example/cart/1.0.0/cart-1.0.0.jar", jar)
    cluster.post("n1", "/api/blueprint", TOML)
    cluster.wait(lambda: hosts.active("n3") == 2, "two instances")
    assert why_not(hosts, "n3") == ""
    cluster.stop("n3")
    cluster.start("n3", out_of_sync_starts=1)
    cluster.wait(lambda: hosts.is_ready("n3"), "n3 to call itself ready")
    assert "no routes" in why_not(hosts, "n3")


def test_a_rejected_key_takes_nobody_out(hosts):
    for node in hosts.cluster.nodes.values():
        node.settings.keys = {"another-key-0123456789": "ADMIN"}
    assert hosts.cluster.request("GET", "n1", "/api/status")[0] == 401
    assert why_not(hosts, "n1") == ""


def test_a_node_that_hangs_goes_out_after_a_while_and_alone(hosts, monkeypatch):
    assert why_not(hosts, "n1") == why_not(hosts, "n2") == ""
    hosts.cluster.set("n2", hang=True)
    assert why_not(hosts, "n2") == why_not(hosts, "n1") == ""
    monkeypatch.setattr("keeper.readiness.HANGS_AFTER", 0.1)
    assert "does not answer" in why_not(hosts, "n2")


def test_wrong_paths_are_no_health_checks(hosts):
    address = f"127.0.0.1:{hosts.ports['n1']}"
    for path in ("/health/ready", "/readyz", "/ready/x"):
        assert failure(address, "GET", path).startswith("404")
    for path in ("/", "/ready/", "/ready?from=lb"):
        assert failure(address, "GET", path) is None


def test_idle_connections_use_up_no_threads(hosts):
    before = threading.active_count()
    with ExitStack() as idle:
        for beginning in (b"", b"GET /rea") * 50:
            connection = socket.create_connection(("127.0.0.1", hosts.ports["n1"]))
            idle.enter_context(connection).sendall(beginning)
        assert why_not(hosts, "n1") == ""
        assert threading.active_count() - before < 32
