# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a switchover asks of one cluster before it moves the traffic."""

import httpx
import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.balancers import (
    Balancer,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.switchover.checks import (
    obstacles,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.switchover.sides import (
    Expected,
    Side,
    SideHost,
    Survey,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.side import unsupported_version
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    deploy,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.session import Session
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import state
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.switchover import (
    copy,
    fitness,
    side,
    traffic,
)
from support.clusters.fakes import parameters
from support.clusters.rc4_members import FiveMembers
from support.files.node_jars import node_jar
from support.files.stored_states import CART, blueprint_text, members, write

pytestmark = pytest.mark.usefixtures("quick_checks")


@pytest.fixture
def cluster(tmp_path):
    with members(tmp_path).start_all() as made:
        made.task(deploy, **made.build("1.0.0"))
        yield made


def add_blog(cluster):
    posts = "org.example:posts:1.0.0"
    write(cluster, "/blueprints", blueprint_text("org.example:blog:1.0.0", posts))
    cluster.until(lambda: cluster.active().get(posts))


@pytest.mark.lengthy
def test_only_a_cluster_with_all_slices_and_answers_is_fit(cluster, monkeypatch):
    assert cluster.task(side, check="fit", check_path="/cart/count")["state"]
    monkeypatch.setattr(fitness, "FIT_WITHIN", 0.3)
    assert "answer to /none" in cluster.refusal(side, check="fit", check_path="/none").message
    with_tax = {"slices": ["org.example:tax:1.0.0"]}
    assert "No instance of tax" in cluster.refusal(side, check="fit", expected=with_tax).message


@pytest.mark.lengthy
def test_a_cluster_that_has_lost_routes_is_not_fit(tmp_path, monkeypatch):
    monkeypatch.setattr(fitness, "FIT_WITHIN", 0.3)
    with FiveMembers(tmp_path).start_all() as cluster:
        cluster.task(deploy, **cluster.build("1.0.0"))
        cluster.switch_all(forgets_routes=True)
        assert "routes of cart" in cluster.refusal(side, check="fit").message


def test_a_late_change_of_the_source_is_named_but_not_one_of_a_count(cluster):
    copied = {"state": cluster.task(side)["survey"]["state"]}
    write(cluster, "/scale", {"artifact": CART, "instances": 4})
    assert "still has" in cluster.task(side, check="unchanged", expected=copied)["msg"]
    add_blog(cluster)
    error = cluster.refusal(side, check="unchanged", expected=copied)
    assert "blueprint org.example:blog" in error.message


@pytest.mark.lengthy
def test_a_copy_equals_its_source_until_it_gets_more(cluster, tmp_path, monkeypatch):
    path = str(tmp_path / "state")
    write(cluster, "/config", {"key": "greeting", "value": "hello"})
    copied = cluster.task(side)["survey"]["state"]
    cluster.task(state, state="saved", path=path)
    with members(tmp_path / "target").start_all() as target:
        target.task(side, check="empty")
        target.task(state, path=path)
        for check in ("paused", "equal", "resumed"):
            result = target.task(side, check=check, source_state=copied)
            assert not (result["changed"] or result.get("warnings"))
        add_blog(target)
        monkeypatch.setattr(copy, "EQUAL_WITHIN", 0.0)
        error = target.refusal(side, check="equal", source_state=copied)
        assert "blueprint org.example:blog" in error.message


def test_a_running_cluster_of_april_is_refused_by_name():
    def as_april(request):
        if request.url.path == "/health/live":
            return httpx.Response(200, json={"status": "UP", "nodeId": "n1"})
        return httpx.Response(404, text="Not found")

    params = parameters(side, endpoints=["n1=http://127.0.0.1:1"])
    session = Session(params, transport=httpx.MockTransport(as_april))
    with session, pytest.raises(AetherError, match="April candidate.*0.15.0") as caught:
        side.run(params, session)
    assert caught.value.kind == "release"


def test_a_stopped_node_of_april_is_refused_by_name(tmp_path):
    node_jar(tmp_path / "current" / "aether-node.jar", pom="1.0.0-alpha")
    old = SideHost("g1", unsupported=unsupported_version(str(tmp_path)))
    sides = Side("blue", [], Survey()), Side("green", [old], Survey())
    (refusal,) = obstacles(*sides, ["stop"])
    assert refusal.code == "release" and refusal.sentence.startswith("g1 has Aether 1.0.0-alpha,")
    assert unsupported_version(str(tmp_path / "new host")) == ""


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
