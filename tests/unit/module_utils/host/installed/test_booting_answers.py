# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A node that boots asks the other members. No answer may hold it up, or make it start at once."""

from __future__ import annotations

import json
import re
import socket
import time

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed import booting
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed.booting import (
    MEMBER,
    Peer,
)
from support.clusters.hostile import BEHAVIOURS, Members, http

NAMES = {
    "consensus": {"status": "UP", "detail": ""},
    "routes": {"status": "UP", "detail": ""},
    "quorum": {"status": "UP", "detail": "2 peers"},
}
HEALTHY = {"components": [dict(part, name=name) for name, part in NAMES.items()]}
TEXT = json.dumps(HEALTHY).encode()
CHUNKED = b"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n"
NODES = {
    "whole": [http(200, HEALTHY)],
    "not ready": [http(503, HEALTHY)],
    "in pieces": [http(200, HEALTHY)[:70], 0.1, http(200, HEALTHY)[70:]],
    "left open": [http(200, HEALTHY), 30.0],
    "chunked": [CHUNKED + b"%x\r\n%s\r\n0\r\n\r\n" % (len(TEXT), TEXT), 30.0],
    "until the end": [b"HTTP/1.1 200 OK\r\n\r\n" + TEXT],
}
NONE = {
    "status in words": [b"HTTP/1.1 fine OK\r\n\r\n" + TEXT],
    "long header": [http(200, HEALTHY, "X: %s\r\n" % ("x" * 70000))],
    "longer than the limit": [http(200, dict(HEALTHY, x="x" * 70000))],
    "200 headers": [http(200, HEALTHY, "".join("X-%d: 1\r\n" % i for i in range(200)))],
    "cut chunk": [CHUNKED + b"%x\r\n%s" % (len(TEXT), TEXT[:-5])],
    "chunk without a size": [CHUNKED + b"many\r\n" + TEXT],
    "deep nesting": [http(200, "[" * 30000)],
    "long number": [http(200, '{"components": %s}' % ("9" * 9000))],
    "no text": [http(200, b"\xff\xfe\x00")],
    "nothing": [],
    "only a status": [b"HTTP/1.1 200 OK\r\n"],
    "not HTTP": [b"SSH-2.0-OpenSSH_9.2\r\n\r\n"],
    "another status": [http(500, HEALTHY)],
}


def behaviour(parts):
    def play(_right):
        yield from parts

    return play


def answer_of(behave):
    """(what counts, how long it took) for one member."""
    with Members(node2=behave) as endpoints:
        urls = dict(endpoint.split("=", 1) for endpoint in endpoints)
        began = time.monotonic()
        found = booting.ask_all({"node2": urls["node2"]})
        return found.get("node2"), time.monotonic() - began


@pytest.mark.parametrize("name", NODES)
def test_an_answer_of_a_node(name):
    peer, seconds = answer_of(behaviour(NODES[name]))
    assert peer == Peer(MEMBER, 2) and seconds < booting.ANSWER


@pytest.mark.parametrize("name", NONE)
def test_an_answer_that_is_none(name):
    assert answer_of(behaviour(NONE[name]))[0] is None


def test_a_redirect_is_not_followed():
    with Members(node1=behaviour([http(200, HEALTHY)])) as endpoints:
        target = endpoints[0].partition("=")[2]
        for status in (301, 302, 307, 308):
            location = "Location: %s/health/ready\r\n" % target
            assert answer_of(behaviour([http(status, "", location)]))[0] is None


def test_a_byte_a_second_does_not_hold_it_up():
    def drips(_right):
        for byte in http(200, HEALTHY):
            yield bytes([byte])
            yield 0.2

    peer, seconds = answer_of(drips)
    assert peer is None and seconds < booting.ANSWER + 1


def test_a_search_for_an_address_that_hangs_is_not_waited_for(monkeypatch):
    def hangs(*_given):
        time.sleep(3)
        raise OSError

    monkeypatch.setattr(booting, "ANSWER", 0.2)
    monkeypatch.setattr(socket, "create_connection", hangs)
    began = time.monotonic()
    assert booting.ask_all({"n1": "http://n1:8080"}) == {} and time.monotonic() - began < 2


@pytest.mark.lengthy
def test_no_bad_member_holds_it_up(monkeypatch):
    """All ways in which the other tests let a member be bad, at the same time."""
    monkeypatch.setattr(booting, "ANSWER", 1.0)
    names = sorted(BEHAVIOURS)
    for first in range(0, len(names), 3):
        some = [BEHAVIOURS[name] for name in names[first : first + 3]]
        with Members(**dict(zip(("node1", "node2", "node3"), some))) as endpoints:
            began = time.monotonic()
            booting.ask_all(dict(endpoint.split("=", 1) for endpoint in endpoints))
            assert time.monotonic() - began < 3, names[first : first + 3]


def test_it_needs_only_python():
    with open(booting.__file__, encoding="utf-8") as file:
        imported = re.findall(r"^(?:from|import) ([\w.]+)", file.read(), re.M)
    assert not [name for name in imported if name.startswith((".", "ansible", "httpx"))]
