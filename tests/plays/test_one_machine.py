# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The manual's inventory for a trial on one machine forms a cluster there."""

from __future__ import annotations

import pytest
import yaml
from inventories import as_json
from lab import ROOT, Lab

EXAMPLE = ROOT / "docs/site/examples/inventories/one_machine.yml"


def as_one_machine(groups, stem):
    example = yaml.safe_load(EXAMPLE.read_text(encoding="utf-8"))
    given = groups["aether_nodes"]
    example["aether_nodes"]["vars"].update({**given["vars"], **given["hosts"]["n1"]})
    return as_json(example, stem)


@pytest.mark.slow
def test_three_nodes_share_one_host(tmp_path):
    with Lab("one-machine", ["n1"], tmp_path) as lab:
        lab.write_inventory = as_one_machine
        lab.play("site", "--forks", "1", hosts=["n1"])
        status = lab.play("status", hosts=["n1"])
        assert "3 of 3 healthy" in status.text and status.commands == [], status.tail()
        lab.play("uninstall", "--forks", "1", hosts=["n1"])
        assert "aether" not in lab.shell("n1", "ls /opt; nft list tables")
