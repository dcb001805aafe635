# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An ansible-core that is too old, or lacks something, is refused in one sentence."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest
import yaml
from ansible_collections.pragmatica.aether.plugins.plugin_utils.ansible_compat.support import (
    OLDEST,
    too_old,
)
from support.hosts.closed_ports import closed_port

ROOT = Path(__file__).resolve().parents[3]
CHANGED_CORES = {
    "_make_tmp_path": """
from ansible.plugins.action import ActionBase
del ActionBase._make_tmp_path
""",
    "_play._uuid": """
from ansible.executor.task_queue_manager import TaskQueueManager
from ansible.plugins.strategy.linear import StrategyModule
for run in (TaskQueueManager.run, StrategyModule.run):
    run.__code__ = run.__code__.replace(co_name="renamed")
""",
}


def test_an_old_core_is_refused_with_the_version_that_is_needed():
    assert "ansible-core 2.16.3" in too_old("2.16.3") and "needs 2.18 or newer" in too_old("2.16.3")
    assert [too_old(version) for version in ("2.18.0", "2.22.0rc1", "3.0.1")] == ["", "", ""]


def test_the_version_is_the_one_that_the_collection_declares():
    declared = yaml.safe_load((ROOT / "meta" / "runtime.yml").read_text(encoding="utf-8"))
    assert declared["requires_ansible"] == ">=%d.%d.0" % OLDEST


@pytest.mark.processes
@pytest.mark.parametrize("name", CHANGED_CORES)
def test_a_play_stops_at_once_on_a_core_that_lacks_a_private_part(tmp_path, name):
    host = f"ansible_host=127.0.0.1 ansible_connection=local aether_management_port={closed_port()}"
    (tmp_path / "hosts").write_text(f"[aether_nodes]\nn1 {host}\n")
    program = f"from ansible.cli.playbook import main\n{CHANGED_CORES[name]}\nmain()"
    words = [sys.executable, "-c", program, "-i", tmp_path / "hosts", "pragmatica.aether.status"]
    done = subprocess.run(words, input="", capture_output=True, text=True, check=False)
    shown = done.stdout + done.stderr
    assert done.returncode and f"({name})" in shown and "[new_ansible]" in shown, shown
