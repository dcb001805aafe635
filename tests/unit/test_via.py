# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""With aether_via, a module runs on that host only for what the controller lacks."""

from __future__ import annotations

import subprocess

import pytest
from ansible_collections.pragmatica.aether.plugins.plugin_utils.via import find_notes, lacks_files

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
    assert lacks_files(name, arguments, HERE.__contains__) == lacks


@pytest.mark.parametrize(
    ("option", "folder"),
    [(None, ".local/state/pragmatica.aether"), ("~/my notes", "my notes"), ("notes", "notes")],
)
def test_notes_of_drains_are_found_on_the_host(tmp_path, option, folder):
    def finds():
        home = {"HOME": str(tmp_path), "PATH": "/usr/bin:/bin"}
        done = subprocess.run(find_notes(option), shell=True, cwd=tmp_path, env=home, check=False)
        return done.returncode == 0

    (tmp_path / folder).mkdir(parents=True)
    (tmp_path / folder / "drain-n3-0a1b2c3d.json.lock").touch()
    assert not finds()
    (tmp_path / folder / "drain-n3-0a1b2c3d.json").touch()
    assert finds()
