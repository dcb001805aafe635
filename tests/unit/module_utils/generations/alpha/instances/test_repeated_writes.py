# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""No planned move changes a slice on a member that may still repeat its last start or unload."""

import contextlib
import time

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.client import EndpointTrouble
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.look import Layout
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.model import Instance
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.dialect import api
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.instances import (
    owner,
    repeated_writes,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.session import Session
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import drain
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.step_log import StepLog
from support.clusters.fakes import parameters
from support.clusters.routed import RoutedCluster, artifact
from support.plays.simulated_plays import April

pytestmark = pytest.mark.lengthy

MAIL = artifact("mail")
REPEATED_WITHIN = repeated_writes.REPEATED_WITHIN  # before unit_clock.py shortens it
MORE_MAIL = [owner.Move("add", MAIL)]
TOPICS = {"publishers": "cart=messaging.orders", "subscribers": "mail=messaging.orders"}


class SlowApril(April):
    """These tests keep the real wait, in which quick nodes would only cost processor time."""

    @staticmethod
    def CLUSTER(size, **options):
        return RoutedCluster(size, **{**options, "time_factor": 0.2})


@pytest.fixture
def plays(tmp_path, monkeypatch):
    """Three members that all run the subscriber. A lower count unloads it on n3."""
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    monkeypatch.setattr(repeated_writes, "REPEATED_WITHIN", REPEATED_WITHIN)
    switches = {**TOPICS, "unloads": "mail=n3"}
    with contextlib.closing(SlowApril(tmp_path, monkeypatch, **switches)) as made:
        made.put_jar(MAIL)
        made.cluster.deploy("shop", cart=2, mail=3)
        yield made


@contextlib.contextmanager
def guard_of(plays, folder=None):
    options = parameters(drain, endpoints=plays.cluster.endpoint_list())
    with Session(options, folder=folder) as session:
        session.observe()
        yield owner.owner_of(session)


def graceful_restart(plays):
    step = {"node": "n2", "action": "restart", "peers": plays.names, "drain": True}
    plays.step({**step, "number": 1, "count": 1, "graceful": {"mark": "/mark"}})


def drain_with_room(plays):
    plays.task(drain, name="n2", make_room=True)


def drain_after_scaling(plays):
    plays.scale_slices(MAIL, 2)
    plays.task(drain, name="n2")


def back_on_duty(plays):
    plays.task(drain, name="n3", make_room=True)
    plays.task(drain, name="n3", state="active")


def scaling_down_and_up(plays):
    plays.scale_slices(MAIL, 2)
    plays.scale_slices(MAIL, 3)


def move_for_routes(plays, move):
    plays.scale_slices(MAIL, 2)
    with guard_of(plays) as guard:
        guard._follow(lambda planner: None if "n3" in planner.routing.hosts[MAIL] else move)


def drain_for_routes(plays):
    move_for_routes(plays, owner.Move("drain", "n2"))


def extra_instance(plays):
    move_for_routes(plays, owner.Move("add", MAIL))


@pytest.mark.parametrize(
    "change",
    [
        graceful_restart,
        drain_with_room,
        drain_after_scaling,
        back_on_duty,
        scaling_down_and_up,
        drain_for_routes,
        extra_instance,
    ],
)
def test_a_repeated_unload_finds_no_new_instance(plays, change):
    plays.cluster.set("n3", repeats_unloads=1)
    change(plays)
    assert not plays.cluster.nodes["n3"].switches.repeats_unloads
    time.sleep(REPEATED_WITHIN)
    assert "n3" in plays.cluster.hosts("mail")
    assert starts_on(plays, "n3") == 2  # the deployment's, and this change's
    assert plays.cluster.losing("cart", "mail") == []


def starts_on(plays, member):
    events = plays.cluster.get(member, "/api/events")
    begun = [event["details"] for event in events if event["type"] == "DEPLOYMENT_STARTED"]
    return begun.count({"artifact": MAIL, "nodeId": member})


def scaling_down(plays):
    plays.scale_slices(MAIL, 2)


def drain_of_the_new_host(plays):
    plays.task(drain, name="n3", make_room=True)


@pytest.mark.parametrize("change", [scaling_down, drain_of_the_new_host])
def test_a_repeated_start_revives_no_entry(plays, change):
    plays.cluster.scale("mail", 2)
    plays.cluster.set("n3", repeats_starts=1)
    plays.cluster.scale("mail", 3)
    change(plays)
    assert not plays.cluster.nodes["n3"].switches.repeats_starts
    events = plays.cluster.get("n3", "/api/events")
    time.sleep(REPEATED_WITHIN)
    assert plays.cluster.get("n3", "/api/events") == events
    assert plays.cluster.hosts("mail") == ["n1", "n2"]
    assert plays.cluster.losing("cart", "mail") == []


@pytest.mark.parametrize(
    ("move", "members"),
    [
        (owner.Move("unload", MAIL), {"n1", "n2"}),
        (owner.Move("add", MAIL), {"n3"}),
        (owner.Move("drain", "n2"), {"n2", "n3"}),
    ],
)
def test_a_move_concerns_each_member_that_the_leader_may_choose(move, members):
    entries = {node: Instance(MAIL, node, "ACTIVE", "") for node in ("n1", "n2")}
    layout = Layout("n1", frozenset({"n1", "n2", "n3"}), {}, {MAIL: entries}, {MAIL: 2}, {}, ())
    assert repeated_writes.places_of(move, layout) == {(member, MAIL) for member in members}


def test_only_the_changed_slice_waits_and_only_until_its_member_restarts(plays):
    plays.scale_slices(MAIL, 2)
    with guard_of(plays) as guard:
        assert not guard.outlast_repeated_writes([owner.Move("add", artifact("cart"))])
        assert repeated_writes.last_changes(guard.session, MORE_MAIL)
    plays.step({"node": "n3"})
    with guard_of(plays) as guard:
        assert not guard.outlast_repeated_writes(MORE_MAIL)


def test_a_member_whose_events_cannot_be_read_causes_no_wait(plays, monkeypatch):
    def unreadable(*_asked):
        raise EndpointTrouble("hanging", "no answer")

    plays.scale_slices(MAIL, 2)
    with guard_of(plays) as guard:
        assert repeated_writes.last_changes(guard.session, MORE_MAIL)
        monkeypatch.setitem(vars(repeated_writes.v1), "steps", unreadable)
        assert not guard.outlast_repeated_writes(MORE_MAIL)


def test_nothing_waits_after_a_stuck_drain(plays):
    with guard_of(plays) as guard:
        assert not guard.empty("n3")  # no member is free for the subscriber
        assert not guard.outlast_repeated_writes([owner.Move("unload", MAIL)])


def test_a_clock_that_is_ahead_costs_one_wait(plays, monkeypatch):
    in_an_hour = repeated_writes.LastChange("n3", MAIL, int(time.time()) + 3600, -3600)
    monkeypatch.setattr(repeated_writes, "last_changes", lambda *_asked: {in_an_hour})
    with guard_of(plays) as guard:
        began = time.monotonic()
        assert guard.outlast_repeated_writes(MORE_MAIL)
        assert not guard.outlast_repeated_writes(MORE_MAIL)
    assert time.monotonic() - began == pytest.approx(REPEATED_WITHIN, abs=2)


def test_an_entry_that_flaps_for_good_delays_a_move_only_twice(plays, monkeypatch):
    def just_now(*_asked):
        return {repeated_writes.LastChange("n3", MAIL, int(time.time()))}

    monkeypatch.setattr(repeated_writes, "last_changes", just_now)
    with guard_of(plays) as guard:
        began = time.monotonic()
        guard.lower({MAIL: 2})
    assert time.monotonic() - began < 3 * REPEATED_WITHIN
    assert plays.cluster.hosts("mail") == ["n1", "n2"]


def tell_changes(monkeypatch, *seconds):
    """Let n3 have events of the subscriber so many seconds from now, once they have happened."""
    began = int(time.time())

    def steps(_client, _endpoint):
        moments = [began + second for second in seconds if began + second <= time.time()]
        return [api.Step(repeated_writes.STARTED, MAIL, "n3", moment) for moment in moments], True

    monkeypatch.setitem(vars(repeated_writes.v1), "steps", steps)


@pytest.mark.parametrize(
    ("events", "waited"),
    [
        pytest.param([-40], 0, id="an old change"),
        pytest.param([-10], 23, id="a recent change"),
        pytest.param([-31, -1], 32, id="what looks like a repetition counts"),
        pytest.param([-20, 10], 43, id="a repetition during the wait"),
        pytest.param([0, 30, 60, 90], 63, id="at most two waits"),
    ],
)
def test_every_event_counts(plays, monkeypatch, events, waited):
    tell_changes(monkeypatch, *events)
    with guard_of(plays) as guard:
        began = time.monotonic()
        guard.outlast_repeated_writes([owner.Move("unload", MAIL)])
    assert time.monotonic() - began == pytest.approx(waited, abs=2.5)


def test_the_wait_ends_with_the_newest_change(plays, monkeypatch):
    changes = {repeated_writes.LastChange(f"n{age}", MAIL, 0, age) for age in (3, 20)}
    monkeypatch.setattr(repeated_writes, "last_changes", lambda *_asked: changes)
    with guard_of(plays) as guard:
        began = time.monotonic()
        guard.outlast_repeated_writes(MORE_MAIL)
    assert time.monotonic() - began == pytest.approx(REPEATED_WITHIN - 3, abs=2)


def test_the_next_task_knows_of_a_stuck_drain_until_another_step_begins(plays, tmp_path):
    def waits_in_a_new_task():
        with guard_of(plays, str(tmp_path)) as guard:
            return guard.outlast_repeated_writes([owner.Move("unload", MAIL)])

    with guard_of(plays, str(tmp_path)) as guard:
        assert not guard.empty("n3")
    assert not waits_in_a_new_task()
    StepLog(str(tmp_path)).note_stuck_drain(False)
    assert waits_in_a_new_task()
