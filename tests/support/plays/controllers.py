# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A controller with a chosen ansible-core, whose runs a test can interrupt."""

from __future__ import annotations

import json
import os
import signal
import subprocess
import sys
from pathlib import Path

from ansible.release import __version__ as ansible_version
from environments import CORES, core
from simrc4.world import SECRET

ROOT = Path(__file__).resolve().parents[3]
OLDEST = min(CORES)
NEWEST = ".".join(ansible_version.split(".")[:2])  # that this Python supports


def heed_signals():
    """A shell's background job ignores these, and so would all that it starts."""
    for number in (signal.SIGINT, signal.SIGQUIT, signal.SIGHUP):
        signal.signal(number, signal.SIG_DFL)


class Controller:
    """This machine stands for every host, so each has a file of its own for the lock."""

    def __init__(self, cluster, folder):
        self.folder = folder
        hosts = {
            node: {
                "aether_cluster_port": cluster.ports(node)[1],
                "aether_management_port": cluster.ports(node)[2],
                "aether_lock_path": str(folder / ("lock-" + node)),
            }
            for node in cluster.runs
        }
        shared = {
            "ansible_host": "127.0.0.1",
            "ansible_connection": "local",
            "ansible_become": False,
            "aether_cluster_secret": SECRET,
            "aether_tls": False,
            "ansible_python_interpreter": sys.executable,
        }
        inventory = {"aether_nodes": {"hosts": hosts, "vars": shared}}
        (folder / "inventory.json").write_text(json.dumps(inventory), encoding="utf-8")

    def start(self, version, play, *words):
        path = play if "/" in play else str(ROOT / "playbooks" / (play + ".yml"))
        # The tests run in an environment of the newest.
        programs = Path(sys.executable).parent if version == NEWEST else core(version).path / "bin"
        settings = {
            "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"),
            "ANSIBLE_STDOUT_CALLBACK": "default",
        }
        return subprocess.Popen(
            [programs / "ansible-playbook", "-i", self.folder / "inventory.json", path, *words],
            cwd=ROOT,
            env=dict(os.environ, PYTHONUNBUFFERED="1", **settings),
            text=True,
            start_new_session=True,
            preexec_fn=heed_signals,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
        )

    def run(self, *words):
        """(exit code, output in one line)."""
        process = self.start(*words)
        output = process.communicate()[0]
        return process.returncode, " ".join(output.split())

    def change(self, **task):
        """A playbook with a play of this collection, which then takes the lock for a task."""
        role = {"ansible.builtin.include_role": {"name": "pragmatica.aether.aether_lock"}}
        tasks = [role, dict(task, name="Change the cluster")]
        plays = [
            {"import_playbook": "pragmatica.aether.check_inventory"},
            {"hosts": "aether_nodes", "gather_facts": False, "tasks": tasks},
        ]
        (self.folder / "own.yml").write_text(json.dumps(plays), encoding="utf-8")
        return str(self.folder / "own.yml")

    @property
    def locks(self):
        return sorted(path.name for path in self.folder.glob("lock-n?"))
