# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later


"""Whatever unloads instances keeps their subscriptions, on simulated nodes that delete them."""

import contextlib
import threading
from functools import partial
from types import SimpleNamespace
from unittest.mock import Mock

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.dialect import (
    api,
    topic_override,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.drains import (
    eviction,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.instances import (
    autoscaling,
    lost_subscriptions,
    moves,
    unloading,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.keeper import (
    left_override,
    lost_parts,
    own_drain,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    blueprint as blueprints,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    routes as repair,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import (
    drain,
    quorum_check,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import state
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from support.clusters.fakes import run
from support.clusters.routed import artifact, blueprint
from support.clusters.subscribers import ORDERS, connect, keeper_of, leave_override, shop, tend

pytestmark = pytest.mark.usefixtures("quick_routes")


def overrides(cluster):
    """Return what the members show of topic names and of their note."""
    shown = {member: cluster.get(member, "/api/config/overrides") for member in cluster.running()}
    return {
        (member, key): value
        for member in shown
        for key, value in shown[member].items()
        if key.startswith(("messaging.", topic_override.NOTE))
    }


@contextlib.contextmanager
def every_subscription_kept(cluster):
    """Fail if a subscription is missing at any moment, or if an override stays."""
    before = set(cluster.subscriptions("n1"))
    overrides_before = overrides(cluster)
    missing = set()
    ended = threading.Event()

    def watch():
        while not ended.wait(0.01):
            missing.update(before.difference(cluster.subscriptions("n1")))

    watcher = threading.Thread(target=watch)
    watcher.start()
    try:
        yield
    finally:
        ended.set()
        watcher.join()
    assert before
    assert not missing
    assert cluster.losing("cart", "mail") == []
    assert overrides(cluster) == overrides_before
    assert run(info, cluster)["routes"]["problems"] == []


@pytest.mark.parametrize(
    "how",
    [
        "scale",
        pytest.param("blueprint", marks=pytest.mark.slow),
        "restore",
    ],
)
def test_a_lower_count_costs_no_subscription(how, tmp_path):
    with shop(3, {"cart": 3, "mail": 1}) as cluster:
        path = str(tmp_path / "state")
        run(state, cluster, state="saved", allow=["blueprint"], path=path)
        cluster.scale("mail", 3)
        scaling = {"artifact": artifact("mail"), "instances": 1}
        operation, options = {
            "scale": (blueprints, scaling),
            "blueprint": (blueprints, {"content": blueprint("shop", cart=3, mail=1)}),
            "restore": (state, {"path": path, "overwrite": True}),
        }[how]
        with every_subscription_kept(cluster):
            run(operation, cluster, stable_for=0.0, **options)
        assert len(cluster.hosts("mail")) == 1


def test_a_lower_count_that_is_carried_out_twice_costs_no_subscription(monkeypatch):
    def write_and_repeat(self, *request):
        write(self, *request)
        late.start()

    write = moves.Moves.write
    monkeypatch.setattr(moves.Moves, "write", write_and_repeat)
    with shop(3, {"cart": 3, "mail": 3}, routed="") as cluster:
        late = threading.Timer(1.0, cluster.scale, ["mail", 1])  # as the leader's recount
        with connect(cluster) as writing, every_subscription_kept(cluster):
            writing.observe()
            moves.Moves(writing).set_count(artifact("mail"), 2)
            late.join()
        assert len(cluster.hosts("mail")) == 1


@pytest.mark.lengthy
def test_a_count_that_may_cost_routes_costs_no_subscription():
    with shop(3, {"cart": 3, "mail": 3}) as cluster:
        cluster.lose_routes()
        scaling = {"artifact": artifact("mail"), "instances": 1, "stable_for": 0.0}
        with every_subscription_kept(cluster):
            run(blueprints, cluster, allow_lost_routes=True, **scaling)
        assert len(cluster.hosts("mail")) < 3


@pytest.mark.lengthy
def test_a_subscriber_without_routes_is_protected_too():
    with shop(3, {"cart": 3, "mail": 3}, routed="") as cluster:
        with every_subscription_kept(cluster):
            run(blueprints, cluster, artifact=artifact("mail"), instances=1, stable_for=0.0)
        assert len(cluster.hosts("mail")) == 1


def test_a_restore_of_another_version_of_a_subscriber_announces_its_gap(tmp_path):
    saved = {"path": str(tmp_path / "state"), "overwrite": True, "stable_for": 0.0}
    with shop(3, {"cart": 3, "mail": 3}) as cluster:
        run(state, cluster, state="saved", allow=["blueprint"], path=saved["path"])
        cluster.deploy("shop", "2.0.0", cart=3, mail=3)
        dry_run = run(state, cluster, check_mode=True, **saved)["msg"]
        assert "Messages to messaging.orders, messaging.tokens (mail) are lost" in dry_run
        said = []
        run(state, cluster, progress=said.append, **saved)
        assert any(line.startswith("Messages to") for line in said)
        assert cluster.losing("cart", "mail") == []


@pytest.mark.lengthy
def test_undoing_the_autoscaler_costs_no_subscription():
    with shop(3, {"cart": 3, "mail": 1}, routed="") as cluster:
        cluster.autoscale_to("mail", 3)
        before = {artifact("cart"): [3, 1], artifact("mail"): [1, 1]}
        with connect(cluster) as writing, every_subscription_kept(cluster):
            writing.look()
            autoscaling.undo_autoscaling(writing, before, room=2)
            cluster.wait_for_count("mail", 1)


@pytest.mark.lengthy
def test_aether_drain_costs_no_subscription():
    with shop(3, {"cart": 3, "mail": 3, "audit": 2}, routed="") as cluster:
        member = cluster.hosts("audit")[-1]
        with every_subscription_kept(cluster):
            planned = run(drain, cluster, name=member, make_room=True, check_mode=True)
            run(drain, cluster, name=member, make_room=True)
            run(drain, cluster, name=member, state="active")
        assert "/api/config" in [action["path"] for action in planned["actions"]]
        assert cluster.losing("cart", "audit") == []


def start_missing_as_keeper(cluster, reading):
    host = Mock(me="n1", connect=partial(connect, cluster, watches=True))
    host.shelf.copy.state.names.return_value = [artifact("cart"), artifact("mail")]
    host.shelf.removals.by_product = {}
    host.all_keepers.return_value.restorers.return_value = ["n1"]
    lost_parts.LostParts(host).try_again(reading, reading.look())
    cluster.wait(lambda: len(cluster.hosts("mail")) == 2, "the unload")


@pytest.mark.parametrize("by", ["playbook", "keeper"])
def test_an_instance_that_a_new_leader_has_added_goes_without_the_subscription(by, monkeypatch):
    monkeypatch.setattr(lost_parts, "FIRST", 0)
    with shop(3, {"cart": 2, "mail": 2}) as cluster:
        cluster.nodes["n1"].duties.slices.believed[artifact("mail")] = {"instances": 3}
        cluster.wait(lambda: len(cluster.hosts("mail")) == 3, "a third instance")
        with connect(cluster) as writing, every_subscription_kept(cluster):
            if by == "keeper":
                cluster.wait(lambda: lost_parts.given_up(writing.observe()), "its start")
                start_missing_as_keeper(cluster, writing)
            else:
                quorum_check.make_whole(writing, 15)
        assert len(cluster.hosts("mail")) == 2


@pytest.mark.lengthy
@pytest.mark.parametrize("by", ["a step", pytest.param("a keeper", marks=pytest.mark.slow)])
def test_a_drain_before_a_stop_costs_no_subscription(by):
    with shop(5, {"cart": 2, "mail": 3}) as cluster:
        member = cluster.hosts("mail")[-1]
        host = SimpleNamespace(me=member, restarts=True, connect=partial(connect, cluster))
        with connect(cluster) as writing, every_subscription_kept(cluster):
            writing.observe()
            if by == "a step":
                assert eviction.Eviction(writing, member, writing.members, 0).run() == ""
            else:
                with own_drain.drained(host):
                    pass
        assert member not in cluster.hosts("mail")


@pytest.mark.parametrize("scope", [{}, {"nodeId": "n2"}])
def test_a_topic_name_that_people_have_overridden_stays(scope):
    with shop(3, {"cart": 3, "mail": 3}) as cluster:
        cluster.post("n2", "/api/config", {"key": ORDERS, "value": "orders", **scope})
        with every_subscription_kept(cluster):
            run(blueprints, cluster, artifact=artifact("mail"), instances=2, stable_for=0.0)
        assert overrides(cluster)["n2", ORDERS] == "orders"


def test_a_step_that_cannot_protect_a_subscription_does_not_drain():
    with shop(3, {"cart": 2, "mail": 2}) as cluster:
        cluster.post("n1", "/api/config", {"key": "messaging.tokens.topic_name", "value": "tokens"})
        member = cluster.hosts("mail")[-1]
        with connect(cluster) as writing, every_subscription_kept(cluster):
            writing.observe()
            assert (
                "hides the override" in eviction.Eviction(writing, member, writing.members, 0).run()
            )
        assert member in cluster.hosts("mail")


@pytest.mark.lengthy
@pytest.mark.parametrize("how", ["scaling", pytest.param("drain", marks=pytest.mark.slow)])
def test_status_names_a_lost_subscription_and_the_repair_brings_it_back(how):
    with shop(3, {"cart": 1, "mail": 2}, routed="") as cluster:
        member = cluster.hosts("mail")[-1]
        if how == "scaling":
            cluster.set("n1", unloads=f"mail={member}")
            cluster.scale("mail", 1)
        else:
            cluster.post("n1", f"/api/node/drain/{member}", {})
            cluster.wait(lambda: member not in cluster.hosts("mail"), "the move")
            cluster.post("n1", f"/api/node/activate/{member}", {})
        assert cluster.losing("cart", "mail")
        count = len(cluster.hosts("mail"))
        sentence = (
            "Lost messages: mail has no subscription to messaging.orders, messaging.tokens since it"
            f" was unloaded on {member}."
        )
        status = run(info, cluster)
        assert {"sentence": sentence, "play": "site"} in status["attention"]
        assert status["routes"]["lost_messages"] == [artifact("mail")]
        assert run(repair, cluster, check_mode=True)["changed"]
        assert cluster.losing("cart", "mail")

        run(repair, cluster)
        assert cluster.losing("cart", "mail") == []
        assert len(cluster.hosts("mail")) == count
        assert run(info, cluster)["routes"]["problems"] == []


def test_a_member_that_stops_or_an_instance_that_starts_later_is_no_loss():
    with shop(3, {"cart": 3, "mail": 3}) as cluster:
        cluster.scale("mail", 1)
        cluster.scale("mail", 2)
        cluster.stop(next(member for member in cluster.hosts("mail") if member != "n1"))
        cluster.wait_for_count("cart", 2)
        cluster.wait_for_count("mail", 2)
        assert cluster.losing("cart", "mail") == []
        assert run(info, cluster)["routes"]["lost_messages"] == []


def test_a_keeper_repairs_what_the_autoscaler_has_unloaded():
    with shop(3, {"cart": 3, "mail": 3}, routed="") as cluster:
        cluster.autoscale_to("mail", 2)
        tend(cluster, keeper_of(cluster, "n1", is_locked=True))
        assert cluster.losing("cart", "mail")
        tend(cluster, keeper_of(cluster, "n1"))
        assert cluster.losing("cart", "mail") == []


@pytest.mark.lengthy
def test_an_override_that_was_left_is_named_never_saved_and_removed(tmp_path):
    path = str(tmp_path / "state")
    with shop(3, {"cart": 3, "mail": 3}) as cluster:
        leave_override(cluster, "n2")
        (entry,) = run(info, cluster)["attention"]
        assert entry["play"] == "site"
        assert "overridden on n2" in entry["sentence"]
        run(state, cluster, state="saved", allow=["blueprint"], path=path)
        assert state.saved.read(path).state.overrides == {}
        run(repair, cluster)
        assert overrides(cluster) == {}


def test_a_keeper_removes_an_override_that_stays_although_the_lock_is_held(monkeypatch):
    with shop(3, {"cart": 3, "mail": 3}) as cluster:
        leave_override(cluster, "n2")
        keeper = keeper_of(cluster, "n2", is_locked=True)
        tend(cluster, keeper)
        assert overrides(cluster)
        monkeypatch.setattr(left_override, "LEFT_AFTER", 0.0)
        tend(cluster, keeper)
        assert overrides(cluster) == {}


@pytest.mark.lengthy
def test_a_publisher_that_has_started_under_an_override_is_found_and_replaced():
    with shop(3, {"cart": 1, "mail": 1}, publishers="cart=messaging.orders") as cluster:
        for member in cluster.ids:
            leave_override(cluster, member)
        (first,) = cluster.hosts("cart")
        cluster.scale("cart", 2)
        (member,) = set(cluster.hosts("cart")) - {first}
        with connect(cluster) as writing:
            writing.observe()
            unloading.remove_left_overrides(writing, cluster.ids)
        assert member in cluster.losing("cart", "mail")
        (entry,) = run(info, cluster)["attention"]
        assert f"on {member}, cart started while a topic name was overridden" in entry["sentence"]
        keeper = keeper_of(cluster, member)
        tend(cluster, keeper)
        keeper.node._restart_gracefully.assert_called_once()

        run(repair, cluster)
        assert cluster.losing("cart", "mail") == []


def log_of(story):
    """Read words such as "begun:n1@5": what n1 tells of mail or of the override, and when."""
    kinds = {"begun": "DEPLOYMENT_STARTED", "told": "DEPLOYMENT_COMPLETED"}
    steps = []
    for word in story.split():
        kind, _colon, place = word.partition(":")
        node, _at, second = place.partition("@")
        if kind in kinds:
            steps.append(api.Step(kinds[kind], "mail", node, int(second)))
        else:
            steps += [api.Step(kind, key, node) for key in (topic_override.NOTE, ORDERS)]
    return lost_subscriptions.MemberLog("n1", steps, loaded=(), overridden=())


@pytest.mark.parametrize(
    ("story", "is_lost"),
    [
        ("begun:n1@0 told:n1@1 told:n1@50", True),
        ("begun:n1@0 told:n1@1 set:n1 told:n1@50 remove:n1", False),
        ("begun:n1@0 told:n1@1 set:n1 told:n1@50 remove:n1 told:n1@51", False),  # told twice
        ("begun:n1@0 set:n1 told:n1@30 remove:n1 told:n1@90", True),  # its start was told late
        ("begun:n1@0 told:n1@1 set:n2 told:n1@50 remove:n2", True),
        ("begun:n1@0 told:n1@1 set:n1 told:n1@50", True),  # another member has removed it
        ("begun:n1@0 told:n1@1 told:n1@50 begun:n2@51 told:n2@52", False),
        ("begun:n1@0 told:n1@1 begun:n2@49 told:n1@50 told:n2@50", True),  # as in a drain
        ("begun:n1@0 told:n1@1 told:n1@50 begun:n2@51", True),
        ("begun:n1@0 told:n1@1 told:n1@50 begun:n1@51", True),
        ("begun:n1@0 told:n1@1 set:n1 told:n1@50 remove:n1 begun:n1@51", False),
        ("told:n1@0", False),  # an entry from before the member's restart
    ],
)
def test_what_the_events_of_a_member_prove(story, is_lost):
    assert log_of(story).has_lost("mail", ["messaging.orders"]) is is_lost


def test_events_that_cannot_be_read_are_no_success(monkeypatch):
    with shop(3, {"cart": 3, "mail": 3}) as cluster:
        monkeypatch.setattr(unloading.v1, "EVENTS", "/api/nothing")
        with pytest.raises(AetherError, match="The subscriptions on n1, n2, n3 cannot be checked"):
            run(repair, cluster)


@pytest.mark.parametrize("note", ["{", "[]", '{"keys": [1]}', '{"keys": ["database.url"]}'])
def test_a_damaged_note_removes_only_the_unused_names(note):
    shown = {topic_override.NOTE: note, ORDERS: topic_override.UNUSED_NAME, "database.url": "x"}
    assert topic_override.without_override(shown) == {"database.url": "x"}
