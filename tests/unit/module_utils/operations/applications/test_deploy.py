# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""aether_deploy on simulated members whose slices answer requests."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.management.api import API
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.findings import Finding
from ansible_collections.pragmatica.aether.plugins.module_utils.host.jars.jar_folder import path_of
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    blueprint,
    deploy,
    executor,
)
from support.clusters.rc4_members import CART, SHOP, UNCHECKED, artifact, codes
from support.files.slice_jars import slice_jar

pytestmark = pytest.mark.usefixtures("quick_deployments")

NEW_CART = artifact("cart", "1.1.0")


def release(cluster, version, more="", **options):
    return cluster.task(deploy, **cluster.build(version, more) | options)


def failure(cluster, version, more="", **options):
    return cluster.refusal(deploy, **cluster.build(version, more) | options)


def writes_of(result):
    return [(action["method"], action["path"], action["why"]) for action in result["actions"]]


def test_a_new_version_gets_the_id_that_runs(cluster):
    assert release(cluster, "1.0.0", **UNCHECKED)["release"]["slices"] == {CART: 3}
    result = release(cluster, "1.1.0")
    assert cluster.active() == {NEW_CART: 3}
    assert cluster.blueprints() == ["org.example:shop:1.0.0"]
    assert result["release"]["version"] == "org.example:shop:1.1.0"
    assert result["release"]["uploaded"] == [NEW_CART]
    assert result["release"]["changes"] == [f"{CART} -> 1.1.0"]
    assert result["requests"]["after"]["failed"] == 0
    assert not release(cluster, "1.1.0")["changed"]
    text = SHOP % ("1.1.0", "1.1.0") + "minAvailable = 3\n"
    plan = cluster.task(blueprint, check_mode=True, content=text)
    assert plan["msg"].startswith("org.example:shop:1.1.0 would be applied")


@pytest.mark.parametrize(
    ("switch", "kind"), [("slice_fail", "failed"), ("app_errors", "bad_version")]
)
def test_a_bad_version_is_rolled_back(cluster, switch, kind):
    release(cluster, "1.0.0", **UNCHECKED)
    cluster.switch_all(**{switch: "1.1.0"})
    error = failure(cluster, "1.1.0")
    assert (error.kind, error.data["rolled_back"]) == (kind, True)
    assert cluster.serving() == {CART} and cluster.active() == {CART: 3}


@pytest.mark.lengthy
def test_check_mode_lists_the_writes_that_a_deployment_begins_with(cluster):
    """Only the record that follows the verdict is left out."""
    for options in (("1.0.0",), ("1.1.0", "", "V001__a.sql")):
        given = cluster.build(*options) | UNCHECKED
        listed = writes_of(cluster.task(deploy, check_mode=True, **given))
        assert listed == writes_of(cluster.task(deploy, **given))[:-1]


@pytest.mark.lengthy
def test_a_version_that_runs_already_names_its_missing_instance(cluster):
    release(cluster, "1.0.0", **UNCHECKED)
    cluster.stop("n3")
    cluster.switch("n1", slice_delay=1e6)
    cluster.start_node("n3", "n3-2", toml=cluster.toml)
    cluster.until(lambda: "ACTIVATING" in str(cluster.get("n1", "/slices")))
    result = release(cluster, "1.0.0", healthy_deadline=1.0)
    assert "Warning: cart runs 2 of 3 instances" in result["msg"]


@pytest.mark.lengthy
@pytest.mark.parametrize("looks", [3, 1000])
def test_a_deployment_waits_until_no_node_has_the_previous_version(cluster, monkeypatch, looks):
    """``looks``: for how many of them n2 keeps it, without an entry."""
    read_view = API.read_view
    wait = executor.Executor.wait_until_unloaded
    left = []

    def keeping(client, endpoint):
        view = read_view(client, endpoint)
        if left and view.id == "n2":
            return replace(view, loaded=view.loaded | {left.pop()})
        return view

    def keep_and_wait(own):
        left.extend([CART] * looks)
        wait(own)
        assert bool(left) == (looks > 3)

    release(cluster, "1.0.0", **UNCHECKED)
    monkeypatch.setattr(API, "read_view", keeping)
    monkeypatch.setattr(executor.Executor, "wait_until_unloaded", keep_and_wait)
    result = release(cluster, "1.1.0", healthy_deadline=2.0, **UNCHECKED)
    assert ("still loaded on n2. It may answer" in result["msg"]) == (looks > 3)


def test_a_deployment_ends_when_its_new_keyspace_is_served(cluster, monkeypatch):
    def apply(self):
        real_apply(self)
        cluster.declare_stream("entity:orders", 4)

    real_apply = deploy.Deployer.apply
    said = []
    monkeypatch.setattr(deploy.Deployer, "apply", apply)
    monkeypatch.setattr(deploy.Session, "say", lambda _session, line: said.append(line))
    release(cluster, "1.0.0", **UNCHECKED)
    asked = {key[:2] for node in cluster.running.values() for key in node.first_asked}
    assert asked >= {("entity:orders", number) for number in range(4)}
    monkeypatch.setattr(deploy.Deployer, "apply", real_apply)
    release(cluster, "1.1.0")
    assert sum("the keyspace orders to the heaps" in line for line in said) == 1


