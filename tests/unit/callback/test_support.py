# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The first lines of a support bundle name what is wrong."""

from __future__ import annotations

import json
import os
import subprocess
import tarfile
from dataclasses import replace
from unittest import mock

from support.plays import callback_events as events
import pytest
from ansible import context
from ansible_collections.pragmatica.aether.plugins.callback import support_bundle as callback
from ansible_collections.pragmatica.aether.plugins.module_utils.host import support
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.session import Session
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import support_bundle
from support.clusters.fakes import host, run
from support.hosts.watching_shop import shop
from support.plays.own_plays import Play, ROOT, group_of

UNIT = {
    "LoadState": "loaded", "ActiveState": "active", "SubState": "running", "Result": "success", "NRestarts": "0",
    "ExecMainStartTimestamp": "", "InactiveEnterTimestamp": "Sat 12:00",
}
MACHINE = {"cores": 2, "memory_mb": 2000, "available_mb": 900, "load": 0.1, "disk_mb": 5000}


def examined(node="n1", unit=None, disk=None, **differs):
    """A host of which nothing is wrong but what is given. ``differs``: of _aether_support_info's answer."""
    report = {
        "service": dict(UNIT, **(unit or {})), "silent": False, "findings": [], "lock": "", "files": {}, "clock": None,
        "disks": [dict({"path": "/var/lib/aether", "size_mb": 9000, "free_mb": 5000, "inodes": True}, **(disk or {}))],
    }
    seen = {"active": True, "release": "0123456789ab"}
    return {"id": node, "in_play": True, "seen": seen, "wanted_release": "", "look": {"machine": MACHINE}, "report": dict(report, **differs)}


@pytest.mark.parametrize(("differs", "sentence"), [
    ({}, ""),
    ({"unit": {"ActiveState": "inactive", "SubState": "dead"}}, "n1 does not run: its service is stopped since Sat 12:00. The playbook site starts it."),
    ({"unit": {"SubState": "start-pre"}}, "n1 waits for other members before it starts. Its journal says for which."),
    ({"unit": {"LoadState": "not-found"}}, "n1 has no service on its host. The playbook site installs a member."),
    ({"unit": {"Result": "oom-kill"}}, "n1 was killed because its host had no memory left."),
    ({"unit": {"NRestarts": "3"}}, "n1 has crashed: systemd has started it again 3 times."),
    ({"findings": ["n1 ended with exit code 1."]}, "n1 ended with exit code 1."),
    ({"silent": True}, "n1 runs and does not answer on its own host."),
    ({"disk": {"free_mb": 3}}, "n1: the disk at /var/lib/aether is full. 3 MB of 9000 MB are free."),
    ({"disk": {"inodes": False}}, "n1: the disk at /var/lib/aether is full. 5000 MB of 9000 MB are free, and no inodes."),
])
def test_a_host_tells_what_is_wrong(differs, sentence):
    assert support.findings([examined(**differs)], {"quorum": {"reasons": []}}) == ([sentence] if sentence else [])


def test_a_host_that_was_not_reached_is_named():
    lost = dict(examined(), look={"unreachable": True, "msg": "Connection\ntimed out"}, report={})
    broken = dict(examined("n2"), look={"msg": "No Python"}, report={"msg": ""})
    assert support.findings([lost, broken], {"quorum": {"reasons": []}}) == [
        "n1: its host is unreachable. Connection timed out", "n2: its host was not examined. No Python",
    ]


def test_the_worst_comes_first():
    reasons = [{"code": code, "sentence": code, "node": "n1", "blocks": ["majority"]} for code in ("down", "lost_majority")]
    stopped = examined(unit={"ActiveState": "inactive", "SubState": "dead"})
    found = support.findings([dict(stopped, look={})], {"quorum": {"reasons": reasons}})
    assert found[0] == "lost_majority [lost_majority]" and len(found) == 3


def test_a_clock_that_is_off_is_named():
    def clock(ahead):
        return {"sent": 100, "received": 101, "began": 100.2 + ahead, "ended": 100.8 + ahead}

    hosts = [examined("n%d" % number, clock=clock(ahead)) for number, ahead in enumerate((0, 0, 60), 1)]
    (finding,) = support.findings(hosts, {"quorum": {"reasons": []}})
    assert finding.startswith("n3: The clock is about 60 s ahead of the others")


def test_the_members_are_asked_and_a_member_that_is_down_is_named():
    with shop() as cluster:
        cluster.stop("n3")
        cluster.advance(30)
        hosts = [host(cluster, node, active=node != "n3") for node in cluster.ids]
        found = run(support_bundle, cluster, hosts=hosts)
    sentences = support.findings([dict(examined(node), seen={}) for node in cluster.ids], found)
    assert any(sentence.startswith("n3: no connection") for sentence in sentences)
    assert found["views"]["n1"]["peers"] == ["n1", "n2"]
    assert found["views"]["n1"]["node_id"] == "n1"


@pytest.mark.parametrize("earlier", [{"evidence": ()}, {"lifecycle": {}}, {"leader": None}])
def test_a_write_on_its_way_takes_no_majority_also_beside_a_dead_member(monkeypatch, earlier):
    """n1 answers the first time as it did before that write."""
    gathered, late = Session.gathered, [earlier]

    def with_n1_behind(session, views):
        return gathered(session, [replace(views[0], **late.pop()), *views[1:]] if late else views)

    with shop() as cluster:
        threshold = {"metric": "cpu.usage", "warning": 0.6, "critical": 0.8}
        cluster.post("/thresholds", threshold)
        cluster.stop("n3")
        monkeypatch.setattr(Session, "gathered", with_n1_behind)
        hosts = [host(cluster, node, active=node != "n3") for node in cluster.ids]
        found = run(support_bundle, cluster, hosts=hosts)
    assert not late and found["quorum"]["have"] == 2
    assert found["steps"][0].startswith("1. n3 starts")


