# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Blueprints and counts on simulated members: applied, refused, rejected, failed, rolled back."""

from __future__ import annotations

import json
import time
from pathlib import Path

import pytest
import yaml
from ansible_collections.pragmatica.aether.plugins.module_utils.api.management.api import API
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.look import Look
from ansible_collections.pragmatica.aether.plugins.module_utils.operations import session
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    artifact as artifact_module,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    blueprint,
    executor,
    follow,
    rollback,
)
from ansible_collections.pragmatica.aether.plugins.modules import aether_artifact, aether_blueprint
from simrc4 import targets
from support.clusters.rc4_members import FiveMembers, Members, artifact, codes
from support.files.slice_jars import slice_jar

ID, OTHER = artifact("all"), artifact("other")
CART, SHOP, PAY = artifact("cart"), artifact("shop"), artifact("pay")
NEW_CART = artifact("cart", "2.0.0")
QUICK = {"timeout": 10.0, "stable_for": 0.0}


@pytest.fixture(autouse=True)
def quick_blueprints(quick_retries, monkeypatch):
    monkeypatch.setattr(follow, "NOT_TAKEN_AFTER", 0.5)
    monkeypatch.setattr(follow, "REMOVED_WITHIN", 0.3)
    monkeypatch.setattr(follow, "OVERRULED_AFTER", 0.1)
    monkeypatch.setattr(executor, "LAGGING", 0.3)


@pytest.fixture
def empty(tmp_path):
    """Five members, whose hosts have the JARs."""
    with FiveMembers(tmp_path).start_all() as members:
        members.provide(CART, SHOP, PAY, NEW_CART)
        yield members


@pytest.fixture
def cluster(empty):
    """They run three instances of cart."""
    empty.apply(toml(cart=(3, 2)))
    return empty


def entries(**counts):
    """``cart=(3, 2)``: three wanted, at least two."""
    return [
        {"artifact": artifact(name), "instances": count, "min_available": minimum}
        for name, (count, minimum) in counts.items()
    ]


def toml(identity=ID, **counts):
    text = f'id = "{identity}"\n'
    for name, (count, minimum) in counts.items():
        text += f'[[slices]]\nartifact = "{artifact(name)}"\n'
        text += f"instances = {count}\nminAvailable = {minimum}\n"
    return text


def applied(cluster, **options):
    return cluster.task(blueprint, **{**QUICK, **options})


def failure(cluster, **options):
    return cluster.refusal(blueprint, **{**QUICK, **options})


def paths(result):
    return [action["path"].removeprefix("/api/v1") for action in result["actions"]]


def listed_slices(cluster):
    return [entry["artifact"] for entry in cluster.get("n1", f"/blueprints/{ID}")["slices"]]


def around(monkeypatch, method, before=lambda: None, after=lambda: None):
    """Let something happen around a write of the executor."""
    original = getattr(executor.Executor, method)

    def write(*arguments):
        before()
        original(*arguments)
        after()

    monkeypatch.setattr(executor.Executor, method, write)


# --- what works


def test_a_blueprint_is_applied_once_and_deleted_once(empty):
    text = toml(cart=(3, 2), shop=(4, 2))
    plan = applied(empty, check_mode=True, content=text)
    assert plan["changed"] and "would be applied" in plan["msg"]
    assert [action["sent"] for action in plan["actions"]] == [False]
    empty.switch_all(slice_delay=30)  # so that there is something to wait for
    lines = []
    done = applied(empty, content=text, progress=lines.append)
    assert done["changed"] and "is applied" in done["msg"] and done["diff"] == plan["diff"]
    assert done["diff"]["before"]["slices"] == []
    assert done["diff"]["after"]["slices"][0] == {
        "artifact": CART,
        "instances": 3,
        "minAvailable": 2,
    }
    assert empty.active() == {CART: 3, SHOP: 4}
    assert list(done["instances"][SHOP].values()) == ["ACTIVE"] * 4
    assert any("of 7 instances run. Waiting for" in line for line in lines), lines

    again = applied(empty, id=ID, slices=entries(shop=(4, 2), cart=(3, 2)))
    assert not again["changed"] and "Nothing differs" in again["msg"]
    assert again["diff"]["before"] == again["diff"]["after"]
    gone = applied(empty, id=ID, state="absent")
    assert gone["changed"] and gone["blueprint"]["state"] == "absent"
    assert (empty.blueprints(), empty.active()) == ([], {})
    assert not applied(empty, id=ID, state="absent")["changed"]


