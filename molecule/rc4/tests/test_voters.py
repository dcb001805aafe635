# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What each node of 1.0.0-rc4 says of the cluster after it has formed, and what its host has."""

from __future__ import annotations

import json

ASK = (
    "curl -sf --cacert /opt/aether/launcher/ca.pem"
    ' -H "X-API-Key: $(cut -d: -f1 /etc/aether/api-keys)"'
    " https://$(hostname -I | cut -d' ' -f1):8080%s"
)


def test_each_member_votes_under_its_first_id(member):
    status = member.host.check_output(ASK, f"/api/v1/nodes/status/{member.name}-1")
    voting = json.loads(status)["voterReconfiguration"]
    assert voting["stage"] == "STABLE"
    assert sorted(voting["installedVoters"]) == ["n1-1", "n2-1", "n3-1"]


def test_the_host_has_noted_the_id(member):
    assert member.host.file("/var/lib/aether/used-ids").content_string == member.name + "-1\n"


def test_systemd_starts_the_node_again(host):
    shown = host.check_output("systemctl show aether --property Restart,UnitFileState")
    assert sorted(shown.split()) == ["Restart=always", "UnitFileState=enabled"]


def test_only_root_decides_who_is_admitted(host):
    members = host.file("/opt/aether/launcher/members")
    assert [line.split()[0] for line in members.content_string.splitlines()] == ["n1", "n2", "n3"]
    for file in (members, host.file("/opt/aether/current/admission/OwnHosts.class")):
        assert (file.user, file.mode) == ("root", 0o644)
