# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The roles have formed a cluster, and their other examples have restarted no member."""

from __future__ import annotations


def test_the_node_runs_and_starts_at_boot(host):
    assert host.service("aether").is_running
    assert host.service("aether").is_enabled


def test_each_member_votes_under_its_first_id(member):
    assert member.voters() == ["n1-1", "n2-1", "n3-1"]


def test_the_packet_filter_is_loaded(host):
    assert "pragmatica_aether" in host.check_output("nft list tables")


def test_the_lock_is_released(host):
    assert host.run("test -s /run/aether.lock").failed