@pytest.mark.lengthy
def test_a_count_goes_up_and_down_and_the_blueprint_brings_it_back(cluster):
    for wanted, said in ((5, "3 -> 5"), (4, "5 -> 4")):
        plan = applied(cluster, check_mode=True, artifact=CART, instances=wanted)
        done = applied(cluster, artifact=CART, instances=wanted)
        assert said in done["msg"] and done["diff"] == plan["diff"]
        assert paths(done) == ["/scale"] and cluster.active() == {CART: wanted}
        assert not applied(cluster, artifact=CART, instances=wanted)["changed"]
    back = applied(cluster, content=toml(cart=(3, 2)))
    assert back["blueprint"]["changes"] == [f"{CART}: 4 -> 3"]
    assert cluster.active() == {CART: 3}


def test_a_file_and_its_minimum(cluster, tmp_path):
    path = tmp_path / "all.toml"
    path.write_text(toml(cart=(3, 3)), encoding="utf-8")
    changes = applied(cluster, src=str(path))["blueprint"]["changes"]
    assert changes == [f"{CART}: 3, with the minimum 3 of the blueprint"]
    assert not applied(cluster, src=str(path))["changed"]
    assert "cannot be read" in failure(cluster, src=str(tmp_path / "none.toml")).message


def test_what_is_on_its_way_is_waited_for_and_counts_as_no_change(cluster):
    cluster.switch_all(slice_delay=30)
    cluster.request("n1", "POST", "/api/v1/scale", {"artifact": CART, "instances": 5})
    assert not applied(cluster, artifact=CART, instances=5)["changed"]
    assert cluster.active() == {CART: 5}


def test_an_unchanged_blueprint_takes_one_look_and_no_write(cluster, monkeypatch):
    observe = session.Session.observe
    looks = []
    monkeypatch.setattr(session.Session, "observe", lambda own: looks.append(1) or observe(own))
    assert not applied(cluster, content=toml(cart=(3, 2)))["changed"]
    assert (len(looks), cluster.writes) == (1, [])


def test_a_change_is_true_for_as_long_as_asked(cluster):
    done = applied(cluster, artifact=CART, instances=4, stable_for=0.5)
    assert done["waited"]["seconds"] >= done["true_after"] + 0.45


@pytest.mark.lengthy
def test_what_is_not_about_slices_is_changed_too(cluster):
    whole = toml(cart=(3, 2)) + '\n[deployment]\nstrategy = "canary"\n'
    assert "other settings than slices" in applied(cluster, content=whole)["msg"]
    assert not applied(cluster, content=whole)["changed"]
    assert applied(cluster, content=whole.replace("canary", "rolling"))["changed"]
    assert applied(cluster, content=toml(cart=(3, 2)))["changed"]
    assert not applied(cluster, content=toml(cart=(3, 2)))["changed"]


def test_check_mode_shows_a_deletion(cluster):
    result = applied(cluster, content=toml(cart=(3, 2)), state="absent", check_mode=True)
    assert result["blueprint"]["state"] == "absent" and result["diff"]["after"] == {"slices": []}


def test_validating_sends_nothing(three):
    assert not applied(three, content=toml(cart=(9, 2)), validate_only=True)["changed"]
    assert "are valid" in applied(three, artifact=CART, instances=9, validate_only=True)["msg"]
    assert three.writes == []


# --- what is refused


def test_all_that_is_wrong_with_the_input_is_said_at_once(three):
    error = failure(three, id="shop", slices=[{"artifact": "x", "instances": 0}])
    assert error.kind == "bad_input" and len(error.data["findings"]) == 3


