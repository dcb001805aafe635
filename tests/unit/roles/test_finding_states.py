# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tasks with which site and recover look for saved states, in a play with one batch."""

import json
import subprocess

import pytest

STATE = "shop-20261231T000000Z-1"


@pytest.mark.processes
def test_it_finds_a_state_without_other_batches(tmp_path):
    (tmp_path / STATE).mkdir()
    role = {"name": "pragmatica.aether.aether_keeper", "tasks_from": "find.yml"}
    tasks = [{"include_role": role}, {"debug": {"var": "aether__found.files"}}]
    host = {
        "ansible_connection": "local",
        "ansible_become": False,
        "ansible_python_interpreter": "{{ ansible_playbook_python }}",
        "aether_keeper_dir": str(tmp_path),
        "aether_cluster_name": "shop",
    }
    play = {"hosts": "n1", "gather_facts": False, "tasks": tasks}
    (tmp_path / "hosts.json").write_text(json.dumps({"aether_nodes": {"hosts": {"n1": host}}}))
    (tmp_path / "find.yml").write_text(json.dumps([play]))
    command = ["ansible-playbook", "-i", "hosts.json", "find.yml"]
    done = subprocess.run(command, cwd=tmp_path, input="", capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr
    assert STATE in done.stdout
