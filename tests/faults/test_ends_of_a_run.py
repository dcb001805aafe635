# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""However a run ends, no task of it goes on, and no member stays stopped because of it."""

from __future__ import annotations

import json
import os
import signal
import subprocess
import time
import uuid
from contextlib import suppress
from pathlib import Path

import pytest
from simnode.testing import SimCluster
from support.plays.controllers import NEWEST, OLDEST, Controller, core, heed_signals

THREE = ["n1", "n2", "n3"]
SIGNALS = [signal.SIGINT, signal.SIGTERM, signal.SIGHUP, signal.SIGQUIT, signal.SIGKILL]
# It says a line of progress, and then waits for a node that never goes.
WAITING = {
    "pragmatica.aether.aether_node": {"name": "n3", "state": "absent", "timeout": 300},
    "run_once": True,
}


@pytest.fixture(scope="module")
def cluster():
    with SimCluster(3) as made:
        made.start_all()
        yield made


@pytest.fixture
def processes(monkeypatch):
    """Lists the processes that this test has started, also those that have lost their parent."""
    mark = uuid.uuid4().hex
    monkeypatch.setenv("AETHER_TEST_MARK", mark)

    def marked():
        found = {}
        for folder in Path("/proc").glob("[0-9]*"):
            with suppress(OSError):
                if mark.encode() in (folder / "environ").read_bytes():
                    found[int(folder.name)] = (folder / "cmdline").read_text()
        return found

    yield marked
    for process in marked():
        with suppress(OSError):
            os.kill(process, signal.SIGKILL)


def soon(condition, seconds=10.0):
    deadline = time.monotonic() + seconds
    while not condition() and time.monotonic() < deadline:
        time.sleep(0.1)
    return condition()


@pytest.mark.parametrize("version", [OLDEST, NEWEST])
@pytest.mark.parametrize("send", [os.kill, os.killpg], ids=["process", "group"])
@pytest.mark.parametrize("stop", SIGNALS, ids=lambda stop: stop.name)
def test_no_task_outlives_its_run(cluster, tmp_path, processes, version, send, stop):
    controller = Controller(cluster, tmp_path)
    process = controller.start(version, controller.change(**WAITING))
    assert any("Waiting for the other members" in line for line in process.stdout)
    assert len(processes()) > 1
    send(process.pid, stop)
    process.wait(60)
    assert soon(lambda: not processes(), 3.0), processes()
    assert len(controller.locks) == (3 if stop == signal.SIGKILL else 0)


@pytest.mark.parametrize("version", [OLDEST, NEWEST])
def test_the_task_of_another_collection_ends_too(cluster, tmp_path, processes, version):
    controller = Controller(cluster, tmp_path)
    process = controller.start(version, controller.change(command="sleep 300", run_once=True))
    assert soon(lambda: any(line.endswith("sleep\x00300\0") for line in processes().values()), 120)
    process.kill()
    process.wait()
    assert soon(lambda: not processes(), 3.0), processes()


def use_core(lab, monkeypatch, version):
    if version != NEWEST:
        monkeypatch.setattr(lab, "playbook", str(core(version).path / "bin" / "ansible-playbook"))


@pytest.mark.parametrize("version", [OLDEST, NEWEST])
@pytest.mark.parametrize(
    ("send", "stop"),
    [(os.kill, signal.SIGKILL), (os.killpg, signal.SIGINT)],
    ids=["kill", "ctrl-c"],
)
def test_a_leader_that_the_run_has_stopped_starts_again(lab, monkeypatch, version, send, stop):
    use_core(lab, monkeypatch, version)
    leader = lab.get("n1", "/api/status")["leader"]
    # While the others hang, the task waits for another leader, and this one stays stopped.
    others = [host for host in THREE if host != leader]

    def tell_others(name):
        for host in others:
            lab.pool.exec(host, "systemctl", "kill", "--signal=" + name, "aether")

    before = lab.started(leader)
    words = lab.command("pragmatica.aether.rolling_restart", THREE, "--limit", leader)
    process = start(lab, words)
    lab.wait(lambda: not lab.runs(leader), "the leader to stop", 180)
    tell_others("STOP")
    try:
        assert lab.started(leader) in ("", before)
        send(process.pid, stop)
    finally:
        tell_others("CONT")
    process.wait(150)
    if stop == signal.SIGKILL:  # the next run gets the lock only after the start
        lab.play("thresholds", THREE, ok=None)
        assert "[locked]" not in lab.results[-1].text
    assert lab.runs(leader) and lab.started(leader) != before
    assert lab.pool.exec(leader, "test", "-e", "/run/aether.lock", check=False).returncode == 1


@pytest.mark.parametrize("version", [OLDEST, NEWEST])
@pytest.mark.parametrize("stop", [signal.SIGKILL, signal.SIGTERM], ids=lambda stop: stop.name)
def test_a_task_on_a_host_ends_with_its_run(lab, monkeypatch, tmp_path, version, stop):
    use_core(lab, monkeypatch, version)
    task = {**WAITING, "delegate_to": "n1"}
    play = {"hosts": "aether_nodes", "gather_facts": False, "tasks": [task]}
    (tmp_path / "own.yml").write_text(json.dumps([play]), encoding="utf-8")
    process = start(lab, lab.command(str(tmp_path / "own.yml"), THREE))

    def is_asking():
        """Only the module on n1 keeps a connection to the management port of n3."""
        sockets = lab.pool.exec("n1", "cat", "/proc/net/tcp").stdout
        address = bytes(map(int, reversed(lab.ips["n3"].split(".")))).hex().upper()
        return " %s:%04X 01 " % (address, lab.port) in sockets

    assert soon(is_asking, 90)
    process.send_signal(stop)
    process.wait(60)
    assert soon(lambda: not is_asking(), 5.0)


def start(lab, words):
    with (lab.folder / "ended.log").open("w") as log:
        return subprocess.Popen(
            words,
            cwd=lab.folder,
            env=lab.environment(),
            stdin=subprocess.DEVNULL,
            stdout=log,
            stderr=subprocess.STDOUT,
            start_new_session=True,
            preexec_fn=heed_signals,
        )
