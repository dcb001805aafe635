# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each host runs modules with the Python that it has now."""

import json
import subprocess
import sys
from pathlib import Path

import pytest

pytestmark = pytest.mark.processes


def test_the_lock_gives_no_host_the_python_of_the_first(tmp_path):
    hosts = {}
    for name in ("n1", "n2"):
        python = tmp_path / f"python-of-{name}"
        python.symlink_to(sys.executable)
        hosts[name] = {
            "ansible_connection": "local",
            "ansible_become": False,
            "ansible_python_interpreter": "auto_silent",
            "ansible_interpreter_python_fallback": [str(python)],
            "aether_lock_path": str(tmp_path / f"{name}.lock"),
        }
    is_own = "ansible_facts.discovered_interpreter_python.endswith(inventory_hostname)"
    tasks = [
        {"import_role": {"name": "pragmatica.aether.aether_lock", "tasks_from": "first_host.yml"}},
        {"ping": {}},
        {"assert": {"that": ["aether__lock_first.held", is_own]}},
    ]
    play = {"hosts": "all", "gather_facts": False, "tasks": tasks}
    (tmp_path / "play.yml").write_text(json.dumps([play]))
    (tmp_path / "hosts.yml").write_text(json.dumps({"aether_nodes": {"hosts": hosts}}))
    command = [Path(sys.executable).with_name("ansible-playbook"), "-i", "hosts.yml", "play.yml"]
    done = subprocess.run(command, cwd=tmp_path, input="", capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr
