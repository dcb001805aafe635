# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The manual's play for a majority that is lost for good. It takes as long as many others."""

from __future__ import annotations

import blog
import pytest
from inventories import as_ini
from lab import Lab

FIVE = ["n1", "n2", "n3", "n4", "n5"]
WITH_NEW_HOST = [*FIVE, "n6"]
RECOVERED = ["n1", "n2", "n6"]
VARIABLES = {
    # A dead host has no facts.
    "aether_heap": "{{ (ansible_facts.memtotal_mb > 0) | ternary(128, 0) }}m",
    "aether_config": blog.CONFIG,
    "aether_connect_timeout": 1,
    "aether_keeper": True,
    "aether_yes": True,  # nobody is there to confirm
}


@pytest.fixture
def lab(tmp_path):
    with Lab("t-recover", WITH_NEW_HOST, tmp_path, **blog.SWITCHES) as made:
        made.variables, made.write_inventory = VARIABLES, as_ini
        made.more["ANSIBLE_TIMEOUT"] = "5"  # seconds for each try to reach a dead host
        made.form(FIVE)
        blog.start(made, FIVE, "/cart", "/checkout")
        made.wait(lambda: made.has_saved("org.example:blog", *FIVE), "the keepers to save")
        made.members = FIVE  # while some are down, the keepers change the others
        yield made


@pytest.mark.slow
def test_recover(lab, play):
    for host in ("n3", "n4", "n5"):
        lab.pool.kill(host)
    lab.pool.exec("n2", "systemctl", "stop", "aether-keeper", "aether")
    play.works(WITH_NEW_HOST)
    assert lab.lists(RECOVERED) == {host: RECOVERED for host in RECOVERED}
    assert lab.active("n1") == 5 + blog.INSTANCES
