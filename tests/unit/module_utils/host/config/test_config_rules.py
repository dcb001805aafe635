# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where the product would react silently, a configuration is refused."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.config.config_rules import (
    list_findings,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.hosts.facts import for_preflight
from support.files.node_files import SECRET
from support.plays.host_variables import inventory


def errors(**variables):
    """Return what the playbooks find wrong with three hosts that have these variables."""
    own = {**SECRET, **{f"aether_{name}": value for name, value in variables.items()}}
    first, *_others = for_preflight(inventory({"n1": own, "n2": own, "n3": own}))
    return " ".join(first["errors"])


def test_a_good_configuration_has_no_errors():
    assert errors() == ""


@pytest.mark.parametrize(
    ("variables", "part"),
    [
        ({"management_port": 8090}, "must be 9 or more apart"),
        ({"management_port": 8082}, "must be 9 or more apart"),  # also with three members
        ({"app_http_port": 8080}, "are both 8080"),
        ({"cluster_port": 65500}, "Gossip uses port 65600"),
        ({"config": {"slice": {"repositories": "nexus"}}}, "slice.repositories"),
        ({"config": {"cluster": 3}}, "cluster"),
        ({"config": {"cluster": {"environment": "moon"}}}, "cluster.environment"),
        ({"config": {"node": {"heap": "lots"}}}, "node.heap"),
    ],
)
def test_each_silent_downgrade_is_refused(variables, part):
    assert part in errors(**variables)


def test_all_errors_come_at_once():
    found = errors(management_port=8090, app_http_port=8090)
    assert "are both" in found and "apart" in found


def test_tcp_and_udp_may_have_the_same_number():
    assert errors(app_http_port=8190) == errors(app_http_port=8090) == ""


def test_only_a_removal_may_shorten_the_peer_list():
    running = {"n2": ["n1", "n2", "n7"]}
    (finding,) = list_findings(["n1", "n2"], running)
    assert "n2 has n7 in its peer list, but" in finding
    assert list(list_findings(["n1", "n2", "n7"], running)) == []
