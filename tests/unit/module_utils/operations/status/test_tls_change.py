# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The inventory turns TLS on or off, and the members still run as before."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.host import Host
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import (
    attention,
    compared_hosts,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.wanted_node import (
    wanted_node,
)
from support.clusters.builders import cluster, gone
from support.hosts.compared_hosts import as_written

PLAIN = {"aether_repositories": ["local", "builtin"]}
TLS = {**PLAIN, "aether_tls": True, "aether_cluster_secret": "a-secret-of-this-cluster"}


def advised_plays(running, wanted):
    seen = {**as_written("n1", ["n1:n1:8090"], running), "active": True}
    endpoint = "n1=https://n1:8080" if wanted.get("aether_tls") else "n1=http://n1:8080"
    data = {"endpoint": endpoint, "seen": seen, "wanted": wanted_node(wanted, "n1", seen)}
    errors = [attention.flagged("tls", "")]
    found = compared_hosts.with_tls_change(
        errors, cluster(gone("n1", "tls")), [Host.from_data(data)]
    )
    return [entry.play for entry in attention.with_plays(found)]


@pytest.mark.parametrize(
    ("running", "wanted", "play"),
    [
        (PLAIN, TLS, "full_restart -e aether_tls_before=false"),
        (TLS, PLAIN, "full_restart -e aether_tls_before=true"),
        (TLS, TLS, ""),
    ],
)
def test_status_advises_a_full_restart_only_if_the_files_differ_in_tls(running, wanted, play):
    assert advised_plays(running, wanted) == [play]
