# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Connections go through hosts if the controller gets none. The relays are real, and run here."""

from __future__ import annotations

import os
import signal
import socket
import sys
import threading
import time
from contextlib import ExitStack, closing, contextmanager
from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.client import (
    Client,
    Endpoint,
    EndpointTrouble,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.api.routing import taking
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import (
    quorum_check,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import (
    info,
    support_bundle,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.keepers import (
    ask_for_balancers,
    ask_keepers,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.tunnel import relay
from ansible_collections.pragmatica.aether.plugins.plugin_utils.tunnel import routing as way
from simrc4.testing import Cluster
from support.clusters.fakes import run
from support.clusters.tls_servers import Answers, node_context, served

pytestmark = pytest.mark.processes

HERE = "127.0.0.1"
DROPS, REFUSES = TimeoutError("timed out"), ConnectionRefusedError("Connection refused")
UNKNOWN = socket.gaierror("Name or service not known")
RELAY = relay.script_for(["no-such-python", sys.executable])
DEAD = "echo 'ssh: No route to host' >&2; exit 255"


class Run:
    """A run of Ansible with the hosts n1 and n2. Every address is that of n1."""

    def __init__(self, folder):
        self.folder, self.named, self.behind = folder, "", False
        self.scripts = {"n1": RELAY, "n2": RELAY}
        self.firewall, self.closed = None, None  # an error, and its ports if not all
        self.said, self.started, self.relays, self.blocked = [], [], {}, 0

    @contextmanager
    def task(self):
        made = way.Way(self, way.Notes(self.folder), self.said.append)
        with closing(made), taking(made):
            yield made

    def directly(self, address, port, timeout):
        if self.firewall and port in (self.closed or [port]):
            self.blocked += 1
            raise self.firewall
        return socket.create_connection((address, port), timeout)

    def own(self, address, port):
        return "n1"

    def others(self, address):
        return list(self.scripts)

    def start(self, host):
        self.started.append(host)
        self.relays[host] = relay.Relay(lambda: ["sh", "-c", self.scripts[host]], 10.0)
        return self.relays[host]

    def may_refuse_us(self, host):
        return self.behind


@pytest.fixture
def play(tmp_path, monkeypatch):
    made = Run(tmp_path / "notes")
    monkeypatch.setattr(way, "connect_directly", made.directly)
    return made


@pytest.fixture
def member():
    with ExitStack() as stack:

        def start(context=None):
            server = stack.enter_context(served(context))
            stack.callback(server.shutdown)
            scheme = "https" if context else "http"
            return Endpoint("%s://%s:%d" % (scheme, HERE, server.server_port), "n1")

        yield start


@pytest.fixture
def stopped():
    with socket.socket() as unused:
        unused.bind((HERE, 0))
        yield Endpoint("http://%s:%d" % unused.getsockname(), "n1")


def cluster_of(endpoint):
    return SimpleNamespace(endpoint_list=lambda _ids: [str(endpoint)])


def port_of(endpoint):
    return int(endpoint.url.rpartition(":")[2])


def ask(play, endpoint, **options):
    """In a task of its own: the id that answers, or the kind of the trouble."""
    with play.task(), closing(Client([endpoint], **options)) as client:
        try:
            return client.read(endpoint, "/").get("nodeId")
        except EndpointTrouble as error:
            play.trouble = error.trouble.text
            return error.trouble.kind


def test_no_host_is_asked_while_the_member_answers(play, member):
    assert ask(play, member()) == "n1"
    assert (play.started, play.said) == ([], [])


def test_no_host_is_asked_about_a_member_that_has_answered_in_this_run(play, member):
    endpoint = member()
    ask(play, endpoint)
    play.firewall = REFUSES
    assert (ask(play, endpoint), play.started) == ("down", [])


@pytest.mark.parametrize("firewall", [DROPS, REFUSES, UNKNOWN], ids=str)
def test_a_run_finds_out_once_and_says_it_once(play, member, firewall):
    play.firewall, endpoint = firewall, member()
    assert ask(play, endpoint) == "n1"
    blocked = play.blocked
    assert (ask(play, endpoint), ask(play, member())) == ("n1", "n1")
    assert play.blocked == blocked
    assert len(play.said) == 1 and "go through the hosts" in play.said[0]


@pytest.mark.parametrize(("firewall", "says"), [(None, 0), (REFUSES, 0), (DROPS, 1)], ids=str)
def test_a_node_is_down_if_its_host_says_so(play, stopped, firewall, says):
    play.firewall = firewall
    assert (ask(play, stopped), len(play.said)) == ("down", says)


def test_a_node_that_starts_between_the_two_tries_is_reached_directly(play, member, monkeypatch):
    start = play.start

    def start_both(host):
        play.firewall = None
        return start(host)

    play.firewall = REFUSES
    monkeypatch.setattr(play, "start", start_both)
    assert (ask(play, member()), play.said) == ("n1", [])


def test_hosts_are_asked_once_about_a_dead_one(play, stopped):
    way.Notes(play.folder).add("open", port_of(stopped))  # another member answers
    play.firewall, play.scripts = DROPS, {"n1": DEAD, "n2": DEAD}
    assert (ask(play, stopped), ask(play, stopped)) == ("down", "down")
    assert play.started == ["n1", "n2"]


def test_one_closed_port_is_enough(play, member):
    management, application = member(), member()
    play.firewall, play.closed = DROPS, [port_of(application)]
    assert (ask(play, management), ask(play, application)) == ("n1", "n1")


@pytest.mark.parametrize(
    ("firewall", "behind", "kind"),
    [(DROPS, False, "out_of_reach"), (REFUSES, True, "out_of_reach"), (REFUSES, False, "down")],
)
def test_what_nobody_reaches_is_not_down(play, member, firewall, behind, kind):
    play.firewall, play.behind, play.scripts = firewall, behind, {"n1": DEAD, "n2": DEAD}
    assert ask(play, member()) == kind
    assert ("cannot go through n1 (ssh: No route to host)" in play.trouble) == (kind != "down")


@pytest.mark.parametrize(
    ("task", "given"),
    [
        (info, {}),
        (info, {"wait_for": ["majority"], "timeout": 0.3}),
        (quorum_check, {"timeout": 0.3}),
        (support_bundle, {}),
    ],
)
def test_a_cluster_that_is_out_of_reach_is_not_judged(play, member, task, given):
    play.firewall, play.scripts = DROPS, {"n1": DEAD, "n2": DEAD}
    with play.task(), pytest.raises(AetherError, match="may be healthy") as raised:
        run(task, cluster_of(member()), **given)
    assert raised.value.kind == "out_of_reach"


def test_a_wait_outlasts_a_moment_out_of_reach(play):
    play.firewall, play.scripts = DROPS, {"n1": DEAD, "n2": DEAD}
    with Cluster() as cluster, play.task():
        cluster.form(3)
        run(quorum_check, cluster, timeout=10, progress=lambda _: setattr(play, "firewall", None))
    assert play.blocked


@pytest.mark.parametrize("own", [DEAD, "exec sleep 60", "true"])
def test_another_host_tries_if_the_own_one_does_not_answer(play, member, own):
    """The time for that is not taken from the member."""
    play.firewall, play.scripts["n1"] = DROPS, own
    assert ask(play, member(), connect_timeout=0.4, read_timeout=0.4) == "n1"


@pytest.mark.parametrize("end", [signal.SIGKILL, signal.SIGSTOP], ids=lambda end: end.name)
def test_a_task_goes_on_when_the_host_on_its_way_dies(play, member, monkeypatch, end):
    monkeypatch.setattr(relay, "SILENCE", 1.0)
    play.firewall, endpoint = DROPS, member()
    with play.task(), closing(Client([endpoint])) as client:
        client.read(endpoint, "/")
        play.scripts["n1"] = DEAD
        os.kill(play.relays["n1"]._process.pid, end)
        assert client.read(endpoint, "/").get("nodeId") == "n1"
        assert play.relays["n2"].is_ready


def test_a_host_is_used_again_after_its_reboot(play, member, monkeypatch):
    monkeypatch.setattr(way, "AGAIN_AFTER", 0.0)
    play.named, play.scripts["n2"], endpoint = "n2", DEAD, member()
    with play.task(), closing(Client([endpoint])) as client:
        with pytest.raises(EndpointTrouble, match="cannot go through n2"):
            client.read(endpoint, "/")
        play.scripts["n2"] = RELAY
        assert client.read(endpoint, "/").get("nodeId") == "n1"
    assert set(play.started) == {"n2"} and play.said == []


def test_what_a_login_prints_does_no_harm(play, member):
    play.firewall, play.scripts = DROPS, {"n1": "printf 'Welcome\\nto n1'; " + RELAY}
    assert ask(play, member()) == "n1"


def test_tls_is_checked_on_the_controller(play, member):
    play.firewall = DROPS
    endpoint = member(node_context("the secret", HERE))
    assert ask(play, endpoint, cluster_secret="the secret") == "n1"
    assert ask(play, endpoint, cluster_secret="another one") == "tls"
    assert ask(play, Endpoint(endpoint.url.replace("https", "http"))) == "tls"


def test_keepers_take_the_same_way(play, member):
    play.firewall, endpoint = DROPS, member()
    with play.task():
        ask_keepers([endpoint], port_of(endpoint))
    assert play.started[:1] == ["n1"]


def test_keepers_that_refuse_the_controller_are_asked_through_the_hosts(play, member, monkeypatch):
    def answer(handler):
        handler.send_response(200 if play.started else 403)
        handler.end_headers()
        handler.wfile.write(b'{"balancers": []}')
        handler.close_connection = True

    monkeypatch.setattr(Answers, "do_GET", answer)
    endpoint = member()
    assert ask_for_balancers([endpoint], port_of(endpoint)) == {}  # as on a host, without a way
    with play.task():
        assert ask_for_balancers([endpoint], port_of(endpoint)) == {"n1": {}}
    assert play.said == [way.BY_SSH]


def test_large_data_gets_through_beside_a_member_that_reads_nothing(play):
    play.named, data = "n1", os.urandom(5 * 2**20)
    with socket.create_server((HERE, 0)) as deaf, socket.create_server((HERE, 0)) as echo:

        def answer():
            with echo.accept()[0] as connection, connection.makefile("rb") as file:
                connection.sendall(file.read(len(data)))

        threading.Thread(target=answer, daemon=True).start()
        with play.task() as made, made.connect(*deaf.getsockname(), 2.0) as stuck:
            stuck.sendall(data * 4)
            with made.connect(*echo.getsockname(), 2.0) as one, one.makefile("rb") as file:
                one.sendall(data)
                assert file.read() == data


def test_nothing_stays_when_the_controller_has_gone(play, member):
    play.named = "n1"
    with play.task() as made, made.connect(HERE, port_of(member()), 2.0):
        process, ends = play.relays["n1"]._process, time.monotonic() + 5
        process.stdin.close()
        while process.poll() is None and time.monotonic() < ends:
            time.sleep(0.02)
        assert process.returncode is not None
