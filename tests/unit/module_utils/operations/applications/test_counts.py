# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Instance counts beside the autoscaler. A direct scale stands for its changes."""

from dataclasses import replace
from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.text_files import toml
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.blueprints import (  # noqa: E501
    from_toml,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.count_rule import (  # noqa: E501
    CountRule,
    with_holds,
    without_holds,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.plan import Want
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    blueprint,
    counts,
    deploy,
    executor,
    follow,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    plan_checks,
    planned_counts,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import (
    state,
    threshold,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import saved
from support.clusters.rc4_members import (
    CART,
    SHOP,
    UNCHECKED,
    FiveMembers,
    artifact,
    blueprint_text,
)

pytestmark = pytest.mark.usefixtures("quick_deployments")

FILE = SHOP % ("1.0.0", "1.0.0")


@pytest.fixture
def cluster(tmp_path):
    with FiveMembers(tmp_path).start_all() as members:
        members.task(deploy, **members.build("1.0.0") | UNCHECKED)
        yield members


def writes(result):
    return [action["path"].removeprefix("/api/v1") for action in result["actions"]]


def is_held(cluster, folder):
    cluster.task(state, state="saved", path=str(folder))
    (entry,) = toml.loads(saved.read(str(folder)).text("org.example:shop:1.0.0"))["slices"]
    return entry.get("scaleDownThreshold", 0) < 0 < entry.get("scaleUpThreshold", 0)


@pytest.mark.parametrize("more", ["", "maxInstances = 5\n", "\n[security]\nmode = 'x'\n"])
def test_a_hold_is_added_once_and_can_be_taken_out(more):
    file = from_toml(FILE + more)[0]
    held = with_holds(file, [CART])
    (entry,) = toml.loads(held.text)["slices"]
    assert (entry["scaleDownThreshold"], entry["scaleUpThreshold"]) == (-1e300, 1e300)
    assert with_holds(held, [CART]) == held
    assert without_holds(held) == file


@pytest.mark.parametrize("own", ["scaleUpThreshold = 2.0\n", "scaleDownThreshold = 0.1\n"])
def test_a_threshold_of_the_user_keeps_the_autoscaler(own):
    file = from_toml(FILE + own)[0]
    assert with_holds(file, [CART]) == file


@pytest.mark.lengthy
def test_deploy_holds_only_the_counts_of_the_inventory(cluster, tmp_path):
    options = cluster.build("1.1.0") | UNCHECKED
    cluster.task(deploy, slice_instances="80%", **options)
    assert is_held(cluster, tmp_path / "with")
    assert not cluster.task(deploy, slice_instances="80%", **options)["changed"]
    cluster.task(state, state="saved", path=str(tmp_path / "own"), blueprint_files=[options["src"]])
    cluster.task(deploy, **options)
    assert not is_held(cluster, tmp_path / "without")


@pytest.mark.lengthy
def test_a_running_count_is_held_once_and_is_restored_so(cluster, tmp_path):
    def attention():
        status = cluster.task(info, keeper_port=0, slice_instances="80%")
        return " ".join(entry["sentence"] for entry in status["attention"])

    assert "autoscaler may change the count of cart" in attention()
    assert cluster.task(counts, check_mode=True, slice_instances="80%")["changed"]
    assert writes(cluster.task(counts, slice_instances="80%"))[:2] == ["/scale", "/blueprints"]
    assert "autoscaler" not in attention()
    assert not cluster.task(counts, slice_instances="80%")["changed"]
    assert is_held(cluster, tmp_path / "before")
    cluster.start_all().task(state, path=str(tmp_path / "before"), stable_for=0.0)
    assert cluster.active() == {CART: 4}
    assert is_held(cluster, tmp_path / "after")


@pytest.mark.lengthy
@pytest.mark.parametrize("rule", [None, "80%"])
def test_a_removal_lowers_a_count_with_one_request_and_waits_for_no_instance(
    cluster, monkeypatch, rule
):
    cluster.scale(CART, 5)
    monkeypatch.delattr(executor.Executor, "wait")
    remaining = cluster.endpoint_list(["n1", "n2", "n3"])
    result = cluster.task(counts, slice_instances=rule, endpoints=remaining, has_shrunk=True)
    assert writes(result).count("/scale") == 1
    assert result["diff"]["after"] == {CART: 3}


@pytest.mark.lengthy
def test_a_count_that_has_drifted_beyond_the_remaining_members_refuses_no_removal(cluster):
    def refusals(params, session):
        look = session.look()
        want = Want("remove", remove=["n4", "n5"])
        steps = [SimpleNamespace(seats=3, node=node) for node in want.remove]
        plan = planned_counts.planned_counts(session, CountRule(), want, steps)
        assert plan_checks.without_place(look, want.remove, "")
        return plan_checks.without_place(plan.with_fitted(look), want.remove, "")

    cluster.scale(CART, 5)
    assert cluster.task(SimpleNamespace(ARGUMENT_SPEC={}, run=refusals)) == []


@pytest.mark.lengthy
def test_a_count_that_drifts_while_it_is_raised_fails_no_change(cluster, monkeypatch):
    def overshoot(own, name, count):
        scale(own, name, count + 1)

    scale = executor.Executor._scale
    monkeypatch.setattr(executor.Executor, "_scale", overshoot)
    monkeypatch.setattr(follow, "OVERRULED_AFTER", 0.1)
    assert "changed the number to 5" in cluster.task(counts, slice_instances=4)["msg"]


@pytest.mark.lengthy
def test_a_count_that_drifts_after_a_save_refuses_nothing(cluster, tmp_path):
    path = str(tmp_path / "state")
    cluster.task(state, state="saved", path=path)
    cluster.scale(CART, 5)
    cluster.task(state, state="saved", path=path)
    cluster.task(state, state="noted", phase="stopping", path=path)
    cluster.task(state, path=path, stable_for=0.0)
    assert cluster.active() == {CART: 5}
    cluster.task(state, path=path, stable_for=0.0, overwrite=True)
    assert cluster.active() == {CART: 3}
    cluster.task(threshold, metric="cpu.usage", warning=0.5, critical=0.6)
    assert cluster.refusal(state, state="noted", phase="stopping", path=path).kind == "late_change"


@pytest.mark.lengthy
def test_a_count_that_the_autoscaler_has_lowered_is_restored_as_three(
    cluster, tmp_path, monkeypatch
):
    cluster.task(state, state="saved", path=str(tmp_path / "state"))
    whole = saved.read(str(tmp_path / "state"))
    lowered = replace(whole, state=replace(whole.state, counts={CART: 2}))
    monkeypatch.setattr(saved, "read", lambda *_arguments, **_options: lowered)
    cluster.start_all().task(state, path=str(tmp_path / "state"), stable_for=0.0)
    assert cluster.active() == {CART: 3}


@pytest.mark.lengthy
@pytest.mark.parametrize("more", ["", '[deployment]\nstrategy = "rolling"\n'])
def test_deploy_takes_the_counts_of_the_inventory(cluster, more):
    options = cluster.build("1.0.0", more) | UNCHECKED | {"slice_instances": "100%"}
    assert "Warning" not in cluster.task(deploy, **options)["msg"]
    assert cluster.active() == {CART: 5}
    assert not cluster.task(deploy, **options)["changed"]


@pytest.mark.lengthy
def test_without_the_variable_deploy_warns_of_a_lower_count(cluster):
    cluster.task(deploy, **cluster.build("1.0.0", "instances = 4\n") | UNCHECKED)
    plan = cluster.task(deploy, check_mode=True, **cluster.build("1.0.0"))
    assert "4 -> 3. To keep them, set aether_slice_instances" in plan["msg"]


@pytest.mark.lengthy
def test_a_member_that_is_down_refuses_no_deployment(cluster):
    cluster.stop("n5")
    cluster.advance(30)
    cluster.task(deploy, slice_instances="100%", **cluster.build("1.0.0") | UNCHECKED)
    assert (cluster.active(), cluster.wanted()) == ({CART: 4}, {CART: 5})


@pytest.mark.lengthy
def test_only_scale_slices_takes_away_what_the_autoscaler_has_added(cluster):
    cluster.scale(CART, 5)
    cluster.task(counts, slice_instances="40%")
    assert cluster.active() == {CART: 5}
    assert "needs 3 instances or more" in cluster.task(blueprint, slice_instances="40%")["msg"]
    assert cluster.active() == {CART: 3}
    assert not cluster.task(blueprint, slice_instances="40%")["changed"]


@pytest.mark.lengthy
def test_a_named_count_below_the_minimum_is_refused(cluster):
    options = cluster.build("1.0.0", "instances = 4\nminAvailable = 4\n") | UNCHECKED
    cluster.task(deploy, **options)
    rule = {"slice_instances": {"org.example:cart": 3}}
    for error in (cluster.refusal(deploy, **options, **rule), cluster.refusal(blueprint, **rule)):
        assert "the minimum of its blueprint is 4" in error.message


@pytest.mark.lengthy
def test_scale_slices_lowers_and_raises_after_a_dry_run(cluster):
    mail = artifact("mail")
    cluster.provide(mail)
    cluster.apply(blueprint_text("post", mail=3))
    cluster.scale(CART, 5)
    rule = {"org.example:cart": 3, "org.example:mail": "80%", "org.example:mial": 3}
    predicted = cluster.task(blueprint, slice_instances=rule, check_mode=True)
    result = cluster.task(blueprint, slice_instances=rule)
    assert cluster.active() == {CART: 3, mail: 4}
    assert predicted["changed"] and result["diff"] == predicted["diff"]
    assert "The nearest is org.example:mail" in result["warnings"][0]


@pytest.mark.lengthy
def test_a_slice_that_is_stuck_holds_back_no_other(cluster):
    mail = artifact("mail")
    cluster.provide(mail)
    cluster.apply(blueprint_text("post", mail=3))
    cluster.switch_all(slice_fail="cart")
    error = cluster.refusal(blueprint, slice_instances=4, stable_for=0.0)
    assert "Scaled: mail 3 -> 4." in error.message
    assert "cart runs 3 instances, and should run 4." in error.message
