# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Releases, saved states and keepers on simulated members."""

import zipfile

import httpx
import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.client import Answer
from ansible_collections.pragmatica.aether.plugins.module_utils.api.management.api import API
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster import entries
from ansible_collections.pragmatica.aether.plugins.module_utils.operations import routes
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    application,
    artifact,
    blueprint,
    deploy,
    follow,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import (
    settings,
    state,
    threshold,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import saved
from support.clusters.fakes import Session, parameters
from support.clusters.rc4_members import (
    CART,
    OPEN,
    QUICK,
    SHOP,
    UNCHECKED,
    FiveMembers,
    Members,
    codes,
)
from support.files import lending_library
from support.files.slice_jars import slice_jar

pytestmark = pytest.mark.usefixtures("quick_deployments")


@pytest.mark.slow
def test_the_life_of_an_application_of_twenty_slices(tmp_path):
    def release(version, migrations):
        jar = lending_library.build(tmp_path, version, migrations)
        return {"src": str(jar), "check_path": "/book/find", **QUICK}

    def three_of_each(version):
        return dict.fromkeys(lending_library.artifacts(version), 3)

    def statuses(key):
        urls = (cluster.url("n2", True) + "/loan/" + verb for verb in lending_library.SECURITY)
        with httpx.Client(headers={"X-API-Key": key} if key else {}, trust_env=False) as client:
            return [client.get(url).status_code for url in urls]

    keys = "of-the-plays:plays:service:ADMIN;of-the-desk:desk:reader,clerk:VIEWER"
    path, database = str(tmp_path / "state"), '[database]\nname = "lending"\n'
    with FiveMembers(tmp_path, database, slice_fail="fee-add:1.2.0") as cluster:
        cluster.environ = {"AETHER_API_KEYS": keys}
        first = cluster.start_all().task(deploy, **release("1.0.0", 1))
        (warning,) = first["remarks"]
        assert "need an API key" in warning and cluster.active() == three_of_each("1.0.0")
        assert statuses("") == [200, 401, 401, 401]
        assert statuses("of-the-plays") == [200, 200, 200, 403]
        assert statuses("of-the-desk") == [200, 200, 200, 200]

        cluster.task(blueprint, artifact="org.example:fee-add:1.0.0", instances=5, stable_for=0.0)
        second = cluster.task(deploy, **release("1.1.0", 2))
        assert second["release"]["migrated"] == {"database": ["V002__tables.sql"]}
        assert cluster.active() == {**three_of_each("1.1.0"), "org.example:fee-add:1.1.0": 5}

        cluster.task(blueprint, artifact="org.example:fee-add:1.1.0", instances=4, stable_for=0.0)
        scaled = {**three_of_each("1.1.0"), "org.example:fee-add:1.1.0": 4}
        error = cluster.refusal(deploy, **release("1.2.0", 2))
        assert error.data["rolled_back"] and cluster.active() == scaled

        cluster.task(state, state="saved", path=path)
        cluster.start_all().task(state, path=path, stable_for=0.0)
        assert cluster.active() == scaled
        assert "maxInstances = 5" in saved.read(path).text("org.example:lending:1.0.0")


@pytest.mark.parametrize("keeps", [True, pytest.param(False, marks=pytest.mark.slow)])
@pytest.mark.lengthy
def test_the_number_in_the_blueprint_counts_and_the_outage_is_announced(tmp_path, keeps):
    with FiveMembers(tmp_path, keeps_instance_count=keeps, slice_delay=9).start_all() as cluster:
        cluster.task(deploy, **cluster.build("1.0.0") | UNCHECKED)
        more = cluster.build("1.0.0", "instances = 5\nminAvailable = 4\n") | UNCHECKED
        assert "outage" not in cluster.task(deploy, check_mode=True, **more)["msg"]
        cluster.task(deploy, **more)
        assert cluster.active() == {CART: 5}
        newer = cluster.build("1.1.0") | UNCHECKED
        assert "There is an outage" in cluster.task(deploy, check_mode=True, **newer)["msg"]
        cluster.task(deploy, **newer)
        assert cluster.active() == {"org.example:cart:1.1.0": 3}
        error = cluster.refusal(blueprint, artifact="org.example:cart:1.1.0", instances=2)
        assert codes(error) == ["few_instances"]


def test_a_task_is_taken_and_lost_messages_are_announced(tmp_path):
    handlers = ["reactive.count=2", "reactive.0.category=subscription", "reactive.0.config=orders"]
    handlers += ["reactive.1.category=scheduled", "reactive.1.config=scheduling.sweep"]
    handlers += ["reactive.0.method=onOrder", "reactive.1.method=sweep"]
    with Members(tmp_path).start_all() as cluster:
        given = cluster.build("1.0.0") | UNCHECKED
        slice_jar(tmp_path / "cart-1.0.0.jar", CART, more=handlers)
        cluster.task(deploy, **given)
        plan = cluster.task(deploy, check_mode=True, **cluster.build("1.1.0"))["msg"]
    assert "Messages to orders (cart) are lost" in plan
    assert "durable topic" in plan


def test_a_prediction_can_be_allowed(tmp_path):
    with Members(tmp_path, accepts_few_instances=True).start_all() as cluster:
        given = cluster.build("1.0.0", "instances = 2\n") | UNCHECKED
        jar, closed = tmp_path / "cart-1.0.0.jar", [("GET", "/cart/count", "role:clerk")]
        slice_jar(jar, CART, [("SqlConnector", "database")])
        assert codes(cluster.refusal(deploy, **given)) == ["no_section"]
        allowed = cluster.task(deploy, check_mode=True, allow=["no_section"], **given)
        assert "[no_section]" in allowed["msg"]
        slice_jar(jar, CART, routes=closed)
        assert "[closed_route]" in cluster.task(deploy, **given)["msg"]
        assert cluster.active() == {CART: 2}
        given = {**cluster.build("1.1.0", "", "V001__a.sql"), "check_mode": True}
        assert "aether_deploy_allow=no_section" in cluster.refusal(deploy, **given).message
        assert cluster.task(deploy, allow=["no_section"], **given)["changed"]
        (tmp_path / "cart-1.1.0.jar").unlink()
        assert codes(cluster.refusal(deploy, allow=["no_section"], **given)) == ["no_jar"]


def test_a_blueprint_is_refused_before_anything_is_migrated(tmp_path):
    toml = OPEN + '[database]\nname = "shop"\n'
    with Members(tmp_path, toml).start_all() as cluster:
        given = cluster.build("1.0.0", "", "V001__a.sql")
        slice_jar(tmp_path / "cart-1.0.0.jar", CART, more=["publish.topic.0.config=sold"])
        error = cluster.refusal(deploy, **given)
        assert codes(error) == ["no_subscriber"]
        assert cluster.task(application)["databases"] == []


@pytest.mark.lengthy
def test_what_the_cluster_has_rolled_back_is_shown_saved_and_returned_to(tmp_path):
    path, most = str(tmp_path / "state"), "maxInstances = 4\n"
    with Members(tmp_path, slice_fail="1.2.0").start_all() as cluster:
        for version in ("1.0.0", "1.1.0"):
            cluster.task(deploy, **cluster.build(version, most) | UNCHECKED)
        cluster.switch_all(app_throws="1.1.0")
        cluster.until(lambda: cluster.active() == {CART: 3})
        assert "rolled org.example:cart:1.1.0 back to " + CART in cluster.attention()
        cluster.task(state, state="saved", path=path)
        text = saved.read(path).text("org.example:shop:1.0.0")
        assert CART in text and most in text
        assert cluster.task(deploy, check_mode=True, **cluster.build("1.0.0", most))["changed"]
        assert cluster.refusal(deploy, **cluster.build("1.2.0")).data["rolled_back"]
        assert cluster.serving() == {CART} and "rolled" not in cluster.attention()
        late = {"min_healthy_time": 0.6, "revert_after": 5.0}
        assert cluster.refusal(deploy, **cluster.build("1.1.0") | late).data["rolled_back"]


@pytest.mark.lengthy
def test_a_removed_blueprint_is_noticed_without_its_events(tmp_path, monkeypatch):
    with Members(tmp_path, slice_fail="1.1.0").start_all() as cluster:
        cluster.task(deploy, **cluster.build("1.0.0") | UNCHECKED)
        given = cluster.build("1.1.0") | UNCHECKED
        monkeypatch.setattr(type(API), "slice_events", lambda *_asked: [])
        assert "cannot start (simulated)" in cluster.refusal(deploy, **given).message
        cluster.request("n1", "POST", "/api/v1/blueprints", SHOP % ("1.0.0", "1.1.0"))
        cluster.until(lambda: not cluster.blueprints())
        assert "has removed org.example:shop:1.0.0" in cluster.attention()
        cluster.task(blueprint, id="org.example:shop", state="absent", stable_for=0.0)
        assert "has removed" not in cluster.attention()


def test_a_failure_that_the_cluster_retries_is_waited_for(tmp_path, monkeypatch):
    monkeypatch.setattr(follow, "REMOVED_WITHIN", 0.0)
    with Members(tmp_path, failed_loads=4).start_all() as cluster:
        cluster.task(deploy, **cluster.build("1.0.0") | UNCHECKED)
        assert cluster.serving() == {CART}


def test_what_aether_does_not_take_is_refused_before_it_is_sent(tmp_path):
    with Members(tmp_path, OPEN + '[slice]\nrepositories = ["builtin"]\n').start_all() as cluster:
        for more in ("instances = 2\n", "minAvailable = 1\n"):
            assert codes(cluster.refusal(deploy, **cluster.build("1.0.0", more))) == [
                "few_instances"
            ]
        assert not cluster.blueprints() and not list(tmp_path.glob("hosts/**/*.jar"))
        assert "aether_config" in cluster.refusal(settings, config={"a": "b"}, node="n1").message
        jar = {"artifact": CART, "src": str(tmp_path / "cart-1.0.0.jar"), "overwrite": True}
        assert cluster.task(artifact, **jar)["changed"]
        with zipfile.ZipFile(jar["src"], "a") as changed:
            changed.writestr("more", "")
        for name in (CART, CART + "-SNAPSHOT"):
            assert codes(cluster.refusal(artifact, **{**jar, "artifact": name})) == [
                "other_content"
            ]


def test_a_version_that_another_tool_has_applied_takes_over(tmp_path):
    with Members(tmp_path, artifacts="org.example").start_all() as cluster:
        for version in ("1.0.0", "1.1.0"):
            cluster.request("n1", "POST", "/api/v1/blueprints", SHOP % (version, version))
            cluster.advance(5)
        found = cluster.task(state, state="saved", path=str(tmp_path / "s"), allow=["blueprint"])
        assert [b["id"] for b in found["state"]["blueprints"]] == ["org.example:shop:1.1.0"]
        cluster.task(blueprint, id="org.example:shop", state="absent", stable_for=0.0)
        assert cluster.blueprints() == []


def test_a_failed_migration_holds_its_application_until_it_is_corrected(tmp_path):
    toml = OPEN + '[database]\nname = "shop"\n'
    with Members(tmp_path, toml, bad_migration="bad").start_all() as cluster:
        cluster.task(deploy, **cluster.build("1.0.0"))
        error = cluster.refusal(deploy, **cluster.build("1.1.0", "", "V001__bad.sql"))
        assert error.kind == "not_migrated" and "no instance of" in error.message
        assert cluster.serving() == {CART}
        assert cluster.task(application)["databases"][0]["status"] == "failed"
        assert codes(cluster.refusal(deploy, **cluster.build("1.2.0"))) == ["migrating"]
        cluster.task(deploy, **cluster.build("1.3.0", "", "V001__good.sql"))
        assert cluster.serving() == {"org.example:cart:1.3.0"}


@pytest.mark.lengthy
def test_a_state_is_put_back_on_a_cluster_that_has_formed_anew(tmp_path):
    """Its nodes demand a key. The product's own backup has another threshold, which stays."""
    path = str(tmp_path / "state")
    with Members(tmp_path, "[backup]\nenabled = true\n").start_all() as cluster:
        cluster.task(deploy, **{**cluster.build("1.0.0"), "check_path": None})
        cluster.task(threshold, metric="cpu.usage", warning=0.5, critical=0.6)
        cluster.task(settings, config={"greeting": "hello"}, logging={"org": "DEBUG"})
        cluster.task(state, state="saved", path=path)
        for jar in tmp_path.glob("hosts/**/*.jar"):
            jar.unlink()
        cluster.start_all().task(threshold, metric="cpu.usage", warning=0.1, critical=0.2)
        found = cluster.task(state, path=path)["state"]
        assert cluster.serving() == {CART} and "greeting" in found["overrides"]
        assert (found["levels"], found["thresholds"]["cpu.usage"]["warning"]) == (
            {"org": "DEBUG"},
            0.1,
        )


def test_nothing_is_restored_while_the_backup_refuses_writes(tmp_path, monkeypatch):
    """The simulated node has no backup, so the write that asks gets another refusal."""
    path = str(tmp_path / "state")
    with Members(tmp_path, "[backup]\nenabled = true\n").start_all() as cluster:
        cluster.task(settings, config={"greeting": "hello"})
        cluster.task(state, state="saved", path=path)
        monkeypatch.setattr(type(API), "change_nothing", lambda _api: ("POST", "/api/v1/scale", {}))
        assert cluster.start_all().refusal(state, path=path, timeout=0.2).kind == "not_settled"
        assert not cluster.get("n1", "/config/overrides")


def test_a_rejected_stream_is_named():
    rejected = [{"field": "[streams.sold]", "message": "no such key"}, 7]
    [sentence] = API.not_bound(Answer(200, {"rejectedStreamBindings": rejected}))
    assert "[streams.sold]" in sentence and sentence.endswith("no such key")


@pytest.mark.lengthy
def test_a_slow_start_is_waited_for_and_an_endless_one_is_no_success(tmp_path, monkeypatch):
    monkeypatch.setattr(entries, "OLD_AFTER", 0.1)
    with Members(tmp_path, slice_delay=60.0).start_all() as cluster:
        cluster.task(deploy, **{**cluster.build("1.0.0"), **UNCHECKED})
        assert "ACTIVATING" not in str(cluster.get("n1", "/slices"))
        cluster.switch("n1", slice_delay=1e6)
        endless = {**cluster.build("1.1.0"), **UNCHECKED, "healthy_deadline": 1.0}
        assert "ACTIVATING" in cluster.refusal(deploy, auto_revert=False, **endless).message


@pytest.mark.lengthy
def test_a_member_that_lacks_a_route_is_named(tmp_path, monkeypatch):
    with FiveMembers(tmp_path).start_all() as cluster:
        cluster.task(deploy, **cluster.build("1.0.0"))
        with Session(parameters(info, endpoints=cluster.endpoint_list())) as asking:
            asking.observe()
            assert routes.read_routing(asking).problems() == []
            cluster.switch("n5", forgets_routes=True)
            lost = routes.read_routing(asking).lost()
        assert [(loss.member, loss.routes) for loss in lost] == [("n5", ("GET /cart/count",))]
        assert cluster.request("n5", "GET", "/cart/count", application=True).status == 404
        monkeypatch.setattr(routes, "REACHABLE_WITHIN", 0.5)
        assert cluster.refusal(blueprint, artifact=CART, instances=4).kind == "lost_routes"
