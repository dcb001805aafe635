# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs a user's own play with ansible-playbook, against simulated nodes."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

from simrc4.world import SECRET

ROOT = Path(__file__).resolve().parents[3]
# tests/ecosystem/test_cores.py names that of another ansible-core.
PLAYBOOK = os.environ.get("AETHER_TEST_PLAYBOOK") or Path(sys.executable).with_name(
    "ansible-playbook"
)
NOWHERE = {
    "ansible_host": "127.0.0.1",
    "ansible_port": 1,
    "ansible_ssh_common_args": "-F /dev/null",
}


def group_of(cluster, name, prefix="host-"):
    """An inventory group whose hosts are not called like their nodes, each with own ports."""
    hosts = {
        prefix + node: dict(
            NOWHERE,
            aether_node_id=node,
            aether_cluster_port=cluster.ports(node)[1],
            aether_management_port=cluster.ports(node)[2],
        )
        for node in cluster.running
    }
    shared = {"aether_group": name, "aether_cluster_secret": SECRET, "aether_tls": False}
    return {"hosts": hosts, "vars": shared}


class Play:
    """Runs a play and keeps what its tasks returned. ``playbook``: the ansible-playbook to use."""

    playbook = str(PLAYBOOK)

    def __init__(self, folder, inventory):
        self.folder = folder
        inventory = dict(
            inventory,
            all={
                "hosts": {
                    "localhost": {
                        "ansible_connection": "local",
                        "ansible_python_interpreter": sys.executable,
                    }
                }
            },
        )
        (folder / "inventory.json").write_text(json.dumps(inventory), encoding="utf-8")

    def run(self, tasks, *arguments, hosts="aether_nodes", **environ):
        """{task: result} of ``tasks`` {name: task}, each run once."""
        written = [
            dict(
                task,
                name=name,
                register=name,
                run_once=task.get("run_once", True),
                ignore_errors=True,
            )
            for name, task in tasks.items()
        ]
        kept = "{{ {%s} | to_json }}" % ", ".join("'%s': %s" % (name, name) for name in tasks)
        keep = {
            "ansible.builtin.copy": {
                "dest": str(self.folder / "answers"),
                "content": kept,
                "mode": "0600",
            }
        }
        written.append(
            dict(
                keep,
                name="Keep the answers",
                delegate_to="localhost",
                become=False,
                run_once=True,
                check_mode=False,
            )
        )
        play = {"hosts": hosts, "gather_facts": False, "become": True, "tasks": written}
        (self.folder / "play.yml").write_text(json.dumps([play]), encoding="utf-8")
        settings = {
            "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"),
            "ANSIBLE_COLLECTIONS_PATH": str(ROOT / ".dev" / "collections"),
            "ANSIBLE_NOCOLOR": "1",
        }
        done = subprocess.run(
            [self.playbook, "-i", "inventory.json", "play.yml", *arguments],
            cwd=self.folder,
            text=True,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            env=dict(os.environ, **settings, **environ),
        )
        assert done.returncode == 0, done.stdout
        self.shown = done.stdout
        return json.loads((self.folder / "answers").read_text(encoding="utf-8"))


def command(folder, inventory, play, *arguments):
    """Runs a play of the collection, as a user does."""
    (folder / "inventory.json").write_text(json.dumps(inventory), encoding="utf-8")
    settings = {
        "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"),
        "ANSIBLE_COLLECTIONS_PATH": str(ROOT / ".dev" / "collections"),
    }
    return subprocess.run(
        [Play.playbook, "pragmatica.aether." + play, "-i", "inventory.json", *arguments],
        cwd=folder,
        text=True,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        env=dict(
            os.environ,
            ANSIBLE_NOCOLOR="1",
            ANSIBLE_STDOUT_CALLBACK="pragmatica.aether.progress",
            **settings,
        ),
    )
