# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Members whose protocol or secret is not that of their endpoint."""

import socket

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api import minting
from ansible_collections.pragmatica.aether.plugins.module_utils.api.admin_key import admin_key
from ansible_collections.pragmatica.aether.plugins.module_utils.api.client import (
    Client,
    Endpoint,
    EndpointTrouble,
)
from support.clusters import tls_servers
from support.clusters.tls_servers import node_context, served

SECRET = "the present secret"
PREVIOUS = "the previous secret"


@pytest.fixture(params=["httpx", "standard_library"], autouse=True)
def library(request, monkeypatch):
    if request.param != "httpx":
        monkeypatch.setattr(Client.__module__ + ".HTTPX_ERROR", ImportError())


@pytest.fixture
def keys(monkeypatch):
    """The API keys that have reached a node."""
    seen = []
    answer = tls_servers.Answers.do_GET

    def noting(handler):
        seen.append(handler.headers.get("X-API-Key"))
        answer(handler)

    monkeypatch.setattr(tls_servers.Answers, "do_GET", noting)
    return seen


@pytest.fixture
def start():
    servers = []

    def start_node(secret=""):
        servers.append(served(node_context(secret, "127.0.0.1") if secret else None))
        return servers[-1].server_address[1]

    yield start_node
    for server in servers:
        server.shutdown()


def ask(scheme, port, **options):
    endpoint = Endpoint(f"{scheme}://127.0.0.1:{port}", "n1")
    client = Client([endpoint], connect_timeout=0.5, cluster_secret=SECRET, **options)
    try:
        return client.read(endpoint, "/health/live", retries=0).status
    finally:
        client.close()


def test_a_plain_endpoint_follows_a_port_that_has_turned(start, keys):
    assert ask("http", start(SECRET)) == 200
    assert keys == [admin_key(SECRET)]


@pytest.mark.parametrize("scheme", ["http", "https"])
def test_a_node_with_the_previous_secret_gets_the_previous_key(start, keys, scheme):
    assert ask(scheme, start(PREVIOUS), previous_cluster_secret=PREVIOUS) == 200
    assert ask(scheme, start(SECRET), previous_cluster_secret=PREVIOUS) == 200
    assert keys == [admin_key(PREVIOUS), admin_key(SECRET)]


def test_a_node_of_another_secret_is_refused_with_the_cure(start, keys):
    with pytest.raises(EndpointTrouble, match="previous_cluster_secret"):
        ask("http", start(PREVIOUS))
    assert keys == []


def test_no_key_goes_to_a_plain_port_that_should_have_tls(start, keys):
    with pytest.raises(EndpointTrouble, match="it uses plain HTTP"):
        ask("https", start())
    assert not any(keys)


def test_a_member_whose_host_has_no_tls_yet_never_gets_the_new_key(start, keys):
    assert ask("https", start(), plain_members=["n1"], previous_cluster_secret=PREVIOUS) == 200
    assert keys == [admin_key(PREVIOUS)]


@pytest.mark.processes  # the virtual clock would end the handshake with another error
def test_a_handshake_without_an_answer_is_a_hang():
    with socket.create_server(("127.0.0.1", 0)) as silent, pytest.raises(EndpointTrouble) as raised:
        ask("https", silent.getsockname()[1])
    assert raised.value.trouble.kind == "hanging"


def test_the_first_line_of_the_authority_changes_only_with_the_secret():
    first, again, other = map(minting.authority_certificate, (SECRET, SECRET, PREVIOUS))
    assert first.splitlines()[0] == again.splitlines()[0] != other.splitlines()[0]
