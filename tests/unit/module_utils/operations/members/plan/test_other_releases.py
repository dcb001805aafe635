# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Releases that the collection cannot operate are named, and left alone."""

from __future__ import annotations

from collections import defaultdict

import httpx
import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.host import (
    read_hosts,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.plan import (
    Start,
    Step,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host import inspection
from ansible_collections.pragmatica.aether.plugins.module_utils.host.jars.node_jar import installed
from ansible_collections.pragmatica.aether.plugins.module_utils.host.preflight.preflight import (
    check_hosts,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import (
    quorum_check,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    other_releases,
    plan_info,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.step import drain
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.step import (
    node as node_module,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.session import Session
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from support.clusters.fakes import parameters
from support.files.node_jars import node_jar
from support.hosts.modules import call
from support.hosts.preflight_facts import entry
from support.plays.planning import host, planned
from support.plays.rc4_plays import RC4, Site

IDS = ["n1", "n2", "n3"]
V1, FORMER = "/api/v1/nodes/status/", "/api/nodes/status/"
RC3 = {"name": "1.0.0-rc3", "generation": "none", "is_later": False}
ALPHA = {"name": "1.0.0-alpha", "generation": "alpha", "is_later": False}


def april(node, path):
    if path == "/health/live":
        return httpx.Response(200, json={"nodeId": node, "status": "UP"})
    return httpx.Response(404, text="File not found: " + path)


def published(version, status_path=V1, status=404, text="File not found"):
    """A node of 1.0.0-rc1 or later. ``status``, ``text``: its answer to other paths."""

    def answer(node, path):
        if path in ("/health/live", "/health/ready"):
            return httpx.Response(200, json={"nodeId": node, "state": "ACTIVE", "ready": True})
        if path == status_path + node and status == 404:
            return httpx.Response(200, json={"buildVersion": version})
        return httpx.Response(status, text=text)

    return answer


def down(node, path):
    raise httpx.ConnectError("refused")


def session(task, *nodes, **given):
    def answer(request):
        assert request.method == "GET"
        node = request.url.host
        made = nodes[IDS.index(node)](node, request.url.path)
        return httpx.Response(made.status_code, stream=httpx.ByteStream(made.content))

    params = parameters(task, endpoints=["%s=http://%s" % (i, i) for i in IDS], **given)
    return Session(params, transport=httpx.MockTransport(answer))


def run(task, *nodes, **given):
    with session(task, *nodes, **given) as made:
        return task.run(made.params, made)


@pytest.mark.parametrize("api", ["auto", "rc4"])
@pytest.mark.parametrize(
    ("node", "name"),
    [
        (april, "1.0.0-alpha or the April candidate"),
        (published("1.0.0-rc1", FORMER), "1.0.0-rc1"),
        (published("unknown", FORMER), "1.0.0-rc1 or 1.0.0-rc2"),
        (published("1.0.0-rc3", text="No such route"), "1.0.0-rc3"),
        (published("2.0.0"), "2.0.0"),
        (published("1.0.0-rc3 \x1b[2J"), "1.0.0-rc3 or later"),
    ],
)
def test_a_cluster_is_refused_by_the_name_of_its_release(node, name, api):
    with pytest.raises(AetherError) as caught:
        run(info, node, node, node, api=api)
    assert caught.value.kind == "release"
    assert caught.value.message.startswith("n1, n2, n3 run Aether %s, which" % name)


@pytest.mark.parametrize(
    ("task", "options"),
    [
        (plan_info, {"change": "upgrade"}),
        (quorum_check, {}),
        (drain, {"name": "n1"}),
        (node_module, {"name": "n1"}),
    ],
    ids=["plan", "quorum_check", "drain", "node"],
)
def test_one_april_node_stops_a_change(task, options):
    with pytest.raises(AetherError, match=r"^n3 runs Aether 1\.0\.0-alpha .* 0\.15\.0"):
        run(task, down, down, april, **options)


@pytest.mark.parametrize("change", plan_info.CHANGES)
@pytest.mark.parametrize(
    ("seen", "wanted_jar", "words"),
    [
        ({"active": True, "jar_releases": {"current": ALPHA}}, RC4, "n2 runs"),
        ({"peers": ["n2:n2:8090"], "jar_releases": {"current": ALPHA}}, RC4, "n2 has"),
        ({}, ALPHA, "n2 would get"),
    ],
)
def test_a_plan_refuses_an_april_jar_by_name_at_once(change, seen, wanted_jar, words):
    site = Site()
    began = site.world.now
    hosts = site.hosts()
    hosts[1] = {**host(site, "n2", **seen), "wanted_jar": wanted_jar}
    with pytest.raises(AetherError, match=rf"{words} Aether 1\.0\.0-alpha, .* 0\.15\.0"):
        planned(site, change, hosts)
    assert site.world.now == began


def test_no_release_is_named_without_an_answer():
    assert run(info, down, down, down)["release"] == ""


def test_a_host_names_its_releases(tmp_path):
    node_jar(tmp_path / "releases/aaa/aether-node.jar", "1.0.0-alpha")
    node_jar(tmp_path / "releases/bbb/aether-node.jar", manifest="1.0.0-rc3")
    node_jar(tmp_path / "releases/ccc/aether-node.jar")
    (tmp_path / "current").symlink_to("releases/bbb")
    assert installed(str(tmp_path)) == {"aaa": ALPHA, "bbb": RC3, "current": RC3}


@pytest.mark.parametrize(("state", "code"), [("active", 1), ("inactive", 0)])
def test_no_keeper_is_installed_beside_such_a_node(tmp_path, monkeypatch, state, code):
    node_jar(tmp_path / "current/aether-node.jar", manifest="1.0.0-rc3")
    shown = defaultdict(str, ActiveState=state, MainPID="0")
    monkeypatch.setattr(inspection, "properties", lambda *given: shown)
    folders = dict.fromkeys(("install_dir", "config_dir", "data_dir"), str(tmp_path))
    given = dict(folders, service="none-such", java="/no/java", refuse_foreign=True)
    ended, answer = call("_aether_host_info", **given)
    assert ended == code and "1.0.0-rc3" in str(answer.get("msg") or answer["jar_releases"])


@pytest.mark.parametrize(
    ("active", "starts_with", "refused"),
    [
        (True, "aaa", ["n1 runs"]),
        (False, "bbb", ["n1 would start with", "n2 would start with"]),
        (False, "aaa", []),
    ],
)
def test_a_plan_neither_stops_nor_starts_such_a_node(active, starts_with, refused):
    seen = {"active": active, "jar_releases": {"aaa": RC4, "bbb": RC3, "current": RC3}}
    hosts = [{"id": "n1", "seen": seen}, {"id": "n2", "seen": {}}]
    steps = [Step(host["id"], "join", start=Start(release=starts_with)) for host in hosts]
    found = other_releases.other_releases(read_hosts(hosts), steps)
    assert [finding.sentence.partition(" Aether 1.0.0-rc3")[0] for finding in found] == refused


@pytest.mark.parametrize(
    ("named", "current", "active", "levels"),
    [
        (RC3, None, False, ["error"]),
        (ALPHA, None, False, ["error"]),
        (RC4, RC3, False, ["note"]),
        (RC4, RC4, True, ["note"]),
        (RC4, RC3, True, ["error", "note"]),
        (RC4, ALPHA, True, ["error", "note"]),
    ],
)
def test_the_preflight_names_the_releases(named, current, active, levels):
    host = entry("n1", facts={"active": active, "jar_releases": {"current": current}})
    host["jar"]["release"] = named
    found = [finding for finding in check_hosts([host]) if finding.code == "release"]
    assert [finding.level for finding in found] == levels
    assert named["name"] in found[-1].sentence
