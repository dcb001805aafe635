# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Instance counts follow aether_slice_instances, and only a blueprint's minimum limits them."""

from contextlib import closing

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.extra_instances import (
    NOTE,
    Extra,
    as_note,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    blueprint,
    counts,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    plan_info,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.step import drain
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import state
from support.clusters import routed
from support.clusters.fakes import run
from support.plays.simulated_plays import CART, April, Rc4

SHOP = routed.blueprint("shop", cart=3).replace("minAvailable = 1\n", "")
WITH_SECTIONS = SHOP + '[deployment]\nstrategy = "rolling"\n'
INLINE = f'id = "org.example:shop:1.0.0"\nslices = [{{artifact = "{CART}", instances = 3}}]\n'
REMOVE = "pragmatica.aether.remove_node -e aether_remove=n5,n4"
TOPICS = {"publishers": "cart=messaging.orders", "subscribers": "mail=messaging.orders"}


@pytest.fixture(autouse=True)
def own_notes(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))


@pytest.fixture
def april(request, tmp_path, monkeypatch):
    with closing(April(tmp_path, monkeypatch, getattr(request, "param", 5))) as plays:
        yield plays


def deploy(april, value, text=SHOP):
    april.counts = {"slice_instances": value}
    april.file.write_text(text)
    return april.deploy(april.file)


def numbers(april):
    """The cart's instances, their wanted number, and its minimum."""
    (shown,) = april.cluster.get("n1", "/api/slices")["slices"]
    return len(shown["instances"]), shown["targetInstances"], shown["minInstances"]


def plan(april, change, **options):
    options.update(april.counts, hosts=april.hosts(), on_refusal="report")
    return april.task(plan_info, change=change, **options)["plan"]


@pytest.mark.lengthy
@pytest.mark.parametrize("april", [3], indirect=True)
def test_the_counts_follow_the_members_up_and_down(april):
    for name in ("n4", "n5"):
        april.cluster.add_member(name)
    april.names = april.cluster.ids
    april.counts = {"slice_instances": "100%"}
    april.scale_slices()
    assert numbers(april) == (3, 3, 1), "hosts of the inventory are no members yet"
    assert plan(april, "add")["counts_last"] == {CART: 5}
    april.run("pragmatica.aether.add_node")
    assert numbers(april) == (5, 5, 1)
    removal = plan(april, "remove", remove=["n5", "n4"])
    assert removal["refusals"] == []
    assert removal["counts_first"] == removal["ran"] == {CART: 3}
    april.run(REMOVE)
    assert numbers(april) == (3, 3, 1)
    assert not april.cluster.unreachable("cart")


@pytest.mark.lengthy
@pytest.mark.parametrize("text", [SHOP, WITH_SECTIONS, INLINE], ids=["maven", "sections", "inline"])
def test_deploy_takes_the_counts_as_the_minimum(april, text):
    assert "Warning" not in deploy(april, "100%", text)["msg"]
    assert numbers(april) == (5, 5, 5)
    assert not deploy(april, "100%", text)["changed"]
    path = str(april.folder / "saved")
    assert april.task(state, state="saved", path=path, blueprint_files=[str(april.file)])["changed"]


def test_without_the_variable_deploy_warns_of_a_lower_count(april):
    april.cluster.scale("cart", 4)
    assert "4 -> 3. To keep them, set aether_slice_instances" in deploy(april, None)["msg"]


def test_a_drained_member_refuses_no_deployment(april):
    april.task(drain, name="n5")
    deploy(april, "100%")
    assert numbers(april) == (4, 5, 5)


@pytest.mark.lengthy
def test_only_scale_slices_takes_away_what_the_autoscaler_has_added(april):
    deploy(april, "60%")
    april.cluster.autoscale_to("cart", 5)
    assert not april.task(counts, **april.counts)["changed"]
    assert april.status()[0] == []
    april.scale_slices()
    assert numbers(april) == (3, 3, 3)
    assert not april.scale_slices()["changed"]


def test_a_named_count_below_the_minimum_is_refused_everywhere(april):
    deploy(april, None)
    value = {"org.example:cart": 1}
    for command in (lambda: deploy(april, value), april.scale_slices, lambda: april.run(REMOVE)):
        with pytest.raises(AetherError, match="the minimum of its blueprint is 2"):
            command()
    assert numbers(april) == (3, 3, 3)


@pytest.mark.slow
def test_a_dead_member_leaves_no_count_behind(april):
    deploy(april, "100%")
    april.cluster.kill("n5")
    april.unreachable.add("n5")
    april.run(f"{REMOVE} -e aether_remove_dead=true")
    assert numbers(april) == (3, 3, 3)


