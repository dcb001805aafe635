# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The manual's inventory for a trial on one machine forms a cluster there."""

from __future__ import annotations

import json
import subprocess

import yaml
from lab import ROOT, Lab

EXAMPLE = ROOT / "docs" / "site" / "examples" / "inventories" / "one_machine.yml"


def test_the_inventory_of_the_manual_forms_a_cluster(tmp_path):
    with Lab("t-one", ["n1"], tmp_path, 0.2, formation="ok") as lab:
        inventory = yaml.safe_load(EXAMPLE.read_text(encoding="utf-8"))
        variables = inventory["aether_nodes"]["vars"]
        variables.update(lab.pool.inventory()["aether_nodes"]["vars"])
        variables.update(ansible_host=lab.ips["n1"], aether_jar=str(lab.jar))
        variables.update(aether_graceful=True, aether_slice_instances="80%")  # as in README
        variables["aether_allow_overload"] = True  # the load is that of this machine
        (tmp_path / "one.json").write_text(json.dumps(inventory), encoding="utf-8")

        def run(playbook, *arguments):
            command = [lab.playbook, "-i", "one.json", f"pragmatica.aether.{playbook}", *arguments]
            done = subprocess.run(
                command,
                cwd=tmp_path,
                env=lab.environment(),
                stdin=subprocess.DEVNULL,
                capture_output=True,
                text=True,
            )
            print(done.stdout)
            assert done.returncode == 0, done.stdout[-3000:]
            return done.stdout

        run("site", "--forks", "1")
        run("rolling_restart", "--limit", "n2")
        status = run("status")
        assert "3 of 3 healthy" in status
        assert "ansible-playbook" not in status
        run("uninstall", "--forks", "1", "-e", "aether_yes=true")
        assert lab.pool.exec("n1", "ls", "/opt").stdout.count("aether") == 0
