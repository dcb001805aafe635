# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What each node of 1.0.0-rc4 says of the cluster after it has formed, and what its host has."""

from __future__ import annotations


def test_each_member_votes_under_its_first_id(member):
    voting = member.ask("/api/v1/nodes/status/%s-1" % member.name)["voterReconfiguration"]
    assert voting["stage"] == "STABLE"
    assert sorted(voting["installedVoters"]) == ["n1-1", "n2-1", "n3-1"]


def test_the_host_has_noted_the_id(member):
    assert member.host.file("/var/lib/aether/used-ids").content_string == member.name + "-1\n"


def test_systemd_does_not_start_the_node_by_itself(host):
    shown = host.check_output("systemctl show aether --property Restart,UnitFileState")
    assert sorted(shown.split()) == ["Restart=no", "UnitFileState=static"]
