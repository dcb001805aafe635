# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Ansible packs aether_blueprint with all that it imports, if the task has ``async``."""

import json
import subprocess
import sys
from pathlib import Path

import pytest
from simrc4.world import SECRET
from support.clusters.rc4_members import CART, blueprint_text

pytestmark = pytest.mark.processes


def test_a_module_that_is_sent_to_a_host_applies_a_blueprint(cluster, tmp_path):
    cluster.provide(CART)
    options = {
        "content": blueprint_text(cart=3),
        "endpoints": cluster.endpoint_list(),
        "cluster_secret": SECRET,
    }
    play = {
        "hosts": "localhost",
        "gather_facts": False,
        "vars": {"ansible_python_interpreter": sys.executable},
        "tasks": [{"pragmatica.aether.aether_blueprint": options, "async": 60, "poll": 1}],
    }
    (tmp_path / "play.json").write_text(json.dumps([play]), encoding="utf-8")
    program = str(Path(sys.executable).with_name("ansible-playbook"))
    command = [program, "-i", "localhost,", "-c", "local", "play.json"]
    done = subprocess.run(
        command, cwd=tmp_path, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False
    )
    assert "changed: [localhost]" in done.stdout, done.stdout + done.stderr
    assert cluster.active() == {CART: 3}
