# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""``status`` and the exporter ask the application."""

from __future__ import annotations

import json
import threading
import time
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
from ansible.utils.display import Display
from ansible_collections.pragmatica.aether.plugins.module_utils.api.endpoints import at_port
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system.systemd import (
    read_environment,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    deploy,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import (
    application_check,
    info,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.exporter_files import (
    exporter_files,
)
from simrc4.free_ports import free_ports
from support.clusters.fakes import run
from support.clusters.rc4_members import Members
from support.hosts.exporter_files import written
from support.hosts.scraping import KEY, TIMEOUT, configuration, scrape
from support.hosts.watching_shop import Shop

TOKEN = "token-of-the-probe"
HEADERS = {"Authorization": f"Bearer {TOKEN}"}


@pytest.fixture
def cluster(tmp_path, quick_deployments):
    with Members(tmp_path).start_all() as started:
        started.task(deploy, **started.build("1.0.0"))
        yield started


class BrokenApplication(BaseHTTPRequestHandler):
    def do_GET(self):
        if self.path.startswith("/hangs"):
            time.sleep(2 * TIMEOUT)
        elif self.path.startswith("/quotes"):
            self.send_response(401)
            self.end_headers()
            self.wfile.write(f"{self.headers['Authorization'].split()[1]} has expired".encode())

    def log_message(self, *_unused):
        pass


@contextmanager
def broken_application():
    with ThreadingHTTPServer(("127.0.0.1", 0), BrokenApplication) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield server.server_port
        server.shutdown()


def probed(exporter, cluster, path="/cart/count", **other_ports):
    ports = {name: node.settings.app_port for name, node in cluster.running.items()}
    config = configuration(
        options={"endpoints": cluster.endpoint_list(), "api_key": KEY},
        probe={"path": path, "headers": HEADERS},
        application_ports={**ports, **other_ports},
    )
    return scrape(exporter, exporter.watcher.Watcher(config))


def test_status_names_the_members_and_their_error_once(cluster):
    for member in ("n2", "n3"):
        cluster.switch(member, app_errors="cart")
    status = cluster.task(info, check_path=f"/cart/count?token={TOKEN}")
    assert "The application answers /cart/count on n1." in status["table"]
    (finding,) = status["attention"]
    assert finding["sentence"].startswith(
        "The application fails GET /cart/count. n2, n3: 500 it broke"
    )
    assert TOKEN not in str(status)


def test_members_are_named_by_their_ids_although_the_endpoints_have_none(cluster):
    cluster.switch("n3", app_errors="cart")
    urls = list(map(cluster.url, cluster.ids))
    status = cluster.task(
        info,
        endpoints=urls,
        members=list(cluster.ids),
        check_path="/cart/count",
    )
    assert status["application"]["working"] == ["n1", "n2"]
    assert list(status["application"]["failing"]) == ["n3"]


def test_status_sends_nothing_without_a_path(cluster, monkeypatch):
    monkeypatch.delattr(application_check, "_application_ports")
    assert not any(cluster.task(info)["application"].values())


def test_status_takes_a_closed_port_for_no_outage(cluster, monkeypatch):
    closed = free_ports()[1]
    monkeypatch.setattr(application_check, "at_port", lambda place, _port: at_port(place, closed))
    status = cluster.task(info, check_path="/cart/count")
    assert sorted(status["application"]["not_checked"]) == list(cluster.ids)
    assert "The application was not checked on:" in status["table"]
    assert status["attention"] == []


@pytest.mark.parametrize("is_running", [True, False])
def test_status_says_why_it_asks_no_member(cluster, is_running):
    if not is_running:
        cluster.kill(*cluster.ids)
    reasons = run(info, cluster, check_path="/cart")["application"]["not_checked"]  # without disks
    assert list(reasons) == list(cluster.ids)
    assert ("aether.toml" if is_running else "not in sync") in reasons["n1"]


@pytest.mark.parametrize(
    ("options", "reason"),
    [
        ({"check_path": f"http://n1/cart?token={TOKEN}"}, "Give only the path"),
        ({"check_path": "/cart", "check_headers": {"A B": TOKEN}}, "cannot be sent"),
        ({"check_path": "cart/count", "compare": True}, "Give only the path"),
    ],
)
def test_an_argument_that_gives_no_request_is_refused(options, reason):
    with Shop() as cluster, pytest.raises(AetherError, match=reason) as caught:
        run(info, cluster, ids=["n1"], **options)
    assert caught.value.kind == "bad_input"
    assert TOKEN not in caught.value.message


@pytest.mark.parametrize(
    ("options", "reason"),
    [
        ({"check_path": "/cart", "unusable": {"check_headers": "No vault."}}, "No vault."),
        ({"unusable": {"check_path": "No vault."}}, "No vault."),
    ],
)
def test_status_says_why_it_cannot_make_a_request(monkeypatch, options, reason):
    monkeypatch.delattr(application_check, "_application_ports")
    with Shop() as cluster:
        status = run(info, cluster, ids=["n1"], **options)
    assert reason in status["application"]["not_checked"]["n1"]
    assert "The application was not checked on:" in status["table"]
    assert TOKEN not in str(status)


@pytest.mark.lengthy
def test_the_exporter_tells_a_failure_from_a_closed_port(exporter, cluster):
    cluster.switch("n2", app_errors="cart")
    numbers = probed(exporter, cluster, n3=free_ports()[1])
    assert numbers.of_nodes("aether_application_up") == {"n1": 1, "n2": 0}
    assert numbers.of_nodes("aether_application_checked") == {"n1": 1, "n2": 1, "n3": 0}


@pytest.mark.lengthy
@pytest.mark.parametrize("path", ["/hangs", "/closes", "/quotes"])
def test_a_broken_application_costs_no_other_metric_and_no_secret(exporter, cluster, capsys, path):
    with broken_application() as port:
        numbers = probed(exporter, cluster, f"{path}?token={TOKEN}", n2=port)
    assert numbers("aether_application_up", node="n2") == 0
    assert numbers("aether_cluster_complete") == 1
    assert numbers("aether_exporter_observation_seconds") < TIMEOUT
    journal = capsys.readouterr().err
    assert "The application on n2" in journal
    assert TOKEN not in journal + numbers.text


def files_of_pair(**of_green):
    hostvars = {"b1": {}, "g1": {"aether_instance": "green", **of_green}}
    groups = {"blue": ["b1"], "green": ["g1"]}
    return written(exporter_files({}, hostvars, groups, "blue", [], ["green"]))


def test_each_side_has_its_probe_among_the_secrets():
    config, secrets = files_of_pair(aether_check_path="/cart", aether_check_headers=HEADERS)
    environment = read_environment("\n".join(secrets))
    assert json.loads(environment["AETHER_PROBE_GREEN"]) == {"path": "/cart", "headers": HEADERS}
    assert "AETHER_PROBE_BLUE" not in environment
    assert config["other_sides"][0]["application_ports"] == {"g1": 8270}
    assert TOKEN not in str(config)


@pytest.mark.parametrize(
    ("path", "headers", "reason"),
    [
        ("cart", HEADERS, "aether_check_path is 'cart'"),
        ("/cart", {"A": "two\nlines"}, "'A' of aether_check_headers cannot be sent"),
        ("/cart", [TOKEN], "aether_check_headers is not usable"),
    ],
)
def test_the_exporter_does_without_what_cannot_be_sent(monkeypatch, path, headers, reason):
    warnings = []
    monkeypatch.setattr(Display(), "warning", warnings.append)
    config, secrets = files_of_pair(aether_check_path=path, aether_check_headers=headers)
    assert "AETHER_PROBE_GREEN" not in read_environment("\n".join(secrets))
    assert config["other_sides"][0]["options"]["endpoints"]
    (warning,) = warnings
    assert reason in warning
    assert TOKEN not in warning