def test_refusals_read_the_same_in_check_mode_and_touch_nothing(empty):
    empty.apply(toml(cart=(3, 2), shop=(4, 4)))
    newer = {"artifact": NEW_CART, "instances": 3}
    for code, options in {
        "unplaceable": {"artifact": CART, "instances": 6},
        "below_minimum": {"artifact": SHOP, "instances": 3},
        "few_instances": {"artifact": CART, "instances": 2},
        "unknown_version": {"artifact": NEW_CART, "instances": 3},
        "unknown_slice": {"artifact": PAY, "instances": 3},
        "owned": {"id": OTHER, "slices": entries(cart=(3, 2))},
        "dropped": {"id": ID, "slices": entries(cart=(3, 2))},
        "downtime": {"id": ID, "slices": entries(cart=(3, 2)), "prune": True},
        "swap": {"id": ID, "slices": [*entries(shop=(4, 4)), newer]},
        "no_artifact": {"id": OTHER, "slices": entries(unbuilt=(3, 2))},
    }.items():
        real = failure(empty, **options)
        assert codes(real) == [code] and real.data["result"]["actions"] == []
        assert failure(empty, check_mode=True, **options).message == real.message


def test_a_key_with_too_low_a_role_is_refused_before_anything_is_touched(tmp_path):
    """Scaling takes the role OPERATOR, whole blueprints take ADMIN."""
    keys = {role: f"key-of-the-{role}" for role in ("VIEWER", "OPERATOR", "ADMIN")}
    scaling = {"artifact": CART, "instances": 4}
    another = {"content": toml(cart=(3, 2), shop=(3, 2))}
    deletion = {"id": ID, "state": "absent"}
    with FiveMembers(tmp_path, "") as cluster:
        cluster.environ = {
            "AETHER_API_KEYS": ";".join(f"{k}:{r}:service:{r}" for r, k in keys.items())
        }
        cluster.start_all().provide(CART, SHOP)
        cluster.apply(toml(cart=(3, 2)))
        for role, request, needed in (
            ("VIEWER", scaling, "OPERATOR"),
            ("OPERATOR", another, "ADMIN"),
            ("OPERATOR", deletion, "ADMIN"),
        ):
            for check_mode in (True, False):
                error = failure(cluster, api_key=keys[role], check_mode=check_mode, **request)
                assert "key" in codes(error) and f"the role {needed}" in error.message
        assert not applied(cluster, api_key=keys["VIEWER"], artifact=CART, instances=3)["changed"]
        assert applied(cluster, api_key=keys["OPERATOR"], **scaling)["changed"]
        assert applied(cluster, api_key=keys["ADMIN"], **deletion)["changed"]


@pytest.mark.lengthy
def test_what_is_allowed_is_done(empty):
    empty.apply(toml(cart=(3, 2), shop=(3, 2)))
    wide = applied(empty, artifact=CART, instances=6, allow_unplaceable=True)
    assert len(wide["instances"][CART]) == 5 and "increase slice capacity" in wide["remarks"][0]
    newer = [*entries(shop=(3, 2)), {"artifact": NEW_CART, "instances": 3}]
    applied(empty, id=ID, slices=newer, allow_swap=True)
    assert empty.active() == {SHOP: 3, NEW_CART: 3}
    fewer = {"id": ID, "slices": entries(shop=(3, 2)), "prune": True}
    pruned = applied(empty, allow_downtime=True, **fewer)
    assert [action["method"] for action in pruned["actions"]] == ["DELETE", "POST"]
    assert empty.active() == {SHOP: 3}
    assert not applied(empty, **fewer)["changed"]


def test_what_a_member_objects_to_is_a_refusal_in_check_mode_too(three, monkeypatch):
    monkeypatch.setattr(API, "validate", lambda *_asked: (["No room."], ["It is big."]))
    for check_mode in (True, False):
        error = failure(three, check_mode=check_mode, content=toml(cart=(3, 2)))
        assert codes(error) == ["invalid"] and "No room." in error.message
        assert "It is big." in error.data["result"]["remarks"]
    error = failure(three, content=toml(cart=(3, 2)), validate_only=True)
    assert error.kind == "bad_input" and error.data["findings"][0].endswith("No room.")


def test_a_jar_that_the_task_cannot_see_is_left_to_the_members(tmp_path):
    with Members(tmp_path).start_all() as cluster:
        cluster.hosts = None
        plan = applied(cluster, check_mode=True, content=toml(cart=(3, 2)))
        assert f"The JAR of {CART} is neither on the hosts" in plan["msg"]
        error = failure(cluster, content=toml(cart=(3, 2)))
        assert error.kind == "write_failed" and "Artifact not found" in error.message
        assert "aether_repositories: [builtin, local]" in error.message


