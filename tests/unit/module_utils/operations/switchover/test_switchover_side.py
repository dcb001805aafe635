# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a switchover asks of one cluster before it moves the traffic."""

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.balancers import (
    Balancer,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.switchover.sides import (
    Expected,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import state
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.switchover import (
    copy,
    fitness,
    side,
    traffic,
)
from support.clusters.fakes import run
from support.clusters.routed import artifact, routed_cluster


def test_only_a_cluster_with_all_slices_routes_and_answers_is_fit(monkeypatch):
    with routed_cluster(3, {"cart": 2}) as cluster:
        assert run(side, cluster, check="fit", check_path="/cart")["state"]
        monkeypatch.setattr(fitness, "FIT_WITHIN", 0.3)
        with pytest.raises(AetherError, match="answer to /none"):
            run(side, cluster, check="fit", check_path="/none")
        with_tax = {"slices": [artifact("tax")]}
        with pytest.raises(AetherError, match="No instance of tax"):
            run(side, cluster, check="fit", expected=with_tax)
        cluster.lose_routes()
        with pytest.raises(AetherError, match="Lost routes of cart"):
            run(side, cluster, check="fit")


def test_a_late_change_of_the_source_is_named_but_not_one_of_a_count():
    with routed_cluster(3, {"cart": 2}) as cluster:
        copied = {"state": run(side, cluster)["survey"]["state"]}
        cluster.scale("cart", 3)
        assert "still has" in run(side, cluster, check="unchanged", expected=copied)["msg"]
        cluster.deploy("blog", posts=1)
        with pytest.raises(AetherError, match="blueprint org.example:blog"):
            run(side, cluster, check="unchanged", expected=copied)


def test_a_copy_on_april_equals_its_source_until_it_gets_more(tmp_path, monkeypatch):
    path = str(tmp_path / "state")
    with routed_cluster(3, {"cart": 2, "tax": 3}) as source:
        source.post("n1", "/api/config", {"key": "greeting", "value": "hello"})
        copied = run(side, source)["survey"]["state"]
        run(state, source, state="saved", path=path, allow=["blueprint"])
    with routed_cluster(3, {"cart": 2, "tax": 3}) as target:
        run(state, target, path=path)
        for check in ("empty", "paused", "equal", "resumed"):
            result = run(side, target, check=check, source_state=copied)
            assert not (result["changed"] or result.get("warnings"))
        target.deploy("blog", posts=1)
        monkeypatch.setattr(copy, "EQUAL_WITHIN", 0.0)
        with pytest.raises(AetherError, match="blueprint org.example:blog"):
            run(side, target, check="equal", source_state=copied)


@pytest.mark.parametrize(
    ("checks", "reason"),
    [
        ({"g1": "east", "g2": "west"}, ""),
        ({"g1": "east", "g2": "east"}, "The load balancer west does not check green."),
        ({"g1": "east"}, "No load balancer checks /ready on port 9386 of g2."),
    ],
)
def test_each_balancer_and_each_member_must_be_seen(checks, reason):
    records = {
        member: {name: Balancer(name, 1.0, 0.1, False, 3)} for member, name in checks.items()
    }
    expected = Expected("green", balancers={"east": 1.0, "west": 1.0})
    assert traffic.why_unchecked(records, ["g1", "g2"], expected, 9386) == reason
