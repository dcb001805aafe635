# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A start that fails is never a finished step, and is repeated only where that can help."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.order import (
    lost_majority,
)
from simnode.testing import SimCluster
from support.hosts.node_hosts import THREE, Host, fails

pytestmark = pytest.mark.usefixtures("quick_restarts")

SECRET = "sesame-of-the-cluster-4711"


def host_with_fault(made, monkeypatch, name="n2", keys=None, **fault):
    """Its node has the fault whenever it starts with the new file."""
    host = Host(made, name, running=name in made.nodes)
    start = made.start

    def start_with_fault(node, peers, **options):
        is_new = host.content == "new"
        made.api_keys = keys if keys and is_new else {}
        return start(node, peers, **(options | fault if is_new else options))

    monkeypatch.setattr(made, "start", start_with_fault)
    return host


@pytest.mark.parametrize("fault", [pytest.param("hang", marks=pytest.mark.slow), "never_ready"])
def test_a_failed_restart_is_rolled_back_where_the_api_shows_no_leader(monkeypatch, fault):
    with SimCluster(3, api="runbook") as made:
        made.start_all()
        host = host_with_fault(made, monkeypatch, **{fault: True})
        error = fails(made, host, timeout=2, attempts=0)
    assert "n2 has its previous configuration" in error.message and host.content == "old"


@pytest.mark.slow
def test_a_member_that_stays_silent_is_rolled_back_in_a_cluster_without_a_leader(monkeypatch):
    with SimCluster(3) as made:
        made.start_all()
        for name in THREE:
            made.set(name, unled=True)
        monkeypatch.setattr(lost_majority, "NEW_LEADER", 0)
        host = host_with_fault(made, monkeypatch, "n1", hang=True)
        error = fails(made, host, timeout=2, attempts=0)
    assert error.kind == "not_changed" and host.content == "old", error.message


@pytest.mark.parametrize(
    "secret, fault",
    [
        ("", {"keys": {"another-key": "ADMIN"}}),
        pytest.param(SECRET, {"secret_of_its_own": SECRET + "0"}, marks=pytest.mark.slow),
        pytest.param(SECRET, {"certificate_days": -1}, marks=pytest.mark.slow),
    ],
)
def test_a_member_that_locks_us_out_is_rolled_back_at_once(monkeypatch, secret, fault):
    with SimCluster(3, secret=secret) as made:
        made.start_all()
        host = host_with_fault(made, monkeypatch, **fault)
        error = fails(made, host, cluster_secret=secret)
    assert "have no access" in error.message and "and is in sync" in error.message
    assert host.calls == ["restarted", "restarted"] and host.content == "old"


def test_a_first_node_that_demands_a_key_starts_once(monkeypatch):
    with SimCluster(3) as made:
        host = host_with_fault(made, monkeypatch, "n1", keys={"a-key": "ADMIN"})
        error = fails(made, host, step={"action": "form", "peers": THREE, "number": 1, "count": 3})
    assert error.kind == "unauthorized" and len(host.calls) == 1
