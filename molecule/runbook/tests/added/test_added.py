# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each of five members, after add_node and no other command."""

from __future__ import annotations

testinfra_hosts = ["ansible://aether_nodes", "ansible://spare"]


def test_five_vote_and_no_founder_has_restarted(member):
    voters = member.voters()
    assert voters[:3] == ["app-1-1", "app-2-1", "app-3-1"]
    assert [voter.rpartition("-")[0] for voter in voters[3:]] == ["app-4", "app-5"]
    assert member.admitted() == ["app-1", "app-2", "app-3", "app-4", "app-5"]


def test_the_slices_have_followed_the_members(member):
    assert member.instances() == {"cart": ["ACTIVE"] * 4, "checkout": ["ACTIVE"] * 4}
    assert member.serves_the_shop()


def test_no_lock_is_left(host):
    assert not host.file("/run/aether.lock").exists


def test_a_stranger_reaches_only_the_application(member):
    assert member.ports_open_to("outside") == ["application"]
