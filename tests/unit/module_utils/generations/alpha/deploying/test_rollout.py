# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the April builds spoil during a change of slices heals, or is named."""

from __future__ import annotations

from functools import partial

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.dialect.api import (  # noqa: E501
    v1,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.instances import (
    moves,
    route_repair,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    blueprint,
    routes,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import state
from support.clusters import routed
from support.clusters.fakes import run
from support.clusters.routed import artifact
from support.clusters.stale_entries import leave_stale_entry

routed_cluster = partial(routed.routed_cluster, time_factor=0.1)


@pytest.fixture(autouse=True)
def lasting_stale_entries(quick, monkeypatch):
    monkeypatch.setattr("simnode.slices.STUCK", (9000.0, 9000.0))


def numbers(cluster):
    (entry,) = cluster.get("n1", "/api/slices")["slices"]
    return entry["targetInstances"], entry["minInstances"]


def test_a_blueprint_that_the_product_removes_during_a_scale_down_comes_back(monkeypatch):
    def scale_and_lose(*move):
        monkeypatch.setattr(moves.Moves, "scale", scale)
        cluster.request("DELETE", "n1", f"/api/blueprint/{artifact('shop')}")
        cluster.wait_for_count("cart", 0)
        move[0].session.observe()

    def without_deletions(*asked):
        """The product's own removal leaves no event."""
        return [event for event in events(*asked) if event.kind != "BLUEPRINT_DELETED"]

    scale = moves.Moves.scale
    events = v1.all_slice_events
    monkeypatch.setattr(moves.Moves, "scale", scale_and_lose)
    monkeypatch.setattr(v1, "all_slice_events", without_deletions)
    with routed_cluster(5, {"cart": 4, "news": 2}) as cluster:
        result = run(blueprint, cluster, artifact=artifact("cart"), instances=2, timeout=5.0)
        assert "by itself. It is applied again." in result["msg"]
        assert [len(cluster.hosts(name)) for name in ("cart", "news")] == [2, 2]
        assert not cluster.unreachable("cart", "news")


@pytest.mark.lengthy
def test_the_minimum_that_a_killed_repair_has_lowered_comes_back(monkeypatch):
    def killed(*_move):
        raise KeyboardInterrupt

    monkeypatch.setattr(route_repair, "BLOCKED_AFTER", 0.3)
    with routed_cluster(5, {"cart": 4}, ghosts=True) as cluster:
        leave_stale_entry(cluster, "cart")
        text = routed.blueprint("shop", cart=4).replace("Available = 1", "Available = 4")
        cluster.post("n1", "/api/blueprint", text)
        cluster.lose_routes()
        with monkeypatch.context() as patch, pytest.raises(KeyboardInterrupt):
            patch.setattr(moves.Moves, "set_count", killed)
            run(routes, cluster)
        assert numbers(cluster) == (4, 3)
        run(routes, cluster)
        assert numbers(cluster) == (4, 4)
        assert not run(routes, cluster)["changed"]


def test_a_stale_entry_that_blocks_a_higher_count_is_named():
    with routed_cluster(5, {"cart": 4}, ghosts=True) as cluster:
        member = leave_stale_entry(cluster, "cart")
        with pytest.raises(AetherError, match=f"starts no cart on {member}, .* Run site"):
            run(blueprint, cluster, artifact=artifact("cart"), instances=5, timeout=1.0)


@pytest.mark.lengthy
def test_a_restore_keeps_the_subscription_of_a_slice_that_the_cluster_added(monkeypatch, tmp_path):
    def with_dependency(*asked):
        document = read(*asked)
        for entry in document["slices"] if document else ():
            entry["dependency"] = entry["artifact"] == artifact("mail")
        return document

    read = v1.blueprint
    monkeypatch.setattr(v1, "blueprint", with_dependency)
    topics = {"publishers": "cart=messaging.orders", "subscribers": "mail=messaging.orders"}
    path = str(tmp_path / "state")
    with routed_cluster(5, {"cart": 5, "mail": 3}, **topics) as cluster:
        run(state, cluster, state="saved", allow=["blueprint", "artifact"], path=path)
        cluster.scale("mail", 4)
        result = run(state, cluster, path=path, overwrite=True, stable_for=0.0)
        assert len(cluster.hosts("mail")) == 3
        assert any("keep the subscriptions" in action["why"] for action in result["actions"])
        assert cluster.losing("cart", "mail") == []
