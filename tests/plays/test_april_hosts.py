# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Hosts that a cluster of an April build has left: only uninstall touches them."""

from __future__ import annotations

from base64 import b64encode
from pathlib import Path

import pytest
from lab import THREE, Lab
from support.files.node_jars import node_jar

INSTALL = Path(__file__).with_name("april_host.sh").read_text(encoding="utf-8")
CHANGED = "find /etc /opt /var/lib/aether -cnewer /run/mark"


@pytest.fixture(scope="module")
def lab(tmp_path_factory):
    folder = tmp_path_factory.mktemp("april")
    jar = b64encode(Path(node_jar(folder / "april.jar", pom="1.0.0-alpha")).read_bytes()).decode()
    with Lab("april", THREE, folder) as made:
        peers = ",".join(f"{host}:{address}:8090" for host, address in made.ips.items())
        for host in THREE:
            made.pool.exec(host, "sh", "-c", INSTALL, "sh", host, peers, input=jar)
            made.shell(host, "touch /run/mark")
        yield made


@pytest.mark.parametrize("playbook", ["site", "keeper"])
def test_a_playbook_refuses_them_by_name_and_writes_nothing(lab, playbook):
    refused = lab.play(playbook, ok=False)
    assert "1.0.0-alpha" in refused.text and "0.15.0" in refused.text, refused.tail()
    assert [lab.shell(host, CHANGED) for host in THREE] == [""] * 3
    assert all(map(lab.runs, THREE)) and lab.locked() == []


def test_uninstall_asks_first(lab):
    asked = lab.play("uninstall", ok=False, aether_yes=False)
    assert "/etc/aether" in asked.text and "[not_confirmed]" in asked.text, asked.tail()
    assert all(map(lab.runs, THREE))


def test_uninstall_leaves_nothing(lab):
    lab.play("uninstall", aether_cluster_secret="", aether_jar=str(lab.folder / "april.jar"))
    assert lab.traces(THREE) == set()
