# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whatever unloads instances keeps every route reachable on simulated nodes that forget them."""

import contextlib
import threading
from functools import partial
from types import SimpleNamespace
from unittest.mock import Mock

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.client import EndpointTrouble
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster import extra_instances
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.model import Instance
from ansible_collections.pragmatica.aether.plugins.module_utils.generations import (
    session as any_api,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.dialect import api
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.instances import (
    autoscaling,
    owner,
    route_repair,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.keeper import (
    lost_routes,
    upkeep,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations import routes
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    blueprint as blueprints,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    routes as repair_routes,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import (
    drain,
    serving,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import state
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.step_log import StepLog
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import blueprint_files
from support.clusters import routed
from support.clusters.fakes import parameters, run
from support.clusters.routed import artifact, blueprint
from support.clusters.stale_entries import leave_stale_entry

pytestmark = pytest.mark.usefixtures("quick_routes")

routed_cluster = partial(routed.routed_cluster, time_factor=0.1)


@contextlib.contextmanager
def no_outage(cluster, *names):
    """Fail if a member refuses a slice twice in a row. Unloading itself may cost one request."""
    outages = []
    ended = threading.Event()

    def ask():
        while not ended.wait(0.1):
            if cluster.unreachable(*names) and not ended.wait(0.2):
                outages.extend(cluster.unreachable(*names))

    client = threading.Thread(target=ask)
    client.start()
    try:
        yield
    finally:
        ended.set()
        client.join()
    assert not outages
    assert not cluster.unreachable(*names)


def change(cluster, **options):
    return run(blueprints, cluster, stable_for=0.0, **options)


def counts(cluster, *names):
    return [len(cluster.hosts(name)) for name in names]


@pytest.mark.lengthy
def test_status_names_lost_routes_and_the_repair_brings_them_back():
    with routed_cluster(5, {"cart": 2}) as cluster:
        cluster.lose_routes()
        failing = cluster.unreachable("cart")["cart"]
        sentence = f"Lost routes of cart: 404 on {', '.join(failing)} for GET /cart."
        assert run(info, cluster)["attention"] == [{"sentence": sentence, "play": "site"}]
        assert run(repair_routes, cluster, check_mode=True)["changed"]
        assert cluster.unreachable("cart")
        assert run(repair_routes, cluster)["changed"]
        assert not cluster.unreachable("cart")
        assert counts(cluster, "cart") == [2]
        assert not any(run(info, cluster)["routes"].values())
        assert not run(repair_routes, cluster)["changed"]


@pytest.mark.lengthy
def test_a_removal_makes_room_for_a_repair_that_a_stale_entry_would_block(monkeypatch):
    monkeypatch.setattr("simnode.slices.STUCK", (9000.0, 9000.0))
    monkeypatch.setattr(route_repair, "BLOCKED_AFTER", 9000.0)  # no instance is replaced later
    with routed_cluster(5, {"cart": 4}, ghosts=True) as cluster:
        leave_stale_entry(cluster, "cart")
        note = extra_instances.as_note({artifact("cart"): extra_instances.Extra(3, 4)})
        cluster.post("n1", "/api/config", {"key": extra_instances.NOTE, "value": note})
        cluster.deploy("blog", posts=5)
        monkeypatch.setattr(owner.Owner, "shrink", Mock())  # as without room for drains
        change(cluster, id=artifact("blog"), state="absent")
        assert not cluster.unreachable("cart")


@pytest.mark.lengthy
@pytest.mark.parametrize(
    ("wanted", "minimum"),
    [
        (4, 4),
        pytest.param(4, 1, marks=pytest.mark.slow),
        pytest.param(5, 1, marks=pytest.mark.slow),
    ],
)
def test_a_stale_entry_on_the_only_free_member_does_not_block_the_repair(
    wanted, minimum, monkeypatch
):
    monkeypatch.setattr("simnode.slices.STUCK", (9000.0, 9000.0))
    with routed_cluster(5, {"cart": 4}, ghosts=True) as cluster:
        member = leave_stale_entry(cluster, "cart")
        text = blueprint("shop", cart=wanted).replace("Available = 1", f"Available = {minimum}")
        cluster.post("n1", "/api/blueprint", text)
        cluster.lose_routes()
        assert cluster.unreachable("cart") == {"cart": [member]}

        run(repair_routes, cluster)
        assert not cluster.unreachable("cart")
        cart = cluster.get("n1", "/api/slices")["slices"][0]
        assert (cart["targetInstances"], cart["minInstances"]) == (wanted, minimum)
        assert cluster.wait_for_entry("cart", "UNLOADING") == member


@pytest.mark.lengthy
def test_scaling_that_a_stale_active_entry_blocks_names_the_remedy():
    with routed_cluster(3, {"cart": 3}) as cluster:
        entry = {f"instance/{artifact('cart')}/n3": None}
        cluster.set("n1", misses_removals=1)
        cluster._call(lambda: cluster.nodes["n1"].consensus.submit(entry))
        cluster.wait(lambda: not cluster.nodes["n1"].switches.misses_removals, "the removal")
        with pytest.raises(AetherError, match=r"stale entry on n3\. Run site"):
            change(cluster, artifact=artifact("cart"), instances=3, timeout=22)


@pytest.mark.lengthy
def test_the_stale_entry_of_one_drain_does_not_refuse_the_next(monkeypatch):
    monkeypatch.setattr("simnode.slices.STUCK", (9000.0, 9000.0))
    with routed_cluster(5, {"cart": 2}, ghosts=True) as cluster:
        first, second = cluster.hosts("cart")
        cluster.post("n1", f"/api/node/drain/{first}", {})
        assert cluster.wait_for_entry("cart", "UNLOADING") == first
        cluster.wait(lambda: not cluster.get(first, "/api/node/slices"), "the unload")
        cluster.set("n1", ghosts=False)
        run(drain, cluster, name=second)
        assert not cluster.get(second, "/api/node/slices")


@pytest.mark.lengthy
def test_a_replacement_that_frees_no_member_is_tried_again_at_once(monkeypatch):
    monkeypatch.setattr("simnode.slices.STUCK", (9000.0, 9000.0))
    monkeypatch.setattr(route_repair, "BLOCKED_AFTER", 0.0)
    monkeypatch.setattr(owner.Moves, "set_count", Mock())
    with routed_cluster(5, {"cart": 4}, ghosts=True) as cluster:
        leave_stale_entry(cluster, "cart")
        cluster.lose_routes()
        with any_api.Session(parameters(drain, endpoints=cluster.endpoint_list())) as writing:
            writing.observe()
            guard = owner.owner_of(writing)
            assert guard.start_repair() == guard.start_repair() == [artifact("cart")]


def test_the_end_of_a_play_keeps_a_surplus_instance_that_could_cost_routes(monkeypatch):
    with routed_cluster(5, {"cart": 2}) as cluster:
        cluster.lose_routes()
        cluster.scale("cart", 3)
        cluster.wait(lambda: not cluster.unreachable("cart"), "the route")
        monkeypatch.setattr(owner.RoutePlanner, "counted", lambda *_asked: 4)
        with any_api.Session(parameters(drain, endpoints=cluster.endpoint_list())) as writing:
            writing.observe()
            guard = owner.owner_of(writing)
            guard.unload_surplus()
            cluster.wait(lambda: writing.observe().layout.targets[artifact("cart")] == 4, "4")
            assert guard.extras() == {artifact("cart"): extra_instances.Extra(3, 4)}


def test_a_table_that_cannot_be_read_is_no_success(monkeypatch):
    def unreadable(*_asked):
        raise EndpointTrouble("hanging", "no answer")

    with routed_cluster(3, {"cart": 3}) as cluster:
        monkeypatch.setattr(api.v1, "route_table", unreadable)
        with pytest.raises(AetherError, match="The routes of n1, n2, n3 cannot be read"):
            change(cluster, artifact=artifact("cart"), instances=1)
        assert counts(cluster, "cart") == [3]


@pytest.mark.parametrize(
    "how",
    [
        "scale",
        pytest.param("blueprint", marks=pytest.mark.slow),
        pytest.param("restore", marks=pytest.mark.slow),
    ],
)
def test_a_lower_count_costs_no_route(how, tmp_path):
    with routed_cluster(5, {"cart": 1, "news": 2, "tax": 2}) as cluster:
        path = str(tmp_path / "state")
        run(state, cluster, state="saved", allow=["blueprint"], path=path)
        cluster.scale("cart", 5)
        text = blueprint("shop", cart=1, news=2, tax=2)
        operation, options = {
            "scale": (blueprints, {"artifact": artifact("cart"), "instances": 1}),
            "blueprint": (blueprints, {"content": text}),
            "restore": (state, {"path": path, "overwrite": True}),
        }[how]
        options["stable_for"] = 0.0
        assert "may be drained" in run(operation, cluster, check_mode=True, **options)["msg"]
        with no_outage(cluster, "cart", "news", "tax"):
            run(operation, cluster, **options)
        assert counts(cluster, "cart", "news", "tax") == [1, 2, 2]
        assert not run(operation, cluster, **options)["changed"]


def test_a_blueprint_that_runs_is_applied_twice_so_that_no_later_failure_removes_it():
    with routed_cluster(3, {"cart": 1}) as cluster:
        result = change(cluster, content=blueprint("shop", cart=2))
        paths = [action["path"] for action in result["actions"]]
        assert paths.count("/api/blueprint") == 2


@pytest.mark.lengthy
def test_a_count_below_its_blueprint_is_restored_as_it_was_saved(tmp_path):
    path = str(tmp_path / "state")
    with routed_cluster(3, {"news": 3}) as cluster:
        change(cluster, content=blueprint("blog", posts=3) + '[config]\ntitle = "Blog"\n')
        note = blueprint_files.as_note(blueprint("shop", news=3))  # as deploy leaves it
        key = blueprint_files.note_of(artifact("shop"))
        cluster.post("n1", "/api/config", {"key": key, "value": note})
        cluster.scale("news", 2)
        cluster.scale("posts", 2)
        run(state, cluster, state="saved", path=path)
        for application, name in (("shop", "news"), ("blog", "posts")):
            cluster.request("DELETE", "n1", f"/api/blueprint/{artifact(application)}")
            cluster.wait_for_count(name, 0)
        run(state, cluster, path=path, stable_for=0.0)
        assert not cluster.unreachable("news", "posts")
        assert not run(state, cluster, path=path, stable_for=0.0)["changed"]


@pytest.mark.lengthy
def test_a_smaller_cluster_gets_only_the_scaled_instances_that_fit(tmp_path):
    path = str(tmp_path / "state")
    with routed_cluster(5, {"cart": 2, "news": 3, "tax": 2}) as cluster:
        cluster.scale("cart", 5)
        cluster.autoscale("n1", artifact("news"), 5)
        cluster.wait_for_count("news", 5)
        run(state, cluster, state="saved", allow=["blueprint", "artifact"], path=path)
    with routed.RoutedCluster(3, time_factor=0.1, routed="org.example") as cluster:
        cluster.start_all()
        run(state, cluster, path=path, max_instances=3)
        slices = cluster.get("n1", "/api/slices")["slices"]
        wanted = {entry["artifact"]: entry["targetInstances"] for entry in slices}
        assert wanted == {artifact("cart"): 3, artifact("news"): 3, artifact("tax"): 2}
        assert not run(state, cluster, path=path, max_instances=3)["changed"]


@pytest.mark.lengthy
def test_removing_an_application_that_runs_everywhere_costs_no_route():
    with routed_cluster(5, {"cart": 3, "news": 2}) as cluster:
        cluster.deploy("blog", posts=5)
        with no_outage(cluster, "cart", "news"):
            change(cluster, id=artifact("blog"), state="absent")
        assert counts(cluster, "cart", "news", "posts") == [3, 2, 0]


@pytest.mark.lengthy
@pytest.mark.parametrize("minimum", [1, pytest.param(3, marks=pytest.mark.slow)])
def test_a_new_version_on_every_member_costs_other_slices_no_route(minimum):
    with routed_cluster(5, {"cart": 3, "news": 2}) as cluster:
        text = blueprint("blog", posts=5).replace("minAvailable = 1", f"minAvailable = {minimum}")
        change(cluster, content=text)
        text = text.replace("posts:1.0.0", "posts:2.0.0")
        dry_run = change(cluster, content=text, allow_swap=True, check_mode=True)
        assert "posts may be scaled down first" in dry_run["msg"]
        with no_outage(cluster, "cart", "news"):
            change(cluster, content=text, allow_swap=True)
        assert counts(cluster, "cart", "news") == [3, 2]
        assert len(cluster.hosts("posts", "2.0.0")) == 5


@pytest.mark.lengthy
def test_a_version_that_needs_every_member_announces_its_gap_and_repairs_it():
    said = []
    with routed_cluster(5, {"cart": 2}) as cluster:
        text = blueprint("blog", posts=5).replace("minAvailable = 1", "minAvailable = 5")
        change(cluster, content=text)
        text = blueprint("blog", "2.0.0", posts=5)
        change(cluster, content=text, allow_swap=True, progress=said.append)
        assert not cluster.unreachable("cart", "posts")
        assert counts(cluster, "cart") == [2]
        assert len(cluster.hosts("posts", "2.0.0")) == 5
    assert any("Requests to cart may fail for a few seconds" in line for line in said)


@pytest.mark.lengthy
def test_a_new_version_of_one_slice_keeps_the_others_of_its_blueprint():
    with routed_cluster(3, {"cart": 3, "news": 2}) as cluster:
        text = blueprint("shop", cart=3, news=2).replace("cart:1.0.0", "cart:2.0.0")
        with no_outage(cluster, "news"):
            result = change(cluster, content=text, allow_swap=True)
        assert counts(cluster, "news") == [2]
        table = result["msg"].partition("Routes and subscriptions")[0]
        assert table.split()[-4:] == ["cart", "1.0.0", "2.0.0", "3"]


@pytest.mark.lengthy
def test_scaling_stops_at_the_last_safe_count_and_continues_after_a_restart():
    with routed_cluster(3, {"cart": 3}) as cluster:
        cluster.lose_routes()
        with pytest.raises(AetherError, match="stays at 3") as caught:
            change(cluster, artifact=artifact("cart"), instances=2)
        assert "allow_lost_routes" in caught.value.message
        member = caught.value.data["restart"]
        cluster.stop(member)
        cluster.wait_for_count("cart", 2)
        cluster.start(member)
        cluster.wait(lambda: member in cluster.table("n1").get("/cart/", ()), "its routes")
        with no_outage(cluster, "cart"):
            run(repair_routes, cluster)
        assert counts(cluster, "cart") == [2]


@pytest.mark.lengthy
def test_scaling_that_only_removes_extra_instances_says_what_it_did():
    with routed_cluster(5, {"cart": 2, "news": 3}) as cluster:
        note = extra_instances.as_note({artifact("news"): extra_instances.Extra(2, 3)})
        cluster.post("n1", "/api/config", {"key": extra_instances.NOTE, "value": note})
        result = change(cluster, artifact=artifact("cart"), instances=2)
        assert result["msg"] == f"{artifact('cart')} is scaled to 2."
        assert counts(cluster, "cart", "news") == [2, 2]


@pytest.mark.parametrize(("count", "expected"), [(2, 3), (1, 1)])
def test_a_count_that_an_interrupted_repair_lowered_is_restored_unless_set_since(count, expected):
    with routed_cluster(3, {"cart": count}) as cluster:
        note = extra_instances.as_note({artifact("cart"): extra_instances.Extra(3, 2)})
        cluster.post("n1", "/api/config", {"key": extra_instances.NOTE, "value": note})
        assert run(repair_routes, cluster, check_mode=True)["changed"] is (count != expected)
        run(repair_routes, cluster)
        assert counts(cluster, "cart") == [expected]
        assert not run(repair_routes, cluster)["changed"]


@pytest.mark.parametrize(("silent", "expected"), [(1, ["cart", "news"]), (3, ["cart"])])
def test_a_note_that_cannot_be_read_is_not_overwritten(monkeypatch, silent, expected):
    troubles = [EndpointTrouble("hanging", "no answer")] * silent
    overrides = api.v1.overrides

    def late(*asked):
        if troubles:
            raise troubles.pop()
        return overrides(*asked)

    with routed_cluster(3, {"cart": 3, "news": 2}) as cluster:
        note = extra_instances.as_note({artifact("cart"): extra_instances.Extra(2, 3)})
        cluster.post("n1", "/api/config", {"key": extra_instances.NOTE, "value": note})
        monkeypatch.setattr(api.v1, "overrides", late)
        with any_api.Session(parameters(drain, endpoints=cluster.endpoint_list())) as writing:
            writing.observe()
            guard = owner.owner_of(writing)
            with contextlib.suppress(AetherError):
                guard.want({artifact("news"): 1})
            writing.observe()
            assert sorted(guard.extras()) == [artifact(name) for name in expected]


def test_scaling_down_does_not_wait_for_instances_that_it_would_remove():
    with routed_cluster(5, {"cart": 2}) as cluster:
        cluster.set("n1", stuck_loads=1)
        cluster.post("n1", "/api/scale", {"artifact": artifact("cart"), "instances": 3})
        stuck = cluster.wait_for_entry("cart", "LOADING")
        cluster.set("n1", unloads=f"cart={stuck}")
        change(cluster, artifact=artifact("cart"), instances=2, timeout=3)
        assert counts(cluster, "cart") == [2]


@pytest.mark.parametrize("counts_in_turn", [[3], pytest.param([3, 2], marks=pytest.mark.slow)])
def test_a_slice_that_the_autoscaler_has_changed_goes_with_its_blueprint(counts_in_turn):
    with routed_cluster(3, {"cart": 2}) as cluster:
        for count in counts_in_turn:
            cluster.autoscale_to("cart", count)
        change(cluster, id=artifact("shop"), state="absent", timeout=5)
        assert counts(cluster, "cart") == [0]


@pytest.mark.lengthy
def test_lost_routes_of_a_slice_without_a_blueprint_do_not_stop_its_restore(tmp_path):
    saved = {"path": str(tmp_path / "saved"), "stable_for": 0.0}
    with routed_cluster(5, {"cart": 2}) as cluster:
        note = blueprint_files.as_note(blueprint("shop", cart=2))
        key = blueprint_files.note_of(artifact("shop"))
        cluster.post("n1", "/api/config", {"key": key, "value": note})
        run(state, cluster, state="saved", **saved)
        cluster.autoscale_to("cart", 2)
        cluster.request("DELETE", "n1", f"/api/blueprint/{artifact('shop')}")
        cluster.lose_routes()
        assert cluster.unreachable("cart")
        run(state, cluster, **saved)
        assert not cluster.unreachable("cart")


@pytest.mark.lengthy
def test_the_override_unloads_and_then_repairs():
    with routed_cluster(5, {"cart": 5}) as cluster:
        cluster.lose_routes()
        change(cluster, artifact=artifact("cart"), instances=2, allow_lost_routes=True)
        assert not cluster.unreachable("cart")
        assert counts(cluster, "cart") == [2]


@pytest.mark.lengthy
def test_a_drain_of_the_only_known_host_moves_a_forgotten_one_first():
    with routed_cluster(5, {"cart": 2, "news": 2, "tax": 2}) as cluster:
        cluster.lose_routes()
        for name in ("cart", "news", "tax"):
            cluster.scale(name, 3)
        cluster.wait(lambda: len(cluster.table("n1")) == 3, "the routes")
        (member,) = cluster.table("n1")["/tax/"]
        with no_outage(cluster, "cart", "news", "tax"):
            run(drain, cluster, name=member)
        assert member not in cluster.hosts("tax")


def test_what_a_stuck_drain_has_started_stays_if_unloading_could_cost_routes(monkeypatch, tmp_path):
    with routed_cluster(5, {"cart": 2}) as cluster:
        forgotten = cluster.hosts("cart")[-1]
        cluster.lose_routes()
        cluster.scale("cart", 3)

        def get_stuck(*_arguments):
            cluster.set("n1", slice_delay=9000)
            cluster.post("n1", f"/api/node/drain/{forgotten}", {})
            cluster.wait_for_entry("cart", "ACTIVATING")
            return False

        monkeypatch.setattr(owner, "follow_drain", get_stuck)
        with any_api.Session(parameters(drain, endpoints=cluster.endpoint_list())) as writing:
            writing.observe()
            writing.folder = str(tmp_path)
            guard = owner.owner_of(writing)
            assert not guard.empty(forgotten)
            cluster.wait(lambda: writing.observe().layout.targets[artifact("cart")] == 4, "4")
            assert guard.extras() == {artifact("cart"): extra_instances.Extra(3, 4)}
            (warning,) = StepLog(writing.folder).warnings(since=0)
            assert "too many instances of cart" in warning and "raised to 4" in warning


@pytest.mark.parametrize(
    ("entries", "is_surplus"),
    [
        ({"n1": "ACTIVE", "n2": "ACTIVE", "n3": "ACTIVE"}, False),
        ({"n1": "UNLOADING", "n2": "ACTIVE", "n3": "ACTIVE"}, False),
        ({"n1": "UNLOADING", "n2": "ACTIVE", "n3": "ACTIVE", "n4": "LOADING"}, True),
        ({"n2": "ACTIVE", "n3": "ACTIVE", "n4": "ACTIVE"}, True),
        ({"n1": "ACTIVE", "n2": "ACTIVE", "n3": "ACTIVE", "n4": "LOADING"}, True),
    ],
)
def test_only_a_slice_that_a_drain_has_moved_twice_is_surplus(entries, is_surplus):
    instances = [Instance("cart", node, state) for node, state in entries.items()]
    view = SimpleNamespace(targets={"cart": 2}, placed={"cart": instances})
    assert owner.surplus_after_move(view, "n1") == (["cart"] if is_surplus else [])


def test_a_slice_that_loses_its_routes_in_a_drain_does_not_wait_for_its_turn(monkeypatch):
    with routed_cluster(5, {"cart": 2}) as cluster:

        def lose_routes(_policy, _timeout, meanwhile):
            cluster.lose_routes()
            meanwhile()
            cluster.wait(lambda: not cluster.unreachable("cart"), "the repair")
            return False

        monkeypatch.setattr(owner, "follow_drain", lose_routes)
        with any_api.Session(parameters(drain, endpoints=cluster.endpoint_list())) as writing:
            writing.observe()
            owner.owner_of(writing).empty(cluster.hosts("cart")[0])
        assert counts(cluster, "cart") == [3]


def drain_for_routes(guard, member):
    planned = iter([owner.Move("drain", member)] * 2)
    guard._follow(lambda _planner: None if guard.drained else next(planned))


@pytest.mark.lengthy
def test_a_member_stays_free_although_its_stale_entry_has_raised_a_count(monkeypatch):
    follow = owner.follow_drain

    def move_twice(*given):
        is_empty = follow(*given)
        guard._repair.raise_counts({artifact("cart"): 3})
        return is_empty

    monkeypatch.setattr(owner, "follow_drain", move_twice)
    with routed_cluster(3, {"cart": 2}) as cluster:
        member = cluster.hosts("cart")[-1]
        with any_api.Session(parameters(drain, endpoints=cluster.endpoint_list())) as writing:
            writing.observe()
            guard = owner.owner_of(writing)
            drain_for_routes(guard, member)
        cluster.wait_for_quiet()
        assert member not in cluster.hosts("cart")


@pytest.mark.lengthy
def test_undoing_the_autoscaler_costs_no_route():
    names = ("cart", "news")
    with routed_cluster(5, {"cart": 1, "news": 1}) as cluster:
        cluster.autoscale("n1", artifact("cart"), 5)
        cluster.wait_for_count("cart", 5)
        before = {artifact(name): [1, 1] for name in names}
        options = parameters(info, endpoints=cluster.endpoint_list())
        with any_api.Session(options) as writing, no_outage(cluster, *names):
            writing.look()
            assert autoscaling.undo_autoscaling(writing, before, room=3)
            cluster.wait_for_count("cart", 1)


def test_a_route_whose_hosts_are_not_connected_to_a_member_is_lost_there(monkeypatch):
    """They have never met, so the member has not dropped the host from its table."""

    def peers_in(status):
        return all_peers(status) - ({host} if status.node("nodeId") == member else set())

    all_peers = api.peers_in
    with routed_cluster(5, {"cart": 1}) as cluster:
        (host,) = cluster.hosts("cart")
        member = "n5" if host != "n5" else "n4"
        cluster.wait(lambda: cluster.table(member), "the route")
        monkeypatch.setattr(api, "peers_in", peers_in)
        with any_api.Session(parameters(info, endpoints=cluster.endpoint_list())) as reading:
            reading.look()
            assert "no routes" in serving.why_not_serving(reading, member)
            assert [loss.member for loss in routes.read_routing(reading).lost()] == [member]


@pytest.mark.lengthy
def test_a_keeper_repairs_once_and_keeps_the_autoscaler_from_undoing_it(tmp_path):
    with routed_cluster(3, {"cart": 3}) as cluster:
        cluster.lose_routes()
        cluster.autoscale("n1", artifact("cart"), 2)
        cluster.wait_for_count("cart", 2)

        def connect():
            return any_api.Session(
                parameters(info, endpoints=cluster.endpoint_list()), watches=True
            )

        keepers = {name: SimpleNamespace(trouble=False) for name in cluster.running()}
        for name in ("n3", "n1"):
            assert cluster.unreachable("cart")
            host = SimpleNamespace(me=name, connect=connect, may_change=bool)
            host.other_keepers = keepers.copy
            with connect() as reading:
                look = reading.look()
                lost_routes.RouteRepairs(host).repair(reading, look, routes.read_routing(reading))
        assert not cluster.unreachable("cart")
        cluster.wait(
            lambda: cluster.get("n1", "/api/slices")["slices"][0]["minInstances"] == 3, "3"
        )
        run(state, cluster, state="saved", allow=["blueprint"], path=str(tmp_path / "state"))
    saved = state.saved.read(str(tmp_path / "state")).state
    assert (saved.counts, saved.overrides) == ({artifact("cart"): 2}, {})
    assert saved.blueprints[0].slices[0].instances == 2


@pytest.mark.lengthy
@pytest.mark.parametrize("keeper", ["n1", pytest.param("n3", marks=pytest.mark.slow)])
def test_no_keeper_makes_another_repair_while_routes_are_lost(keeper):
    with routed_cluster(3, {"cart": 2}) as cluster:
        cluster.lose_routes()
        options = parameters(info, endpoints=cluster.endpoint_list())
        connect = partial(any_api.Session, options, watches=True)
        host = SimpleNamespace(me=keeper, connect=connect, may_change=bool, restarts=False)
        host.other_keepers = {name: SimpleNamespace(trouble=False) for name in cluster.ids}.copy
        duties = upkeep.Upkeep(host)
        others = duties.node = duties.lost_parts = Mock(host=host)
        duties.own_debt = Mock(**{"pay.return_value": False})
        with connect() as reading:
            duties.after_saving(reading, reading.look())
            assert others.method_calls == []
            assert bool(cluster.unreachable("cart")) is (keeper != "n1")
            run(repair_routes, cluster)
            duties.after_saving(reading, reading.look())
        others.try_again.assert_called_once()


@pytest.mark.parametrize(
    ("tables", "expected"),
    [(["ab", "ab"], "ab"), (["a", "a"], "a"), (["ab", "a", "a", "a"], "a"), (["a", "b"], "")],
)
def test_which_routes_a_member_needs_to_stay_in_the_balancer(tables, expected):
    assert serving.expected_routes([set(table) for table in tables]) == set(expected)


@pytest.mark.parametrize("note", ["[]", "{", '{"a": 1}', '{"a": [0, 3]}', '{"a": [1, 2]}'])
def test_a_damaged_or_outdated_note_names_no_extra_instance(note):
    assert extra_instances.from_note({extra_instances.NOTE: note}, {"a": 3}) == {}


@pytest.mark.lengthy
@pytest.mark.parametrize("unloaded", ["n1", pytest.param("n2", marks=pytest.mark.slow)])
def test_an_extra_instance_neither_stops_a_drain_nor_becomes_a_wanted_one(unloaded):
    with routed_cluster(3, {"cart": 3, "notes": 2}, unloads=f"notes={unloaded}") as cluster:
        cluster.lose_routes()
        run(repair_routes, cluster)
        assert run(info, cluster)["routes"]["extra_instances"] == [artifact("notes")]
        assert "requests may fail" in run(drain, cluster, name="n2", make_room=True)["msg"]
        assert "n2" not in cluster.hosts("cart") + cluster.hosts("notes")
        run(drain, cluster, name="n2", state="active")
        assert not cluster.unreachable("cart", "notes")
        extras = run(info, cluster)["routes"]["extra_instances"]
        assert counts(cluster, "cart", "notes") == [3, 2 + extras.count(artifact("notes"))]
