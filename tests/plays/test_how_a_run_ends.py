# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The cluster's lock is returned however a play ends. On a simulated cluster, without hosts."""

from __future__ import annotations

import json
import signal

import pytest
from simnode.testing import SimCluster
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


@pytest.fixture(scope="module")
def cluster():
    with SimCluster(3) as made:
        made.start_all()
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


@pytest.mark.parametrize(
    "version, stop",
    [
        (OLDEST, signal.SIGTERM),
        (NEWEST, signal.SIGINT),
        pytest.param(OLDEST, signal.SIGINT, marks=pytest.mark.slow),
        pytest.param(NEWEST, signal.SIGTERM, marks=pytest.mark.slow),
    ],
)
def test_an_interrupted_play_returns_the_lock(controller, version, stop):
    process = controller.start(version, controller.change(command="sleep 20"))
    assert any("TASK [Change the cluster]" in line for line in process.stdout)
    assert len(controller.locks) == 3
    process.send_signal(stop)
    output = process.communicate()[0]
    assert process.returncode == 99 and "User interrupted execution" in output, output
    assert controller.locks == []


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
