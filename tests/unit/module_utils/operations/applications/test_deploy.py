# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""aether_deploy against a simulated cluster whose slices answer requests."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.findings import Finding
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.deploying import (
    rollout,
    stand_in,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.dialect.api import (  # noqa: E501
    v1,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.jars.jar_folder import path_of
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    blueprint,
    deploy,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from simnode.testing import SimCluster
from support.clusters import deploying
from support.clusters.deploying import FAILED, ROUTES, SHOP, failure, members, release
from support.files.slice_jars import blueprint_jar, slice_jar
from support.hosts.disks import run

pytestmark = pytest.mark.usefixtures("quick_deployments")


def running(cluster):
    """Artifact -> active instances."""
    slices = cluster.get("n1", "/api/slices").get("slices", [])
    return {s["artifact"]: [i["state"] for i in s["instances"]].count("ACTIVE") for s in slices}


@pytest.mark.lengthy
def test_a_new_version_under_a_new_id(tmp_path, monkeypatch):
    """A copy of the former version serves during the change, also in an older cluster."""
    monkeypatch.setattr(deploying, "SHOP", SHOP + "instances = 3\n")
    with members(tmp_path, '"builtin", "local"') as cluster:
        release(cluster, tmp_path, "1.0.0")
        result = release(cluster, tmp_path, "1.1.0")
        assert running(cluster) == {"org.example:cart:1.1.0": 3}
        blueprints = cluster.get("n1", "/api/blueprints")["blueprints"]
        assert [b["id"] for b in blueprints] == ["org.example:shop:1.0.0"]
        assert result["release"]["version"] == "org.example:shop:1.1.0"
        assert result["release"]["uploaded"] == ["org.example:cart:1.1.0"]
        assert result["release"]["changes"] == ["org.example:cart:1.0.0 -> 1.1.0"]
        reasons = [a["why"] for a in result["actions"]]
        copied = reasons.index("org.example:cart-former:1.0.0: 0 -> 3")
        assert reasons.index("org.example:cart:1.0.0 -> 1.1.0") > copied
        assert result["requests"]["meanwhile"]["failed"] == 0
        assert result["requests"]["after"]["failed"] == 0
        again = release(cluster, tmp_path, "1.1.0")
        assert not again["changed"]


def test_a_version_that_runs_already_names_its_missing_instance(tmp_path, monkeypatch):
    monkeypatch.setattr(deploying, "SHOP", SHOP + "instances = 3\nminAvailable = 2\n")
    with members(tmp_path) as cluster:
        release(cluster, tmp_path, "1.0.0")
        for node in cluster.ids:
            cluster.set(node, slice_delay=10_000)
        for count in (2, 3):
            body = {"artifact": "org.example:cart:1.0.0", "instances": count}
            cluster.post("n1", "/api/scale", body)
            cluster.wait(lambda n=count: len(instances(cluster)) == n, "%d instances" % count)
        result = release(cluster, tmp_path, "1.0.0", healthy_deadline=1.0)
        assert "Warning: cart runs 2 of 3 instances" in result["msg"]
        assert running(cluster) == {"org.example:cart:1.0.0": 2}


@pytest.mark.lengthy
@pytest.mark.parametrize(
    ("name", "looks"),
    [
        ("cart", 3),
        pytest.param("cart-former", 3, marks=pytest.mark.slow),
        pytest.param("cart", 10_000, marks=pytest.mark.slow),
    ],
)
def test_a_release_waits_until_no_node_has_the_former_version(tmp_path, monkeypatch, name, looks):
    """``looks``: for how many of them n2 keeps it, without an entry."""
    monkeypatch.setattr(deploying, "SHOP", SHOP + "instances = 3\n")
    read_view, wait, left = v1.read_view, rollout.Rollout._wait_until_unloaded, []

    def keeping(client, endpoint):
        view = read_view(client, endpoint)
        kept = {left.pop()} if left and view.id == "n2" else set()
        return replace(view, loaded=view.loaded | kept) if kept else view

    def keep_and_wait(*asked):
        left.extend(["org.example:%s:1.0.0" % name] * looks)
        wait(*asked)
        assert bool(left) == (looks > 3)

    with members(tmp_path) as cluster:
        release(cluster, tmp_path, "1.0.0")
        monkeypatch.setattr(v1, "read_view", keeping)
        monkeypatch.setattr(rollout.Rollout, "_wait_until_unloaded", keep_and_wait)
        result = release(cluster, tmp_path, "1.1.0")
        assert running(cluster) == {"org.example:cart:1.1.0": 3}
        assert ("still loaded on n2. It may answer" in result["msg"]) == (looks > 3)


def instances(cluster):
    return cluster.get("n1", "/api/slices")["slices"][0]["instances"]


@pytest.mark.parametrize("loaded", ["org.example:cart-former:1.0.0", "org.example:cart:1.1.0"])
def test_a_copy_that_stays_is_named_only_if_a_node_runs_it(loaded):
    def stays(*_session, **_options):
        raise AetherError("not_settled", "It stays.")

    said, look = [], SimpleNamespace(answering=[SimpleNamespace(loaded={loaded})])
    asked = SimpleNamespace(last=look, say=said.append, slices=SimpleNamespace(delete=stays))
    stand_in.stop(asked, SimpleNamespace(id="org.example:shop:1.0.0"))
    assert said == (["It stays."] if "former" in loaded else [])


@pytest.mark.lengthy
def test_the_same_release_replaces_a_former_version_that_the_autoscaler_has_started(tmp_path):
    def to_fix():
        return [(a["play"], a["sentence"]) for a in run(info, cluster, cluster.disks)["attention"]]

    with members(tmp_path) as cluster:
        release(cluster, tmp_path, "1.0.0")
        release(cluster, tmp_path, "1.1.0")
        cluster.autoscale("n1", "org.example:cart:1.0.0", 3)
        cluster.wait(lambda: running(cluster) == {"org.example:cart:1.0.0": 3}, "the former one")
        ((play, sentence),) = to_fix()
        assert play.startswith("deploy") and "previous version org.example:cart:1.0.0" in sentence
        changes = release(cluster, tmp_path, "1.1.0")["release"]["changes"]
        assert changes == ["org.example:cart:1.1.0: 0 -> 1"]
        cluster.wait(lambda: running(cluster) == {"org.example:cart:1.1.0": 1}, "the new one")
        assert to_fix() == []


@pytest.mark.lengthy
def test_a_version_that_cannot_start(tmp_path):
    with members(tmp_path, slice_fail="cart:1.1") as cluster:
        release(cluster, tmp_path, "1.0.0")
        error = failure(cluster, tmp_path, "1.1.0")
        assert error.kind == "failed"
        assert error.data["rolled_back"]
        assert running(cluster) == {"org.example:cart:1.0.0": 1}


@pytest.mark.lengthy
def test_a_version_that_never_went_makes_room(tmp_path):
    """Another tool has applied it under an id of its own. The cluster never gives it the slice."""
    with members(tmp_path) as cluster:
        release(cluster, tmp_path, "1.0.0")
        assert cluster.request("POST", "n1", "/api/blueprint", SHOP % ("0.9.0", "1.0.0"))[0] == 200
        assert len(cluster.get("n1", "/api/blueprints")["blueprints"]) == 2
        release(cluster, tmp_path, "1.1.0")
        assert running(cluster) == {"org.example:cart:1.1.0": 1}
        assert len(cluster.get("n1", "/api/blueprints")["blueprints"]) == 1


def test_a_first_version_that_cannot_start_is_deleted(tmp_path):
    with members(tmp_path, slice_fail="cart:1.0") as cluster:
        error = failure(cluster, tmp_path, "1.0.0")
        assert error.data["rolled_back"]
        assert "previous version" not in error.message
        assert running(cluster) == {}


@pytest.mark.lengthy
def test_a_copy_needs_an_instance_on_every_member(tmp_path, monkeypatch):
    """Of the new version. The former one may have run on fewer members."""
    with members(tmp_path) as cluster:
        release(cluster, tmp_path, "1.0.0")
        reasons = [a["why"] for a in release(cluster, tmp_path, "1.1.0")["actions"]]
        assert not any("former" in reason for reason in reasons)
        monkeypatch.setattr(deploying, "SHOP", SHOP + "instances = 3\n")
        reasons = [a["why"] for a in release(cluster, tmp_path, "1.2.0")["actions"]]
        assert any("cart-former" in reason for reason in reasons)
        assert running(cluster) == {"org.example:cart:1.2.0": 3}


def test_a_closed_route_that_the_former_version_has_is_no_news(tmp_path, monkeypatch):
    """Also if the members have forgotten it."""
    monkeypatch.setattr(deploying, "ROUTES", [("GET", "/cart/count", "authenticated")])
    with members(tmp_path) as cluster:
        assert failure(cluster, tmp_path, "1.0.0").kind == "refused"
        said = []
        health = {"check_path": "/health"}  # the route itself answers 401
        first = release(
            cluster, tmp_path, "1.0.0", allow_closed_routes=True, progress=said.append, **health
        )
        assert first["remarks"]
        for warning in first["remarks"]:
            assert said.count(warning) == first["msg"].count(warning) == 1
        monkeypatch.setattr(v1, "served_routes", lambda *_asked: [])
        assert release(cluster, tmp_path, "1.1.0", stand_in=False, **health)["changed"]


@pytest.mark.lengthy
def test_a_jar_that_was_built_anew_needs_a_new_version(tmp_path, monkeypatch):
    """Unless only the time of its build differs."""
    with members(tmp_path) as cluster:
        release(cluster, tmp_path, "1.0.0-SNAPSHOT")
        assert not release(cluster, tmp_path, "1.0.0-SNAPSHOT")["changed"]
        monkeypatch.setattr(deploying, "ROUTES", [*ROUTES, ("GET", "/cart/all", "public")])
        error = failure(cluster, tmp_path, "1.0.0-SNAPSHOT")
        assert [r["code"] for r in error.data["refusals"]] == ["changed_jar"]
        assert "Build it with a new version" in error.message


def test_a_jar_that_runs_and_is_lost_is_copied_again(tmp_path):
    """What the next restart of a member says about it: release it again."""
    with members(tmp_path) as cluster:
        release(cluster, tmp_path, "1.0.0")
        name = "org.example:cart:1.0.0"
        for folder in cluster.disks.folders.values():
            Path(folder.path, path_of(name)).unlink()
        assert release(cluster, tmp_path, "1.0.0")["release"]["uploaded"] == [name]
        assert not release(cluster, tmp_path, "1.0.0")["changed"]


def test_old_jars_stay_while_no_member_tells_what_runs():
    session = SimpleNamespace(observe=lambda: SimpleNamespace(reliable=()))
    deploy.remove_old_jars(session, SimpleNamespace(clean=pytest.fail), deploy.Former())


def test_nothing_happens_in_check_mode_or_if_refused(tmp_path):
    """Everything that cannot run is refused at once."""
    needs = [("SqlConnector", "database.stock"), ("HttpClient", "http")]
    with members(tmp_path) as cluster:
        result = release(cluster, tmp_path, "1.0.0", check_mode=True)
        assert result["msg"].splitlines()[2].split() == ["cart", "-", "1.0.0", "1"]
        assert result["changed"]
        error = failure(cluster, tmp_path, "1.0.0", needs, jars=[str(tmp_path)])
        assert [r["code"] for r in error.data["refusals"]] == ["no_factory", "no_section"]
        empty = tmp_path / "feature%2Fcart"  # as Jenkins names its folders
        empty.mkdir()
        error = failure(cluster, tmp_path, "1.0.0", jars=[str(empty)])
        assert "org.example:cart:1.0.0 is neither in %s nor" % empty in error.message
        assert running(cluster) == {}


def test_databases_are_migrated_while_the_former_version_serves(tmp_path):
    with members(tmp_path, bad_migration="V002") as cluster:
        release(cluster, tmp_path, "1.0.0")
        slice_jar(tmp_path / "cart-1.1.0.jar", "org.example:cart:1.1.0", routes=ROUTES)
        jar = blueprint_jar(tmp_path / "shop-1.1.0.jar", SHOP % ("1.1.0", "1.1.0"), "V001__a.sql")
        result = release(cluster, tmp_path, "1.1.0", src=str(jar), stand_in=False)
        assert result["release"]["migrated"] == {"database": ["V001__a.sql"]}
        assert running(cluster) == {"org.example:cart:1.1.0": 1}
        files = ("V001__a.sql", "V002__b.sql")
        jar = blueprint_jar(tmp_path / "shop-1.2.0.jar", SHOP % ("1.2.0", "1.2.0"), *files)
        cluster.disks.journal = FAILED.encode()
        error = failure(cluster, tmp_path, "1.2.0", src=str(jar))
        assert error.kind == "not_migrated"
        assert "V002__b.sql has failed: syntax error at or near. The new" in error.message
        assert running(cluster) == {"org.example:cart:1.1.0": 1}


def test_a_first_version_does_not_start_without_its_tables(tmp_path):
    with members(tmp_path, bad_migration="V001") as cluster:
        slice_jar(tmp_path / "cart-1.0.0.jar", "org.example:cart:1.0.0", routes=ROUTES)
        jar = blueprint_jar(tmp_path / "shop-1.0.0.jar", SHOP % ("1.0.0", "1.0.0"), "V001__a.sql")
        assert failure(cluster, tmp_path, "1.0.0", src=str(jar)).kind == "not_migrated"
        assert running(cluster) == {}
        assert cluster.get("n1", "/api/blueprints") == {}


def test_what_stays_is_said(tmp_path, monkeypatch):
    """Without a way back, and if a member starts after the first look."""
    with members(tmp_path, app_errors="cart:1.1") as cluster:
        release(cluster, tmp_path, "1.0.0")
        error = failure(cluster, tmp_path, "1.1.0", auto_revert=False)
        assert error.message.endswith("The new version stays: 'auto_revert' is false.")
        assert running(cluster) == {"org.example:cart:1.1.0": 1}
        starting = [Finding("starting", "n3 is starting.")]
        monkeypatch.setattr(deploy, "unsafe_to_write", lambda *_asked: starting)
        assert failure(cluster, tmp_path, "1.2.0").kind == "refused"
        assert running(cluster) == {"org.example:cart:1.1.0": 1}


def test_a_version_that_stays_says_what_is_known_of_the_previous_one(tmp_path):
    with members(tmp_path, app_errors="cart") as cluster:
        first = failure(cluster, tmp_path, "1.0.0")
        assert first.message.endswith("The new version stays: there is no previous one.")
        second = failure(cluster, tmp_path, "1.1.0", healthy_deadline=2.0)
        assert "requests to /cart/count just before the change (500" in second.message
        assert running(cluster) == {"org.example:cart:1.1.0": 1}


@pytest.mark.lengthy
def test_a_version_that_answers_with_errors(tmp_path, monkeypatch):
    """The former one comes back, even if another run was interrupted after the change.

    A slice that only the new one has goes away.
    """

    def interrupt(_check, _watched):
        raise KeyboardInterrupt

    with members(tmp_path, app_errors="cart:1.1") as cluster:
        release(cluster, tmp_path, "1.0.0")
        slice_jar(tmp_path / "orders.jar", "org.example:orders:1.0.0")
        more = '\n[[slices]]\nartifact = "org.example:orders:1.0.0"\n'
        monkeypatch.setattr(deploying, "SHOP", SHOP + more)
        with monkeypatch.context() as patch, pytest.raises(KeyboardInterrupt):
            patch.setattr(deploy.Check, "judge_new_version", interrupt)
            release(cluster, tmp_path, "1.1.0")
        assert running(cluster) == dict.fromkeys(
            ["org.example:cart:1.1.0", "org.example:orders:1.0.0"], 1
        )
        error = failure(cluster, tmp_path, "1.1.0")
        assert error.kind == "bad_version"
        assert "500 it broke (simulated)" in error.message
        assert error.data["result"]["requests"]["after"]["failed"] > 0
        assert error.data["rolled_back"]
        assert running(cluster) == {"org.example:cart:1.0.0": 1}


@pytest.mark.parametrize(
    ("options", "problem"),
    [
        ({"src": "/nowhere/shop.toml"}, "shop.toml cannot be read"),
        ({"check_path": "http://shop/count"}, "Give only the path, such as /notes/count"),
        ({"jars": ["/nowhere"]}, "/nowhere, which is no directory"),
    ],
)
def test_bad_input(tmp_path, options, problem):
    with SimCluster(1) as cluster:
        error = failure(cluster, tmp_path, "1.0.0", **options)
        assert error.kind == "bad_input"
        assert problem in error.message


def test_a_blueprint_that_replaces_an_earlier_id_is_named_as_in_its_file(tmp_path):
    with members(tmp_path) as cluster:
        for version in ("1.0.0", "1.1.0"):
            release(cluster, tmp_path, version)
        text = SHOP % ("1.1.0", "1.1.0") + "instances = 2\n"
        result = run(blueprint, cluster, cluster.disks, check_mode=True, content=text)
        assert result["msg"].startswith("org.example:shop:1.1.0 would be applied")
