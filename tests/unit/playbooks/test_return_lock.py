# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The end of a run removes the lock of this run only, also where sudo asks for a password."""

from __future__ import annotations

import importlib.util
import json
import multiprocessing
import os
import signal
import subprocess
import sys
import threading
import time
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible.playbook.task import Task
from ansible_collections.pragmatica.aether.plugins.module_utils.operations import ending
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.ending import SIGNALS
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run import lifetime as runs
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run.lifetime import name_of

CALLBACKS = Path(__file__).resolve().parents[3] / "playbooks" / "callback_plugins"
SUDO = """#!/bin/sh
while :; do case $1 in -p) prompt=$2; shift 2;; -u) shift 2;; -*) shift;; *) break;; esac; done
printf '%s' "$prompt" >&2
read -r password
[ "$password" = opensesame ] && exec "$@"
"""
# A worker that gets a further signal at each line that the handler of the first one runs.
WORKER = """
import os, signal, sys, time
from ansible_collections.pragmatica.aether.plugins.module_utils.operations import ending

def again(_frame, _event, _value):
    signal.raise_signal(signal.%s)
    return again

signal.signal(signal.SIGINT, signal.SIG_DFL)
signal.signal(signal.SIGHUP, signal.SIG_DFL)
ending.end_on_signals()
handler = signal.getsignal(signal.SIGTERM)
print("ready", flush=True)
sys.settrace(again)
handler(signal.SIGTERM, None)
sys.settrace(None)
ending.end_with_parent(os.getppid())
time.sleep(60)
"""


@pytest.fixture
def callback():
    spec = importlib.util.spec_from_file_location("return_lock", CALLBACKS / "return_lock.py")
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


def lock(path, run):
    path.write_text(json.dumps({"format": 1, "run": run, "until": 1e11}))
    return path


@pytest.fixture
def signals(monkeypatch):
    """Puts back what the callback replaces."""
    monkeypatch.setattr(sys, "unraisablehook", sys.unraisablehook)
    monkeypatch.setattr("atexit.register", lambda *_given, **_named: None)
    monkeypatch.setattr(os, "register_at_fork", lambda **_hooks: None)
    former = {number: signal.getsignal(number) for number in SIGNALS}
    yield
    for number, known in former.items():
        signal.signal(number, known)


def take_lock(callback):
    callback.v2_playbook_on_task_start(SimpleNamespace(action="_aether_lock"), False)


@pytest.mark.usefixtures("signals")
def test_a_run_without_a_lock_keeps_its_signal_handlers(callback):
    before = [*map(signal.getsignal, SIGNALS), sys.unraisablehook]
    callback.CallbackModule().v2_playbook_on_task_start(SimpleNamespace(action="ping"), False)
    assert [*map(signal.getsignal, SIGNALS), sys.unraisablehook] == before


@pytest.mark.lengthy
@pytest.mark.usefixtures("signals")
def test_a_signal_during_a_fork_ends_the_run_after_it(callback, monkeypatch):
    hooks = {}
    monkeypatch.setattr(os, "register_at_fork", hooks.update)
    take_lock(callback.CallbackModule())
    hooks["before"]()
    signal.raise_signal(signal.SIGTERM)
    with pytest.raises(KeyboardInterrupt):
        hooks["after_in_parent"]()
        time.sleep(5)


@pytest.mark.lengthy
@pytest.mark.usefixtures("signals")
def test_a_signal_that_arrives_in_a_finalizer_ends_the_run(callback):
    class Connection:
        def __del__(self):
            signal.raise_signal(signal.SIGTERM)

    take_lock(callback.CallbackModule())
    with pytest.raises(KeyboardInterrupt):
        Connection()
        time.sleep(5)


@pytest.mark.parametrize("second", ["SIGTERM", "SIGINT", "SIGHUP"])
def test_a_task_ends_when_a_second_signal_interrupts_the_first(second):
    """Ansible 2.18 sends two, and people press Ctrl-C twice. The lock waits for that task."""
    found = {**os.environ, "PYTHONPATH": os.environ["ANSIBLE_COLLECTIONS_PATH"]}
    command = [sys.executable, "-c", WORKER % second]
    ended = subprocess.run(command, env=found, capture_output=True, check=False)
    assert (ended.returncode, ended.stdout, ended.stderr) == (1, b"ready\n", b"")


