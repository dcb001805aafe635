# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""aether_deploy gets past the races of the product, and keeps an application that runs."""

from __future__ import annotations

import contextlib
from dataclasses import replace
from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics import waiting
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster import entries, failures
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha import slices
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.deploying import (
    executor as april,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.deploying import (
    races,
    restoration,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.dialect.api import (  # noqa: E501
    v1,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.instances import (
    owner,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations import session
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    application,
    artifact,
    blueprint,
    check,
    deploy,
    executor,
    follow,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import state
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from simnode.failing import Failing
from simnode.testing import SimCluster
from support.files.slice_jars import slice_jar
from support.hosts.disks import LocalDisks, run, start

pytestmark = pytest.mark.lengthy

NAMES = ("front", "prices", "taxes")
QUICK = {"min_healthy_time": 0.3, "revert_after": 0.3, "healthy_deadline": 60.0}


@pytest.fixture(autouse=True)
def quick_races(quick, monkeypatch):
    monkeypatch.setattr(executor, "SOON", 0.1)
    monkeypatch.setattr(check, "SHORTEST_BEFORE", 0.2)
    monkeypatch.setattr(entries, "PROVEN_AFTER", 0.04)
    monkeypatch.setattr(follow, "REMOVED_WITHIN", 0.3)
    for name in ("CALM_AFTER", "MISSING_AFTER", "GIVEN_UP_AFTER"):
        monkeypatch.setattr(races, name, 0.3)
    monkeypatch.setattr(executor, "REST_WITHIN", 60.0)  # on a busy machine, too, all instances come


@contextlib.contextmanager
def members(folder, **switches):
    with SimCluster(3, **switches) as cluster:
        cluster.disks, cluster.files = LocalDisks(folder, cluster.ids), folder
        start(cluster, cluster.disks)
        yield cluster


def release(cluster, version="1.0.0", names=NAMES, resources=(), **options):
    """The first slice has the route, and calls the second one."""
    text = 'id = "org.example:shop:%s"\n' % version
    for name in names:
        built = "org.example:%s:%s" % (name, version)
        routes = [("GET", "/" + name, "public")]
        calls = ["org.example:%s:^%s" % (names[1], version)] if name == names[0] else []
        slice_jar(cluster.files / (name + ".jar"), built, resources, routes, calls)
        text += '[[slices]]\nartifact = "%s"\ninstances = 3\n' % built
    (cluster.files / "shop.toml").write_text(text)
    given = {"src": str(cluster.files / "shop.toml"), "check_path": "/" + names[0], **QUICK}
    return run(deploy, cluster, cluster.disks, folder=str(cluster.files), **given | options)


def failure(cluster, *arguments, **options):
    with pytest.raises(AetherError) as error:
        release(cluster, *arguments, **options)
    return error.value


def switch(cluster, **switches):
    for node in cluster.ids:
        cluster.set(node, **switches)


def loaded(cluster):
    """What the nodes run by their own word, without the group."""
    told = [cluster.get(node, "/api/node/slices").get("slices", []) for node in cluster.ids]
    return sorted(one.partition(":")[2] for slices in told for one in slices)


def whole(version):
    return sorted("%s:%s" % (name, version) for name in NAMES * 3)


def writes(result):
    """Of blueprints, without the second one of each try."""
    sent = [a for a in result["actions"] if a["path"].startswith("/api/blueprint")]
    return [action["method"] for action in sent if not action["why"].startswith("once more")]


def test_a_caller_that_was_activated_too_early_costs_no_other_slice(tmp_path):
    """The instances take a while, so the second write of the blueprint is there in time."""
    with members(tmp_path, early_slice="front", slice_delay=50.0) as cluster:
        for version in ("1.0.0", "1.1.0"):
            switch(cluster, early_activations=4)
            assert set(writes(release(cluster, version))) == {"POST"}
            assert loaded(cluster) == whole(version)
        begun = [e for e in cluster.get("n1", "/api/events") if e["type"] == "DEPLOYMENT_STARTED"]
        assert sum(":prices:" in event["details"]["artifact"] for event in begun) == 2 * 3


def test_after_a_removal_only_a_first_release_gets_another_try(tmp_path, monkeypatch):
    """It waits for the end of the removal. For a new version the way back is quicker."""
    monkeypatch.setattr(april, "keep_from_removal", lambda *_blueprint: None)
    with members(tmp_path, early_slice="front", early_activations=3, removal_lasts=8.0) as cluster:
        assert len(writes(release(cluster))) > 1
        assert "not found in SliceStore" not in str(cluster.get("n1", "/api/events"))
        switch(cluster, early_slice="front:1.1", early_activations=3)
        error = failure(cluster, "1.1.0")
        assert "run this again" in error.message and "tries" not in error.message
        assert error.data["rolled_back"] and loaded(cluster) == whole("1.0.0")


def test_a_removal_ends_well_and_names_the_nodes_that_do_not_end_it(tmp_path, monkeypatch):
    with members(tmp_path, removal_lasts=1e6) as cluster:
        release(cluster)
        monkeypatch.setattr(entries, "OLD_AFTER", 0.5)
        result = run(blueprint, cluster, cluster.disks, id="org.example:shop", state="absent")
        assert result["blueprint"]["state"] == "absent"
        lines = result["msg"].splitlines()
        assert lines[0] == "org.example:shop is deleted."
        assert lines[2].split() == ["front", "1.0.0", "-", "3", "->", "0"]
        assert lines[-1].startswith("front, prices, taxes may still answer on n1, n2, n3,")


def test_a_release_right_after_a_removal_waits_for_its_end(tmp_path, monkeypatch):
    """The removal lasts until the release says that it waits."""

    def end_it(self, look, timeout, *more, **named):
        def poll():
            met, sentence = look()
            if not met and sentence.startswith("Waiting for the removal"):
                switch(cluster, removal_lasts=0.0)
            return met, sentence

        return wait(self, poll, timeout, *more, **named)

    wait = session.Session.wait
    monkeypatch.setattr(session.Session, "wait", end_it)
    monkeypatch.setattr(follow, "UNLOADED_WITHIN", 60.0)
    with members(tmp_path, removal_lasts=1e6) as cluster:
        release(cluster)
        cluster.request("DELETE", "n1", "/api/blueprint/org.example:shop:1.0.0")
        cluster.wait(lambda: "ACTIVE" not in str(cluster.get("n1", "/api/slices")), "the removal")
        assert writes(release(cluster)) == ["POST"]
        assert loaded(cluster) == whole("1.0.0")


def test_a_race_that_is_lost_each_time_brings_the_former_version_back(tmp_path):
    race = {"early_slice": "front:1.1", "early_activations": 1000, "slice_stays": True}
    with members(tmp_path, **race) as cluster:
        release(cluster)
        error = failure(cluster, "1.1.0")
        assert "The blueprint had 3 tries" in error.message
        assert error.data["rolled_back"] and loaded(cluster) == whole("1.0.0")


def test_a_restore_applies_again_what_has_lost_a_race(tmp_path):
    saved = {"path": str(tmp_path / "saved"), "stable_for": 0.0}
    with members(tmp_path, early_slice="front") as cluster:
        release(cluster)
        run(state, cluster, cluster.disks, state="saved", **saved)
        run(blueprint, cluster, cluster.disks, id="org.example:shop", state="absent")
        switch(cluster, early_activations=6)
        result = run(state, cluster, cluster.disks, **saved)
        assert loaded(cluster) == whole("1.0.0") and len(writes(result)) > 1
        assert len(set(result["restored"])) == len(result["restored"])


@pytest.mark.parametrize("task", ["deploy", "restore"])
def test_instances_that_are_given_up_come_with_another_try(tmp_path, monkeypatch, task):
    """No event tells of them. Without two of three, the slice is below its minimum."""
    monkeypatch.setattr(restoration, "GIVEN_UP_AFTER", 0.3)
    monkeypatch.setattr(follow.NewEvents, "read", lambda _self: [])
    monkeypatch.setattr(Failing, "removed", lambda _self: {})
    for module in (restoration, april):
        monkeypatch.setattr(module, "keep_from_removal", lambda *_blueprint: None)
    saved = {"path": str(tmp_path / "saved"), "stable_for": 0.0}
    with members(tmp_path, early_slice="front") as cluster:
        if task == "restore":
            release(cluster)
            run(state, cluster, cluster.disks, state="saved", **saved)
            run(blueprint, cluster, cluster.disks, id="org.example:shop", state="absent")
        switch(cluster, early_activations=2)
        result = (
            run(state, cluster, cluster.disks, **saved) if task == "restore" else release(cluster)
        )
        assert loaded(cluster) == whole("1.0.0") and writes(result) == ["POST", "POST"]


def test_a_restore_ends_well_with_the_minimum_of_each_slice(tmp_path):
    saved = {"path": str(tmp_path / "saved"), "stable_for": 0.0}
    with members(tmp_path) as cluster:
        release(cluster)
        run(state, cluster, cluster.disks, state="saved", **saved)
        run(blueprint, cluster, cluster.disks, id="org.example:shop", state="absent")
        switch(cluster, stuck_loads=1)
        result = run(state, cluster, cluster.disks, timeout=3.0, **saved)
        assert "Warning: each slice has its minimum" in result["msg"]
        assert "has 2 of 3 active" in result["msg"] and len(loaded(cluster)) == 8


def test_a_slice_that_cannot_start_gets_no_second_try_beside_a_race(tmp_path):
    with members(tmp_path, slice_fail="1.1.0") as cluster:
        release(cluster)
        error = failure(cluster, "1.1.0")
        assert error.kind == "failed" and error.message.count("IllegalStateException") == 1
        # The new version, and the rollback.
        assert writes(error.data["result"]) == ["POST", "POST"]
        assert loaded(cluster) == whole("1.0.0")


@pytest.mark.parametrize(
    "fault", [pytest.param("phantoms", marks=pytest.mark.slow), "stuck_loads", "lost_activations"]
)
def test_an_application_with_its_minimum_stays(tmp_path, monkeypatch, fault):
    monkeypatch.setattr(executor, "REST_WITHIN", 1.2)
    with members(tmp_path) as cluster:
        if fault == "phantoms":
            release(cluster)
        switch(cluster, **{fault: 1})
        if fault == "phantoms":
            run(blueprint, cluster, cluster.disks, id="org.example:shop", state="absent")
        result = release(cluster)
        assert list(result["release"]["missing"].values()) == [1]
        assert "runs 2 of 3 instances" in result["msg"]
        assert "DELETE" not in writes(result) and len(loaded(cluster)) >= 8


def test_a_last_instance_that_does_not_come_at_the_end_is_named(tmp_path, monkeypatch):
    def last_step(*step):
        switch(cluster, stuck_loads=1)
        return apply(*step)

    apply = slices.Slices.apply
    with members(tmp_path) as cluster:
        release(cluster)
        monkeypatch.setattr(executor, "REST_WITHIN", 1.2)
        monkeypatch.setattr(owner.Owner, "before_removal", lambda *_asked: True)
        monkeypatch.setattr(slices.Slices, "apply", last_step)
        assert "runs 2 of 3 instances" in release(cluster, "1.1.0", stand_in=False)["msg"]


@pytest.mark.parametrize(("stuck", "has_minimum"), [(1, True), (2, False)])
def test_a_look_tells_whether_each_slice_has_its_minimum(tmp_path, stuck, has_minimum):
    with members(tmp_path, stuck_loads=stuck) as cluster:
        text = 'id = "org.example:shop:1.0.0"\n[[slices]]\nartifact = "%s"\ninstances = 3\n'
        front = "org.example:front:1.0.0"
        slice_jar(tmp_path / "front.jar", front)
        run(artifact, cluster, cluster.disks, src=str(tmp_path / "front.jar"), artifact=front)
        with pytest.raises(AetherError, match="Not done after"):
            run(blueprint, cluster, cluster.disks, content=text % front, timeout=0.0)
        cluster.wait(lambda: len(loaded(cluster)) == 3 - stuck, "the other instances")
        cluster.wait(
            lambda: "ACTIVATING" not in str(cluster.get("n1", "/api/slices")), "their start"
        )
        result = run(info, cluster, cluster.disks, keeper_port=0)
        assert (result["settled"], result["has_minimum"]) == (False, has_minimum)


def test_the_wait_for_the_rest_counts_for_the_time_that_a_version_is_watched(monkeypatch):
    clock = SimpleNamespace(now=100.0)
    monkeypatch.setattr(waiting, "time", SimpleNamespace(monotonic=lambda: clock.now))
    monkeypatch.setattr(executor, "REST_WITHIN", 12.0)
    enough = SimpleNamespace(documents=(), running={}, is_enough=lambda _look: True)
    running = executor.Executor(SimpleNamespace(last=SimpleNamespace(reliable_ids=())), enough)
    assert not running._gives_up_the_rest(None, 10.0)
    clock.now += 8  # another try begins
    assert not running._gives_up_the_rest(None, 2.0)
    clock.now += 2
    assert running._gives_up_the_rest(None, 2.0)


def test_good_answers_of_a_first_release_count_from_its_last_bad_one(monkeypatch):
    def at(second, problem=""):
        return check.Answered(second, "n1", 0.01, problem)

    monkeypatch.setattr(check, "time", SimpleNamespace(monotonic=lambda: 100.0))
    options = {"check_path": "", "check_headers": {}, "min_healthy_time": 10.0}
    asked = check.Check(SimpleNamespace(client=None), (), options)
    told = [at(80.0, "404"), at(91.0), at(93.0, "503"), at(94.0)]
    asked.between = lambda start, *_end: [answer for answer in told if answer.at >= start]
    asked.judge_new_version(12.0)
    assert asked.during("after") == [at(94.0)]
    asked.judge_new_version(5.0)
    assert asked.during("after") == []


def test_an_application_below_its_minimum_is_not_released(tmp_path):
    with members(tmp_path) as cluster:
        release(cluster)
        switch(cluster, stuck_loads=2)
        error = failure(cluster, "1.1.0", healthy_deadline=2.0)
        assert error.kind == "not_settled" and error.data["rolled_back"]
        assert loaded(cluster) == whole("1.0.0")


def test_nobody_waits_for_an_old_entry_of_an_instance_that_runs(tmp_path, monkeypatch):
    """Only its own node tells of its start: the others have restarted since."""

    def set_back(client, endpoint):
        view = read_view(client, endpoint)
        old = [replace(i, state="LOADING") if i.node == "n3" else i for i in view.instances]
        return replace(view, instances=tuple(old))

    def only_of_n3(client, endpoint, since=""):
        return slice_events(client, endpoint, since) if endpoint.name == "n3" else []

    read_view, slice_events = v1.read_view, v1.slice_events
    with members(tmp_path) as cluster:
        release(cluster)
        monkeypatch.setattr(v1, "read_view", set_back)
        monkeypatch.setattr(v1, "slice_events", only_of_n3)
        monkeypatch.setattr(info, "SECOND_LOOK", 0.05)
        result = run(info, cluster, cluster.disks, keeper_port=0)
        assert result["settled"] and result["attention"] == []


@pytest.mark.parametrize(
    ("told", "has_started"),
    [
        ("STARTED COMPLETED", True),
        ("STARTED FAILED COMPLETED", False),
        ("STARTED COMPLETED STARTED FAILED COMPLETED COMPLETED", False),
        ("STARTED FAILED COMPLETED STARTED", False),
        ("STARTED FAILED COMPLETED STARTED COMPLETED", True),
    ],
)
def test_what_a_node_tells_after_a_failure_proves_no_start(told, has_started):
    events = [
        failures.Event(str(second), "DEPLOYMENT_" + kind, artifact="front", node="n1")
        for second, kind in enumerate(told.split())
    ]
    assert bool(failures.past_their_start(events, "")) == has_started


@pytest.mark.parametrize(
    ("told", "has_started"),
    [("STARTED", False), ("STARTED COMPLETED STARTED", True), ("COMPLETED FAILED STARTED", False)],
)
def test_a_begin_long_ago_counts_only_after_a_start(told, has_started):
    events = [
        failures.Event(str(second), "DEPLOYMENT_" + kind, artifact="front", node="n1")
        for second, kind in enumerate(told.split())
    ]
    assert bool(failures.past_their_start(events, long_ago="9")) == has_started


def test_people_read_tables_and_one_line_for_each_reason(tmp_path):
    with members(tmp_path) as cluster:
        release(cluster)
        assert release(cluster, "1.1.0", check_mode=True)["msg"].splitlines() == [
            "org.example:shop:1.1.0 would be deployed.",
            "SLICE   FROM   TO     INSTANCES",
            "front   1.0.0  1.1.0  3",
            "prices  1.0.0  1.1.0  3",
            "taxes   1.0.0  1.1.0  3",
            "JARs for the hosts: 3.",
        ]
        needs = [("SqlConnector", "database.stock"), ("HttpClient", "http")]
        error = failure(cluster, "1.1.0", resources=needs)
        _head, *reasons = error.message.splitlines()
        assert [line.partition(" needs ")[0] for line in reasons] == [
            "- front, prices, taxes: each"
        ] * 2
        assert len(error.data["refusals"]) == 6


def test_many_slices_fit_into_a_terminal(tmp_path):
    names = ["ticketing-reservation-and-payment-of-many-seats-of-a-hall-%d" % n for n in (1, 2)]
    with members(tmp_path) as cluster:
        release(cluster, names=names)
        shown = run(application, cluster, cluster.disks)
        lines = [*shown["application_table"], *shown["slice_table"]]
        assert "\n".join(shown["slice_table"]).count("org.example") == 1
        lines += run(info, cluster, cluster.disks)["table"]
        assert max(map(len, lines)) <= 100 and "[...]" not in str(lines)
