# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs the playbook of earlier releases' users, and notes what each task gets."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
from contextlib import contextmanager
from pathlib import Path

from simnode.testing import SimCluster, with_application

from support.files.example_files import make_files

ROOT = Path(__file__).resolve().parents[3]
KEY = "key-of-the-operator-4711"
# Where the nodes look for JARs in a cluster that release 0.3.2 has formed, and in a later one.
FORMER_ORDER, NEW_ORDER = '"builtin", "local"', '"local", "builtin"'
ON_EACH_HOST = {"pragmatica.aether._aether_host_info", "pragmatica.aether._aether_preflight_info"}
SYSTEMCTL = """#!/bin/sh
printf '%%s\\n' LoadState=loaded ActiveState=active SubState=running MainPID=%d ExecMainCode=0 \\
  ExecMainStatus=0 Result=success NRestarts=0 InvocationID= ControlGroup= WorkingDirectory=/
"""


def inventory(cluster, folder):
    host = {
        "ansible_connection": "local",
        "ansible_python_interpreter": sys.executable,
        "ansible_become_method": "ansible.builtin.su",
        "ansible_host": "127.0.0.1",
    }
    hosts = {
        node: dict(
            host,
            aether_cluster_port=port,
            aether_management_port=management,
            aether_data_dir=str(folder / "data" / node),
        )
        for node, (port, management) in cluster.ports.items()
    }
    variables = {
        "aether_jar": str(folder / "my-slice-1.0.0.jar"),
        "aether_lock_path": str(folder / "lock"),
        "aether_user": "root",  # this machine has no user for nodes
    }
    return {"aether_nodes": {"hosts": hosts, "vars": variables}}


@contextmanager
def cluster_in(folder, order):
    """Its nodes start no slice without its JAR, and each has a disk of its own."""
    with SimCluster(3, api_keys={KEY: "ADMIN"}, artifacts="none") as cluster:
        cluster.key = KEY
        cluster.start_all(toml=lambda node: with_application(node).replace('"builtin"', order))
        for name, node in cluster.nodes.items():
            (folder / "data" / name).mkdir(parents=True)
            node.settings.local = str(folder / "data" / name / "repository")
        yield cluster


def results(cluster, folder, wanted, collections):
    make_files(folder)
    shutil.copytree(folder, folder / ".m2" / "repository")
    (folder / "bin").mkdir()
    for name, text in (("systemctl", SYSTEMCTL % os.getpid()), ("journalctl", "#!/bin/sh\n")):
        (folder / "bin" / name).write_text(text)
        (folder / "bin" / name).chmod(0o755)
    names = {}
    for number, task in enumerate(wanted):
        if not {"ansible.builtin.include_role", "ansible.builtin.import_role"} & set(task):
            names[task["name"]] = task.setdefault("register", "result%d" % number)
            task["run_once"] = not ON_EACH_HOST & set(task)
    content = "{{ {%s} | to_json }}" % ", ".join("%r: %s" % item for item in names.items())
    keep = {"content": content, "dest": str(folder / "results.json"), "mode": "0600"}
    port, management = cluster.ports["n1"]
    own = {
        "_aether_lock": {"path": str(folder / "lock")},
        "_aether_service": {"cluster_port": port, "management_port": management, "settle": 0},
        "aether_drain": {"intent_path": str(folder / "drains")},
        "_aether_host_info": {"data_dir": "/var/lib/aether"},  # a service sees nothing in /tmp
    }
    play = {
        "hosts": "aether_nodes",
        "gather_facts": False,
        "environment": {"PATH": "%s:%s" % (folder / "bin", os.environ["PATH"])},
        "module_defaults": {"pragmatica.aether." + name: value for name, value in own.items()},
        "ignore_errors": True,  # to see all that fails at once
        "tasks": [*wanted, {"ansible.builtin.copy": keep, "run_once": True}],
    }
    (folder / "ansible.cfg").write_text("[defaults]\ninternal_poll_interval = 0.01\n")
    (folder / "inventory.json").write_text(json.dumps(inventory(cluster, folder)))
    (folder / "playbook.json").write_text(json.dumps([play]))
    environment = {
        "HOME": str(folder),
        "AETHER_API_KEY": KEY,
        "ANSIBLE_COLLECTIONS_PATH": str(collections),
        "ANSIBLE_CONFIG": str(folder / "ansible.cfg"),
    }
    done = subprocess.run(
        [
            Path(sys.executable).with_name("ansible-playbook"),
            "-i",
            "inventory.json",
            "playbook.json",
        ],
        cwd=folder,
        env=dict(os.environ, **environment),
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
    )
    assert done.returncode == 0, done.stdout[-6000:]
    return json.loads((folder / "results.json").read_text())
