# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""No playbook or role starts a node that opens a route, and a removed host keeps no secret."""

from __future__ import annotations

from contextlib import closing

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.jars.jar_folder import path_of
from local_hosts import LocalHosts, play
from support.clusters.routed import artifact, blueprint
from support.files.slice_jars import slice_jar

pytestmark = pytest.mark.processes
KEY = "key-of-the-operators-4711"
KEYS = [{"key": KEY, "name": "ops", "role": "ADMIN"}]
FENCE = "/etc/systemd/system/aether.service.d/replaced.conf"


def form_with_keys(hosts):
    hosts.variables["aether_api_keys"] = KEYS
    hosts.cluster.api_keys = {KEY: "ADMIN"}
    hosts.cluster.key = KEY
    hosts.form()
    return hosts


@pytest.fixture(name="hosts")
def three_hosts(empty_hosts):
    return form_with_keys(empty_hosts)


@pytest.fixture
def four(tmp_path):
    with closing(LocalHosts(tmp_path, size=4)) as local_hosts:
        yield form_with_keys(local_hosts)


def deploy_protected_route(hosts, security="role:admin"):
    books = artifact("books")
    repository = hosts.folder / "repository"
    slice_jar(repository / path_of(books), books, routes=[("GET", "/books", security)])
    for node in hosts.cluster.nodes.values():
        node.settings.local = str(repository)
    hosts.cluster.post("n1", "/api/blueprint", blueprint("office", books=2))
    hosts.cluster.wait(lambda: hosts.cluster.get("n1", "/api/node/routes"), "the route")


@pytest.mark.parametrize(
    "playbook",
    [
        "pragmatica.aether.rolling_restart",
        pytest.param("pragmatica.aether.full_restart", marks=pytest.mark.slow),
        pytest.param([play("aether_roll")], marks=pytest.mark.slow, id="aether_roll"),
        pytest.param([play("aether_service")], marks=pytest.mark.slow, id="aether_service"),
    ],
)
def test_no_node_gets_public_access_beside_a_protected_route(hosts, playbook):
    deploy_protected_route(hosts)
    hosts.variables.update(aether_app_access="public", aether_deploy_allow=["open_route"])
    run = hosts.run(playbook)
    assert "GET /books (role:admin)" in run.failures[0].message
    assert "[open_route]" in run.failures[0].message
    assert not run.started
    assert "security_mode" not in hosts["n1"].read("/etc/aether/aether.toml")


@pytest.mark.slow
def test_the_inventory_may_consent_to_open_routes_for_signed_in_users(hosts):
    deploy_protected_route(hosts, "authenticated")
    hosts.cluster.nodes["n2"].settings.shown["app-http.security_mode"] = "jwt"
    hosts.variables["aether_app_access"] = "public"
    commands = [("pragmatica.aether.verify",), ("pragmatica.aether.rolling_restart", "--check")]
    for command in commands:
        assert "[open_route]" in hosts.run(*command).failures[0].message
    hosts.variables["aether_deploy_allow"] = ["open_route"]
    for command in commands:
        assert hosts.run(*command).code == 0


@pytest.mark.slow
def test_verify_fails_while_a_route_is_open(hosts):
    deploy_protected_route(hosts)
    hosts.cluster.nodes["n2"].settings.shown["app-http.security_mode"] = "jwt"
    assert "[open_route]" in hosts.run("pragmatica.aether.verify").failures[0].message


@pytest.mark.slow
def test_a_removed_host_loses_its_secrets_and_gets_them_back(four):
    four.variables.update(aether_allow_even=True, aether_yes=True, aether_preflight_wait=0.2)
    assert four.run("pragmatica.aether.remove_node", "-e", "aether_remove=n4").code == 0
    files = [path for path in (four.folder / "n4").rglob("*") if path.is_file()]
    assert [path for path in files if KEY.encode() in path.read_bytes()] == []
    assert four["n4"].read(FENCE)
    assert four.run("pragmatica.aether.add_node").code == 0
    assert KEY in four["n4"].read("/etc/aether/secrets.env")
    assert not four["n4"].read(FENCE)
