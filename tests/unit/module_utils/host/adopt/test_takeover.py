# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads a process that stands for a node without systemd, and prepares a folder for its step."""

from __future__ import annotations

import hashlib
import json
import os
import shutil
import subprocess
import time
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.adopt import (
    foreign_node,
    takeover,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system.process import Process

pytestmark = pytest.mark.skipif(os.geteuid() != 0, reason="needs root, to act for another user")
CART = "org/shop/cart/1/cart-1.jar"
OURS = "# Managed by the collection pragmatica.aether.\n"
WAITS = "exec 3< node.jar 4> out.log; echo; read line"


def sha256(path):
    return hashlib.sha256(Path(path).read_bytes()).hexdigest() if os.path.exists(path) else None


@pytest.fixture
def host(tmp_path, monkeypatch):
    files = {"node.jar": "node", "shop.toml": "[app]\n", "log.xml": "", "jars/" + CART: "cart"}
    for name, text in files.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    (tmp_path / "data").mkdir()
    shutil.copy("/bin/sh", tmp_path / "java")
    monkeypatch.setattr(takeover, "COPIES", str(tmp_path / "copies-%s"))
    for module in (foreign_node, takeover):
        monkeypatch.setattr(module, "RECORD", str(tmp_path / "copies-%s/node.json"))
        monkeypatch.setattr(module, "UNIT", str(tmp_path / "%s.service"))
    folders = {name + "_dir": str(tmp_path / name) for name in ("install", "config", "data")}
    module = SimpleNamespace(
        params={**folders, "service": "shop", "java": "java", "user": "root", "group": "root"},
        check_mode=False,
        run_command=lambda _command: (0, "", ""),
        sha256=sha256,
    )
    options = ["-Dmaven.repo.local=jars", "-Dlog=log.xml", "-jar", "node.jar", "--config=shop.toml"]
    with subprocess.Popen(
        ["./java", "-c", WAITS, *options],
        cwd=tmp_path,
        env={"MODE": "live", "SSH_TTY": "/dev/pts/1", "PATH": "/bin"},
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
    ) as child:
        child.stdout.readline()
        running = [Process(child.pid)]
        monkeypatch.setattr(foreign_node, "nodes", lambda: running)
        monkeypatch.setattr(foreign_node, "drop_ins", lambda _service: [])
        yield SimpleNamespace(folder=tmp_path, module=module, running=running)


def read(host):
    return foreign_node.find_node(host.module).as_data()


def prepare(host):
    return takeover.Takeover(foreign_node.find_node(host.module).node).prepare()


def test_the_process_tells_its_files_and_what_was_set_for_it(host):
    node = read(host)["node"]
    assert (node["toml"], node["environment"]) == ("[app]\n", {"MODE": "live"})
    assert node["relative"] == {"log.xml": str(host.folder / "log.xml")}
    assert (node["jars"], node["has_service"]) == ([CART], False)


def test_what_could_be_lost_is_a_problem(host, monkeypatch):
    monkeypatch.setattr(foreign_node, "TEMPORARY", ())
    os.utime(host.folder / "shop.toml", (time.time() + 60,) * 2)
    said = " ".join(problem["sentence"] for problem in read(host)["problems"])
    assert "(process %d), which may start it again" % os.getpid() in said
    assert "shop.toml was written after the node started" in said
    assert "writes to %s/out.log" % host.folder in said


def test_the_jar_that_runs_is_copied_and_not_the_one_on_the_disk(host):
    digest = sha256(host.folder / "node.jar")
    (host.folder / "node.jar").unlink()
    (host.folder / "node.jar").write_text("newer")
    prepare(host)
    assert (
        host.folder / "install/releases" / digest[:12] / "aether-node.jar"
    ).read_text() == "node"
    assert (host.folder / "data/repository" / CART).read_text() == "cart"
    assert "-jar node.jar --config=shop.toml\n" in (host.folder / "shop.service").read_text()


def test_check_mode_writes_nothing(host):
    host.module.check_mode, before = True, sorted(host.folder.rglob("*"))
    assert prepare(host)
    assert sorted(host.folder.rglob("*")) == before


def test_no_copy_is_overwritten(host):
    toml = host.folder / "shop.toml"
    prepare(host)
    toml.write_text("[other]\n")
    prepare(host)
    copy = "%s/copies-shop%s" % (host.folder, toml)
    assert [Path(copy + end).read_text() for end in ("", ".1")] == ["[app]\n", "[other]\n"]


def test_a_node_that_an_interrupted_run_has_stopped_is_known_until_its_files_change(host):
    before = read(host)["node"]
    prepare(host)
    host.running.clear()
    assert read(host) == {"adopted": False, "node": before, "problems": []}
    (host.folder / "shop.toml").write_text("[other]\n")
    assert "No node runs" in read(host)["problems"][0]["sentence"]


def test_a_node_with_new_files_is_adopted_only_when_its_former_process_has_ended(host):
    before = read(host)["node"]
    prepare(host)
    (host.folder / "shop.service").write_text(OURS)
    assert read(host) == {"adopted": False, "node": before, "problems": []}
    host.running.clear()
    assert read(host)["adopted"]


def test_a_file_that_the_new_user_cannot_read_is_a_problem(host):
    host.module.params.update(user="nobody", group="nogroup")
    for mode, is_said in ((0o644, False), (0o600, True)):
        (host.folder / "log.xml").chmod(mode)
        assert ("new user nobody cannot read" in str(read(host)["problems"])) is is_said


def test_a_folder_for_heap_dumps_is_a_problem_until_a_drop_in_opens_it(host):
    node = foreign_node.find_node(host.module).node
    node.options.append("-XX:HeapDumpPath=/var/log")
    assert "/var/log" in [problem["name"] for problem in node.problems()]
    node.unit = foreign_node.ForeignUnit("shop", {"a.conf": "[Service]\nReadWritePaths=/var\n"})
    assert "/var/log" not in [problem["name"] for problem in node.problems()]


def test_older_files_with_names_of_the_collection_are_noted_once(host):
    dump = host.folder / "data/java_pid7.hprof"
    dump.touch()
    prepare(host)
    prepare(host)
    assert json.loads((host.folder / "copies-shop/older.json").read_text())["paths"] == [str(dump)]
