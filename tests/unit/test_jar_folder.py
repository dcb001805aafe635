# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The scripts that read and write the JARs on a host."""

from __future__ import annotations

import hashlib
import os
from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.jar_folder import path_of
from disks import LocalDisks

CART = "org.example:cart:1.0.0"
PLACE = "org/example/cart/1.0.0/cart-1.0.0.jar"


@pytest.fixture
def disk(tmp_path):
    """(folder, a function that runs a script there)."""
    disks = LocalDisks(tmp_path, ["n1"])
    return disks.folders["n1"], lambda script, data=b"": disks.run({"n1": script}, data)["n1"]


def store(disk, artifact, data, sha1=""):
    folder, run = disk
    return run(folder.store(artifact, sha1 or hashlib.sha1(data).hexdigest()), data)


def test_a_jar_is_there_whole_or_not_at_all(disk):
    folder, run = disk
    assert run(folder.checksums([CART])) == (0, b"")
    assert store(disk, CART, b"half", sha1="0" * 40) == (1, b"it did not arrive whole\n")
    there = Path(folder.path, PLACE)
    assert os.listdir(there.parent) == []
    assert store(disk, CART, b"jar\r\n\0") == (0, b"") and there.read_bytes() == b"jar\r\n\0"
    assert run(folder.read(CART)) == (0, b"jar\r\n\0")
    listed = run(folder.checksums(["org.example:other:1.0.0", CART]))[1].decode().split()
    assert listed == [hashlib.sha1(b"jar\r\n\0").hexdigest(), PLACE]


def test_the_repository_of_a_node_that_an_earlier_release_has_started(disk):
    folder, _run = disk
    former = Path(folder.path).parent / ".m2" / "repository"
    former.mkdir(parents=True)
    store(disk, CART, b"jar")
    assert (former / PLACE).read_bytes() == b"jar"
    assert os.listdir(former.parent) == ["repository"]


def test_only_what_nobody_needs_is_old(disk):
    folder, run = disk
    names = ["org.example:%s:1.0.0" % name for name in ("runs", "saved", "new", "old")]
    for name in names:
        store(disk, name, b"META-INF/slice/")
        copied = Path(folder.path, path_of(name)).with_name(".copied")
        os.utime(copied, (0, 0) if "new" not in name else None)
    other = Path(folder.path, PLACE)  # somebody else's
    other.parent.mkdir(parents=True)
    other.write_bytes(b"jar")
    os.utime(other, (0, 0))
    state = Path(folder.saved, "aether-1", "state.json")
    state.parent.mkdir(parents=True)
    state.write_text('{"artifacts": {"%s": {}}}' % names[1])
    assert run(folder.clean([names[0]])) == (0, b"")
    assert [Path(folder.path, path_of(name)).exists() for name in names] == [
        True,
        True,
        True,
        False,
    ]
    assert other.exists()
