# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plays of docs/site/examples, each run as it is against a simulated cluster on loopback.

Every inventory host has a systemctl of its own, which starts and stops its simulated node. Only the tasks of ``HOST_PART`` are
replaced: they would change the machine that the test runs on.
"""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
import threading
import zipfile
from pathlib import Path

import pytest
import yaml
from support.hosts.loopback_hosts import Systemd, host
from simnode.testing import SimCluster

ROOT = Path(__file__).resolve().parents[2]
EXAMPLES = ROOT / "docs" / "site" / "examples"
HOST_PART = {
    "ansible.builtin.apt": {"ansible.builtin.command": "systemctl update"},
    "ansible.builtin.reboot": {"ansible.builtin.command": "systemctl reboot"},
}
SHOP = 'id = "org.example:shop:1.0.0"\n[[slices]]\nartifact = "org.example:cart:1.0.0"\ninstances = 3\n'


@pytest.fixture
def cluster():
    with SimCluster(3) as three:
        three.start_all()
        yield three


@pytest.fixture
def systemd(cluster):
    with Systemd(cluster) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield server
        server.shutdown()


def on_this_machine(task):
    """The task, or what stands for it here."""
    replaced = HOST_PART.keys() & task.keys()
    return {"name": task["name"], **HOST_PART[replaced.pop()]} if replaced else task


def example(name):
    """A file of the examples, or the play that README says to save under this name."""
    readme = (ROOT / "README.md").read_text(encoding="utf-8")
    shown = re.search(r"(?s)Save this as `%s`.*?```yaml(.*?)```" % name, readme)
    return shown[1] if shown else (EXAMPLES / name).read_text(encoding="utf-8")


def run(name, folder, cluster, systemd, *arguments):
    """What ansible-playbook prints; it has to end well."""
    hosts = {node: host(folder, cluster, systemd, node) for node in cluster.ids}
    (folder / "data").mkdir(exist_ok=True)
    variables = {"aether_lock_path": str(folder / "lock"), "aether_data_dir": str(folder / "data"), "aether_user": "root"}
    (folder / "inventory.json").write_text(json.dumps({"aether_nodes": {"hosts": hosts, "vars": variables}}), encoding="utf-8")
    plays = yaml.safe_load(example(name))
    for play in plays:
        if "tasks" in play:
            play["tasks"] = [on_this_machine(task) for task in play["tasks"]]
    (folder / name).write_text(yaml.safe_dump(plays, sort_keys=False), encoding="utf-8")
    settings = {"ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"), "ANSIBLE_COLLECTIONS_PATH": str(ROOT / ".dev" / "collections"), "ANSIBLE_NOCOLOR": "1"}
    done = subprocess.run(
        [str(Path(sys.executable).with_name("ansible-playbook")), "-i", "inventory.json", name, *arguments], cwd=folder, text=True,
        stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, env=dict(os.environ, XDG_STATE_HOME=str(folder / "state"), **settings),
    )
    assert done.returncode == 0, done.stdout
    return done.stdout


def test_a_gate_before_a_deployment(cluster, systemd, tmp_path):
    (tmp_path / "shop.toml").write_text(SHOP, encoding="utf-8")
    with zipfile.ZipFile(tmp_path / "cart-1.0.0.jar", "w") as jar:
        jar.writestr("META-INF/MANIFEST.MF", "Manifest-Version: 1.0\n")
    run("deploy.yml", tmp_path, cluster, systemd)
    assert [b["id"] for b in cluster.get("n2", "/api/blueprints")["blueprints"]] == ["org.example:shop:1.0.0"]
    assert "changed=0" in run("deploy.yml", tmp_path, cluster, systemd)


def test_a_drain_around_a_kernel_update(cluster, systemd, tmp_path):
    """Of two hosts, the leader's first. The slice has an instance on every member, before and afterwards."""
    cluster.request("POST", "n1", "/api/blueprint", SHOP)
    run("update_kernel.yml", tmp_path, cluster, systemd, "--limit", "n1,n2", "-e", "observe_seconds=0")
    each = [[("update", h, ["n1", "n2", "n3"]), ("stop", h, others), ("reboot", h, others)] for h, others in (("n1", ["n2", "n3"]), ("n2", ["n1", "n3"]))]
    assert systemd.done == each[0] + each[1]
    (cart,) = cluster.get("n2", "/api/slices")["slices"]
    assert [i["state"] for i in cart["instances"]] == ["ACTIVE"] * 3


def test_a_report(cluster, systemd, tmp_path):
    cluster.stop("n3")
    run("report.yml", tmp_path, cluster, systemd)
    report = (tmp_path / "report.txt").read_text(encoding="utf-8")
    assert report.startswith("The cluster needs attention.") and "n3" in report and "can lose 0" in report
    assert "\\n" not in report


def test_the_play_of_readme_runs_on_a_new_cluster_and_with_a_slice(cluster, systemd, tmp_path):
    output = run("drain.yml", tmp_path, cluster, systemd)
    assert "off duty" in output and "Needs attention" not in output
    cluster.request("POST", "n1", "/api/blueprint", SHOP)
    run("drain.yml", tmp_path, cluster, systemd, "-e", "slice=org.example:cart:1.0.0")
    (cart,) = cluster.get("n2", "/api/slices")["slices"]
    assert sorted(i["nodeId"] for i in cart["instances"]) == ["n1", "n3"]
