# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Hosts on which something else runs than the inventory says."""

from __future__ import annotations

import by_hand
import pytest
from lab import BLUEPRINT, Lab, sandbox, slice_jar

THREE = ["n1", "n2", "n3"]
OVERRIDE = """
cd /etc/systemd/system && mkdir -p aether.service.d && cd aether.service.d
{ printf '[Service]\\nExecStart=\\n'; grep ^ExecStart= ../aether.service; } > edit.conf
systemctl daemon-reload
"""


def is_fine(lab, **variables):
    text = lab.play("status", THREE, **variables).text
    return "can lose 1" in text and "Needs attention" not in text and "not compared" not in text


@pytest.fixture
def of_others(tmp_path):
    with Lab("t-by-hand", THREE, tmp_path, time_factor=0.2, formation="ok") as made:
        for host in THREE:
            by_hand.install(made, host, THREE, {"a/b/1/b-1.jar": slice_jar()})
        by_hand.start(made, THREE)
        yield made


@pytest.mark.fault("known beforehand", "the cluster was installed by hand", then=None)
def test_installed_by_hand(of_others):
    lab = of_others
    before = {host: lab.started(host) for host in THREE}
    (lab.folder / "shop.toml").write_text(BLUEPRINT, encoding="utf-8")
    plays = {"rolling_restart": {}, "keeper": {}, "deploy": {"aether_blueprint": "shop.toml"}}
    for play, given in plays.items():
        result = lab.play(play, THREE, ok=False, given=given, aether_keeper=True)
        assert "[not_ours]" in result.text and result.changed == 0, result.tail()
    assert "pragmatica.aether.adopt" in lab.play("status", THREE).text
    assert {host: lab.started(host) for host in THREE} == before


@pytest.mark.fault("known beforehand", "a drop-in has a command line of its own", then=2)
def test_a_drop_in_with_a_command(lab):
    lab.pool.exec("n2", "sh", "-c", OVERRIDE)
    restart = ("rolling_restart", THREE, "--limit", "n2")
    assert "[overridden]" in lab.play(*restart, ok=False, aether_heap="160m").text
    assert "edit.conf sets ExecStart" in lab.play("status", THREE).text
    lab.pool.exec("n2", "rm", "/etc/systemd/system/aether.service.d/edit.conf")
    lab.play(*restart, aether_heap="160m")
    assert "n2: the process runs with -Xmx160m" in lab.play("status", THREE).text


@pytest.mark.fault("known beforehand", "a member has a new address", play=1, then=2)
def test_a_new_address(lab, monkeypatch):
    former = lab.ips["n3"]
    new = former.rpartition(".")[0] + ".203"
    script = "ip addr del $1/24 dev eth0; ip addr add $2/24 dev eth0"
    own = lab.of_hosts(n3={"ansible_host": new})
    lab.pool.exec("n3", "sh", "-c", script, "sh", former, new)
    monkeypatch.setitem(lab.ips, "n3", new)
    try:
        lab.wait(lambda: "n3" not in lab.seen("n1") | lab.seen("n2"), "the filters to keep n3 out")
        lab.wait(lambda: not lab.ready("n3"), "n3 to notice that", 90)
        assert "n1, n2, n3: the packet filter admits other" in lab.play("status", THREE, *own).text
        lab.play("site", THREE, *own)
        lab.wait(lambda: lab.seen("n3") == set(THREE), "n3 to see the others")
        status = lab.play("status", THREE, *own).text
        assert "can lose 0" in status and "has n3 at an old address, " + former in status, status
        site = lab.play("site", THREE, *own).text
        assert "[former_address]" in site and "can lose 1" not in site, site
        # No witness: until their restarts the members lose n3 every 19 s (docs/product.md 2).
        lab.play("rolling_restart", THREE, *own)
        status = lab.play("status", THREE, *own).text
        assert "can lose 1" in status and "Needs attention" not in status, status
    finally:
        lab.pool.exec("n3", "sh", "-c", script, "sh", new, former)


@pytest.mark.fault("known beforehand", "a host has an older release, and lacks the JARs", play=1)
def test_a_host_from_a_snapshot(lab):
    newer = {"aether_jar": str(sandbox.jar(release="two"))}
    lab.play("upgrade", THREE, "--limit", "n1,n2", aether_trial_seconds=0, **newer)
    for host in THREE:  # else the nodes say that they have a remote repository
        lab.switch_now(host, artifacts="none")
    lab.pool.exec("n3", "sh", "-c", "rm -r /var/lib/aether/repository/*")
    assert "the host lacks the JAR of" in lab.play("site", THREE, **newer).text
    status = lab.play("status", THREE, **newer).text
    assert "n3: the build is" in status and "lacks the JAR" not in status, status
    lab.play("upgrade", THREE, **newer)
    assert is_fine(lab, **newer)


def test_status_without_ssh(lab):
    status = lab.play("status", THREE, given={"ansible_port": 1})
    assert "3 of 3 healthy" in status.text and "The hosts were not compared" in status.text
    assert "UNREACHABLE" not in status.text
