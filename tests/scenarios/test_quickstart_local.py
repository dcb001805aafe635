# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""bin/quickstart where sandbox hosts are not allowed, as in a container."""

from __future__ import annotations

import fcntl
import os
import re
import subprocess

import pytest
from hosts import wait_for
from privileges import missing_privilege
from quickstart_local import RUN
from quickstart_steps import ROOT


def quickstart(*options, without="-sys_admin,-net_admin", **settings):
    drop = [] if missing_privilege() else ["setpriv", f"--bounding-set={without}"]
    return subprocess.run(
        [*drop, "bin/quickstart", *options],
        cwd=ROOT,
        env=dict(os.environ, ANSIBLE_STDOUT_CALLBACK="pragmatica.aether.progress", **settings),
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
    )


def has_ended(pid_file):
    """A node locks this file while it runs."""
    with pid_file.open() as file:
        try:
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            return False
    return True


def test_three_members_grow_to_five_and_nothing_stays(tmp_path):
    done = quickstart(HOME=str(tmp_path))
    assert done.returncode == 0, done.stdout
    lines = done.stdout.splitlines()
    assert lines[0].startswith("Hosts: local processes")
    assert lines[1].startswith("Sandbox hosts need ")
    assert "5 of 5 healthy" in done.stdout and "The majority was kept" in done.stdout, done.stdout
    failed, sent = map(int, re.match(r"(\d+) of (\d+) requests failed", lines[-1]).groups())
    assert failed == 0 and sent > 50, done.stdout
    shares = re.findall(r"^Requests served .*", done.stdout, re.M)
    assert [len(re.findall(r"app-\d [1-9]\d*%", line)) for line in shares] == [3, 5], shares
    assert list(tmp_path.iterdir()) == []
    pid_files = list(RUN.glob("*/pid"))
    assert len(pid_files) == 5
    wait_for(lambda: all(map(has_ended, pid_files)), "The nodes do not end")


@pytest.mark.parametrize("without", ["-sys_admin", "-net_admin"])
def test_a_real_jar_is_refused_in_one_line(without):
    done = quickstart("README.md", without=without)
    assert done.returncode == 1
    refusal = r"quickstart: A real JAR runs only on sandbox hosts\. .* need .*\n"
    assert re.fullmatch(refusal, done.stdout)
