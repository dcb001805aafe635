# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A keeper's state has the JARs of its host's disk, and they get back to a disk that lacks them."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
import tracemalloc
from pathlib import Path

import pytest
from support.hosts.keeper_hosts import CART, Hosts, keeper_program, newest_path, shorten_waits

JAR = "org/example/cart/1.0.0/cart-1.0.0.jar"


def place_jars(folder, config):
    (folder / "keeper.json").write_text(json.dumps({**vars(config), "user": ""}), encoding="utf-8")
    words = [sys.executable, folder / "program" / "place_jars.py", folder / "keeper.json"]
    return subprocess.run(words, capture_output=True, text=True, check=True).stdout


@pytest.mark.lengthy
def test_a_jar_is_saved_from_the_disk_and_only_a_whole_one_comes_back(tmp_path, monkeypatch):
    on_disk = tmp_path / "jars" / JAR
    on_disk.parent.mkdir(parents=True)
    on_disk.write_bytes(b"a slice")
    (tmp_path / "program").mkdir()
    with keeper_program(tmp_path / "program") as program:
        shorten_waits(monkeypatch)
        with Hosts(program, tmp_path, jars=str(tmp_path / "jars")) as hosts:
            hosts.fill()
            assert list(hosts.saved("n2").artifacts) == [CART]
            config, state = hosts.config_of("n2"), newest_path(hosts.keepers["n2"])
    assert place_jars(tmp_path, config) == ""
    shutil.rmtree(tmp_path / "jars")
    assert CART in place_jars(tmp_path, config) and on_disk.read_bytes() == b"a slice"
    on_disk.unlink()
    for copy in Path(state).parent.glob("*/artifacts/*.jar"):
        copy.write_bytes(b"something else")
    assert place_jars(tmp_path, config) == "" and not on_disk.exists()


@pytest.mark.processes
def test_the_memory_of_a_keeper_does_not_grow_with_the_jars(tmp_path, monkeypatch):
    on_disk, size = tmp_path / "jars" / JAR, 48 * 2**20
    on_disk.parent.mkdir(parents=True)
    on_disk.touch()
    os.truncate(on_disk, size)
    (tmp_path / "program").mkdir()
    with keeper_program(tmp_path / "program") as program:
        shorten_waits(monkeypatch)
        with Hosts(program, tmp_path, jars=str(tmp_path / "jars")) as hosts:
            tracemalloc.start()
            try:
                hosts.fill()
                peak = tracemalloc.get_traced_memory()[1]
            finally:
                tracemalloc.stop()
            assert hosts.saved("n2").artifacts[CART][1] == size
    assert peak < size / 2


@pytest.mark.lengthy
def test_a_renewed_keeper_adds_the_jars_that_its_state_lacks(tmp_path, monkeypatch):
    (tmp_path / "program").mkdir()
    with keeper_program(tmp_path / "program") as program:
        shorten_waits(monkeypatch)
        with Hosts(program, tmp_path, jars=str(tmp_path / "jars")) as hosts:
            hosts.fill()
            assert not hosts.saved("n2").artifacts
            (tmp_path / "jars" / JAR).parent.mkdir(parents=True)
            (tmp_path / "jars" / JAR).write_bytes(b"a slice")
            hosts.start_again("n2")
            hosts.settle()
            assert list(hosts.saved("n2").artifacts) == [CART]