@pytest.mark.parametrize("running", [2, 4], ids=["outdated", "valid"])
def test_a_note_of_extra_instances_does_not_undo_a_higher_count(april, running):
    april.cluster.scale("cart", running)
    april.cluster.post("n1", "/api/config", {"key": NOTE, "value": as_note({CART: Extra(2, 4)})})
    april.task(counts, slice_instances="80%")
    assert numbers(april) == (4, 4, 1)


@pytest.mark.lengthy
def test_lower_counts_before_a_removal_cost_no_route_no_message_and_no_drain():
    with routed.routed_cluster(5, {"cart": 4, "mail": 4}, **TOPICS) as cluster:
        result = run(counts, cluster, slice_instances="80%", leaving=["n4", "n5"])
        assert [len(cluster.hosts(name)) for name in ("cart", "mail")] == [3, 3]
        assert not [action for action in result["actions"] if "/drain/" in action["path"]]
        assert not cluster.unreachable("cart", "mail")
        assert cluster.losing("cart", "mail") == []


@pytest.mark.lengthy
def test_scale_slices_lowers_and_raises_after_a_dry_run():
    value = {"org.example:cart": 3, "org.example:mail": "80%", "org.example:mial": 2}
    with routed.routed_cluster(5, {"cart": 5, "mail": 2}) as cluster:
        predicted = run(blueprint, cluster, slice_instances=value, check_mode=True)
        assert predicted["changed"] and len(cluster.hosts("cart")) == 5
        result = run(blueprint, cluster, slice_instances=value)
        assert [len(cluster.hosts(name)) for name in ("cart", "mail")] == [3, 4]
        assert result["diff"] == predicted["diff"]
        assert "The nearest is org.example:mail" in result["warnings"][0]


def test_rc4_keeps_three_instances(tmp_path, monkeypatch):
    rc4 = Rc4(tmp_path, monkeypatch, size=5)
    assert rc4.task(counts, slice_instances="100%")["diff"]["after"] == {CART: 5}
    result = rc4.task(blueprint, slice_instances="40%")
    assert result["diff"]["after"] == {CART: 3}
    assert "needs 3 instances or more" in result["msg"]


@pytest.mark.lengthy
@pytest.mark.parametrize(
    ("peak", "returning"),
    [
        pytest.param(4, "n4 n5", marks=pytest.mark.slow),
        pytest.param(5, "n4 n5", marks=pytest.mark.slow),
        (5, "n5 n4"),
    ],
)
def test_two_drains_make_room_after_a_peak(april, peak, returning):
    deploy(april, None)
    april.cluster.autoscale_to("cart", peak)
    for name in ("n5", "n4"):
        april.task(drain, name=name, make_room=True)
    assert numbers(april) == (3, 3, 3)
    for name, count in zip(returning.split(), (4, peak)):
        april.task(drain, name=name, state="active")
        assert numbers(april) == (count, count, count)


@pytest.mark.parametrize("has_routes", [True, False])
def test_a_restore_lowers_a_count_after_a_peak(tmp_path, has_routes):
    path = str(tmp_path / "saved")
    with routed.routed_cluster(3, {"cart": 2}, routed="org.example" * has_routes) as cluster:
        run(state, cluster, state="saved", path=path, allow=["blueprint", "artifact"])
        cluster.autoscale_to("cart", 3)
        run(state, cluster, path=path, overwrite=True)
        assert len(cluster.hosts("cart")) == 2


@pytest.mark.parametrize("april", [3], indirect=True)
@pytest.mark.parametrize("value, raised", [("80%", {CART: 3}), ({"org.example:cart": 9}, {})])
def test_a_replacement_raises_the_counts_and_is_not_refused_for_them(april, value, raised):
    april.cluster.stop("n3")
    april.counts = {"slice_instances": value}
    replacement = plan(april, "replace", replace="n3", confirmed_dead=["n3"])
    assert replacement["refusals"] == []
    assert replacement["counts_last"] == raised


@pytest.mark.parametrize("april", [3], indirect=True)
def test_a_drain_gives_the_minimum_of_the_inventory_back(april):
    deploy(april, "100%")
    april.task(drain, name="n3", make_room=True)
    assert numbers(april) == (2, 2, 2)
    april.task(drain, name="n3", state="active")
    assert numbers(april) == (3, 3, 3)


@pytest.mark.slow
@pytest.mark.parametrize("text", [SHOP, WITH_SECTIONS], ids=["maven", "sections"])
@pytest.mark.parametrize(("later", "count"), [("80%", 3), ("60%", 2)])
def test_a_removal_lowers_the_minimum_with_the_count(april, text, later, count):
    deploy(april, "80%", text)
    april.counts = {"slice_instances": later}
    april.run(REMOVE)
    assert numbers(april) == (count, count, count)
