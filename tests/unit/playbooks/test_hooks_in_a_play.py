# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Hooks behave like tasks of the user's own play. This machine stands for the member's host."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest

pytestmark = pytest.mark.processes

FILES = {
    "inventory.ini": f"""
balancer ansible_connection=local
[aether_nodes]
n1 ansible_host=127.0.0.1 ansible_connection=local ansible_become=false
[aether_nodes:vars]
aether_before_member=hooks/hook.yml
ansible_python_interpreter={sys.executable}
""",
    "plays/play.yml": """
- import_playbook: pragmatica.aether.check_inventory
- hosts: n1
  gather_facts: false
  become: true
  tasks:
    - include_role: {name: pragmatica.aether.aether_hooks, tasks_from: check_hook_files.yml}
      vars: {aether__hook_files: ["{{ aether_before_member }}"]}
    - debug: {msg: "=planned"}
    - include_role: {name: pragmatica.aether.aether_hooks}
      vars: {aether__hook_file: "{{ aether_before_member }}", aether_member: n1}
    - debug: {msg: "=stopped"}
""",
    "hooks/hook.yml": """
- set_fact: {target: "{{ aether_member }}"}
  delegate_to: "{{ aether_member }}"
- debug: {msg: "={{ ansible_facts.system }}"}
  delegate_to: "{{ target }}"
- raw: "true"
  delegate_to: balancer
  register: without_sudo
  ignore_errors: true
- assert: {that: without_sudo is failed}
- import_role: {name: beside}
- import_tasks: first.yml
- include_tasks: reboot.yml
""",
    "hooks/first.yml": "- {raw: 'true', delegate_to: localhost}",
    "hooks/reboot.yml": "- include_role: {name: lb}",  # role aether_roll has such a file, too
    "hooks/roles/beside/tasks/main.yml": "- debug: {msg: '=beside'}",
    "roles/lb/tasks/main.yml": "- {raw: 'true', delegate_to: 127.0.0.1, notify: reload}",
    "roles/lb/handlers/main.yml": """
- {raw: 'true', delegate_to: localhost, listen: reload}
- {debug: {msg: '=handler of {{ aether_member }}'}, listen: reload}
""",
}
WITHOUT_SUDO = {"ANSIBLE_BECOME_EXE": "/bin/false", "ANSIBLE_BECOME_ALLOW_SAME_USER": "true"}


def test_a_hook_has_facts_roles_handlers_and_delegation(tmp_path):
    for name, content in FILES.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(content)
    program = Path(sys.executable).with_name("ansible-playbook")
    done = subprocess.run(
        [program, "-i", "inventory.ini", "plays/play.yml"],
        cwd=tmp_path,
        env={**os.environ, **WITHOUT_SUDO, "ANSIBLE_STDOUT_CALLBACK": "default"},
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
    )
    assert done.returncode == 0 and "ignored=1" in done.stdout, done.stdout + done.stderr
    said = [part.partition('"')[0] for part in done.stdout.split('"msg": "=')[1:]]
    assert said == ["planned", os.uname().sysname, "beside", "handler of n1", "stopped"]
