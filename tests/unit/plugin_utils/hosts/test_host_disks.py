# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Wherever Ansible's own modules work, the requests to the disks of hosts do."""

from __future__ import annotations

import shutil
import tempfile
import threading
from types import SimpleNamespace

import pytest
from ansible.errors import AnsibleConnectionFailure
from ansible_collections.pragmatica.aether.plugins.module_utils.host.jars import jar_folder
from ansible_collections.pragmatica.aether.plugins.plugin_utils.hosts.disks import (
    NO_NODE,
    Disk,
    HostDisks,
)
from support.plays.command_inventories import inventory_of


def test_a_host_that_is_lost_is_waited_for_once():
    asked, hangs = [], threading.Event()

    def answer(node):
        asked.append(node)
        if node == "down":
            raise AnsibleConnectionFailure("no route")
        if node == "hangs":
            hangs.wait()
        return {"failed": True, "msg": "no space"} if node == "full" else {"answer": []}

    nodes, disks = ["hangs", "down", "full", "well"], HostDisks(None, None)
    disks.folders = dict.fromkeys(nodes, NO_NODE)
    disks._connected = {n: SimpleNamespace(run=lambda *_given, n=n: answer(n)) for n in nodes}
    first, second = (disks.ask(nodes, "inspect_jars", patience=0.3) for _time in range(2))
    hangs.set()
    assert first == second and first.values == {"well": []}
    assert first.errors == {
        "hangs": "the host does not answer",
        "down": "the host cannot be reached (no route)",
        "full": "no space",
    }
    assert sorted(asked) == ["down", "full", "full", "hangs", "well", "well"]


@pytest.mark.parametrize(("mode", "visits"), [(0o644, 1), (0o600, 3)], ids=["links", "copies"])
def test_only_copies_on_the_host_take_more_visits(tmp_path, monkeypatch, mode, visits):
    monkeypatch.setattr(jar_folder, "BATCH", 25)  # two JARs
    files = {"a:part%d:1.0" % number: tmp_path / str(number) for number in range(5)}
    for name in files:
        jar = tmp_path / jar_folder.path_of(name)
        jar.parent.mkdir(parents=True)
        jar.write_text(name)
        jar.chmod(mode)
    disk, disks, asked, came = Disk(str(tmp_path), "", ""), HostDisks(None, None), [], []

    def run(module, options):
        asked.append(module)
        return {"answer": disk.export_jars(**options["arguments"])}

    host = SimpleNamespace(run=run, can_fetch=True, fetch=shutil.copy)
    host.temporary_folder = lambda: tempfile.TemporaryDirectory(dir=tmp_path)
    disks.folders, disks._connected = {"n1": disk}, {"n1": host}
    assert not disks.fetch("n1", "export_jars", files, 55, came.append).errors
    assert [file.read_text() for file in files.values()] == came == list(files)
    assert len(asked) == visits


def test_a_task_of_the_user_copies_no_jar_to_one_machine_for_all_hosts():
    disks = HostDisks(None, inventory_of({"ansible_connection": "local"}))
    assert "Leave out -c local" in disks.ask(["n2"], "inspect_jars").errors["n2"]
