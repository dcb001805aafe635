# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The client behaves the same with and without httpx. test_tls.py and test_hostile.py add to it."""

from __future__ import annotations

import json
import socket
import threading
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api import client as client_module
from ansible_collections.pragmatica.aether.plugins.module_utils.api.endpoints import (
    Endpoint,
    EndpointTrouble,
)

RAW = {
    "/chunked": b"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\n[]\r\n0\r\n\r\n",
    "/until-closed": b"HTTP/1.0 200 OK\r\n\r\n[]",
    "/closes-unannounced": b"HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n[]",
    "/cut": b"HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\n[]",
    "/refuses-unread": b"HTTP/1.1 413 Too Large\r\nContent-Length: 0\r\n\r\n",
}


class Echo(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_POST(self):
        if self.path in RAW:
            self.wfile.write(RAW[self.path])
            self.close_connection = True
            return
        body = self.rfile.read(int(self.headers["Content-Length"])).decode()
        heard = {"path": self.path, "body": body, "type": self.headers["Content-Type"]}
        answer = json.dumps({**heard, "port": self.client_address[1]}).encode()
        self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Length: %d\r\n\r\n%s" % (len(answer), answer))


class Server(ThreadingHTTPServer):
    def __init__(self):
        super().__init__(("127.0.0.1", 0), Echo)
        self.has_closed = threading.Event()

    def shutdown_request(self, request):
        super().shutdown_request(request)
        self.has_closed.set()


@pytest.fixture
def server():
    with Server() as made:
        threading.Thread(target=made.serve_forever, args=(0.01,), daemon=True).start()
        yield made
        made.shutdown()


@pytest.fixture(params=[None, ImportError()], ids=["httpx", "standard_library"])
def post(request, monkeypatch, server):
    monkeypatch.setattr(client_module, "HTTPX_ERROR", request.param)
    with closing(client_module.Client([], read_timeout=0.5)) as client:

        def send(path, body=None, port=server.server_port, **more):
            return client.probe(Endpoint(f"http://127.0.0.1:{port}"), "POST", path, body, **more)

        yield send


def test_paths_and_bodies_arrive(post):
    heard = post("/a b/ü/g:a:1%2F?x=1&y=ü", {"é": [1]}).document
    assert heard["path"] == "/a%20b/%C3%BC/g:a:1%2F?x=1&y=%C3%BC"
    assert (heard["body"], heard["type"]) == ('{"é":[1]}', "application/json")
    assert [post("/", body).get("body") for body in ("é", b"jar", None)] == ["é", "jar", ""]


def test_a_connection_is_kept_unless_its_answer_is_unread(post):
    assert post("/").get("port") == post("/").get("port")
    with pytest.raises(EndpointTrouble, match="more than 10 bytes"):
        post("/", "x" * 200_000, most=10)
    assert post("/", "next").get("body") == "next"


@pytest.mark.parametrize("path", ["/chunked", "/until-closed", "/closes-unannounced"])
def test_a_connection_that_the_server_has_closed_is_replaced(post, server, path):
    assert post(path).document == []
    assert server.has_closed.wait(5)
    assert post("/").status == 200


def test_a_refusal_arrives_although_the_body_was_not_read(post):
    assert post("/refuses-unread", bytes(20 * 2**20)).status == 413


def test_troubles_have_their_kinds(post):
    def trouble(path, **more):
        with pytest.raises(EndpointTrouble) as caught:
            post(path, **more)
        return caught.value.trouble.kind, caught.value.may_pass

    assert trouble("/cut") == ("down", True)
    with socket.socket() as silent:
        silent.bind(("127.0.0.1", 0))
        assert trouble("/", port=silent.getsockname()[1]) == ("down", False)
        silent.listen()
        assert trouble("/", port=silent.getsockname()[1]) == ("hanging", False)