@pytest.mark.parametrize("options", [{"become_ask_pass": True}, {"vault_ids": ("shop@prompt",)}])
def test_who_had_to_type_passwords_is_told_what_to_run(options, monkeypatch):
    monkeypatch.setattr(context, "CLIARGS", options)
    assert callback.gather([]) == callback.BY_HAND


@pytest.mark.lengthy
@pytest.mark.every_core
def test_a_play_that_stops_gathers_a_bundle(tmp_path):
    """While it restarts a member. Its hosts cannot be reached."""
    with shop() as cluster:
        inventory = {"aether_nodes": group_of(cluster, "aether_nodes")}
        (tmp_path / "inventory.json").write_text(json.dumps(inventory), encoding="utf-8")
        tasks = [{"name": "Restart n2", "pragmatica.aether.aether_node": {"name": "n2", "state": "restarted"}, "tags": "part"}]
        (tmp_path / "play.yml").write_text(json.dumps([{"hosts": "host-n2", "gather_facts": False, "tasks": tasks}]), encoding="utf-8")
        settings = {"ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"), "ANSIBLE_COLLECTIONS_PATH": str(ROOT / ".dev" / "collections"), "ANSIBLE_NOCOLOR": "1"}
        done = subprocess.run(
            [Play.playbook, "-i", "inventory.json", "play.yml", "--tags=part", "-e", json.dumps({"aether_bundle_dir": str(tmp_path / "bundles"), "aether_cluster_name": "shop"})],
            cwd=tmp_path, env=dict(os.environ, **settings), stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
        )
    said = done.stdout
    assert done.returncode == 2, said
    assert "n1: its host is unreachable." in said and "Its file README.md begins with what looks wrong." in said, said
    (path,) = (tmp_path / "bundles").iterdir()
    with tarfile.open(path) as archive:
        files = {entry.name.partition("/")[2]: archive.extractfile(entry).read().decode() for entry in archive}
    assert "stopped at 'Restart n2':" in files["README.md"] and json.loads(files["n3/view.json"])["node_id"] == "n3"


@pytest.mark.parametrize(
    ("module", "variables", "check", "gathers"),
    [
        ("aether_node", {}, False, True),
        ("aether_node", {"aether_bundle": "{{ 1 == 2 }}"}, False, False),
        ("aether_node", {"aether_heap": "1g"}, False, True),
        ("aether_node", {"aether_cluster_secret": "the second command would not know it"}, False, False),
        ("aether_node", {}, True, False),
        ("aether_info", {}, False, False),
    ],
)
def test_who_gets_a_bundle(monkeypatch, module, variables, check, gathers):
    """Who changes members, and does not go without one."""
    gathered = []
    monkeypatch.setattr(callback, "gather", lambda said, side: gathered.append(said) or "")
    monkeypatch.setattr(context, "CLIARGS", {"check": check})
    plugin = callback.CallbackModule()
    plugin.v2_playbook_on_play_start(events.play(**variables))
    plugin.v2_runner_on_failed(events.result(module, msg="no"))
    plugin.v2_playbook_on_stats(None)
    assert gathered == ([["n1 stopped at '%s':" % module, "no"]] if gathers else [])


REFUSED = {"failure": {"kind": "refused"}}


@pytest.mark.parametrize(
    ("earlier", "module", "failure", "gathers"),
    [
        ({"changed": False}, "aether_quorum_check", {}, False),
        ({"changed": False}, "aether_node", REFUSED, False),
        ({"changed": False}, "aether_node", {"failure": {"kind": "not_present"}}, True),
        ({"changed": True}, "aether_node", REFUSED, True),
    ],
)
def test_a_refusal_before_any_change_gathers_none(monkeypatch, earlier, module, failure, gathers):
    gathered = []
    monkeypatch.setattr(callback, "gather", lambda said, side: gathered.append(said) or "")
    monkeypatch.setattr(context, "CLIARGS", {})
    plugin = callback.CallbackModule()
    plugin.v2_playbook_on_play_start(events.play())
    plugin.v2_runner_on_ok(events.result("aether_node", **earlier))
    plugin.v2_runner_on_failed(events.result(module, msg="no", **failure))
    plugin.v2_playbook_on_stats(None)
    assert bool(gathered) == gathers


@pytest.mark.parametrize(
    ("error", "why"),
    [
        (subprocess.CalledProcessError(4, "ansible-playbook"), "the exit code 4"),
        (OSError(12, "Cannot allocate memory"), "Cannot allocate memory"),
    ],
)
def test_a_bundle_that_fails_says_why(monkeypatch, error, why):
    monkeypatch.setattr(context, "CLIARGS", {"args": ["play.yml"]})
    monkeypatch.setattr(subprocess, "run", mock.Mock(side_effect=error))
    assert why in callback.gather([])


@pytest.mark.parametrize("task", ["look", "report"])
def test_a_slow_host_is_not_called_unreachable(task):
    slow = {**examined(), "report": {}, task: {"timedout": {"period": 120}}}
    (finding,) = support.findings([slow], {"quorum": {"reasons": []}})
    assert "is slow" in finding and "aether_bundle_timeout" in finding
