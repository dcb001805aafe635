# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What each node says of the cluster after it has formed."""

from __future__ import annotations


def test_each_member_votes_under_its_first_id(member):
    assert member.voters() == ["app-1-1", "app-2-1", "app-3-1"]


def test_the_host_has_noted_the_id(member):
    assert member.host.file("/var/lib/aether/used-ids").content_string == member.name + "-1\n"


def test_the_members_are_admitted(member):
    assert member.admitted() == ["app-1", "app-2", "app-3"]


def test_the_management_api_needs_a_key(host):
    ask = "curl -sko /dev/null -w %s https://127.0.0.1:8080/api/v1/slices"
    assert host.check_output(ask, "%{http_code}") == "401"
