# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each of five members after scaling down, which can cost other slices their routes."""

from __future__ import annotations

testinfra_hosts = ["ansible://aether_nodes", "ansible://spare"]


def test_the_slices_have_their_instances(member):
    assert member.slices() == {
        "org.example:cart:1.0.0": ["ACTIVE"] * 2,
        "org.example:checkout:1.0.0": ["ACTIVE"] * 4,
    }


def test_every_route_answers(member):
    assert [member.status_of("/cart"), member.status_of("/checkout")] == [200, 200]