def test_nothing_is_written_while_a_node_starts_or_without_a_majority(cluster):
    cluster.stop("n5")
    cluster.start_node("n5", "n5-2", never_ready=True)
    cluster.advance(10)
    error = failure(cluster, artifact=CART, instances=4)
    assert codes(error) == ["starting"] and "allow_starting: true" in error.message
    cluster.kill("n3", "n4", "n5")
    assert failure(cluster, artifact=CART, instances=4).kind in ("refused", "no_member_answers")
    assert cluster.writes == []


# --- what goes wrong


@pytest.mark.lengthy
@pytest.mark.parametrize("fault", [None, "error_after"])
def test_a_rejected_blueprint_is_deleted_also_after_a_short_deadline(empty, monkeypatch, fault):
    monkeypatch.setattr(targets, "_declare", lambda *_blueprint: None)
    empty.write_faults = dict.fromkeys(empty.ids, fault)
    error = failure(empty, content=toml(cart=(3, 2)), timeout=0.1)
    assert error.kind == "rejected" and empty.blueprints() == []
    assert paths(error.data["result"]).count("/blueprints") == 1


@pytest.mark.lengthy
def test_a_rejected_change_brings_the_previous_blueprint_and_count_back(cluster, monkeypatch):
    def declare_one_slice(node, identity, slices):
        if len(slices) == 1:
            declare(node, identity, slices)

    declare = targets._declare
    monkeypatch.setattr(targets, "_declare", declare_one_slice)
    cluster.scale(CART, 4)
    error = failure(cluster, content=toml(cart=(3, 2), shop=(3, 2)))
    assert error.kind == "rejected" and error.data["rolled_back"]
    assert cluster.active() == {CART: 4} and listed_slices(cluster) == [CART]


@pytest.mark.lengthy
def test_a_slow_cluster_has_rejected_nothing(empty, monkeypatch):
    """Its members show the blueprint only after the deadline."""
    ends = time.monotonic() + 1.5
    monkeypatch.setattr(follow, "NOT_TAKEN_AFTER", 5.0)
    monkeypatch.setattr(follow, "shows", lambda *_asked: time.monotonic() > ends)
    monkeypatch.setattr(executor, "lacking", lambda *_asked: ["late"] * (time.monotonic() < ends))
    assert applied(empty, content=toml(cart=(3, 2)), timeout=0.1)["changed"]
    assert empty.blueprints() == [ID]


def test_a_member_that_falls_behind_is_waited_for_and_then_named(empty, monkeypatch):
    in_sync = empty.ids[:4]
    around(monkeypatch, "_post", after=lambda: monkeypatch.setattr(Look, "reliable_ids", in_sync))
    done = applied(empty, content=toml(cart=(3, 2)))
    assert "n5 is out of sync now" in done["msg"] and done["waited"]["seconds"] > 0.3


@pytest.mark.lengthy
def test_a_slice_that_another_blueprint_takes_at_the_same_moment(empty, monkeypatch):
    around(monkeypatch, "_post", before=lambda: empty.apply(toml(cart=(3, 3))))
    error = failure(empty, content=toml(OTHER, cart=(4, 2), shop=(3, 2)))
    assert error.kind == "overruled" and error.data["artifact"] == CART
    assert "another blueprint with this slice" in error.message


@pytest.mark.parametrize("rolls_back", [False, True])
def test_a_failed_instance_ends_the_wait_with_its_reason(cluster, rolls_back):
    cluster.switch_all(slice_fail="cart")
    start = time.monotonic()
    error = failure(cluster, artifact=CART, instances=4, rollback_on_failure=rolls_back)
    assert error.kind == "failed" and "cannot start (simulated)" in error.message
    assert time.monotonic() - start < 5
    assert cluster.wanted() == {CART: 3 if rolls_back else 4}
    assert error.data.get("rolled_back", False) is rolls_back
    assert ("Restored" in error.message) is rolls_back


