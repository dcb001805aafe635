# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A controller that reaches only the ssh of a jump host. In this order on one cluster."""

from __future__ import annotations

import pytest
from jump_host import JUMP_HOST, behind_a_jump_host
from lab import ROOT, THREE, Lab

THROUGH_HOSTS = "The requests go through the hosts"
SECRET_OF_README = "{{ lookup('password', inventory_dir ~ '/cluster-secret') }}"


@pytest.fixture(scope="module")
def lab(tmp_path_factory):
    with Lab("jump", THREE, tmp_path_factory.mktemp("jump")) as made, behind_a_jump_host(made):
        made.variables["aether_keeper"] = False
        yield made


def test_site_and_deploy(lab):
    lab.variables["aether_cluster_secret"] = SECRET_OF_README
    assert lab.play("site").text.count(THROUGH_HOSTS) == 1
    assert lab.deploy_shop().text.count(THROUGH_HOSTS) == 1
    lab.variables["aether_cluster_secret"] = (lab.folder / "cluster-secret").read_text().strip()
    assert lab.serves()


def test_the_handler_of_the_manual_restarts_one_member_after_the_other(lab):
    before = lab.node_ids()
    with lab.watched():
        lab.play(str(ROOT / "docs/site/examples/restart_handler.yml"))
    assert lab.serves() and lab.node_ids().isdisjoint(before)


def test_a_dead_host_is_down(lab):
    lab.power_off("n3")
    result = lab.play("status", aether_compare_hosts=False)
    assert "2 of 3 healthy" in result.text and "out_of_reach" not in result.text, result.tail()


def test_a_dead_jump_host_says_nothing_about_the_cluster(lab):
    lab.power_off(JUMP_HOST)
    result = lab.play("status", ok=False, aether_compare_hosts=False)
    assert "[out_of_reach]" in result.text and "NO MAJORITY" not in result.text, result.tail()
