# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which changes of drop-ins are drift."""

import os
from functools import partial

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed import (
    drop_in_changes,
    running,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system import unit

LIMIT = "[Service]\nLimitNOFILE=4321\n"


@pytest.fixture
def own(tmp_path, monkeypatch):
    """A drop-in that the node has started with."""
    path = tmp_path / "shop.service.d/own.conf"
    path.parent.mkdir()
    path.write_text(LIMIT)
    os.utime(path, (1, 1))
    (tmp_path / ".running").touch()
    os.utime(tmp_path / ".running", (2, 2))
    for module in (drop_in_changes, running):
        monkeypatch.setattr(module, "drop_ins", partial(unit.drop_ins, folders=[tmp_path]))
    monkeypatch.setattr(drop_in_changes, "DROP_INS", f"{tmp_path}/%s.json")
    monkeypatch.setattr(drop_in_changes, "invocation_of", lambda _service: "first")
    return path


def changed(own):
    folders = dict.fromkeys(["config_dir", "data_dir", "install_dir"], str(own.parents[1]))
    given = {"service": "shop", "user": "aether", "group": "aether", **folders}
    properties = {"MainPID": str(os.getpid()), "FragmentPath": ""}
    return running.what_runs(given, properties)["changed_since_start"]


def test_without_a_note_the_date_counts(own):
    assert changed(own) == []
    own.write_text(f"{LIMIT}Nice=1\n")
    assert changed(own) == [str(own)]


def test_a_removed_one_is_drift_until_the_next_start(own, monkeypatch):
    drop_in_changes.note_start("shop")
    own.unlink()
    assert changed(own) == [str(own)]
    monkeypatch.setattr(drop_in_changes, "invocation_of", lambda _service: "second")
    assert changed(own) == []


def test_with_a_note_only_the_settings_count(own):
    drop_in_changes.note_start("shop")
    own.write_text(f"# Written again\n{LIMIT}")
    assert changed(own) == []
    own.write_text(f"{LIMIT}Nice=1\n")
    os.utime(own, (1, 1))  # as rsync does
    assert changed(own) == [str(own)]


@pytest.mark.parametrize(
    ("folder", "environment", "counts"),
    [
        ("/etc/systemd/system/service.d", [], True),
        ("/run/systemd/system/aether.service.d", [], True),
        ("/run/systemd/system/service.d", [], False),
        ("/usr/lib/systemd/system/service.d", ["TZ"], True),
        ("/etc/systemd/system.control/aether.service.d", [], False),
    ],
)
def test_those_that_the_system_writes_are_no_drift(folder, environment, counts):
    drop_in = {"path": f"{folder}/a.conf", "environment": environment}
    assert bool(drop_in_changes.read_at_start([drop_in])) == counts
