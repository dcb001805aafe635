# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""However a run ends, it releases the lock, and no task of it goes on. Without sandbox hosts."""

from __future__ import annotations

import json
import os
import signal
import time
import uuid
from contextlib import suppress
from pathlib import Path

import pytest
from simrc4.testing import Cluster
from support.plays.controllers import NEWEST, OLDEST, Controller

# A callback plugin. It presses Ctrl-C while two hosts have their workers, and the third has none.
INTERRUPTER = """
import signal, time
from ansible.executor.process.worker import WorkerProcess
from ansible.plugins.callback import CallbackBase

create = WorkerProcess.__init__

def interrupted(worker, **given):
    if (given["task"].name, given["host"].name) == ("Change the cluster", "n3"):
        time.sleep(0.5)
        signal.raise_signal(signal.SIGINT)
    create(worker, **given)

class CallbackModule(CallbackBase):
    CALLBACK_VERSION = 2.0
    WorkerProcess.__init__ = interrupted
"""
# It says a line of progress, and then waits for a node that never goes.
WAITING = {
    "pragmatica.aether.aether_node": {"name": "n3", "state": "absent", "timeout": 300},
    "run_once": True,
}


@pytest.fixture(scope="module")
def cluster():
    with Cluster() as made:
        made.form(3)
        yield made


@pytest.fixture
def controller(cluster, tmp_path):
    return Controller(cluster, tmp_path)


@pytest.mark.parametrize("version", [OLDEST, NEWEST])
def test_a_failed_play_returns_the_lock(controller, version):
    code, output = controller.run(version, controller.change(fail={"msg": "No room."}))
    assert code == 2 and "No room." in output, output
    assert "Take the lock on every host" in output and controller.locks == []


def test_a_skipped_renewal_does_not_leave_the_lock_behind(controller):
    """As in a play that finds nothing to change, and then fails."""
    role = {"name": "pragmatica.aether.aether_lock", "tasks_from": "begin.yml"}
    tasks = [{"import_role": role, "when": False}, {"fail": {"msg": "No room."}}]
    code, output = controller.run(NEWEST, controller.change(block=tasks))
    assert code == 2 and "No room." in output, output
    assert controller.locks == []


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


@pytest.mark.parametrize(
    ("version", "send", "stop"),
    [
        (OLDEST, os.kill, signal.SIGTERM),
        (OLDEST, os.killpg, signal.SIGQUIT),
        (OLDEST, os.kill, signal.SIGKILL),
        (NEWEST, os.killpg, signal.SIGINT),
        (NEWEST, os.kill, signal.SIGHUP),
        (NEWEST, os.killpg, signal.SIGKILL),
    ],
    ids=lambda value: getattr(value, "name", None),
)
def test_no_task_outlives_its_run(controller, processes, version, send, stop):
    process = controller.start(version, controller.change(**WAITING))
    assert any("Waiting for" in line for line in process.stdout)
    assert len(processes()) > 1 and len(controller.locks) == 3
    send(process.pid, stop)
    process.wait(60)
    assert soon(lambda: not processes()), processes()
    assert len(controller.locks) == (3 if stop == signal.SIGKILL else 0)


def test_the_task_of_another_collection_ends_too(controller, processes):
    process = controller.start(NEWEST, controller.change(command="sleep 300", run_once=True))
    assert soon(lambda: any(line.endswith("sleep\x00300\0") for line in processes().values()), 120)
    process.kill()
    process.wait()
    assert soon(lambda: not processes()), processes()


def test_ctrl_c_between_two_workers_returns_the_lock(controller):
    (controller.folder / "callback_plugins").mkdir()
    (controller.folder / "callback_plugins" / "interrupter.py").write_text(INTERRUPTER)
    code, output = controller.run(NEWEST, controller.change(command="sleep 20"))
    assert (code, controller.locks) == (99, []), output


@pytest.mark.parametrize("version", [OLDEST, NEWEST])
def test_no_play_begins_in_the_middle(controller, version):
    words = ["-e", "aether_blueprint=shop.toml", "--start-at-task", "Release the new version"]
    code, output = controller.run(version, "deploy", *words)
    assert code == 5 and "Run the same command without it" in output and "TASK" not in output, (
        output
    )


def test_another_playbook_may_begin_before_a_play_of_this_collection(controller):
    tasks = [{"name": name, "debug": {"msg": name}} for name in ("One", "Two")]
    plays = [
        {"hosts": "localhost", "gather_facts": False, "tasks": tasks},
        {"import_playbook": "pragmatica.aether.status"},
    ]
    (controller.folder / "own.yml").write_text(json.dumps(plays), encoding="utf-8")
    own = str(controller.folder / "own.yml")
    code, output = controller.run(NEWEST, own, "--start-at-task", "Two")
    assert code == 0 and "TASK [One]" not in output and "3 of 3 healthy" in output, output


def test_a_play_after_another_playbook_returns_the_lock(controller):
    """Ansible then loads no callback of a collection, so a task has to do it."""
    play = {"hosts": "localhost", "gather_facts": False, "tasks": [{"debug": {"msg": "One"}}]}
    (controller.folder / "own.yml").write_text(json.dumps([play]), encoding="utf-8")
    own = str(controller.folder / "own.yml")
    code, output = controller.run(NEWEST, own, "pragmatica.aether.thresholds")
    assert code == 0 and "Take the lock on every host" in output, output
    assert controller.locks == []
