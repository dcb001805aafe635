# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plays on hosts, and with an ansible.cfg, as companies have them (tests/plays/habits.py)."""

from __future__ import annotations

import pytest
from habits import GROUP, USER, habits, keeps
from lab import Lab

THREE, FIVE = ["n1", "n2", "n3"], ["n1", "n2", "n3", "n4", "n5"]


@pytest.fixture(scope="module")
def lab(tmp_path_factory):
    folder = tmp_path_factory.mktemp("habits")
    with (
        Lab("t-habits", FIVE, folder, time_factor=0.2, formation="ok") as made,
        habits(made) as variables,
    ):
        made.variables = variables
        yield made


def test_site(lab):
    assert lab.play("preflight", THREE).changed == 0
    result = lab.play("site", THREE)
    assert "3 of 3 healthy" in result.text
    for host in THREE:
        shown = lab.pool.exec(host, "ps", "-o", "user:20=,group:20=", "-C", "java").stdout.split()
        assert shown == [USER, GROUP]
    lab.fill(THREE)
    lab.wait(lambda: all(keeps(lab, host) for host in THREE), "the keepers to run", 20)


@pytest.mark.fault(
    "known beforehand", "the inventory names no JAR, and new hosts have none", play=-1
)
def test_new_hosts_without_a_release(lab):
    if not lab.runs("n1"):  # another process has run test_site
        lab.form(THREE)
    before = {host: lab.started(host) for host in THREE}
    result = lab.play("add_node", FIVE, ok=False, aether_jar="")
    assert "No Aether version is installed here" in result.text
    assert {host: lab.started(host) for host in THREE} == before


def test_add_node(lab):
    if not lab.runs("n1"):
        lab.form(THREE)
    with lab.witness() as witness:
        assert "5 of 5 healthy" in lab.play("add_node", FIVE).text
    lab.judge(witness)
    assert lab.lists() == dict.fromkeys(FIVE, FIVE) and lab.active("n5") == 5
    lab.wait(lambda: lab.has_saved("org.example:shop", *FIVE), "every keeper to save the state")
