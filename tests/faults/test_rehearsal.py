# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A rehearsal on a new host leaves nothing there, however it ends."""

from __future__ import annotations

import os
import signal

import pytest
from lab import Lab

STARTS = "Start three nodes"
WITH_SUDO = {"ansible_user": "ansible"}
NODES = "pgrep --full -- '--node-id=n[12]' | wc -l"
LEFT = (
    "find /run /tmp ~/.ansible ~ansible/.ansible -maxdepth 2"
    " '(' -name '*aether-rehearsal*' -o -name 'ansible*payload*' -o -name 'ansible-tmp*' ')';"
    " systemctl list-units --all --no-legend 'aether-rehearsal*'; pgrep --uid nobody"
)


@pytest.fixture(scope="module")
def lab(tmp_path_factory):
    folder = tmp_path_factory.mktemp("rehearsal")
    with Lab("f-rehearsal", ["n1"], folder, time_factor=0.2, formation="ok") as made:
        made.variables = {"aether_bundle_dir": str(folder)}
        yield made


def said(lab, script):
    return lab.pool.exec("n1", "sh", "-c", script, check=False).stdout.strip()


@pytest.mark.parametrize("how", ["ctrl_c", "kill"])
def test_a_rehearsal_that_is_interrupted_leaves_nothing(lab, how):
    def end(process):
        lab.wait(lambda: int(said(lab, NODES)) > 3, "two nodes")
        assert said(lab, LEFT)
        if how == "kill":
            os.kill(process.pid, signal.SIGKILL)
        else:
            lab.interrupt(process)

    assert lab.play_until("rehearse", ["n1"], STARTS, end, given=WITH_SUDO).code != 0
    lab.wait(lambda: not said(lab, LEFT), "all to be gone", 10)


def test_a_host_without_java_is_told_so(lab):
    result = lab.play("rehearse", ok=False, aether_java="/opt/none/java")
    assert "The host has no program /opt/none/java" in result.text
    assert not said(lab, LEFT)


def test_nodes_that_cannot_start_fail_the_play_with_a_table(lab):
    result = lab.play("rehearse", ok=False, aether_rehearsal_java_options=["-XX:+NoSuchOption"])
    assert "bad        form" in result.output and "not tried  read" in result.output
    assert "[rehearsal]" in result.text and "NoSuchOption" in result.text
    assert not said(lab, LEFT)
