# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The decisions of a switchover: what is left to do, what is refused, and who serves meanwhile."""

import re
from dataclasses import replace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.standby import Standby
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.needs import (
    Handler,
    Manifest,
    Resource,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.data.own_backup import (
    enabled_backup,
    repositories,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.switchover import (
    checks,
    stages,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.switchover.plan import (
    begun_earlier,
    phase_after,
    plan_switchover,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.switchover.sides import (
    Proof,
    Request,
    Side,
    SideHost,
    Survey,
)

OTHER = {"blue": "green", "green": "blue"}
STATE = {"blueprint shop": "1", "instances of cart": "3"}
SERVING = Survey(is_complete=True, applications=["shop"], state=STATE, balancers={"lb": 1.0})
ROLLBACK = Request(rollback=True, keep_source=True)
NEW = "new"  # a host with nothing on it
ORDER = (
    "build form clear copy match deploy prove compare open close observe reopen withdraw"
    " commit stop"
)


def side(group, *phases, survey=SERVING, **facts):
    hosts = [
        SideHost(
            f"{group}{number}",
            address=f"machine{number}",
            heap_mb=512,
            memory_mb=4096,
            available_mb=2048,
            note=Standby() if phase == NEW else Standby(phase, OTHER[group]),
            runs=phase not in (NEW, "stopped"),
        )
        for number, phase in enumerate(phases)
    ]
    return Side(group, [replace(host, **facts) for host in hosts], survey)


def moments(phases, target, request, failing=""):
    """Yield the phases of all hosts after each note that a run writes."""
    source = OTHER[target]
    sides = side(source, *phases[source]), side(target, *phases[target])
    plan = plan_switchover(*sides, request)
    now = {group: list(each) for group, each in phases.items()}
    passed = []
    for stage in ORDER.split():
        if not stages.Progress(plan.stages, passed, begun_earlier(*sides)).is_due(stage):
            continue
        phase = phase_after(sides[0], request).get(stage)
        hosts = now[source if stage in stages.ON_SOURCE else target]
        for number in range(len(hosts) if phase else 0):
            hosts[number] = phase
            yield {group: tuple(each) for group, each in now.items()}
            if stage == failing:
                break
        if stage != failing:
            passed.append(stage)


def reachable(commands):
    """Find all that these commands can leave, killed at any moment or failing in any stage."""
    states = [{"blue": ("active",) * 2, "green": (NEW,) * 2}]
    for state in states:
        for target, request in commands:
            for failing in ("", "prove", "open", "close", "observe"):
                for moment in moments(state, target, request, failing):
                    if moment not in states:
                        states.append(moment)
    return states


@pytest.mark.lengthy
def test_one_whole_side_serves_after_any_commands_failures_and_interruptions():
    requests = [Request(), Request(keep_source=True), ROLLBACK, Request(rollback=True)]
    states = reachable([(target, request) for target in OTHER for request in requests])
    assert len(states) > 30
    for state in states:
        assert any(set(phases) <= {"active", "promoted"} for phases in state.values()), state


def test_the_same_command_finishes_from_wherever_it_ended():
    for state in reachable([("green", Request())]):
        *_, last = state, *moments(state, "green", Request())
        assert last == {"blue": ("stopped",) * 2, "green": ("active",) * 2}, state


def test_a_rollback_finishes_from_wherever_either_command_ended():
    for state in reachable([("green", Request(keep_source=True)), ("blue", ROLLBACK)]):
        *_, last = state, *moments(state, "blue", ROLLBACK)
        assert last["blue"] == ("active",) * 2, state
        assert set(last["green"]) <= {"standby", NEW}, state


def test_the_target_stays_if_the_source_cannot_take_the_traffic_back():
    planned = ["prove", "open", "close", "observe"]
    assert not stages.Progress(planned, planned[:3]).is_due("withdraw")
    assert stages.Progress(planned, [*planned[:3], "reopen"]).is_due("withdraw")


@pytest.mark.parametrize(
    ("source", "target", "asked", "words"),
    [
        (NEW, "active", Request(), "swapped?"),
        ("standby", "active", Request(), "swapped?"),
        ("stopped", "active", Request(blueprint="another"), "swapped?"),
        ("active", "kept", Request(), "aether_rollback=true"),
        ("promoted", "kept", Request(), "has not finished"),
        ("active", "promoted", Request(blueprint="another"), "other options"),
        ("active", "stopped", ROLLBACK, "nothing to roll back"),
        ("active", "standby", ROLLBACK, "nothing to roll back"),
        ("active", "active", ROLLBACK, "nothing to roll back"),
    ],
)
def test_a_wrong_direction_gets_one_refusal(source, target, asked, words):
    (refusal,) = plan_switchover(side("blue", source), side("green", target), asked).refusals
    assert words in refusal.sentence


@pytest.mark.parametrize(
    ("proof", "cause"),
    [
        (Proof(STATE, STATE, {}), ""),
        (Proof(STATE, {**STATE, "instances of cart": "2"}, {}), ""),
        (Proof({**STATE, "instances of cart": "2"}, STATE, {}), "blue has changed: instances of"),
        (Proof({**STATE, "blueprint blog": "1"}, STATE, {}), "blue has changed: blueprint blog"),
        (Proof(STATE, {}, {}), "green has changed: blueprint shop"),
        (Proof(STATE, STATE, {"aether_jar": "1"}), "has changed: aether_jar"),
    ],
)
def test_a_paused_target_is_built_again_only_after_a_change(proof, cause):
    plan = plan_switchover(side("blue", "active"), side("green", "standby", proof=proof), Request())
    assert ("build" in plan.stages) == bool(cause)
    assert cause in " ".join(plan.notes)


def codes(source, target):
    plan = plan_switchover(source, target, Request())
    return [finding.code for finding in checks.obstacles(source, target, plan.stages)]


@pytest.mark.parametrize(
    ("target", "expected"),
    [
        (side("green", NEW), []),
        (side("green", "active", survey=Survey()), []),
        (side("green", "stopped", is_installed=True, has_saved_applications=True), []),
        (side("green", "active"), ["target_in_use"]),
        (side("green", "active", survey=Survey(no_majority="Wrong key.")), ["target_in_use"]),
        (side("green", NEW, is_installed=True, has_saved_applications=True), ["target_in_use"]),
        (side("green", NEW, busy_ports=[8270]), ["port_taken"]),
        (side("green", NEW, available_mb=600), ["memory"]),
        (side("green", NEW, memory_mb=1200), ["memory"]),
        (side("green", NEW, memory_mb=1200, address="elsewhere"), []),
        (side("green", NEW, is_reached=False), ["unreachable"]),
        (side("green", NEW, has_keeper=False), ["no_balancer"]),
        (side("green", NEW, has_jar=False), ["jar"]),
        (side("green", NEW, foreign=["a unit"]), ["not_switchable"]),
    ],
)
def test_obstacles_of_the_target(target, expected):
    assert codes(side("blue", "active"), target) == expected


@pytest.mark.parametrize(
    ("survey", "has_hooks", "expected"),
    [
        ({"balancers": {}}, False, ["no_balancer"]),
        ({"balancers": {}}, True, []),
        ({"unfit_keepers": ["n1"]}, True, ["not_switchable"]),
        ({"no_majority": "Two are down."}, False, ["not_switchable"]),
        ({"counts": {"cart": 2}, "declared": {"cart": 2}}, False, ["no_place"]),
        ({"counts": {"cart": 2}, "declared": {"cart": 1}}, False, []),
        ({"counts": {"cart": 1}, "declared": {"cart": 2}}, False, []),
    ],
)
def test_obstacles_of_the_source(survey, has_hooks, expected):
    source = side(
        "blue", "active", "active", survey=replace(SERVING, **survey), has_hooks=has_hooks
    )
    assert codes(source, side("green", NEW, has_hooks=has_hooks)) == expected


def test_the_command_that_stops_a_kept_cluster_does_so_whatever_the_inventory_says():
    blue, green = side("blue", "active"), side("green", "kept")
    (refusal,) = plan_switchover(blue, green, Request(keep_source=True)).refusals
    advised = dict(re.findall(r"-e aether_(\w+)=(\w+)", refusal.sentence.partition("stop it")[2]))
    assert (advised["from"], advised["to"]) == ("green", "blue")
    request = Request(keep_source=advised.get("keep_source", "true") == "true")
    assert "stop" in plan_switchover(green, blue, request).stages


CROWDED = replace(SERVING, counts={"g:cart:1": 2}, declared={"g:cart:1": 2})


@pytest.mark.parametrize(
    ("source", "target", "command"),
    [
        (side("blue", "active"), side("green", "active"), "uninstall with -e aether_group=green"),
        (
            side("blue", "active", "active", survey=CROWDED),
            side("green", NEW),
            "scale_slices with -e aether_group=blue -e aether_artifact=g:cart:1"
            " -e aether_instances=1",
        ),
    ],
)
def test_an_advised_playbook_names_its_cluster(source, target, command):
    """Without aether_group it would run on aether_nodes, which may be the other cluster."""
    (refusal,) = checks.obstacles(source, target, ["build"])
    assert command in refusal.sentence


def test_the_plan_names_what_runs_twice_and_what_is_lost():
    slices = [
        Manifest("g:mail:1", only_answers=False),
        Manifest("g:cart:1", (Resource("StreamPublisher", "streams.orders"),)),
        Manifest("g:tax:1", (Resource("SqlConnector", "database"),)),
    ]
    twice, lost, unknown, *_others = checks.side_effects(slices, ["g:old:1"])
    assert twice.endswith(": mail.")
    assert lost.endswith(": streams.orders of cart.")
    assert "of old cannot be read" in unknown


def test_the_plan_names_what_stays_on_the_source():
    slices = [
        Manifest("g:mail:1", only_answers=False, subscriptions=(Handler("orders", "onOrder"),)),
        Manifest("g:pay:1", (Resource("IdempotencyMethodInterceptor", ""),)),
    ]
    _twice, topics, records, keys = checks.side_effects(slices, [])
    assert "durable topic" in topics and topics.endswith(": orders.")
    assert "Idempotency" in records and records.endswith(": pay.")
    assert "through the API" in keys
    assert len(list(checks.left_on_source())) == 3


def test_nothing_is_copied_or_deployed_after_a_failed_check_of_the_target():
    planned = plan_switchover(side("blue", "active"), side("green", NEW), Request("new")).stages
    assert not stages.Progress(planned, []).is_due("clear")
    assert not stages.Progress(planned, ["build"]).is_due("copy")
    assert stages.Progress(planned, ["build", "clear"]).is_due("copy")
    assert not stages.Progress(planned, ["build", "clear"]).is_due("deploy")
    assert stages.Progress(planned, ["build", "clear", "match"]).is_due("deploy")


@pytest.mark.parametrize(
    ("own", "environment", "address", "is_shared"),
    [
        ({}, {}, "other", True),
        ({"remote": "https://me:hush@GIT.example.org/ops/kv/"}, {}, "other", True),
        ({"remote": "ssh://git@git.example.org:22/ops/kv.git"}, {}, "other", True),
        ({"remote": "git@git.example.org:ops/green.git"}, {}, "other", False),
        ({}, {"AETHER_BACKUP_REMOTE": "/srv/green.git"}, "other", False),
        ({"remote": "", "path": "/srv/backup/"}, {}, "same", True),
        ({"remote": ""}, {}, "other", False),
        ({"enabled": False}, {}, "same", False),
    ],
)
def test_a_shared_backup_repository_is_refused(own, environment, address, is_shared):
    section = {"enabled": True, "path": "/srv/backup", "remote": "git@git.example.org:ops/kv.git"}
    blue = side("blue", "active", backups=repositories(enabled_backup(section, {}), "same"))
    of_green = repositories(enabled_backup({**section, **own}, environment), address)
    findings = checks.obstacles(blue, side("green", NEW, backups=of_green), ["build"])
    sentences = " ".join(finding.sentence for finding in findings)
    assert ("of [backup]" in sentences) == is_shared
    assert "hush" not in sentences
