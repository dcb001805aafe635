# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a finding of the preflight advises is done, and must end it without a new error."""

from __future__ import annotations

import re

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.preflight.preflight import (
    check_hosts,
)
from support.hosts.preflight_facts import entry, open_network

PEERS = ["n1:10.0.0.1:8090", "n2:10.0.0.2:8090", "n3:10.0.0.3:8090"]
UNREACHABLE = {"facts": None, "unreachable": "Connection timed out."}


def errors(findings):
    return [finding.code for finding in findings if finding.level == "error"]


def five(cores, profile):
    names = [f"n{number}" for number in range(1, 6)]
    entries = [entry(name, facts={"cores": cores}, profile=profile) for name in names]
    return check_hosts(open_network(entries))


@pytest.mark.parametrize("chosen", ["", "medium", "large"])
@pytest.mark.parametrize("cores", [2, 3, 4, 7])
def test_the_profile_that_is_offered_ends_the_finding(cores, chosen):
    offered = re.search(r"set aether_profile to (\w+)", five(cores, chosen)[0].sentence)[1]
    assert five(cores, offered) == []


def test_no_profile_is_offered_to_a_host_that_meets_none():
    assert "aether_profile" not in five(1, "")[0].sentence
    assert "remove aether_profile" in five(1, "small")[0].sentence
    assert errors(five(1, "")) == []


def test_an_unreachable_member_is_to_stay_in_the_inventory():
    running = [entry(name, facts={"peers": PEERS}) for name in ("n1", "n2")]
    down = entry("n3", entry=UNREACHABLE)
    new = [entry("n4", entry=UNREACHABLE), entry("n5")]
    findings = check_hosts(open_network([*running, down, *new]))
    advice = {found.node: found.sentence for found in findings if found.code == "unreachable"}
    assert "keep it in aether_nodes" in advice["n3"]
    assert "replace_node -e aether_replace=n3 -e aether_confirm_dead=n3." in advice["n3"]
    assert "put another host in its place" in advice["n4"]

    followed = [*running, entry("n3", facts={"peers": PEERS}), entry("n6"), entry("n5")]
    assert errors(check_hosts(open_network(followed))) == []


def test_a_member_that_the_inventory_lacks_is_to_be_put_back_first():
    running = [entry(name, facts={"peers": PEERS}) for name in ("n1", "n2", "n3")]
    lacking = check_hosts(open_network([*running[:2], entry("n4")]))
    assert errors(lacking) == ["lists", "lists"]
    assert "back into the group aether_nodes, also if remove_node" in lacking[0].sentence
    assert errors(check_hosts(open_network(running))) == []
