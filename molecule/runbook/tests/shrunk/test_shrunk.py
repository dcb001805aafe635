# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each of the three members that remove_node has left."""

from __future__ import annotations

import pytest

testinfra_hosts = ["ansible://aether_nodes"]


def test_three_vote_and_none_has_restarted(member):
    assert member.voters() == ["app-1-1", "app-2-1", "app-3-1"]
    assert member.admitted() == ["app-1", "app-2", "app-3"]


def test_the_slices_have_followed_the_members(member):
    assert member.instances() == {"cart": ["ACTIVE"] * 3, "checkout": ["ACTIVE"] * 3}
    assert member.serves_the_shop()


def test_no_lock_is_left(host):
    assert not host.file("/run/aether.lock").exists


@pytest.mark.parametrize("source", ["outside", "app-4", "app-5"])
def test_strangers_and_removed_hosts_reach_only_the_application(member, source):
    assert member.ports_open_to(source) == ["application"]