def test_an_earlier_failure_does_not_end_the_change_that_fixes_it(cluster):
    cluster.switch_all(slice_fail="cart")
    cluster.request("n1", "POST", "/api/v1/scale", {"artifact": CART, "instances": 4})
    cluster.until(lambda: "FAILED" in str(cluster.get("n1", "/slices")))
    done = applied(cluster, artifact=CART, instances=3)
    assert list(done["instances"][CART].values()) == ["ACTIVE"] * 3


@pytest.mark.lengthy
def test_a_blueprint_that_was_deleted_to_be_applied_again_is_restored_when_that_fails(empty):
    empty.apply(toml(cart=(3, 2), shop=(3, 2)))
    empty.provide(PAY, resources=[("SqlConnector", "missing")])
    fewer = entries(cart=(3, 2), pay=(3, 2))
    error = failure(empty, id=ID, slices=fewer, prune=True, allow_downtime=True)
    assert error.kind == "write_failed" and error.data["rolled_back"]
    assert empty.active() == {CART: 3, SHOP: 3}


@pytest.mark.lengthy
@pytest.mark.parametrize("downtime", [False, True])
def test_an_added_slice_that_does_not_start_goes_only_with_downtime(cluster, monkeypatch, downtime):
    def start_at_once():
        cluster.switch_all(slice_delay=0)

    cluster.switch_all(slice_delay=1e6)
    around(monkeypatch, "_delete", before=start_at_once)
    options = {"rollback_on_failure": True, "allow_downtime": downtime, "timeout": 0.5}
    error = failure(cluster, content=toml(cart=(3, 2), shop=(3, 2)), **options)
    assert error.kind == "not_settled" and error.data["rolled_back"] is downtime
    assert cluster.active()[CART] == 3 and listed_slices(cluster) == [CART]
    assert (SHOP in cluster.active()) is not downtime
    assert (f"{SHOP} still runs, without a blueprint" in error.message) is not downtime


@pytest.mark.lengthy
def test_a_slice_that_cannot_start_does_not_cost_the_others_of_its_blueprint(cluster):
    cluster.scale(CART, 4)
    cluster.switch_all(slice_fail="shop")
    error = failure(cluster, content=toml(cart=(3, 2), shop=(3, 2)))
    assert error.kind == "failed" and error.data["rolled_back"]
    assert "shop on n" in error.message and "Restored" in error.message
    assert cluster.active() == {CART: 4}


@pytest.mark.lengthy
def test_the_whole_file_comes_back_when_only_the_cluster_has_it(empty):
    whole = toml(cart=(3, 2)) + '\n[security]\nmode = "open"\n'
    applied(empty, content=whole)
    empty.switch_all(slice_fail="cart:2")
    failure(empty, content=toml(cart=(3, 2)).replace(CART, NEW_CART), allow_swap=True)
    notes = empty.get("n1", "/config/overrides").values()
    assert [json.loads(note) for note in notes if "security" in note] == [whole]
    assert empty.active() == {CART: 3}


def test_a_new_blueprint_that_fails_is_taken_back(empty):
    empty.switch_all(slice_fail="cart")
    error = failure(empty, content=toml(cart=(3, 2), shop=(3, 2)), rollback_on_failure=True)
    assert error.kind == "failed" and error.data["rolled_back"] and empty.blueprints() == []


def test_a_slow_instance_is_named_at_the_deadline(cluster):
    cluster.switch_all(slice_delay=500)
    error = failure(cluster, artifact=CART, instances=4, timeout=0.5)
    assert error.kind == "not_settled" and "is ACTIVATING" in error.message and error.data["left"]


@pytest.mark.lengthy
def test_slices_that_stay_after_a_deletion_are_an_error(cluster, monkeypatch):
    monkeypatch.setattr(rollback, "RESTORED_WITHIN", 0.2)
    monkeypatch.setattr(executor, "lacking", lambda *_asked: [f"{CART} is still there"])
    error = failure(cluster, id=ID, state="absent", timeout=0.2)
    assert error.kind == "not_settled" and "rolled_back" not in error.data
    cluster.apply(toml(cart=(3, 2)))
    fewer = {"id": ID, "slices": entries(shop=(3, 2)), "prune": True, "allow_downtime": True}
    error = failure(cluster, timeout=0.2, **fewer)
    assert error.kind == "not_settled" and error.data["rolled_back"] is False
    assert cluster.wanted() == {CART: 3}


