# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A user's own playbook touches its locks on all hosts while it lives, without any callback."""

import json
import os
import subprocess
import sys
import time

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.waiting import wait_for

pytestmark = pytest.mark.processes

HOSTS = ("n1", "n2", "n3")
# A plugin beside the playbook, which makes the heartbeat quick.
QUICK = """
from ansible.plugins.vars import BaseVarsPlugin
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run import heartbeat

heartbeat.RENEW_EVERY = 0.2

class VarsModule(BaseVarsPlugin):
    def get_vars(self, *given, **named):
        return {}
"""
PLAYBOOK = """
- hosts: all
  serial: 1
  gather_facts: false
  tasks:
    - pragmatica.aether._aether_lock: {path: "{{ playbook_dir }}/{{ item }}", seconds: 1}
      delegate_to: "{{ item }}"
      loop: "{{ groups.all }}"
      when: inventory_hostname == 'n1'
    - shell: touch waits; while test -e waits; do sleep 0.2; done
      when: inventory_hostname == 'n2'
"""


@pytest.fixture
def run(tmp_path):
    """The playbook, while a task of the second host takes its time."""
    (tmp_path / "vars_plugins").mkdir()
    (tmp_path / "vars_plugins" / "quick.py").write_text(QUICK)
    (tmp_path / "own.yml").write_text(PLAYBOOK)
    words = ["ansible-playbook", "-i", ",".join(HOSTS), "-c", "local", "own.yml"]
    words += ["-e", f"ansible_python_interpreter={sys.executable}"]
    with subprocess.Popen(words, cwd=tmp_path, stdin=subprocess.DEVNULL) as process:
        try:
            assert wait_for((tmp_path / "waits").exists, 60)
            yield process
        finally:
            (tmp_path / "waits").unlink(missing_ok=True)
            process.kill()


def touched(folder):
    for host in HOSTS:
        os.utime(folder / host, (0, 0))
    time.sleep(1)
    return {host for host in HOSTS if (folder / host).stat().st_mtime}


@pytest.mark.parametrize("ending", ["killed", "without a release"])
def test_a_run_touches_only_its_own_locks_and_only_while_it_lives(run, tmp_path, ending):
    assert wait_for(lambda: touched(tmp_path) == set(HOSTS), 20)
    (tmp_path / "n3").write_text(json.dumps({"run": "there/2/2"}))
    assert wait_for(lambda: touched(tmp_path) == {"n1", "n2"}, 20)
    if ending == "killed":
        run.kill()
    else:
        (tmp_path / "waits").unlink()
        assert run.wait(60) == 0
    assert wait_for(lambda: not touched(tmp_path), 20)
