# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""_aether_service leaves alone what others have put on the host: a mask, and their programs."""

from __future__ import annotations

import os
from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed import written_files
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system import unit
from ansible_collections.pragmatica.aether.plugins.modules import _aether_service

OURS = "# Copyright: Contributors to the pragmatica.aether project\n"
EXPORTER = {"aether_exporter.py": OURS, "exporter/metrics.py": OURS, "aether/__init__.py": ""}


@pytest.fixture(params=["link", "empty file"])
def mask(request, machine, monkeypatch):
    """The masked unit of the service aether."""
    for module in (unit, _aether_service):
        monkeypatch.setattr(module, "UNIT", str(machine.folder / "%s.service"))
    path = machine.folder / "aether.service"
    if request.param == "link":
        path.symlink_to(os.devnull)
    else:
        path.touch()
    return path


@pytest.mark.parametrize("options", [{}, {"state": "stopped", "enabled": False}])
def test_a_masked_service_gets_a_plain_file(machine, mask, options):
    machine.run(files=[machine.file("a.conf", "new")], report=False, **options)
    assert machine.read("a.conf") == "new"
    assert mask.read_text() == ""


def test_a_masked_service_that_runs_needs_no_start(machine, mask):
    machine.systemd(ActiveState="active")
    assert not machine.run(state="started", report=False)[0]["changed"]


@pytest.mark.parametrize("check_mode", [False, True])
@pytest.mark.parametrize(
    ("name", "options"),
    [
        ("aether.service", {}),
        ("aether.service", {"state": "stopped"}),
        ("a.conf", {"state": "started"}),
        ("a.conf", {"state": "restarted"}),
        ("a.conf", {"enabled": True}),
    ],
)
def test_a_mask_is_not_replaced_and_its_service_not_started(
    machine, mask, name, options, check_mode
):
    files = [machine.file(name, "new")]
    answer, asked = machine.run(check_mode, fails=True, files=files, **options)
    assert answer["msg"].endswith("systemctl unmask aether [masked]")
    assert (asked, mask.read_text()) == ([], "")
    assert not (machine.folder / "a.conf").exists()


def install_exporter(machine, folder, files=None, **options):
    program = machine.file(
        folder, None, archive=written_files.pack(files or EXPORTER), exclusive=True
    )
    return machine.run(files=[program], service="exporter", report=False, **options)[0]


@pytest.mark.parametrize("is_installed", [False, True])
@pytest.mark.parametrize(
    "of_others",
    [
        {"exporter/backup.py": "pass"},
        {"exporter/metrics.py": "pass"},
        {"aether/scripts/report.py": "pass"},
        {
            "aether/launcher/aether_launcher.py": OURS,
            "aether/releases/0123456789ab/aether-node.jar": "a JAR",
        },
        {"aether_keeper.py": OURS, "aether/saving/keeping.py": OURS},
    ],
    ids=["removed", "replaced", "deep", "of the node", "of the keeper"],
)
def test_the_exporter_needs_a_folder_of_its_own(machine, of_others, is_installed):
    if is_installed:
        install_exporter(machine, "tools")
    machine.run(files=[machine.file(f"tools/{name}", text) for name, text in of_others.items()])
    refusal = install_exporter(machine, "tools", fails=True)["msg"]
    assert refusal.endswith("[shared_folder]")

    advised = Path(refusal.partition("such as ")[2].partition(". No file")[0])
    assert install_exporter(machine, advised.relative_to(machine.folder))["changed"]
    assert {name: machine.read(f"tools/{name}") for name in of_others} == of_others


def test_an_exporter_in_a_shared_folder_is_updated_while_that_costs_others_nothing(machine):
    install_exporter(machine, "tools", {**EXPORTER, "aether/old.py": OURS, "aether/empty.py": ""})
    machine.run(files=[machine.file(name, "pass") for name in ("tools/a.py", "tools/aether/a.txt")])
    removed = install_exporter(machine, "tools")["changed_files"]
    assert sorted(map(os.path.basename, removed)) == ["empty.py", "old.py"]