@pytest.mark.lengthy
@pytest.mark.parametrize("fault", ["error_after", "hang_after"])
def test_a_write_that_was_made_without_a_good_answer_is_not_sent_twice(empty, fault):
    empty.write_faults = dict.fromkeys(empty.ids, fault)
    for options, path, active in (
        ({"content": toml(cart=(3, 2))}, "/blueprints", {CART: 3}),
        ({"artifact": CART, "instances": 4}, "/scale", {CART: 4}),
        ({"id": ID, "state": "absent"}, f"/blueprints/{ID}", {}),
    ):
        assert paths(applied(empty, read_timeout=0.3, **options)) == [path]
        assert empty.active() == active


@pytest.mark.lengthy
@pytest.mark.parametrize(("wanted", "change"), [((3, 3), "the minimum 3"), ((4, 2), "4, with")])
def test_a_write_that_failed_is_not_taken_for_one_that_took_effect(cluster, wanted, change):
    """The count is as it should be. Only the minimum differs, or the count in the blueprint."""
    cluster.scale(CART, wanted[0])
    cluster.write_faults = dict.fromkeys(cluster.ids, "error")
    error = failure(cluster, content=toml(cart=wanted))
    assert error.kind == "write_failed" and "Promise timed out" in error.message
    cluster.write_faults = {}
    assert change in applied(cluster, content=toml(cart=wanted))["blueprint"]["changes"][0]


def test_a_member_that_never_answers_a_write_is_passed_over(cluster):
    cluster.write_faults = {"n1": "hang"}
    done = applied(cluster, artifact=CART, instances=4, read_timeout=0.3)
    assert [action["node"] for action in done["actions"]] == ["n1", "n2"]
    assert cluster.active() == {CART: 4}


def test_a_count_that_something_else_sets_is_reported_and_not_fought(cluster, monkeypatch):
    around(monkeypatch, "_scale", after=lambda: cluster.scale(CART, 5))
    error = failure(cluster, artifact=CART, instances=4, rollback_on_failure=True)
    assert error.kind == "overruled" and "something else" in error.message
    assert error.data["shown"] == 5 and cluster.wanted() == {CART: 5}


@pytest.mark.lengthy
def test_a_node_that_dies_meanwhile_is_not_counted_by_what_others_still_show(cluster, monkeypatch):
    around(monkeypatch, "_scale", after=lambda: cluster.kill("n2"))
    error = failure(cluster, artifact=CART, instances=5, timeout=1.5)
    assert error.kind == "not_settled" and "4 of 5 active" in error.message


@pytest.mark.lengthy
def test_the_leader_goes_after_the_request(cluster, monkeypatch):
    around(monkeypatch, "_scale", after=lambda: cluster.kill("n1"))
    done = applied(cluster, artifact=CART, instances=4)
    assert done["cluster"]["leader"] == "n2"
    assert set(done["instances"][CART]) == {"n2", "n3", "n4", "n5"}


# --- the examples of the documentation


@pytest.mark.lengthy
def test_every_example_changes_nothing_in_check_mode_nor_the_second_time(empty, monkeypatch):
    monkeypatch.chdir(empty.folder)
    Path("shop.toml").write_text(toml(SHOP, cart=(3, 2)), encoding="utf-8")
    slice_jar(Path("my-slice-1.0.0.jar"), artifact("my-slice"))
    empty.provide(*map(artifact, ("invoices", "reports", "legacy")))
    empty.apply(toml(artifact("old"), legacy=(3, 2)))
    default = blueprint.ARGUMENT_SPEC["slices"]["options"]["instances"]["default"]
    changed = []
    for module, operation in ((aether_artifact, artifact_module), (aether_blueprint, blueprint)):
        for task in yaml.safe_load(module.EXAMPLES):
            _name, options = task.values()
            for entry in options.get("slices", ()):
                entry.setdefault("instances", default)
            plan = empty.task(operation, check_mode=True, **options)
            changed.append(empty.task(operation, **options)["changed"])
            assert changed[-1] == plan["changed"]
            assert not empty.task(operation, **options)["changed"]
    assert changed == [True, True, True, True, True, False, True], "one only checks a blueprint"
