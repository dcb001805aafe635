# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Who gets more than the health check from a keeper."""

from __future__ import annotations

import threading
from contextlib import closing
from http.client import HTTPConnection
from types import SimpleNamespace

import pytest
from support.hosts.keeper_hosts import keeper_program


@pytest.fixture(scope="module", autouse=True)
def program(tmp_path_factory):
    with keeper_program(tmp_path_factory.mktemp("keeper")):
        yield


@pytest.fixture
def rules_file(tmp_path, monkeypatch):
    from aether.host.firewall.admission import Admission
    from aether.host.firewall.rules import RULES, Rules
    from keeper import readers

    admission = Admission(
        members={"n1": ["192.0.2.1", "2001:db8::1"], "n2": ["n2.example.org"]},
        clients={"watch": ["192.0.2.20"], "office": ["198.51.100.0/24"]},
    )
    rules = Rules("aether", admission, {"n2.example.org": ["192.0.2.2"]})
    monkeypatch.setattr(readers, "RULES", str(tmp_path / "%s.nft"))
    path = tmp_path / "aether.nft"
    path.write_text(rules.files("nft")[RULES % "aether"], encoding="utf-8")
    return path


@pytest.fixture
def status_for(rules_file, monkeypatch):
    """Ask a keeper that takes the connection for one from the given address."""
    from keeper import report

    monkeypatch.setattr(report, "report", lambda _host, _archive: {})
    config = SimpleNamespace(listen="127.0.0.1", port=0, service="aether")
    checks = SimpleNamespace(balancers=list, note=lambda *_check, passed: None)
    with report.Server(SimpleNamespace(config=config, checks=checks), None) as server:
        server.readiness = SimpleNamespace(why_not=str, tick=str)
        threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True).start()

        def ask(client, path, method="GET"):
            server.get_request = lambda: (server.socket.accept()[0], (client, 1))
            with closing(HTTPConnection(*server.socket.getsockname(), timeout=5)) as connection:
                connection.request(method, path, headers={"X-Forwarded-For": "192.0.2.1"})
                return connection.getresponse().status

        yield ask
        server.shutdown()


@pytest.mark.parametrize("client", ["192.0.2.9", "::ffff:192.0.2.9", "2001:db8::9", "fe80::1%eth0"])
def test_a_stranger_gets_only_the_health_check(status_for, client):
    paths = ("/", "/?ready", "/balancers", "/balancers/")
    assert {status_for(client, path) for path in paths} == {403}
    assert status_for(client, "/", "OPTIONS") == 403
    assert status_for(client, "/ready") == 200


def test_those_who_may_use_the_management_port_read_on(status_for):
    members = ("192.0.2.1", "::ffff:192.0.2.1", "2001:db8::1", "192.0.2.2")
    others = ("192.0.2.20", "198.51.100.7", "127.0.0.1", "::ffff:127.0.0.1", "::1")
    for client in (*members, *others):
        assert (status_for(client, "/"), status_for(client, "/balancers")) == (200, 200), client


def test_damaged_rules_admit_only_the_own_host_and_no_filter_admits_all(status_for, rules_file):
    rules_file.write_text("nonsense", encoding="utf-8")
    assert (status_for("192.0.2.1", "/"), status_for("127.0.0.1", "/")) == (403, 200)
    rules_file.unlink()
    assert status_for("192.0.2.9", "/") == 200
