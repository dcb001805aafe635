# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""``status`` says so if it cannot compare the certificates."""

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.host import Host
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import (
    compared_hosts,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.wanted_node import (
    wanted_node,
)
from support.files.certificates import inventory_with

SEEN = {
    "active": True,
    "foreign": [],
    "peers": ["127.0.0.2:8090", "127.0.0.3:8090"],
    "default_group": "aether",
    "repositories": [],
}


def printed(folder, changes):
    variables = inventory_with(folder, {"api": "runbook", **changes}).nodes[0]
    host = Host.from_data({"id": "n1", "seen": SEEN, "wanted": wanted_node(variables, "n1", SEEN)})
    return compared_hosts.not_compared([host], has_disks=True)


@pytest.mark.parametrize(
    "changes, reason",
    [
        ({"tls_key": "missing.key"}, "names missing.key"),
        ({"tls_key": ""}, "Not all of"),
        ({"tls_cert": b"empty"}, "aether_tls_cert has no certificate"),
        ({"tls_own_ca": "missing"}, "no ca.key in aether_tls_own_ca"),
    ],
)
def test_the_reason_is_printed(tmp_path, changes, reason):
    (line,) = printed(tmp_path, changes)
    assert line.startswith("n1: the certificates were not compared") and reason in line


@pytest.mark.parametrize("changes", [{}, {"tls": False, "tls_key": "missing.key"}])
def test_nothing_is_printed_otherwise(tmp_path, changes):
    assert printed(tmp_path, changes) == []