@pytest.mark.processes
def test_only_the_own_lock_is_removed_with_the_password_of_the_command(tmp_path):
    (tmp_path / "sudo").write_text(SUDO)
    (tmp_path / "sudo").chmod(0o755)
    (tmp_path / "password").write_text("opensesame")
    other = lock(tmp_path / "n2.lock", "elsewhere/1/2/3")
    variables = {
        "ansible_connection": "local",
        "ansible_python_interpreter": sys.executable,
        "ansible_user": "ann",
        "ansible_become_exe": str(tmp_path / "sudo"),
        "aether_lock_path": "%s/{{ hostvars[inventory_hostname].inventory_hostname }}.lock"
        % tmp_path,
    }
    hosts = {"n1": {}, "n2": {}, "n3": {"ansible_become_password": "wrong"}}
    (tmp_path / "hosts.json").write_text(
        json.dumps({"aether_nodes": {"hosts": hosts, "vars": variables}})
    )
    take = {"pragmatica.aether._aether_lock": {"path": "{{ aether_lock_path }}"}}
    (tmp_path / "play.yml").write_text(
        json.dumps([{"hosts": "all", "gather_facts": False, "tasks": [take]}])
    )
    words = ["ansible-playbook", "-i", "hosts.json", "--become-password-file=password", "play.yml"]
    settings = {"ANSIBLE_CALLBACK_PLUGINS": str(CALLBACKS), "ANSIBLE_BECOME_ALLOW_SAME_USER": "1"}
    done = subprocess.run(
        words, cwd=tmp_path, env=os.environ | settings, input="", capture_output=True, text=True
    )
    assert sorted(tmp_path.glob("*.lock")) == [other, tmp_path / "n3.lock"], done
    assert ": n3 cannot be reached" in done.stderr


@pytest.fixture
def run(callback, monkeypatch):
    """A run about two hosts that cannot be reached. ``asked``: those that it has tried."""
    known = {"groups": {"aether_nodes": ["n1", "n2"]}, "hostvars": {"n1": {}, "n2": {}}}
    made = callback.CallbackModule.__new__(callback.CallbackModule)
    made._process, made._context, made._task = os.getpid(), None, Task()
    made.asked, made.shown = [], []
    made._display = SimpleNamespace(warning=made.shown.append)
    monkeypatch.setattr(callback, "has_returned", lambda _action, host: made.asked.append(host))
    monkeypatch.setattr(callback, "rendered_in_task", lambda _hostvars, host, _task: host)
    made.variables = lambda: (known, str)
    return made


def test_the_lock_is_returned_without_threads(callback, run, monkeypatch):
    """Python 3.12 starts none after Ctrl-C."""

    def refuse(thread):
        raise RuntimeError("can't create new thread at interpreter shutdown")

    monkeypatch.setattr(callback.threading.Thread, "start", refuse)
    run._return()
    assert run.asked == ["n1", "n2"] and "n1, n2 cannot be reached" in run.shown[0]


def test_a_host_that_hangs_holds_up_no_other(callback, run, monkeypatch):
    hangs = threading.Event()
    monkeypatch.setattr(callback, "has_returned", lambda _a, host: host == "n2" or hangs.wait())
    monkeypatch.setattr(callback, "PATIENCE", 0.5)
    run._return()
    hangs.set()
    assert run.shown[0].startswith("n1 cannot be reached")


@pytest.mark.parametrize(
    "state, failures, asked", [("kept", {}, 2), ("freed", {}, 0), ("freed", {"n2": 1}, 2)]
)
def test_no_host_is_asked_again_after_a_good_end(run, state, failures, asked):
    run._task.args = {"state": state}
    run.v2_playbook_on_stats(SimpleNamespace(failures=failures, dark={}))
    assert len(run.asked) == asked and run._task is None


def test_every_play_that_takes_the_lock_returns_it_at_a_good_end():
    """Without a task, it would stay if another playbook stands first in the command."""
    plays = {path.name: path.read_text(encoding="utf-8") for path in CALLBACKS.parent.glob("*.yml")}
    takes = {name for name, text in plays.items() if "pragmatica.aether.aether_lock" in text}
    ends = {name for name, text in plays.items() if "tasks_from: free.yml" in text}
    assert len(takes) > 4
    # These are parts of other plays.
    assert takes - ends == {"form_anew.yml", "switchover_plan.yml"}
    assert "switchover.yml" in ends
    assert "import_playbook: verify.yml" in plays["change_members.yml"]
    assert "import_playbook: change_members.yml" in plays["replace_node.yml"]


def test_a_task_counts_until_it_ends_or_is_killed(tmp_path, monkeypatch):
    def task():
        with runs.part_of_run():
            has_begun.set()
            time.sleep(60)

    monkeypatch.setattr(runs, "SIGNS", str(tmp_path))
    forking, run = multiprocessing.get_context("fork"), name_of(os.getpid())
    has_begun, worker = forking.Event(), forking.Process(target=task, daemon=True)
    worker.start()
    assert has_begun.wait(20) and runs.has_tasks(run) and not runs.has_tasks(run + "0")
    worker.kill()
    worker.join()
    assert not runs.has_tasks(run) and not list(tmp_path.iterdir())


def test_the_programs_of_a_task_are_found_without_proc(monkeypatch):
    monkeypatch.setattr(ending, "glob", lambda _pattern: [])
    with subprocess.Popen(["cat"], stdin=subprocess.PIPE) as program:
        assert program.pid in ending._descendants(os.getpid())
