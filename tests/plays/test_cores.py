# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the oldest and the newest supported ansible-core do in their own way."""

from __future__ import annotations

import os
import subprocess
import sys

import pytest
from lab import ROOT
from simnode.testing import SimCluster

sys.path.insert(0, str(ROOT / "tests" / "tools"))
from environments import CORES, core


@pytest.mark.parametrize("version", [min(CORES), pytest.param(max(CORES), marks=pytest.mark.slow)])
def test_a_key_that_the_inventory_encrypts_is_sent_as_it_is(version, tmp_path):
    """Before ansible-core 2.19, a text of !vault is no str."""
    environment, key = core(version), "ops-key-4711-long"
    (tmp_path / "password").write_text("opensesame")
    vault = ["--vault-password-file", str(tmp_path / "password")]
    settings = {"ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"), "PYTHONWARNINGS": "ignore"}
    encrypt = [str(environment.path / "bin" / "ansible-vault"), "encrypt_string", *vault, key]
    encrypted = subprocess.run(encrypt, env=dict(os.environ, **settings), check=True, stdout=-1)
    with SimCluster(3, api_keys={key: "ADMIN"}) as cluster:
        cluster.key = key
        cluster.start_all()
        lines = ["aether_nodes:", "  vars:", "    ansible_connection: local"]
        lines += ["    aether_api_key: " + encrypted.stdout.decode(), "  hosts:"]
        for node, (port, management) in cluster.ports.items():
            ports = "aether_cluster_port: %d, aether_management_port: %d" % (port, management)
            lines.append("    %s: {ansible_host: 127.0.0.1, %s}" % (node, ports))
        (tmp_path / "inventory.yml").write_text("\n".join(lines))
        words = ["ansible-playbook", "-i", str(tmp_path / "inventory.yml"), *vault]
        code, shown = environment.run(*words, "playbooks/status.yml", **settings)
    assert code == 0 and "3 of 3 healthy" in shown, shown
