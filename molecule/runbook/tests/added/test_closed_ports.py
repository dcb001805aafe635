# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each member, as the host sees it that is in no group of the cluster."""

from __future__ import annotations

testinfra_hosts = ["ansible://aether_nodes", "ansible://spare"]


def test_a_stranger_reaches_only_the_application(member):
    assert member.ports_open_to("outside") == ["application"]
