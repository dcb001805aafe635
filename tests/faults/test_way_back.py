# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A full restart that cannot succeed is refused before the first stop, or is undone."""

from __future__ import annotations

import json
import re

import hosts as sandbox
import pytest
from support.plays.full_restarts import FIVE, THREE, back, given, kill, scaled, whole

FILES = "cat /etc/systemd/system/aether.service /etc/aether/*; readlink /opt/aether/current"
SCRATCH = "ls -d /run/aether-scratch*; systemctl list-units --all --no-legend 'aether-scratch*'"
# Nodes with TLS start, and never find each other.
TLS = {
    "aether_tls": True,
    "aether_tls_before": False,
    "aether_cluster_secret": "a-secret-of-this-test-alone",
}


def said(lab, host, script):
    return lab.pool.exec(host, "sh", "-c", script, check=False).stdout


def hook(lab, **task):
    path = lab.folder / "hook.yml"
    path.write_text(json.dumps([{"name": "The hook", **task}]), encoding="utf-8")
    return str(path)


@pytest.mark.fault("known beforehand", "a full restart: a node would not start", play=(0, 1))
def test_what_does_not_start_is_refused(lab):
    starts = {host: lab.started(host) for host in THREE}
    silent = {"aether_extra_env": {"AETHER_SIM_BOOT_DELAY": "9999"}, "aether_ready_timeout": 3}
    for reason, variables in (
        ("Unrecognized VM option 'Nothing'", {"aether_java_options": ["-XX:+Nothing"]}),
        ("has not answered on its management port within 3 s", silent),
    ):
        result = lab.play("full_restart", THREE, ok=False, given=given(lab, **variables))
        assert reason in result.text and "[would_not_start]" in result.text, result.tail()
    assert {host: lab.started(host) for host in THREE} == starts
    assert [said(lab, host, SCRATCH) for host in THREE] == [""] * 3


@pytest.mark.fault(
    "a full restart", "the new cluster does not form; SIGKILL on the way back", play=1
)
def test_tls_ports_release_and_members_come_back(five):
    lab = scaled(five)
    before = {host: said(lab, host, FILES) for host in FIVE}
    new = {"aether_remove": "n4,n5", "aether_cluster_port": 8390}
    new["aether_scratch_node"] = False  # it would find the fault before the first stop
    options = given(lab, **TLS, **new, aether_jar=str(sandbox.jar("other")))
    lab.play_until("full_restart", FIVE, "Start the node with its former", kill, given=options)
    result = lab.play("full_restart", FIVE, ok=False, given=options)
    assert "[went_back]" in result.text and "The cluster was down for" in result.text, result.tail()
    back(lab, FIVE)
    assert {host: said(lab, host, FILES) for host in FIVE} == before
    assert all(lab.enabled(host) for host in FIVE)
    assert said(lab, "n1", "ls /var/lib/aether-state/full-restart /run/aether.lock") == ""


@pytest.mark.fault("a full restart", "a hook fails; there are new hosts", play=0)
def test_new_hosts_do_not_stay(lab):
    scaled(lab)
    failing = hook(lab, **{"ansible.builtin.fail": {}, "run_once": True})
    result = lab.play("full_restart", FIVE, ok=False, given=given(lab, aether_restart_hook=failing))
    assert "[went_back]" in result.text, result.tail()
    back(lab)
    assert not lab.enabled("n4")


@pytest.mark.fault("a full restart", "a host is lost while the nodes start", play=0)
def test_the_others_come_back_without_a_lost_host(lab):
    scaled(lab)
    lab.request("POST", "n1", "/api/thresholds", '{"metric": "x", "warning": 1, "critical": 2}')
    lab.wait(lambda: whole(lab, "n2") == whole(lab, "n3") != lab.was, "the threshold")
    was = whole(lab, "n2")
    options = given(lab, aether_jar=str(sandbox.jar("other")), ansible_timeout=3)
    release = lab.release("n1")

    def lose(_process):
        lab.pool.kill("n3")

    result = lab.play_until("full_restart", THREE, "Change the member", lose, given=options)
    assert "are back on n1, n2. n3 failed or is unreachable" in result.text, result.tail()
    assert "[went_back]" in result.text, result.tail()
    assert (lab.release("n1"), whole(lab, "n1")) == (release, was)


# Says whom it reaches, writes into the data folder, and answers on the port that it is given.
CURIOUS = """
import http.server, os, socket, sys
for address in sys.argv[2:]:
    host, port = address.split(":")
    print(address, socket.socket().connect_ex((host, int(port))) == 0, flush=True)
print(os.path.exists("/var/lib/aether/.running"), flush=True)
open("/var/lib/aether/written", "w").close()
http.server.HTTPServer(("", int(sys.argv[1])), http.server.BaseHTTPRequestHandler).serve_forever()
"""


def test_scratch_nodes_reach_only_each_other_and_leave_nothing(lab):
    member, own = lab.ips["n2"] + ":8080", ["/var/lib/aether"]
    first = ["python3", "-c", CURIOUS, "9001"]
    second = ["python3", "-c", CURIOUS, "9002", "127.0.0.1:9001", "127.0.0.1:8080", member]
    nodes = [
        {"name": "a", "port": 9001, "folders": own, "command": first},
        {"name": "b", "port": 9002, "folders": own, "command": second},
    ]
    wanted = ["127.0.0.1:9001 True", "127.0.0.1:8080 False", member + " False", "False"]
    that = ["two.nodes[1].lines[:4] == %r" % wanted, "two.nodes[1].answered"]
    silent = {"nodes": [{"name": "c", "command": ["sleep", "4711"]}], "timeout": 600}
    tasks = [
        {"pragmatica.aether._aether_scratch": {"nodes": nodes, "settle": 0}, "register": "two"},
        {"ansible.builtin.assert": {"that": that, "fail_msg": "{{ two | to_json }}"}},
        {"name": "Be killed", "pragmatica.aether._aether_scratch": silent},
    ]

    def kill_the_module(_process):
        lab.wait(lambda: "aether-scratch-c" in said(lab, "n1", SCRATCH), "the scratch node")
        holder = said(lab, "n1", "systemctl show --property=ExecStart aether-scratch")
        lab.pool.exec("n1", "sh", "-c", "kill -KILL " + re.search(r"--pid=(\d+)", holder)[1])

    lab.play_until(lab.play_of(tasks, "n1"), THREE, "Be killed", kill_the_module)
    lab.wait(lambda: said(lab, "n1", SCRATCH) == "", "systemd to remove it", 10)
    assert said(lab, "n1", "ls /var/lib/aether/written; pgrep -fx 'sleep 4711'") == ""


@pytest.mark.fault("a full restart", "the new cluster forms, and a slice cannot start", play=0)
def test_a_cluster_whose_slices_do_not_start_goes_back(lab):
    scaled(lab)
    broken = given(lab, aether_extra_env={"AETHER_SIM_SLICE_FAIL": "cart"})
    result = lab.play(
        "full_restart", THREE, ok=False, given=dict(broken, aether_restore_timeout=15)
    )
    assert "[went_back]" in result.text, result.tail()
    back(lab)
