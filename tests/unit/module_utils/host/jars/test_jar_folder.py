# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How the JARs on a host are read and written."""

from __future__ import annotations

import hashlib
import os
import shutil
import tempfile
from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.jars.jar_folder import (
    JarFolder,
    path_of,
)
from support.files.slice_jars import slice_jar
from support.hosts.disks import LocalDisks
from support.hosts.jar_folders import CART, PLACE, store


@pytest.fixture
def folder(tmp_path):
    return LocalDisks(tmp_path, ["n1"]).folders["n1"]


def test_a_jar_is_there_whole_or_not_at_all(folder):
    assert folder.inspect_jars([CART]) == {}
    with pytest.raises(OSError, match="did not arrive whole"):
        store(folder, CART, b"half", sha1="0" * 40)
    there = Path(folder.path, PLACE)
    assert os.listdir(there.parent) == []
    store(folder, CART, b"jar")
    assert there.read_bytes() == b"jar"
    facts = {"sha1": hashlib.sha1(b"jar").hexdigest(), "size": 3, "dependencies": ""}
    assert folder.inspect_jars(["org.example:other:1.0.0", CART]) == {CART: facts}


@pytest.mark.skipif(os.geteuid() != 0, reason="needs root, to act for another user")
def test_root_has_only_the_rights_of_the_node_there(tmp_path):
    with tempfile.TemporaryDirectory() as data:
        shutil.chown(data, "nobody")
        folder = JarFolder(data + "/repository", "nobody", "")
        store(folder, CART, b"jar")
        assert {path.owner() for path in Path(data).rglob("*")} == {"nobody"}
        (tmp_path / "of-root").touch(0o640)
        Path(folder.path, PLACE).unlink()
        Path(folder.path, PLACE).symlink_to(tmp_path / "of-root")
        assert folder.inspect_jars([CART]) == {}
        with pytest.raises(PermissionError):
            folder.export_jars({CART: str(tmp_path / "copy")}, may_link=True)
    assert os.geteuid() == 0


def test_only_what_nobody_needs_is_old(folder, tmp_path):
    slice_jar(tmp_path / "slice.jar", CART)
    names = ["org.example:%s:1.0.0" % name for name in ("runs", "saved", "new", "old")]
    for name in names:
        store(folder, name, (tmp_path / "slice.jar").read_bytes())
        copied = Path(folder.path, path_of(name)).with_name(".copied")
        os.utime(copied, (0, 0) if "new" not in name else None)
    other = Path(folder.path, PLACE)  # somebody else's
    other.parent.mkdir(parents=True)
    other.write_bytes(b"jar")
    os.utime(other, (0, 0))
    state = Path(folder.saved, "aether-1", "state.json")
    state.parent.mkdir(parents=True)
    state.write_text('{"artifacts": {"%s": {}}}' % names[1])
    folder.clean_jars([names[0]])
    assert [Path(folder.path, path_of(name)).exists() for name in names] == [
        True,
        True,
        True,
        False,
    ]
    assert other.exists()
