# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plays end well when aether_window is closed, and say what is left. On a simulated cluster.

test_refused_changes.py has the changes that do not begin then.
"""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest
import yaml
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run.steps_left import steps_left
from simrc4.testing import Cluster
from simrc4.world import SECRET
from support.plays.windows import CLOSED, hostvars

pytestmark = pytest.mark.processes

ROOT = Path(__file__).resolve().parents[3]
SINCE = "2026-07-01T22:00:00Z"
PLAYS = yaml.safe_load((ROOT / "playbooks/change_members.yml").read_text(encoding="utf-8"))
ONE_AT_A_TIME = next(play for play in PLAYS if play["name"] == "Change the members, one at a time")


def run(cluster, folder, change, steps):
    """(exit code, output) of the changes and the verification. ``steps``: nodes.

    This machine stands for every host, so no step may begin. If one did, its role would fail at
    the unknown action.
    """
    hosts = {
        host: dict(zip(("aether_cluster_port", "aether_management_port"), cluster.ports(host)[1:3]))
        for host in cluster.running
    }
    known = dict(play=1, new=True, running=list(hosts), reason="")
    listed = [
        dict(known, number=number, host=node, node=node, action="unknown")
        for number, node in enumerate(steps, 1)
    ]
    plan = dict(change=change, at=1.0, steps=listed, since=SINCE, members=list(hosts))
    plan.update(notes=[], artifacts={}, everyone=list(hosts))
    shared = dict(
        ansible_host="127.0.0.1",
        ansible_connection="local",
        ansible_become=False,
        ansible_python_interpreter=sys.executable,
        aether_lock=False,
        aether_cluster_secret=SECRET,
        aether_tls=False,
        aether_data_dir=str(folder),
        aether_window=CLOSED,
        aether__plan={"plan": plan},
    )
    inventory = {"aether_nodes": {"hosts": hosts, "vars": shared}}
    (folder / "inventory.json").write_text(json.dumps(inventory), encoding="utf-8")
    # The hosts of the first play would be chosen before Ansible has hostvars.
    plays = [
        {"import_playbook": "pragmatica.aether.check_inventory", "vars": {"aether_change": change}},
        ONE_AT_A_TIME,
        {"import_playbook": "pragmatica.aether.verify"},
    ]
    (folder / "play.yml").write_text(json.dumps(plays), encoding="utf-8")
    done = subprocess.run(
        [Path(sys.executable).with_name("ansible-playbook"), "-i", "inventory.json", "play.yml"],
        cwd=folder,
        env=dict(
            os.environ,
            ANSIBLE_CONFIG=str(ROOT / "ansible.cfg"),
            ANSIBLE_COLLECTIONS_PATH=str(ROOT / ".dev" / "collections"),
            XDG_STATE_HOME=str(folder),
            ANSIBLE_STDOUT_CALLBACK="default",
        ),
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
    )
    return done.returncode, " ".join(done.stdout.split())


def test_change_ends_well_and_says_what_is_left(tmp_path):
    with Cluster() as cluster:
        cluster.form()
        code, output = run(cluster, tmp_path, "restart", ["n3", "n1"])
    assert code == 0, output
    assert "Left to do: n3, n1. Run the same command" in output
    assert "3 of 3 healthy" in output
    assert "Change the member and wait" not in output
    assert (tmp_path / "restart-since").read_text() == SINCE


def test_only_a_restart_notes_when_it_began():
    known = hostvars(aether_window=CLOSED)
    known["c"]["aether__plan"]["plan"]["change"] = "upgrade"
    left = steps_left(known, "c")
    assert left["since"] == ""
    assert "Left to do: c, a." in left["msg"]
