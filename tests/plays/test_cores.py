# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the oldest and the newest supported ansible-core do in their own way."""

from __future__ import annotations

import getpass
import json
import os
import subprocess
import sys

import pytest
from lab import ROOT
from simnode.testing import SimCluster
from support.files.slice_jars import slice_jar
from support.hosts.disks import LocalDisks, start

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


@pytest.mark.slow
@pytest.mark.parametrize("version", list(CORES))
def test_jars_get_to_the_hosts_and_back_with_the_defaults_of_ansible(version, tmp_path):
    """No pipelining, no known Python, and connection variables that need those of the play."""
    cart = "org.example:cart:1.0.0"
    jar = slice_jar(tmp_path / "cart.jar", cart)
    shop = 'id = "org.example:shop:1.0.0"\n[[slices]]\nartifact = "%s"\n' % cart
    path = str(tmp_path / "state")
    tasks = [
        {"pragmatica.aether.aether_artifact": {"artifact": cart, "src": str(jar)}},
        {"pragmatica.aether.aether_blueprint": {"content": shop}},
        {"pragmatica.aether.aether_state": {"state": "saved", "path": path, "allow": "blueprint"}},
        {"file": {"path": str(tmp_path / "hosts/n2/repository"), "state": "absent"}},
        # The module runs on a host, and the controller carries the JARs from there.
        {"pragmatica.aether.aether_state": {"path": path}, "async": 60, "poll": 1},
    ]
    play = {"hosts": "localhost", "gather_facts": False, "vars": {"how": "local"}, "tasks": tasks}
    shared = {
        "aether_data_dir": "%s/hosts/{{ inventory_hostname }}" % tmp_path,
        "aether_user": getpass.getuser(),
        "ansible_become": "{{ how != 'local' }}",
        "ansible_connection": "local",
        "ansible_host": "127.0.0.1",
        "ansible_pipelining": "{{ is_quick | default(omit) }}",
    }
    with SimCluster(3) as cluster:
        start(cluster, LocalDisks(tmp_path, cluster.ids))
        names = ("aether_cluster_port", "aether_management_port")
        hosts = {node: dict(zip(names, ports)) for node, ports in cluster.ports.items()}
        inventory = {"aether_nodes": {"hosts": hosts, "vars": shared}}
        (tmp_path / "hosts.json").write_text(json.dumps(inventory))
        (tmp_path / "play.yml").write_text(json.dumps([play]))
        words = ["ansible-playbook", "-i", "hosts.json", "play.yml"]
        code, shown = core(version).run(*words, cwd=tmp_path)
    assert code == 0, shown
    copies = [*tmp_path.glob("hosts/*/repository/**/*.jar"), *tmp_path.glob("state/*/*.jar")]
    assert [copy.read_bytes() for copy in copies] == [jar.read_bytes()] * 4, shown
