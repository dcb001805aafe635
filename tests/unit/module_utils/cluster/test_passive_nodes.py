# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The product's load balancer is connected like a member, and is none."""

from __future__ import annotations

from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.model import without_passive
from support.clusters.builders import member

THREE = ["n1", "n2", "n3"]


def test_a_load_balancer_is_no_member():
    views = [member(i, THREE, peers=frozenset([*THREE, "lb-passive"])) for i in THREE]
    assert [v.peers for v in without_passive(views, THREE)] == [frozenset(THREE)] * 3


def test_a_node_that_runs_and_is_not_in_the_inventory_stays_visible():
    duty = dict.fromkeys([*THREE, "n9"], "ON_DUTY")
    views = [member(i, THREE, peers=frozenset(duty), lifecycle=duty) for i in THREE]
    assert [v.peers for v in without_passive(views, THREE)] == [frozenset(duty)] * 3
