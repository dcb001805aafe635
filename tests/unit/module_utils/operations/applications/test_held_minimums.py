# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A count stops the autoscaler, and no playbook."""

import json
import time
from contextlib import closing
from dataclasses import replace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.blueprints import (
    from_toml,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.count_rule import (
    unheld_subscribers,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.instances import (
    applying,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    blueprint,
    counts,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.step import drain
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import state
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import saved
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.blueprint_files import (
    note_of,
    with_held_up_to,
)
from support.clusters import routed
from support.clusters.fakes import run
from support.plays.readme_plays import ClusterWithKeys
from support.plays.simulated_plays import CART, April

ID = "org.example:shop:1.0.0"
SHOP = f'id = "{ID}"\n[[slices]]\nartifact = "{CART}"\ninstances = 3\n'
WITH_SECTIONS = SHOP + '[deployment]\nstrategy = "rolling"\n'
OF_0_11 = f'id = "{ID}"\n[[slices]]\nminAvailable = 2\ninstances = 3\nartifact = "{CART}"\n'
TOPICS = {"publishers": "cart=messaging.orders", "subscribers": "mail=messaging.orders"}
both_files = pytest.mark.parametrize("text", [SHOP, WITH_SECTIONS], ids=["maven", "sections"])


@pytest.fixture
def april(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    with closing(April(tmp_path, monkeypatch)) as plays:
        yield plays


def deploy(april, value, text=SHOP):
    april.counts = {"slice_instances": value}
    april.file.write_text(text)
    return april.deploy(april.file)


def numbers(april):
    """The cart's wanted instances, and its minimum."""
    (shown,) = april.cluster.get("n1", "/api/slices")["slices"]
    return shown["targetInstances"], shown["minInstances"]


def calm_down(cluster):
    cluster.set("n1", load_drops=True)
    time.sleep(cluster.t(10))


@pytest.mark.parametrize(("written", "left"), [("", 3), ("minAvailable = 2\n", 2)])
def test_the_autoscaler_takes_a_subscriber_only_where_the_user_allows_it(written, left):
    text = routed.blueprint("shop", cart=3, mail=3).replace("minAvailable = 1\n", "") + written
    with routed.routed_cluster(3, {"cart": 3, "mail": 3}, **TOPICS) as cluster:
        run(blueprint, cluster, content=text, slice_instances="80%")
        calm_down(cluster)
        assert [len(cluster.hosts(name)) for name in ("cart", "mail")] == [3, left]
        assert bool(cluster.losing("cart", "mail")) == bool(written)


@pytest.mark.parametrize("text", [SHOP, WITH_SECTIONS, OF_0_11], ids=["maven", "sections", "0.11"])
def test_site_gives_a_running_cluster_the_minimum_and_moves_nothing(april, text):
    april.cluster.post("n1", "/api/blueprint", text)
    april.cluster.post("n1", "/api/config", {"key": note_of(ID), "value": json.dumps(text)})
    april.cluster.wait_for_count("cart", 3)
    instances = april.cluster.nodes["n1"].store.items("instance/")
    assert april.task(counts, slice_instances="80%")["changed"]
    calm_down(april.cluster)
    assert numbers(april) == (3, 3)
    assert april.cluster.nodes["n1"].store.items("instance/") == instances
    assert not april.task(counts, slice_instances="80%")["changed"]
    assert not deploy(april, "80%", text)["changed"]


def test_site_names_a_blueprint_whose_minimum_may_be_the_users(april):
    result = april.task(counts, slice_instances="80%")
    assert numbers(april) == (3, 1)
    assert "Run the playbook deploy" in result["warnings"][0]


@pytest.mark.parametrize("module", ["deploy", "blueprint"])
def test_the_users_file_ends_that_warning_although_it_runs_already(april, module):
    april.counts = {"slice_instances": {"org.example:cart": 2}}
    april.file.write_text(routed.blueprint("shop", cart=2))
    instances = april.cluster.nodes["n1"].store.items("instance/")

    def give_the_file():
        if module == "deploy":
            return april.deploy(april.file)
        return april.task(blueprint, src=str(april.file), **april.counts)

    assert april.task(counts, **april.counts)["warnings"]
    assert give_the_file()["changed"]
    assert not april.task(counts, **april.counts).get("warnings")
    assert not give_the_file()["changed"]
    assert numbers(april) == (2, 1)
    assert april.cluster.nodes["n1"].store.items("instance/") == instances


@pytest.mark.parametrize(("role", "is_stored"), [("OPERATOR", True), ("VIEWER", False)])
def test_no_key_is_refused_for_a_file_that_runs_already(tmp_path, monkeypatch, role, is_stored):
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    monkeypatch.setattr(April, "CLUSTER", ClusterWithKeys)
    keys = {"key-of-the-admin": "ADMIN", "key-of-the-user": role}
    with closing(April(tmp_path, monkeypatch, api_keys=keys)) as april:
        april.given["api_key"] = "key-of-the-user"
        result = deploy(april, {"org.example:cart": 2}, routed.blueprint("shop", cart=2))
        assert result["changed"] == is_stored
        assert not april.deploy(april.file)["changed"]


def test_a_file_that_runs_already_changes_nothing_without_the_variable(april):
    april.file.write_text(routed.blueprint("shop", cart=2))
    assert not april.deploy(april.file)["changed"]


@pytest.mark.lengthy
@both_files
def test_the_minimum_gives_way_also_without_the_variable(april, text):
    deploy(april, "80%", text)
    april.task(drain, name="n3", make_room=True)
    assert numbers(april) == (2, 2)
    april.task(drain, name="n3", state="active")
    assert numbers(april) == (3, 3)
    april.task(blueprint, artifact=CART, instances=2, allow_lost_routes=True)
    assert numbers(april) == (2, 2)
    april.task(blueprint, artifact=CART, instances=3, **april.counts)
    assert numbers(april) == (3, 3)


@pytest.mark.lengthy
def test_a_minimum_that_the_user_writes_later_is_the_users(april):
    deploy(april, "80%")
    deploy(april, "80%", SHOP + "minAvailable = 3\n")
    with pytest.raises(AetherError, match="the minimum of its blueprint is 3"):
        april.task(blueprint, artifact=CART, instances=2)
    deploy(april, "80%", SHOP + "minAvailable = 2\n")
    assert not april.task(counts, **april.counts)["changed"]
    assert numbers(april) == (3, 2)


@pytest.mark.lengthy
@both_files
@pytest.mark.parametrize("most", [2, pytest.param(3, marks=pytest.mark.slow)])
def test_a_restore_keeps_the_minimum_as_far_as_the_members_have_room(april, text, most):
    path = str(april.folder / "saved")
    deploy(april, "80%", text)
    april.task(state, state="saved", path=path)
    april.task(blueprint, id=ID, state="absent")
    april.task(state, path=path, max_instances=most)
    assert numbers(april) == (most, most)
    assert not april.task(state, path=path, max_instances=most)["changed"]


def test_a_state_for_rc4_has_the_blueprints_own_minimum(april):
    path = str(april.folder / "saved")
    deploy(april, "80%", WITH_SECTIONS)
    april.task(state, state="saved", path=path)
    held = saved.read(path)
    text = replace(held, state=with_held_up_to(held.state, 0, holds_counts=False)).text(ID)
    assert "instances = 3\nminAvailable = 2\n" in text and "[deployment]" in text


@pytest.mark.slow
def test_after_a_rollback_the_minimum_still_gives_way(april):
    deploy(april, "80%")
    broken = CART.replace("1.0.0", "2.0.0")
    april.put_jar(broken)
    april.cluster.set("n1", slice_fail=broken)
    with pytest.raises(AetherError, match="Restored the previous state"):
        deploy(april, "80%", SHOP.replace(CART, broken))
    assert numbers(april) == (3, 3)
    assert april.task(blueprint, artifact=CART, instances=2, allow_lost_routes=True)["changed"]


@pytest.mark.parametrize(
    ("written", "subscribers", "warns"), [(2, [CART], True), (3, [CART], False), (2, [], False)]
)
def test_only_a_subscriber_above_the_users_minimum_gets_a_warning(written, subscribers, warns):
    slices = from_toml(f"{SHOP}minAvailable = {written}\n")[0].slices
    assert bool(unheld_subscribers(slices, subscribers)) == warns


@pytest.mark.slow
def test_a_called_slice_gets_its_count_back_when_a_minimum_is_lowered(monkeypatch):
    """The simulated node adds no called slices, so the test does what a real one would."""
    read = applying.read_documents
    called = frozenset({routed.artifact("tax")})
    with routed.routed_cluster(3, {"cart": 3}, routed="") as cluster:
        cluster.deploy("taxes", tax=2)
        run(blueprint, cluster, content=SHOP, slice_instances="80%")
        monkeypatch.setattr(
            applying,
            "read_documents",
            lambda session: [replace(each, dependencies=called) for each in read(session)],
        )
        monkeypatch.setattr(applying, "keep_from_removal", lambda *_: cluster.scale("tax", 1))
        run(blueprint, cluster, artifact=CART, instances=2)
        wanted = {
            s["artifact"]: s["targetInstances"] for s in cluster.get("n1", "/api/slices")["slices"]
        }
        assert wanted == {CART: 2, routed.artifact("tax"): 2}
