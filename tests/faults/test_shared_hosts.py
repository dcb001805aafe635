# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The hosts have files of others, and the inventory changes its mind about users and folders."""

from __future__ import annotations

import pytest
from lab import Lab

THREE = ["n1", "n2", "n3"]
BEFORE = """
useradd -m app; mkdir -p /data/uploads /etc/aether /opt/aether/releases/mine
echo x | tee /data/uploads/invoice.pdf /etc/aether/ca.pem; chown -R app: /data/uploads
"""
OF_OTHERS = "stat -c '%U %a' /data /data/uploads/* /etc/aether/ca.pem /opt/aether/releases/mine"
SKIPPED = """perl -e 'do "/etc/needrestart/conf.d/aether.conf";
for $unit (@ARGV) { print $unit if grep { $unit =~ /$_/ } keys %{$nrconf{override_rc}} }
' aether.service aether-keeper.service"""
LOGS = """
mkdir /etc/systemd/system/aether.service.d
printf '[Service]\\nLogsDirectory=aether\\n' > /etc/systemd/system/aether.service.d/logs.conf
"""


@pytest.fixture
def lab(tmp_path):
    with Lab("t-shared", THREE, tmp_path, 0.2, formation="ok") as made:
        made.variables.update(aether_yes=True, aether_state_allow=["blueprint"])
        yield made


def on_all(lab, script):
    return {lab.pool.exec(host, "sh", "-ec", script).stdout for host in THREE}


def test_a_shared_folder_is_refused_or_left_as_it_is(lab):
    on_all(lab, BEFORE)
    lab.variables.update(aether_data_dir="/data", aether_user="app", aether_user_group="app")
    assert "such as /data/aether-data" in lab.play("site", ok=False).text
    on_all(lab, "chown app: /data")
    before = on_all(lab, OF_OTHERS)
    lab.play("site", aether_keep_releases=1)
    assert on_all(lab, SKIPPED) == {"aether.service"}
    assert "/data/uploads" in lab.play("uninstall").text
    assert on_all(lab, OF_OTHERS) == before and on_all(lab, "ls -A /data") == {"uploads\n"}


def test_another_user_gets_the_jars_and_another_folder_is_named(lab):
    lab.form(THREE)
    assert "aether_user changes" in lab.play("rolling_restart", aether_user="shop").text
    assert on_all(lab, "find /var/lib/aether ! -user shop") == {""} and lab.active("n1") == 5
    moved = {"aether_user": "shop", "aether_data_dir": "/srv/aether"}
    plan = lab.play("rolling_restart", THREE, "--check", ok=None, **moved)
    assert "stay in /var/lib/aether" in plan.text


def test_a_scratch_node_gets_the_log_folder_of_a_drop_in(lab):
    on_all(lab, LOGS)
    lab.variables["aether_java_options"] = ["-Xlog:gc:file=/var/log/aether/gc.log"]
    lab.form(THREE)
    lab.play("full_restart")
    assert lab.active("n1") == 5
