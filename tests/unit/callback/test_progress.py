# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The callback that shows a change as it happens, with a real ansible-playbook."""

from __future__ import annotations

import json
import os
import pty
import subprocess
import sys
from pathlib import Path
import pytest

pytestmark = pytest.mark.processes

PLAYS = [
    {"name": "Plan the change", "tasks": [
        {"name": "Look", "ansible.builtin.set_fact": {"found": 4711}},
        {"name": "Show the plan", "ansible.builtin.debug": {"msg": ["1. n1 restarts.", "2. n2 restarts."]}},
        {"name": "Show the result", "ansible.builtin.debug": {"msg": {"done": True, "thresholds": ["cpu"]}}},
        {"name": "Show each host", "ansible.builtin.debug": {"msg": "{{ item }} is ready."}, "loop": ["n1", "n2"]},
    ]},
    {"name": "Say nothing", "tasks": [{"name": "Check", "ansible.builtin.assert": {"that": True, "quiet": True}}]},
    {"name": "Change the members", "tasks": [
        {"name": "Survive", "ansible.builtin.fail": {"msg": "not so bad"}, "ignore_errors": True},
        {"name": "Change", "ansible.builtin.fail": {"msg": "n1 is not touched. Start n2 first."}},
    ]},
]


def play(folder, *arguments, plays=PLAYS):
    """What the play prints, and what its log has."""
    plays = [dict(p, hosts="localhost", gather_facts=False, connection="local") for p in plays]
    (folder / "play.yml").write_text(json.dumps(plays), encoding="utf-8")
    settings = dict(ANSIBLE_STDOUT_CALLBACK="pragmatica.aether.progress", ANSIBLE_LOG_PATH=str(folder / "log"), ANSIBLE_NOCOLOR="1", PYTHONWARNINGS="ignore")
    done = subprocess.run(
        [str(Path(sys.executable).with_name("ansible-playbook")), "-i", "localhost,", str(folder / "play.yml"), *arguments],
        env=dict(os.environ, **settings), stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
    )
    return done.stdout, (folder / "log").read_text(encoding="utf-8")


def test_it_shows_what_is_for_people_and_the_log_has_the_rest(tmp_path):
    shown, log = play(tmp_path)
    *lines, end = [line for line in shown.splitlines() if line]
    assert lines == [
        "Plan the change",
        "  1. n1 restarts.",
        "  2. n2 restarts.",
        "  done: true",
        "  thresholds:",
        "  - cpu",
        "  n1 is ready.",
        "  n2 is ready.",
        "Change the members",
        "  localhost failed at 'Change':",
        "  n1 is not touched. Start n2 first.",
    ]
    assert end.startswith("Stopped after ") and str(tmp_path / "log") in end
    assert "TASK [Look]" in log and "not so bad" in log and "PLAY RECAP" in log


def test_a_long_task_is_named_in_a_pipe(tmp_path):
    task = {"name": "Sleep", "ansible.builtin.wait_for": {"timeout": 13}}
    python = f"ansible_python_interpreter={sys.executable}"
    shown, log = play(tmp_path, "-e", python, plays=[{"name": "Wait", "tasks": [task]}])
    assert "\nWait\n" in shown and "    Still running (localhost: Sleep, " in shown
    assert "Still running" not in log


def test_who_wants_to_see_more_gets_the_default_output(tmp_path):
    shown, _log = play(tmp_path, "-v")
    assert "TASK [Look]" in shown and "4711" in shown and shown.count("1. n1 restarts.") == 1


def test_a_play_that_ends_because_its_only_host_is_unreachable_says_so(tmp_path):
    """Ansible ends it, although the task ignores that."""
    task = {"name": "Look", "ansible.builtin.ping": {}, "run_once": True, "ignore_unreachable": True}
    plays = [{"name": "Plan", "max_fail_percentage": 0, "tasks": [task, {"name": "Go on", "ansible.builtin.ping": {}}]}]
    shown, _log = play(tmp_path, "-e", "ansible_connection=ssh ansible_port=1", plays=plays)
    assert "localhost is unreachable at 'Look':" in shown and "Connection refused" in shown and "Stopped after" in shown


def test_many_lines_in_a_terminal_do_not_stop_the_play(tmp_path):
    """A thread renews the last line meanwhile. It must not need a lock that the writer holds."""
    tasks = [{"ansible.builtin.debug": {"msg": "{{ range(1500) | list }}"}}]
    plays = [{"hosts": "localhost", "gather_facts": False, "tasks": tasks}]
    (tmp_path / "play.yml").write_text(json.dumps(plays), encoding="utf-8")
    command = [str(Path(sys.executable).with_name("ansible-playbook")), "-i", "localhost,"]
    settings = {"ANSIBLE_STDOUT_CALLBACK": "pragmatica.aether.progress", "TERM": "xterm"}
    screen, terminal = pty.openpty()
    with open(tmp_path / "screen", "wb") as shown:
        reader = subprocess.Popen(["cat"], stdin=screen, stdout=shown, stderr=subprocess.DEVNULL)
        try:
            subprocess.run(
                [*command, str(tmp_path / "play.yml")],
                env={**os.environ, **settings},
                stdin=subprocess.DEVNULL,
                stdout=terminal,
                stderr=terminal,
                timeout=90,
                check=True,
            )
        finally:
            os.close(terminal)
            reader.wait()
            os.close(screen)
    text = (tmp_path / "screen").read_text(encoding="utf-8")
    assert "  1499" in text and "Done after" in text and "\x1b[2K" in text
