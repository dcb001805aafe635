# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""With aether_via, a module runs on that host only for what the controller lacks."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.plugin_utils.hosts.disks import NO_NODE
from support.plays.actions import action

HERE = {"my shop.toml", "jars", "state"}


@pytest.mark.parametrize(
    ("name", "arguments", "lacks"),
    [
        ("deploy", {"src": "my shop.toml", "jars": ["jars"]}, False),
        ("deploy", {"src": "/opt/shop.toml"}, True),
        ("deploy", {"src": "my shop.toml", "jars": ["jars", "/opt/jars"]}, True),
        ("info", {"ca_path": "/etc/aether/ca.pem"}, True),
        ("state", {"path": "state"}, False),
        ("state", {"path": "/root/state"}, True),
        ("state", {"path": "/root/state", "state": "saved"}, False),
    ],
)
def test_which_files_a_task_reads(name, arguments, lacks):
    assert HERE.issuperset(action(f"aether_{name}").files_to_read(arguments)) != lacks


@pytest.mark.parametrize(
    ("option", "folder"),
    [(None, ".local/state/pragmatica.aether"), ("~/my notes", "my notes"), ("notes", "notes")],
)
def test_notes_of_drains_are_found_on_the_host(tmp_path, monkeypatch, option, folder):
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.delenv("XDG_STATE_HOME", raising=False)
    monkeypatch.chdir(tmp_path)
    (tmp_path / folder).mkdir(parents=True)
    (tmp_path / folder / "drain-n3-0a1b2c3d.json.lock").touch()
    assert not NO_NODE.has_intents(option)
    (tmp_path / folder / "drain-n3-0a1b2c3d.json").touch()
    assert NO_NODE.has_intents(option)
