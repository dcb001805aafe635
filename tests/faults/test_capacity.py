# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The load of real hosts: the advice, plays that would overload the remaining members, and the alert thresholds."""

from __future__ import annotations

import json

import pytest

THREE = ["n1", "n2", "n3"]
# The sandbox hosts share this machine's processors. Each gets a /proc/stat of its own, with this part of the processors in use.
STAT = r"""
import os, subprocess, sys, time
file = os.open("/run/stat", os.O_RDWR | os.O_CREAT)
def write():
    ticks = int(time.monotonic() * 1e5)
    used = int(ticks * float(sys.argv[1]))
    os.pwrite(file, b"cpu  %015d 0 0 %015d 0 0 0 0\n" % (used, ticks - used), 0)
write()
if not os.path.ismount("/proc/stat"):
    subprocess.run(["mount", "--bind", "/run/stat", "/proc/stat"], check=True)
while True:
    write()
    time.sleep(0.02)
"""


@pytest.fixture
def busy(lab):
    """Sets the part of the processors that the node uses on every host."""

    def stop(host):
        lab.pool.exec(host, "systemctl", "stop", "busy", check=False)

    def use(share, hosts=THREE):
        for host in hosts:
            stop(host)
            lab.switch_now(host, cpu=share)
            lab.pool.exec(host, "systemd-run", "--quiet", "--collect", "--unit", "busy", "python3", "-c", STAT, str(share))
            lab.wait(lambda: lab.pool.exec(host, "cat", "/proc/stat").stdout.count("\n") == 1, "the load of %s" % host)

    yield use
    for host in THREE:
        stop(host)
        lab.switch_now(host, cpu=None)
        lab.pool.exec(host, "umount", "/proc/stat", check=False)


def capacity(lab, ok=True, **given):
    """The result of capacity.yml, and the data that it wrote."""
    path = lab.folder / "capacity.json"
    path.unlink(missing_ok=True)
    result = lab.play("capacity", THREE, ok=ok, given=dict(given, aether_window_seconds=1, aether_capacity_file=str(path)))
    return result, json.loads(path.read_text(encoding="utf-8"))


@pytest.mark.fault("measuring", "a pipeline is to stop at a warning, and processors are busy", play=0, then=None)
@pytest.mark.fault("measuring", "a member hangs, a host is unreachable", play=(1, 2), then=None)
def test_the_advice_comes_from_the_hosts(lab, busy):
    busy(0.8)
    result, data = capacity(lab, ok=False, aether_fail_on="warning")
    assert "Scale out, from 3 to 5 nodes." in result.text, result.tail()
    assert [data["members"][0][share] for share in ("cpu", "host_cpu")] == pytest.approx([0.8, 0.8], abs=0.05)
    assert (data["advice"]["level"], data["advice"]["nodes"]) == ("warning", 5)
    assert all(m["measured"] and m["samples"] > 0 and m["machine"]["memory_mb"] > 0 for m in data["members"]), data
    busy(0.5)
    lab.switch_now("n2", hang=True)
    result, data = capacity(lab)
    assert "Hold: 3 nodes." in result.text and [m["node"] for m in data["members"] if not m["measured"]] == ["n2"], result.tail()
    lab.switch_now("n2", hang=False)
    lab.pool.ssh_cut("n3")
    result, data = capacity(lab, ok=None)
    assert [m["node"] for m in data["members"] if not m["machine"]] == ["n3"], result.tail()


@pytest.mark.fault("known beforehand", "the other members could not carry the load while one restarts", play=0)
def test_no_member_restarts_while_the_others_would_be_overloaded(lab, busy):
    busy(0.7)
    before = {h: lab.started(h) for h in THREE}
    with lab.witness() as witness:
        result = lab.play("rolling_restart", THREE, ok=False, aether_allow_overload=False)
        assert "During this change, the remaining 2 would use 1" in result.text, result.tail()
        assert {h: lab.started(h) for h in THREE} == before
        busy(0.5)
        lab.play("rolling_restart", THREE, aether_allow_overload=False)
    lab.judge(witness)
    assert all(lab.started(h) != before[h] for h in THREE)


def thresholds(lab):
    return [lab.get(h, "/api/thresholds") for h in THREE]


@pytest.mark.fault("known beforehand", "a threshold's warning is above its critical level", play=-1, then=None)
def test_thresholds_are_set_once_changed_and_removed(lab):
    before = thresholds(lab)
    checked = lab.play("thresholds", THREE, "--check", "--diff")
    assert checked.changed > 0 and '- "critical": 0.85, + "critical": 0.9' in checked.text and thresholds(lab) == before, checked.tail()
    assert lab.play("thresholds", THREE).changed > 0
    runbook = {"cpu.usage": {"warning": 0.7, "critical": 0.9}, "heap.usage": {"warning": 0.8, "critical": 0.85}}
    assert all({m: t[m] for m in runbook} == runbook for t in thresholds(lab))
    assert lab.play("thresholds", THREE).changed == 0
    wanted = [{"metric": "cpu.usage", "warning": 0.5, "critical": 0.75}, {"metric": "heap.usage", "state": "absent"}]
    lab.play("thresholds", THREE, given={"aether_thresholds": wanted})
    assert all(t["cpu.usage"]["warning"] == 0.5 and "heap.usage" not in t for t in thresholds(lab))
    before, wanted = thresholds(lab), [{"metric": "queue.length", "warning": 10, "critical": 20}, {"metric": "cpu.usage", "warning": 0.9, "critical": 0.5}]
    result = lab.play("thresholds", THREE, ok=False, given={"aether_thresholds": wanted})
    assert "the warning level 0.9 is above the critical level 0.5" in result.text and thresholds(lab) == before, result.tail()
