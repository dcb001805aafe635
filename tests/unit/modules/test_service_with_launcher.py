# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""_aether_service and _aether_admission direct the launcher of a node."""

from __future__ import annotations

import os
import time

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed import launcher_files
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system import unit
from support.hosts.modules import call

FOUNDERS = ["n1-4:a:8090", "n2-4:b:8090", "n3-4:c:8090"]


@pytest.fixture
def files(machine, monkeypatch):
    """Those of the launcher, on a host whose node runs."""
    monkeypatch.setattr(unit, "UNIT", str(machine.folder / "%s.service"))
    (machine.folder / "aether.service").write_text("ExecStart=java --peers=${LAUNCH_PEERS}\n")
    machine.systemd(ActiveState="active", SubState="running")
    return launcher_files.LauncherFiles(str(machine.install_dir))


def age_hold(files):
    earlier = time.time() - 2 * launcher_files.PAUSE
    os.utime(files.folder / launcher_files.HOLD, (earlier, earlier))


def test_a_pause_ends_by_itself(machine, files):
    _answer, asked = machine.run(launcher="paused", report=False)
    assert files.is_held() and asked == []
    age_hold(files)
    assert not files.is_held()
    machine.run(launcher="paused", report=False)
    machine.run(launcher="armed", report=False)
    assert not files.is_held()


def test_a_stop_holds_the_launcher_until_the_next_start(machine, files):
    machine.run(state="stopped")
    age_hold(files)
    assert files.is_held()
    _answer, asked = machine.run(state="restarted", report=False)
    assert asked == ["stop aether", "start --no-block aether"]
    assert not files.is_held() and files.invitation().at and not files.invitation().founders


def test_a_founder_is_invited_with_its_peers(machine, files):
    machine.run(state="restarted", identity={"node_id": "n1-4", "peers": FOUNDERS}, report=False)
    assert files.invitation().founders == FOUNDERS


def test_a_dry_run_holds_nothing(machine, files):
    machine.run(check_mode=True, state="stopped")
    assert not files.is_held()


def test_a_node_without_a_launcher_is_refused(machine, files):
    (machine.folder / "aether.service").write_text("ExecStart=java --peers=n1-1:a:8090\n")
    answer, asked = machine.run(launcher="paused", fails=True)
    assert answer["msg"].endswith("[no_adapter]") and asked == [] and not files.is_held()


def test_the_list_of_members_is_written_once(machine, files):
    lines = ["n1 a:8090 http://a:8080 http://a:8095", "n2 b:8090 http://b:8080 http://b:8095"]
    options = {"install_dir": str(machine.install_dir), "members": lines}
    assert call("_aether_admission", **options)[1]["changed"]
    assert not call("_aether_admission", **options)[1]["changed"]
    assert [member.line for member in files.members()] == lines
