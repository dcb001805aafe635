# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Consumers of streams and scheduled tasks on a simulated cluster."""

from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.client import (
    Answer,
    EndpointTrouble,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.api.management.api import API
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    deploy,
    subscriptions,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import (
    pauses,
    settings,
    state,
    threshold,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.switchover import (
    copy,
    side,
)
from simrc4 import world
from support.clusters.rc4_members import CART, OPEN, FiveMembers, Members
from support.clusters.rc4_tasks import paused
from support.files.slice_jars import slice_jar
from support.hosts.disks import run
from support.hosts.keeper_hosts import Hosts, keeper_program, shorten_waits

pytestmark = pytest.mark.usefixtures("quick_checks")

RESUME_IN_NEW_VERSION = "/api/v1/scheduled-tasks/resume/jobs.bill/org.example:cart:2.0.0/bill"
BINDINGS = [("scheduled", "sweep"), ("scheduled", "bill"), ("stream", "onOrder")]
MANIFEST = [
    f"reactive.{number}.{key}={value}"
    for number, (category, method) in enumerate(BINDINGS)
    for key, value in (("category", category), ("method", method), ("config", f"jobs.{method}"))
]


def release(cluster, version="1.0.0"):
    options = cluster.build(version)
    routes = [("GET", "/cart/count", "public")]
    jar = cluster.folder / f"cart-{version}.jar"
    slice_jar(jar, f"org.example:cart:{version}", (), routes, more=MANIFEST)
    cluster.task(deploy, **options)


def scale(cluster, count):
    cluster.request("n1", "POST", "/api/v1/scale", {"artifact": CART, "instances": count})
    cluster.until(lambda: cluster.active() == {CART: count})


def lost(cluster, disks):
    def ask(params, session):
        said = []
        session.progress = said.append
        session.observe()
        return subscriptions.lost_subscriptions(session), said

    task = SimpleNamespace(ARGUMENT_SPEC={}, run=ask)
    return run(task, cluster, disks, cluster_secret=world.SECRET, read_timeout=3.0)


@pytest.mark.parametrize("has_disks", [True, False])
@pytest.mark.lengthy
def test_a_lost_consumer_is_named_until_the_advice_is_followed(tmp_path, has_disks):
    with FiveMembers(tmp_path).start_all() as cluster:
        disks = cluster.hosts if has_disks else None
        release(cluster)
        scale(cluster, 4)
        assert lost(cluster, disks) == ({}, [])
        scale(cluster, 3)
        sentence = lost(cluster, disks)[0][CART]
        assert "without the stream consumer onOrder (jobs.onOrder). Scale it to 4" in sentence
        assert sentence in cluster.attention()
        scale(cluster, 4)
        assert lost(cluster, disks) == ({}, [])


@pytest.mark.lengthy
def test_unreadable_lists_lose_nothing_and_that_is_said(tmp_path, monkeypatch):
    def unreadable(_client, _endpoint):
        raise EndpointTrouble("error", "it fails")

    with FiveMembers(tmp_path).start_all() as cluster:
        release(cluster)
        for question in ("consumers", "scheduled_tasks"):
            monkeypatch.setitem(vars(API), question, unreadable)
        sentences, said = lost(cluster, cluster.hosts)
        assert not sentences
        assert "The scheduled tasks are not checked: not every member lists them." in said


def listed_in(document):
    client = SimpleNamespace(read=lambda *_asked, **_options: Answer(200, document, ""))
    return API.scheduled_tasks(client, SimpleNamespace(url="n1"))


def test_an_empty_list_of_tasks_is_left_out():
    assert listed_in({"activeTimers": 0}) == {}


@pytest.mark.parametrize("document", [{"tasks": [{"slice": CART}]}, []])
def test_another_form_is_not_taken_for_an_empty_list(document):
    with pytest.raises(EndpointTrouble, match="wrong data"):
        listed_in(document)


def pause_by_hand(cluster, method="bill"):
    path = f"/api/v1/scheduled-tasks/pause/jobs.{method}/{CART}/{method}"
    assert cluster.request("n1", "POST", path).status == 200


def save(cluster, name):
    path = cluster.folder / name
    cluster.task(state, state="saved", path=str(path))
    return str(path)


def fingerprint(cluster):
    return cluster.task(side)["survey"]["state"]


@pytest.mark.lengthy
def test_a_pause_outlasts_a_full_restart(tmp_path):
    with Members(tmp_path).start_all() as cluster:
        release(cluster)
        before = save(cluster, "before")
        pause_by_hand(cluster)
        after = save(cluster, "after")
        assert not cluster.task(state, path=before)["changed"]
        cluster.start_all()
        assert (
            "paused tasks: bill of cart" in cluster.task(state, check_mode=True, path=after)["msg"]
        )
        assert "paused tasks: bill of cart" in cluster.task(state, path=after)["msg"]
        assert paused(cluster) == ["bill"]
        assert not cluster.task(state, path=after)["changed"]


@pytest.mark.lengthy
def test_pauses_that_fail_end_no_step_and_each_says_so(tmp_path, monkeypatch):
    def unreadable(_session):
        raise AetherError("no_member_answers", "No member answers.")

    with Members(tmp_path).start_all() as cluster:
        release(cluster)
        pause_by_hand(cluster)
        path = save(cluster, "state")
        cluster.start_all()
        monkeypatch.setattr(pauses, "read_tasks", unreadable)
        assert "could not be paused: bill of cart" in cluster.task(state, path=path)["msg"]
        assert "may run in standby" in cluster.task(side, check="paused")["warnings"][0]
        assert not cluster.task(side, check="resumed")["changed"]


@pytest.mark.lengthy
def test_keepers_restore_a_pause(tmp_path, monkeypatch):
    cluster = Members(tmp_path)
    with (
        keeper_program(tmp_path / "program") as program,
        Hosts(program, tmp_path, cluster) as hosts,
    ):
        shorten_waits(monkeypatch)
        release(cluster)
        hosts.settle()
        pause_by_hand(cluster)
        hosts.settle()
        cluster.start_all()
        hosts.restarted(*cluster.ids)
        hosts.settle()
        assert paused(cluster) == ["bill"]


@pytest.mark.lengthy
def test_a_standby_resumes_only_what_it_has_paused_and_is_no_part_of_the_state(tmp_path):
    with Members(tmp_path).start_all() as cluster:
        release(cluster)
        pause_by_hand(cluster)
        before = fingerprint(cluster)
        assert cluster.task(side, check="paused")["changed"]
        assert not cluster.task(side, check="paused")["changed"]
        assert paused(cluster) == ["bill", "sweep"]
        assert fingerprint(cluster) == before
        cluster.task(side, check="resumed")
        assert paused(cluster) == ["bill"]
        assert "aether-standby-tasks" not in cluster.get("n1", "/config/overrides")


@pytest.mark.lengthy
def test_a_new_version_on_the_target_gets_the_pauses_of_the_source(tmp_path):
    with Members(tmp_path).start_all() as cluster:
        release(cluster)
        pause_by_hand(cluster)
        source = fingerprint(cluster)
        cluster.task(side, check="paused", source_state=source)
        release(cluster, "2.0.0")
        assert paused(cluster) == ["bill"]  # the standby has paused the other one
        cluster.request("n1", "POST", RESUME_IN_NEW_VERSION)
        cluster.task(side, check="paused", source_state=source)
        assert paused(cluster) == ["bill", "sweep"]
        cluster.task(side, check="resumed")
        assert paused(cluster) == ["bill"]


@pytest.mark.lengthy
def test_what_a_target_has_from_its_own_backup_is_refused_or_removed(tmp_path, monkeypatch):
    """The simulated node has no backup. So one cluster is the source, and later the target."""
    monkeypatch.setattr(copy, "EQUAL_WITHIN", 0.0)
    with Members(tmp_path, OPEN + "[backup]\nenabled = true\n").start_all() as cluster:
        cluster.task(settings, config={"greeting": "new"})
        source = fingerprint(cluster)
        path = save(cluster, "source")
        release(cluster)
        cluster.task(settings, config={"greeting": "old", "removed": "1"})
        cluster.request("n1", "POST", "/api/v1/logging/levels", {"logger": "a", "level": "OFF"})
        for metric in ("cpu.usage", "queue"):
            cluster.task(threshold, metric=metric, warning=0.1, critical=0.2)
        cluster.task(state, path=path)
        message = cluster.refusal(side, check="equal", source_state=source).message
        for name in ("shop", "greeting", "removed", "level a", "cpu.usage", "queue"):
            assert name in message
        cluster.task(side, check="empty")
        cluster.task(state, path=path)
        cluster.task(side, check="equal", source_state=source)
        assert fingerprint(cluster) == source


@pytest.mark.parametrize("switch", ["", "slice_fail", "app_errors"])
@pytest.mark.lengthy
def test_a_pause_outlasts_a_new_version_and_its_rollback(tmp_path, switch):
    with Members(tmp_path).start_all() as cluster:
        release(cluster)
        cluster.request("n1", "POST", f"/api/v1/scheduled-tasks/pause/jobs.bill/{CART}/bill")
        if switch:
            cluster.switch_all(**{switch: "1.1.0"})
            with pytest.raises(AetherError, match="Restored the previous state"):
                release(cluster, "1.1.0")
        else:
            release(cluster, "1.1.0")
        assert paused(cluster) == ["bill"]
