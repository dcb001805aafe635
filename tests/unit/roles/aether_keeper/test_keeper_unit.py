# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""No value adds a line to the keeper's unit, and its folder works or is refused."""

from __future__ import annotations

import json
import os
import re
from pathlib import Path

import pytest
from ansible.errors import AnsibleError
from ansible_collections.pragmatica.aether.plugins.module_utils.host.states import state_folder
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.cluster import Inventory
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.variables import (
    refusing,
    value_of,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.program_files import (
    KEEPER,
    program_files,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run.keeper_service import (
    keeper_service,
)

ROLE = Path(__file__).resolve().parents[4] / "roles" / "aether_keeper"
EVIL = "/x\nExecStartPre=/bin/sh"
PLACES = ("aether_keeper_dir", "aether_keeper_service_name", "aether_service_name")


def rendered(*cases):
    """For each case: path -> content, or the error."""
    return [files_of(case) for case in cases]


def files_of(variables):
    host = {"inventory_hostname": "n1", "ansible_host": "10.0.0.1", **variables}
    cluster = {"hostvars": {"n1": host}, "groups": {"aether_nodes": ["n1"]}}
    try:
        files = refusing(keeper_service)(Inventory({**host, **cluster}), False)["files"]
    except AnsibleError as error:
        return str(error)
    return {file["path"]: file.get("content") for file in files}


def test_no_value_adds_a_line():
    plain, cluster, *refused = rendered(
        {}, {"aether_cluster_name": EVIL}, *({name: EVIL} for name in PLACES)
    )
    unit = plain["/etc/systemd/system/aether-keeper.service"]
    assert "\nStateDirectory=aether-state\n" in unit
    assert cluster["/etc/systemd/system/aether-keeper.service"] == unit
    assert json.loads(cluster["/etc/aether-keeper/keeper.json"])["cluster"] == EVIL
    assert len(refused) == len(PLACES)
    assert all(name in text for name, text in zip(PLACES, refused)), refused


@pytest.mark.parametrize("name", ["..", "a/b", "a b", "%i", "$HOME", "-x", 'a"b', "a'b", "a\nb"])
def test_names_that_no_service_can_have_are_refused(name):
    with pytest.raises(ValueError, match="aether_service_name is"):
        value_of("aether_service_name", {"aether_service_name": name})
    given = {"aether_service_name": "aether@shop-1"}
    assert value_of("aether_service_name", given) == "aether@shop-1"


def test_a_folder_elsewhere_is_made_before_the_start():
    (files,) = rendered({"aether_keeper_dir": "/data/aether-state"})
    unit = files["/etc/systemd/system/aether-keeper.service"]
    assert re.search(
        "^ExecStartPre=.+make_folder.py /data/aether-state /run/aether-keeper$", unit, re.M
    )
    assert "\nReadWritePaths=-/data/aether-state\n" in unit and "StateDirectory" not in unit
    named = re.findall(r" /opt/aether-keeper/(\S+\.py)", unit)
    assert named and set(named) <= set(program_files(KEEPER))


@pytest.mark.parametrize(
    "folder",
    ["data", "/", "/data", "//data/x", "/var/lib", "/var/lib/", "/var/lib/x/..", "/tmp/x", "/run/x"]
    + ["/home/x", "/root/x", "/var/lib/../../dev/shm/x"],
)
def test_folders_that_cannot_keep_a_state_are_refused(folder):
    with pytest.raises(ValueError, match="Use .* folder"):
        state_folder.checked_folder(folder)


def test_a_folder_is_made_and_never_taken_from_something_else(tmp_path, monkeypatch):
    monkeypatch.syspath_prepend(ROLE / "files" / "keeper")
    from make_folder import MARK, make

    os.umask(0o077)
    folder = tmp_path / "disk" / "state"
    make(str(folder), str(tmp_path))
    modes = [oct(path.stat().st_mode)[-3:] for path in (folder, folder.parent)]
    assert modes == ["700", "755"]
    (folder / "full-restart").mkdir()
    make(str(folder), str(tmp_path))
    (folder / "PG_VERSION").touch()
    with pytest.raises(ValueError, match="has files of something else"):
        make(str(folder), str(tmp_path))
    (folder / MARK).touch()
    make(str(folder), str(tmp_path))


def test_the_keeper_cannot_start_or_stop_its_node():
    assert "systemctl" not in files_of({})["/etc/systemd/system/aether-keeper.service"]
