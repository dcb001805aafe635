# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Without aether_slice_instances, a count is its minimum, and a removal undoes a higher one."""

import json
import time
from contextlib import closing

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    blueprint,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    plan_info,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.step import drain
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import state
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.blueprint_files import (
    note_of,
)
from support.clusters import routed
from support.clusters.fakes import run
from support.plays.simulated_plays import CART, April

ID = "org.example:shop:1.0.0"
SHOP = f'id = "{ID}"\n[[slices]]\nartifact = "{CART}"\ninstances = 3\n'
WITH_SECTIONS = SHOP + '[deployment]\nstrategy = "rolling"\n'
SITE = "pragmatica.aether.site"
TOPICS = {"publishers": "cart=messaging.orders", "subscribers": "mail=messaging.orders"}
both_files = pytest.mark.parametrize("text", [SHOP, WITH_SECTIONS], ids=["maven", "sections"])


@pytest.fixture
def april(request, tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    with closing(April(tmp_path, monkeypatch, getattr(request, "param", 3))) as plays:
        yield plays


def deploy(april, text=SHOP):
    april.file.write_text(text)
    return april.deploy(april.file)


def deploy_as_0_14(april, text=SHOP):
    april.cluster.post("n1", "/api/blueprint", text)
    april.cluster.post("n1", "/api/config", {"key": note_of(ID), "value": json.dumps(text)})
    april.cluster.wait_for_count("cart", 3)


def numbers(april):
    """The cart's wanted instances, and its minimum."""
    (shown,) = april.cluster.get("n1", "/api/slices")["slices"]
    return shown["targetInstances"], shown["minInstances"]


def calm_down(cluster):
    for member in cluster.running():
        cluster.set(member, load_drops=True)
    time.sleep(cluster.t(10))


def findings(april):
    return [finding.code for finding in april.status()[0]]


@pytest.mark.parametrize(("written", "left"), [("", (3, 3)), ("minAvailable = 2\n", (2, 2))])
@pytest.mark.parametrize("module", ["deploy", "blueprint"])
def test_only_min_available_lets_the_autoscaler_lower_a_count(april, module, written, left):
    def apply():
        if module == "deploy":
            return deploy(april, SHOP + written)
        return april.task(blueprint, content=SHOP + written)

    apply()
    assert not apply()["changed"]
    calm_down(april.cluster)
    assert numbers(april) == left
    assert findings(april) == []


@pytest.mark.lengthy
@both_files
@pytest.mark.parametrize("april", [5], indirect=True)
def test_the_minimum_follows_a_scaled_count(april, text):
    deploy(april, text)
    for count in (5, 4, 2, 3):
        april.task(blueprint, artifact=CART, instances=count, allow_lost_routes=True)
        assert numbers(april) == (count, count)
    assert findings(april) == []


@pytest.mark.lengthy
@both_files
def test_a_drain_and_a_restart_leave_count_and_minimum_as_they_were(april, text):
    deploy(april, text)
    april.task(drain, name="n3", make_room=True)
    assert numbers(april) == (2, 2)
    april.task(drain, name="n3", state="active")
    assert numbers(april) == (3, 3)
    april.run("pragmatica.aether.rolling_restart")
    assert numbers(april) == (3, 3)
    assert not deploy(april, text)["changed"]


@pytest.mark.lengthy
@both_files
@pytest.mark.parametrize("code", ["unheld_count", "fewer_instances"])
def test_site_holds_an_application_of_0_14_and_restarts_nothing(april, text, code):
    deploy_as_0_14(april, text)
    if code == "fewer_instances":
        calm_down(april.cluster)
    assert findings(april) == [code]
    april.run(SITE)
    assert (numbers(april), april.started, findings(april)) == ((3, 3), [], [])
    assert not deploy(april, text)["changed"]


def test_site_keeps_a_count_that_people_have_lowered_with_0_14(april):
    deploy_as_0_14(april)
    april.cluster.scale("cart", 2)
    assert april.task(plan_info, change="start", hosts=april.hosts())["plan"]["counts_last"] == {}


@pytest.mark.lengthy
def test_status_asks_for_the_file_of_a_subscriber_that_another_tool_has_deployed():
    text = routed.blueprint("shop", cart=2, mail=2).replace("minAvailable = 1\n", "")
    with routed.routed_cluster(3, {"cart": 2, "mail": 2}, **TOPICS) as cluster:
        (finding,) = run(info, cluster)["attention"]
        assert "may lower the count of mail." in finding["sentence"]
        run(blueprint, cluster, content=text)
        assert run(info, cluster)["attention"] == []


@pytest.mark.lengthy
@both_files
@pytest.mark.parametrize("count", [2, 3, 4])
@pytest.mark.parametrize("april", [5], indirect=True)
def test_a_restore_holds_the_counts_of_a_state_of_0_14(april, text, count):
    path = str(april.folder / "saved")
    deploy_as_0_14(april, text)
    april.cluster.scale("cart", count)
    april.task(state, state="saved", path=path)
    april.task(blueprint, id=ID, state="absent")
    april.task(state, path=path)
    assert numbers(april) == (count, count)
    assert not april.task(state, path=path)["changed"]


@pytest.mark.lengthy
@both_files
@pytest.mark.parametrize("raised_by", ["autoscaler", "scale_slices", "autoscaler_and_drains"])
@pytest.mark.parametrize("april", [5], indirect=True)
def test_a_removal_lowers_a_raised_count(april, text, raised_by):
    deploy(april, text)
    if raised_by == "scale_slices":
        april.scale_slices(CART, 4)
    else:
        april.cluster.autoscale_to("cart", 4)
    if raised_by == "autoscaler_and_drains":  # these write the count into the blueprint
        for name in ("n5", "n4"):
            april.task(drain, name=name, make_room=True)
        for name in ("n4", "n5"):
            april.task(drain, name=name, state="active")
    assert numbers(april) == (4, 4)
    plan = april.task(plan_info, change="remove", remove=["n5", "n4"], hosts=april.hosts())["plan"]
    assert plan["counts_first"] == {CART: 3}
    april.run("pragmatica.aether.remove_node -e aether_remove=n5,n4")
    assert numbers(april) == (3, 3)


@pytest.mark.parametrize("april", [5], indirect=True)
def test_a_removal_goes_no_lower_than_the_blueprint(april):
    deploy(april, SHOP.replace("= 3", "= 4"))
    with pytest.raises(AetherError, match=r"\[no_place\]"):
        april.task(plan_info, change="remove", remove=["n5", "n4"], hosts=april.hosts())


@pytest.mark.lengthy
@pytest.mark.parametrize(
    "request_",
    [
        {"artifact": CART, "instances": 3},
        {"slice_instances": "60%"},
        {"content": routed.blueprint("shop", cart=3, mail=1)},
    ],
    ids=["slice", "rule", "blueprint"],
)
def test_scaling_down_runs_a_single_instance_twice_only_on_request(request_, tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    with routed.routed_cluster(5, {"cart": 5, "mail": 1}) as cluster:
        for check_mode in (True, False):
            with pytest.raises(AetherError, match="mail.*aether_deploy_allow=only_instance"):
                run(blueprint, cluster, check_mode=check_mode, **request_)
        assert [len(cluster.hosts(name)) for name in ("cart", "mail")] == [5, 1]
        run(blueprint, cluster, allow=["only_instance"], **request_)
        assert len(cluster.hosts("cart")) == 3
