# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The result of a task that has timed out is read without a deprecation warning."""

import os
import socket
import subprocess

import pytest

PLAYBOOK = """
- hosts: all
  gather_facts: false
  tasks:
    - command: sleep 30
      register: aether__support
      timeout: 1
      ignore_errors: true
    - command: sleep 30
      register: aether__host
      timeout: 1
      ignore_errors: true
    - pragmatica.aether._aether_support_bundle: {directory: "{{ playbook_dir }}"}
      register: bundle
    - debug: {var: bundle.findings}
"""


@pytest.mark.processes
def test_a_host_that_hangs_is_reported_without_a_warning(tmp_path):
    (tmp_path / "own.yml").write_text(PLAYBOOK)
    command = ["ansible-playbook", "-i", "hosts", "-c", "local", "own.yml"]
    environment = {**os.environ, "ANSIBLE_DEPRECATION_WARNINGS": "true"}
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        host = f"n1 ansible_host=127.0.0.1 aether_management_port={closed.getsockname()[1]}"
        (tmp_path / "hosts").write_text(f"[aether_nodes]\n{host}\n")
        done = subprocess.run(
            command, cwd=tmp_path, env=environment, input="", capture_output=True, text=True
        )
    assert done.returncode == 0, done.stdout + done.stderr
    assert "n1: its host is slow or hangs" in done.stdout
    assert "DEPRECATION" not in done.stderr
