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
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    deploy,
)
from client import failure
from support.clusters.rc4_members import CART, FiveMembers, blueprint_text
from support.files.stored_states import members
from support.hosts.keeper_hosts import Hosts, keeper_program


@pytest.fixture(scope="module")
def program(tmp_path_factory):
    with keeper_program(tmp_path_factory.mktemp("program")) as made:
        yield made


@pytest.fixture
def hosts(program, tmp_path, monkeypatch):
    monkeypatch.setattr("keeper.readiness.CACHED_FOR", 0.0)
    with Hosts(program, tmp_path) as made:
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


@pytest.mark.lengthy
def test_the_others_stay_ready_without_their_leader(hosts):
    answers = set()

    def another_leads():
        answers.update([why_not(hosts, "n2"), why_not(hosts, "n3")])
        return hosts.cluster.running["n2"].leader == "n2-1"

    hosts.cluster.kill("n1")
    hosts.cluster.until(another_leads)
    assert answers == {""} and "not running" in why_not(hosts, "n1")


@pytest.mark.lengthy
def test_a_member_without_the_routes_of_the_others_goes_out(program, tmp_path, monkeypatch):
    monkeypatch.setattr("keeper.readiness.CACHED_FOR", 0.0)
    with Hosts(program, tmp_path, FiveMembers(tmp_path, artifacts="org.example")) as hosts:
        cluster = hosts.cluster
        for name in ("mail", "tax"):  # so that the leader gets no cart
            cluster.apply(blueprint_text(f"{name}-app", **{name: 3}))
        cluster.task(deploy, **cluster.build("1.0.0"))
        idle = "n5"
        assert not any(CART in cluster.running[node].loaded for node in ("n1", idle))
        assert why_not(hosts, idle) == ""
        cluster.switch(idle, forgets_routes=True)
        assert "no routes" in why_not(hosts, idle)


def test_a_member_without_a_majority_goes_out(hosts):
    hosts.cluster.switch("n3", never_halts=True)
    hosts.cluster.cut("n3")
    hosts.cluster.until(lambda: not hosts.cluster.running["n3"].has_majority)
    assert "no quorum" in why_not(hosts, "n3") and why_not(hosts, "n1") == ""


def test_a_rejected_key_takes_nobody_out(program, tmp_path):
    with Hosts(program, tmp_path, members(tmp_path, toml="")) as hosts:
        assert hosts.cluster.request("n1", "GET", "/api/v1/slices", headers={}).status == 401
        assert why_not(hosts, "n1") == ""


@pytest.mark.lengthy
def test_a_node_that_hangs_goes_out_after_a_while_and_alone(hosts, monkeypatch):
    assert why_not(hosts, "n1") == why_not(hosts, "n2") == ""
    hosts.cluster.switch("n2", hang=True)
    assert why_not(hosts, "n2") == why_not(hosts, "n1") == ""
    monkeypatch.setattr("keeper.readiness.HANGS_AFTER", 0.1)
    assert "does not answer" in why_not(hosts, "n2")


def test_wrong_paths_are_no_health_checks(hosts):
    address = f"127.0.0.1:{hosts.ports['n1']}"
    for path in ("/health/ready", "/readyz", "/ready/x"):
        assert failure(address, "GET", path).startswith("404")
    for path in ("/", "/ready/", "/ready?from=lb"):
        assert failure(address, "GET", path) is None


@pytest.mark.lengthy
def test_idle_connections_use_up_no_threads(hosts):
    before = threading.active_count()
    with ExitStack() as idle:
        for beginning in (b"", b"GET /rea") * 50:
            connection = socket.create_connection(("127.0.0.1", hosts.ports["n1"]))
            idle.enter_context(connection).sendall(beginning)
        assert why_not(hosts, "n1") == ""
        assert threading.active_count() - before < 32
