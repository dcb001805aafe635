# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A keeper restores the counts of a held drain, once a start of its node has ended that drain."""

import sys

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.disk import Disk

CART = "org.example:cart:1.0.0"
DEBT = {CART: {"from": 2, "to": 1}}


def count(hosts):
    return hosts.cluster.get("n1", "/api/slices")["slices"][0]["targetInstances"]


def lower(hosts):
    hosts.cluster.post("n1", "/api/scale", {"artifact": CART, "instances": 1})
    hosts.cluster.wait(lambda: hosts.active("n1") == 1, "the instance to unload")


def note(hosts, node="n3", **differing):
    drain = {"node": node, "endpoints": [], "since": "2027-01-01T00:00:00Z", "restore": DEBT}
    for host in hosts.keepers:
        folder = hosts.folder / f"{host}-data"
        folder.mkdir(exist_ok=True)
        held = {**drain, "phase": "drained", "hold": True, **differing}
        Disk("", "", "", data=str(folder)).write_drain(held)


def drain_n3(hosts):
    lower(hosts)
    hosts.cluster.post("n1", "/api/node/drain/n3", {})
    path = "/api/node/lifecycle/n3"
    hosts.cluster.wait(lambda: hosts.cluster.get("n1", path)["state"] == "DECOMMISSIONED", "n3")


def restart_n3(hosts):
    hosts.cluster.stop("n3")
    hosts.cluster.start("n3")
    hosts.restarted("n3")
    path = "/api/node/lifecycle/n3"
    hosts.cluster.wait(lambda: hosts.cluster.get("n1", path).get("state") == "ON_DUTY", "n3")


@pytest.mark.lengthy
def test_the_count_comes_back_after_the_restart_and_only_once(made):
    hosts = made()
    note(hosts)
    drain_n3(hosts)
    hosts.settle()
    assert count(hosts) == 1
    restart_n3(hosts)
    hosts.rounds_until(lambda: count(hosts) == 2, "the count")
    lower(hosts)
    hosts.settle()
    assert count(hosts) == 1


def minimum(hosts):
    return hosts.cluster.get("n1", "/api/slices")["slices"][0]["minInstances"]


@pytest.mark.lengthy
@pytest.mark.parametrize("write", ["scale", "apply"])
def test_a_write_that_fails_is_tried_again(made, monkeypatch, write):
    """After the count has risen, the next try still owes the minimum."""
    hosts = made()
    monkeypatch.setattr("aether.generations.alpha.keeper.own_debt.RETRY_AFTER", 0.0, raising=False)
    note(hosts, restore={CART: {**DEBT[CART], "minimum": 2}})
    drain_n3(hosts)
    hosts.settle()
    restart_n3(hosts)

    def fail(*_arguments):
        raise hosts.program.AetherError("write_failed", "No member has taken the write.")

    with monkeypatch.context() as patches, pytest.raises(hosts.program.AetherError, match="taken"):
        patches.setitem(vars(sys.modules["aether.generations.alpha.dialect.api"].v1), write, fail)
        hosts.rounds_until(lambda: False, "the failure", 2.0)
    hosts.rounds_until(lambda: (count(hosts), minimum(hosts)) == (2, 2), "count and minimum", 2.0)


@pytest.mark.parametrize(
    "other",
    [{"hold": False}, {"node": "n2", "phase": "draining"}],
    ids=["of a step", "a new drain"],
)
def test_it_leaves_the_counts_of_a_change_alone(made, other):
    hosts = made()
    note(hosts)
    note(hosts, **other)
    lower(hosts)
    hosts.settle()
    hosts.settle()
    assert count(hosts) == 1
