# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The callback progress shows why a task failed: the words of sudo, and of a loop's items."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.plugin_utils.report.failure_reasons import reason

UNREADABLE = "Module result deserialization failed. See stdout/stderr for the returned output."


def shown(folder, task, **host):
    """What a play with this task prints below its host."""
    play = dict(hosts="all", gather_facts=False, tasks=[dict(task, name="Try")])
    (folder / "play.yml").write_text(json.dumps([play]), encoding="utf-8")
    host = dict(host, ansible_connection="local", ansible_python_interpreter=sys.executable)
    (folder / "hosts.yml").write_text(json.dumps({"all": {"hosts": {"n1": host}}}))
    program = str(Path(sys.executable).with_name("ansible-playbook"))
    settings = dict(
        ANSIBLE_STDOUT_CALLBACK="pragmatica.aether.progress",
        ANSIBLE_NOCOLOR="1",
        ANSIBLE_LOG_PATH=str(folder / "log"),
    )
    done = subprocess.run(
        [program, "-i", str(folder / "hosts.yml"), str(folder / "play.yml")],
        env=dict(os.environ, **settings),
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
    )
    return done.stdout.partition("n1 failed at 'Try':\n")[2]


@pytest.mark.processes
def test_words_of_sudo(tmp_path):
    sudo = tmp_path / "sudo"
    sudo.write_text("#!/bin/sh\necho 'sudo: sorry, you must have a tty to run sudo' >&2\nexit 1\n")
    sudo.chmod(0o755)
    host = dict(ansible_become=True, ansible_become_user="nobody", ansible_become_exe=str(sudo))
    lines = shown(tmp_path, {"ansible.builtin.ping": {}}, ansible_pipelining=True, **host)
    assert "  sudo: sorry, you must have a tty to run sudo\n" in lines
    assert "[requiretty]" in lines


@pytest.mark.processes
def test_words_of_an_item(tmp_path):
    task = {
        "ansible.builtin.file": {"path": "{{ item }}", "state": "directory"},
        "loop": ["/", "/dev/null"],
    }
    lines = shown(tmp_path, task)
    assert "  /dev/null: /dev/null already exists as a file\n" in lines


@pytest.mark.parametrize(
    ("result", "lines"),
    [
        ({"msg": "n2 is down.\nStart it."}, ["n2 is down.", "Start it."]),
        (
            {"msg": ["WARNING n1: 1 core.", "Not ready:\nERROR n2: no Java."]},
            ["WARNING n1: 1 core.", "Not ready:", "ERROR n2: no Java."],
        ),
        ({"msg": "Task failed: Failed to connect."}, ["Failed to connect."]),
        ({}, ["see the log"]),
        (
            {"results": [{"failed": True, "item": 1, "msg": "Connection to n1 closed."}]},
            ["1: see the log"],
        ),
        ({"msg": "non-zero return code", "stderr": "no"}, ["non-zero return code", "no"]),
        # Through a terminal, the words of sudo come on stdout.
        (
            {
                "msg": UNREADABLE,
                "module_stdout": "Sorry, user x may not run sudo.\r\n",
                "module_stderr": "Shared connection to 10.0.0.1 closed.\r\n",
            },
            ["Sorry, user x may not run sudo."],
        ),
    ],
)
def test_reason(result, lines):
    assert reason(result) == lines


@pytest.mark.parametrize(
    ("printed", "code"),
    [
        ("/bin/sh: 1: sudo: not found", "no_sudo"),
        ("sudo: a password is required", "sudo_password"),
        ("sudo-rs: interactive authentication is required", "sudo_password"),
        ("sudo: interactive authentication is required", "sudo_password"),
        ("sudo: Authentication failed, try again.", "sudo_password"),
        ("doas: Authentication required", "sudo_password"),
        ("Missing sudo password", "sudo_password"),
        ("Timeout (12s) waiting for privilege escalation prompt:", "sudo_password"),
        ("sudo-rs: I'm sorry ansible. I'm afraid I can't do that", "no_sudo"),
        ("Host key verification failed.", "unreachable"),
    ],
)
def test_advice(printed, code):
    first, advice = reason({"msg": UNREADABLE, "module_stderr": printed})
    assert first == printed
    assert advice.endswith("[%s]" % code)