def test_a_first_version_that_cannot_start_is_deleted(cluster):
    cluster.switch_all(slice_fail="cart")
    error = failure(cluster, "1.0.0")
    assert error.data["rolled_back"] and "previous version" not in error.message
    assert cluster.active() == {}


def test_a_jar_that_was_built_anew_needs_a_new_version(cluster, tmp_path):
    """Unless only the time of its build differs."""
    release(cluster, "1.0.0-SNAPSHOT", **UNCHECKED)
    options = cluster.build("1.0.0-SNAPSHOT")
    assert not cluster.task(deploy, **options)["changed"]
    routes = [("GET", "/cart/count", "public"), ("GET", "/cart/all", "public")]
    slice_jar(tmp_path / "cart-1.0.0-SNAPSHOT.jar", f"{CART}-SNAPSHOT", routes=routes)
    error = cluster.refusal(deploy, **options)
    assert codes(error) == ["changed_jar"] and "Build it with a new version" in error.message


def test_a_jar_that_runs_and_is_lost_is_copied_again(cluster):
    release(cluster, "1.0.0", **UNCHECKED)
    for folder in cluster.hosts.folders.values():
        Path(folder.path, path_of(CART)).unlink()
    assert release(cluster, "1.0.0")["release"]["uploaded"] == [CART]
    assert not release(cluster, "1.0.0")["changed"]


def test_old_jars_stay_while_no_member_tells_what_runs():
    session = SimpleNamespace(observe=lambda: SimpleNamespace(reliable=()))
    deploy.remove_old_jars(session, SimpleNamespace(clean=pytest.fail), deploy.Former())


def test_all_that_cannot_run_is_refused_at_once(cluster, tmp_path):
    options = cluster.build("1.0.0")
    plan = cluster.task(deploy, check_mode=True, **options)
    assert plan["changed"] and plan["msg"].splitlines()[2].split() == ["cart", "-", "1.0.0", "3"]
    needs = [("SqlConnector", "database.stock")]
    slice_jar(tmp_path / "cart-1.0.0.jar", CART, needs, more=["publish.topic.0.config=sold"])
    assert sorted(codes(cluster.refusal(deploy, **options))) == ["no_section", "no_subscriber"]
    empty = tmp_path / "feature%2Fcart"  # as Jenkins names its folders
    empty.mkdir()
    error = cluster.refusal(deploy, jars=[str(empty)], **options)
    assert f"{CART} is neither in {empty} nor" in error.message


@pytest.mark.lengthy
def test_a_version_stays_without_auto_revert_and_while_a_member_starts(cluster, monkeypatch):
    release(cluster, "1.0.0", **UNCHECKED)
    cluster.switch_all(app_errors="cart:1.1")
    error = failure(cluster, "1.1.0", auto_revert=False)
    assert error.message.endswith("The new version stays: 'auto_revert' is false.")
    starting = [Finding("starting", "n3 is starting.")]  # only after the plan
    monkeypatch.setattr(deploy, "unsafe_to_write", lambda *_asked: starting)
    assert failure(cluster, "1.2.0", may_write=True).kind == "refused"
    assert cluster.active() == {NEW_CART: 3}


@pytest.mark.lengthy
def test_a_version_that_stays_says_what_is_known_of_the_previous_one(cluster):
    cluster.switch_all(app_errors="cart")
    first = failure(cluster, "1.0.0")
    assert first.message.endswith("The new version stays: there is no previous one.")
    second = failure(cluster, "1.1.0", healthy_deadline=2.0)
    assert "requests to /cart/count just before the change (500" in second.message
    assert cluster.active() == {NEW_CART: 3}


@pytest.mark.lengthy
def test_the_previous_version_comes_back_after_an_interrupted_run(cluster, tmp_path, monkeypatch):
    """A slice that only the new version has goes away."""

    def interrupt(_check, _watched):
        raise KeyboardInterrupt

    orders = artifact("orders")
    more = f'\n[[slices]]\nartifact = "{orders}"\n'
    slice_jar(tmp_path / "orders.jar", orders)
    release(cluster, "1.0.0", **UNCHECKED)
    cluster.switch_all(app_errors="cart:1.1")
    with monkeypatch.context() as patch, pytest.raises(KeyboardInterrupt):
        patch.setattr(deploy.Check, "judge_new_version", interrupt)
        release(cluster, "1.1.0", more)
    assert cluster.active() == {NEW_CART: 3, orders: 3}
    error = failure(cluster, "1.1.0", more)
    assert error.kind == "bad_version" and "500 it broke (simulated)" in error.message
    assert error.data["result"]["requests"]["after"]["failed"] > 0
    assert error.data["rolled_back"] and cluster.active() == {CART: 3}


@pytest.mark.parametrize(
    ("options", "problem"),
    [
        ({"src": "/nowhere/shop.toml"}, "shop.toml cannot be read"),
        ({"check_path": "http://shop/count"}, "Give only the path, such as /notes/count"),
        ({"jars": ["/nowhere"]}, "/nowhere, which is no directory"),
    ],
)
def test_bad_input(three, options, problem):
    error = failure(three, "1.0.0", **options)
    assert error.kind == "bad_input" and problem in error.message
