# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The new members, after add_node and no other command."""

from __future__ import annotations

testinfra_hosts = ["ansible://spare"]


def test_the_counts_have_followed_the_members(member):
    assert list(member.slices().values()) == [["ACTIVE"] * 4] * 2


def is_n4(member):
    return member.ask("/api/status")["nodeId"] == "n4"


def test_n5_serves_requests_itself_and_n4_forwards_them(member):
    """With four instances, one member is free. That is n4, which was drained last."""

    def served():
        snapshots = member.ask("/api/invocation-metrics").get("snapshots", [])
        return sum(entry["count"] for entry in snapshots)

    before = served()
    assert [member.status_of("/cart"), member.status_of("/checkout")] == [200, 200]
    assert (served() == before) == is_n4(member)


def test_n4_has_joined_before_any_member_stopped(member):
    """Its first peer list lacks the leader, and it restarts last to get the complete one."""
    journal = member.host.check_output("journalctl --unit=aether --output=cat")
    lists = [line for line in journal.splitlines() if "Peers: [" in line]
    names_leader = ["id=n1]" in line for line in lists]
    assert (names_leader[0], names_leader[-1]) == (not is_n4(member), True)
