# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The four modules with mock nodes that follow nothing but the scaling runbook."""

import json
import socket
import subprocess
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
from support.plays.actions import inside

pytestmark = pytest.mark.lengthy

NODES = ["node1", "node2", "node3", "node4"]
CART = "org.example:cart:1.0.0"


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        mocks = self.server.mocks
        answers = {
            "/health": {"quorum": True, "nodeCount": len(NODES)},
            "/cluster/status": {"nodes": NODES},
            "/slices": [{"nodeId": node, **mocks.fields} for node in mocks.placed],
        }
        self.answer(200 if self.path in answers else 404, answers.get(self.path, {}))

    def do_POST(self):
        mocks = self.server.mocks
        mocks.posts.append((self.server.node, self.path))
        mocks.placed = ["node3" if node == self.server.node else node for node in mocks.placed]
        self.answer(mocks.drain_status, {})

    def answer(self, status, document):
        body = json.dumps(document).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *unused):
        pass


class Mocks:
    def __init__(self):
        self.fields = {"artifact": CART}
        self.placed = NODES[:2]
        self.order = NODES * 2
        self.posts = []
        self.drain_status = 200
        self.form = "{node}=http://127.0.0.1:{port}"
        self.servers = [ThreadingHTTPServer(("127.0.0.1", 0), Handler) for _node in NODES]
        for node, server in zip(NODES, self.servers):
            server.node = node
            server.mocks = self
            threading.Thread(target=server.serve_forever, daemon=True).start()

    def cli(self, words, **_options):
        self.placed = self.order[: int(words[-1].rpartition("=")[2])]
        return subprocess.CompletedProcess(words, 0, b"")

    def task(self, module, fails=False, asked=4, **options):
        endpoints = [self.form.format(node=s.node, port=s.server_port) for s in self.servers]
        code, result = inside(f"aether_{module}", endpoints=endpoints[:asked], **options)
        assert bool(code) is fails, result["msg"]
        return result


@pytest.fixture
def mocks(monkeypatch, tmp_path):
    made = Mocks()
    resolve = socket.getaddrinfo
    monkeypatch.setattr(socket, "getaddrinfo", lambda _host, *a, **k: resolve("127.0.0.1", *a, **k))
    monkeypatch.setattr(subprocess, "run", made.cli)
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    yield made
    for server in made.servers:
        server.shutdown()
        server.server_close()


def check_and_drain(mocks):
    assert "4 of 4 healthy" in mocks.task("quorum_check", without=["node2"])["msg"]
    assert mocks.task("node", name="node4")["node"]["healthy"]
    assert mocks.task("drain", name="node2")["changed"]
    assert mocks.posts == [("node2", "/admin/drain")]


@pytest.mark.parametrize(
    "fields",
    [{"artifact": CART}, {"slice": CART, "status": "RUNNING"}, {"gav": CART, "state": "active"}],
)
def test_the_fields_of_an_instance_may_have_other_names(mocks, fields):
    mocks.fields = fields
    check_and_drain(mocks)
    assert mocks.task("blueprint", artifact=CART, instances=3)["changed"]
    assert len(mocks.placed) == 3


@pytest.mark.parametrize("fields", [{}, {"name": "cart"}])
def test_only_scaling_needs_the_coordinates(mocks, fields):
    mocks.fields = fields
    check_and_drain(mocks)
    result = mocks.task("blueprint", fails=True, artifact=CART, instances=3)
    assert "GROUP:NAME:VERSION" in result["msg"] and len(mocks.placed) == 2


def test_a_failed_instance_is_not_active(mocks):
    mocks.fields["status"] = "failed"
    result = mocks.task("blueprint", fails=True, artifact=CART, instances=3, timeout=1)
    assert "FAILED" in result["msg"]


@pytest.mark.parametrize(
    ("module", "options", "fails"),
    [
        ("quorum_check", {}, False),
        ("quorum_check", {"require": "complete"}, True),
        ("quorum_check", {"without": ["node1"]}, True),
        ("node", {"name": "node4"}, True),
        ("drain", {"name": "node4"}, True),
        ("drain", {"name": "node1"}, True),
    ],
)
def test_listed_nodes_without_an_endpoint_are_named(mocks, module, options, fails):
    result = mocks.task(module, fails=fails, asked=1, **options)
    assert "node2, node3, node4, for which this task has no endpoint" in result["msg"]
    assert mocks.posts == []


@pytest.mark.parametrize("host", ["{node}", "{node}.shop.localhost"])
def test_a_bare_url_takes_the_id_from_its_host(mocks, host):
    mocks.form = f"http://{host}:{{port}}"
    check_and_drain(mocks)
    assert mocks.task("blueprint", artifact=CART, instances=3)["changed"]
    assert "not a member" in mocks.task("node", fails=True, name="node9")["msg"]


@pytest.mark.parametrize("host", ["127.0.0.1", "localhost", "vm-{node}.localhost"])
def test_hosts_that_tell_no_id_are_refused(mocks, host):
    mocks.form = f"http://{host}:{{port}}"
    assert "as ID=http://HOST:PORT" in mocks.task("quorum_check", fails=True)["msg"]


@pytest.mark.parametrize("status", [200, 202, 409, 500])
def test_a_node_without_slices_gets_its_drain(mocks, status):
    mocks.drain_status = status
    mocks.task("drain", name="node4", check_mode=True)
    assert mocks.posts == []
    result = mocks.task("drain", fails=status == 500, name="node4")
    assert set(mocks.posts) == {("node4", "/admin/drain")}
    assert status == 500 or not result["changed"]


@pytest.mark.parametrize("order", [NODES * 2, NODES[:2] * 3])
def test_a_node_may_run_several_instances(mocks, order):
    mocks.order = order
    for count, changed in ((5, True), (5, False), (4, True), (4, False)):
        result = mocks.task("blueprint", artifact=CART, instances=count, allow_unplaceable=True)
        assert (result["changed"], len(mocks.placed)) == (changed, count)
        assert changed or result["msg"].startswith(f"Nothing differs: {count} of {count} ")
