# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The real result of each module that reads a unit gives the member's whole name."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.member_step import (
    MemberStep,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed.running import (
    text_of,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system import unit
from ansible_collections.pragmatica.aether.plugins.plugin_utils.hosts.installed_ids import (
    installed_id,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.node_files import NodeFiles
from support.files.node_files import SECRET
from support.files.node_jars import node_jar
from support.hosts.modules import call

OLD_UNIT = Path(__file__).parents[1] / "render/units-0.9.0/rc4-default.service"
NAMES = ["app-1", "node-1-2", "db01.example.org", "10.0.0.1"]


def current_unit(name, install_dir):
    step = MemberStep.from_data({"node": name, "entries": [f"{name}:h1:8090"]})
    files = NodeFiles({**SECRET, "aether_install_dir": install_dir}, step).service()["files"]
    return next(text_of(file) for file in files if file["path"].endswith("/aether.service"))


def old_unit(name, install_dir):
    return OLD_UNIT.read_text().replace("n1", f"{name}-7").replace("/opt/aether", install_dir)


def seen_by_lock(machine):
    path = str(machine.folder / "lock")
    return call("_aether_lock", service="aether", path=path, run="a")[1]["node"]


def seen_by_preflight(machine):
    ports = {"cluster_port": 0, "management_port": 0, "app_http_port": 0}
    options = {"install_dir": str(machine.install_dir), "java": "no-such-java", "keeper": False}
    return call("_aether_preflight_info", check_mode=True, **ports, **options)[1]


@pytest.mark.parametrize("name", NAMES)
@pytest.mark.parametrize("unit_of", [current_unit, old_unit])
@pytest.mark.parametrize("seen_by", [seen_by_lock, seen_by_preflight])
def test_a_unit_stands_for_its_member(machine, monkeypatch, seen_by, unit_of, name):
    node_jar(machine.install_dir / "releases/a/aether-node.jar", "1.0.0-rc4", "1.0.0-rc4")
    (machine.install_dir / "current").symlink_to("releases/a")
    text = unit_of(name, str(machine.install_dir))
    path = machine.folder / "aether.service"
    path.write_text(text)
    command = text.replace("\\\n", "").partition("\nExecStart=")[2].partition("\n")[0]
    shown = dict.fromkeys(unit.PROPERTIES.split(","), "")
    shown.update(ExecStart=f"{{ argv[]={command} ; ignore_errors=no }}", FragmentPath=str(path))
    monkeypatch.setattr(unit, "UNIT", f"{machine.folder}/%s.service")
    monkeypatch.setattr(unit, "properties", lambda *_given: shown)
    assert installed_id(seen_by(machine)) == name
