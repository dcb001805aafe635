# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whether to scale: the rules, and what is measured of simulated clusters."""

from __future__ import annotations

import json
import math
import re
from types import MappingProxyType, SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.load import capacity
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.load import (
    member_load as load_module,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.load.capacity import (
    HOLD,
    IN,
    OUT,
    UP,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.load.member_load import (
    Load,
    Machine,
    left_with,
    overload,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.load.sizing import (
    PROFILES,
    usual_profile,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.model import Trouble
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    plan_info,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import (
    capacity_info,
)
from hypothesis import given, settings
from hypothesis import strategies as st
from support.clusters.fakes import host, parameters, run
from support.hosts.watching_shop import shop

pytestmark = pytest.mark.usefixtures("quick")

DEVELOPMENT = "development"
MOST = 9


def load(node, cpu=0.5, heap=0.3, **more):
    return Load(node, cpu=cpu, heap=heap, heap_max=2.0**28, requests=10.0, latency=2.0, **more)


def same(count, **values):
    return [load("n%d" % n, **values) for n in range(1, count + 1)]


def silent(node, down=True):
    return Load(node, trouble=Trouble("down" if down else "hanging", "no connection."))


def advise(members, profile="", wanted=MappingProxyType({}), degraded=""):
    """The advice as an object, with its findings as objects."""
    advice, _findings = capacity.advise(members, profile, wanted, degraded)
    return json.loads(json.dumps(advice), object_hook=lambda found: SimpleNamespace(**found))


def codes(advice, level=None):
    return {f.code for f in advice.findings if level in (None, f.level)}


# --- the decision ---------------------------------------------------------------------------------

loads = st.lists(st.tuples(st.floats(0, 1), st.floats(0, 1)), min_size=1, max_size=9).map(
    lambda values: [load("n%d" % n, cpu=c, heap=h) for n, (c, h) in enumerate(values, 1)]
)
profiles = st.sampled_from(["", *PROFILES])
wanted = st.dictionaries(
    st.sampled_from(["org.example:cart:1.0.0", "org.example:checkout:1.0.0"]), st.integers(1, 9)
)


@pytest.mark.lengthy
@settings(deadline=None)
@given(loads, profiles, wanted, st.sets(st.integers(0, 8)))
def test_the_count_is_odd_and_within_what_is_allowed_and_the_action_goes_with_it(
    members, profile, slices, gone
):
    members = [silent(m.node) if n in gone else m for n, m in enumerate(members)]
    advice = advise(members, profile, slices)
    assert advice.nodes % 2 == 1 and 3 <= advice.nodes <= MOST
    assert {OUT: advice.nodes > advice.now, IN: advice.nodes < advice.now}.get(advice.action, True)
    if advice.action == HOLD and advice.cpu is not None and advice.now <= MOST:
        assert advice.nodes == advice.now
    assert advice.level != "ok" or advice.action in (HOLD, IN)
    assert {m.node for m in members if m.trouble} == {
        f.node for f in advice.findings if f.code == "not_measured"
    }


@pytest.mark.lengthy
@settings(deadline=None)
@given(loads, profiles, wanted)
def test_fewer_nodes_only_where_all_are_idle_and_the_rest_carries_it_and_could_lose_one(
    members, profile, slices
):
    advice = advise(members, profile, slices)
    total = sum(m.cpu for m in members)
    if advice.action == IN:
        assert len(members) > MOST or total / len(members) < 0.3
        assert (
            total / advice.nodes < 0.7
            and (advice.nodes == 1 or total / (advice.nodes - 1) <= 0.9)
            and max(slices.values(), default=0) <= advice.nodes
        )
        assert advise([silent(members[0].node), *members[1:]], profile, slices).action != IN, (
            "who is not measured is not idle"
        )
        # What it leads to holds: the same work on so many nodes asks for no more of them.
        after = advise(
            same(
                advice.nodes,
                cpu=total / advice.nodes,
                heap=sum(m.heap for m in members) / len(members),
            ),
            profile,
            slices,
        )
        assert after.action in (HOLD, IN)


@pytest.mark.parametrize(
    ("cpus", "action"),
    [((0.0, 0.0, 0.0, 0.0, 0.71), UP), ((0.3,) * 5, HOLD), ((0.3, 0.3, 0.3, 0.3, 0.29), IN)],
)
def test_members_leave_only_below_30_percent_and_if_none_is_busy(cpus, action):
    members = [load(f"n{number}", cpu=cpu) for number, cpu in enumerate(cpus, 1)]
    assert advise(members).action == action


@pytest.mark.lengthy
@settings(deadline=None)
@given(st.integers(1, 9), st.floats(0, 1))
def test_the_formula_is_the_runbooks(count, cpu):
    advice = advise(same(count, cpu=cpu))
    raw = math.ceil(round(count * round(cpu, 9) / 0.7, 6))
    expected = min(MOST, max(3, raw + 1 - raw % 2))
    assert abs(advice.cpu - cpu) < 1e-4 and advice.formula.startswith(
        "n = ceil(sum of cpu / 0.7) = ceil(%.2f / 0.7) = " % (count * cpu)
    )
    if abs(count * cpu / 0.7 - round(count * cpu / 0.7)) > 1e-6:
        assert advice.formula.endswith(
            "= %d, rounded up to odd, at least 3, at most %d: %d" % (raw, MOST, expected)
        )


@pytest.mark.parametrize(
    "members, options, action, nodes, found",
    [
        (same(3, cpu=0.8), {}, OUT, 5, {"cpu_high"}),
        (same(3, cpu=0.7), {}, HOLD, 3, {"without_one"}),
        (same(5, cpu=0.95), {}, OUT, 7, {"cpu_high", "without_one"}),
        (same(MOST, cpu=0.8), {}, UP, MOST, {"cpu_high", "largest"}),
        (same(5, cpu=1.0), dict(wanted={"a:b:1": 2}), OUT, min(9, MOST), {"cpu_high"}),
        (same(5, cpu=0.1), {}, IN, 3, set()),
        (same(3, cpu=0.1), {}, HOLD, 3, set()),
        (same(3, cpu=0.1, heap=0.1), dict(profile=DEVELOPMENT), HOLD, 3, set()),
        (same(1, cpu=0.5), {}, OUT, 3, {"few"}),
        (same(4, cpu=0.5), {}, OUT, 5, {"even"}),
        (same(4, cpu=0.1), {}, IN, 3, set()),
        (same(MOST + 2, cpu=0.2), {}, IN, MOST, set()),
        (same(3, cpu=0.4, heap=0.82), {}, UP, 3, {"heap_high"}),
        (same(3, cpu=0.8, heap=0.82), {}, OUT, 5, {"heap_high", "cpu_high"}),
        (same(MOST, cpu=0.4, heap=0.82), {}, UP, MOST, {"heap_high"}),
        (same(5, cpu=0.1, heap=0.6), {}, IN, 3, set()),
        (same(3, cpu=0.4), dict(wanted={"a:b:1": 5}), OUT, 5, {"slices"}),
        (same(5, cpu=0.1), dict(wanted={"a:b:1": 4}), HOLD, 5, set()),
        (same(MOST, cpu=0.4), dict(wanted={"a:b:1": MOST + 2}), HOLD, MOST, {"slices"}),
        (same(5, cpu=0.1), dict(degraded="it has no majority."), HOLD, 5, {"degraded"}),
        (same(3, cpu=0.8), dict(degraded="it has no majority."), HOLD, 3, {"degraded", "cpu_high"}),
    ],
)
def test_what_each_situation_asks_for(members, options, action, nodes, found):
    advice = advise(members, **options)
    assert (
        (advice.action, advice.nodes) == (action, nodes)
        and found <= codes(advice)
        and (found or advice.level == "ok")
    ), advice


def test_the_load_is_told_for_one_less_and_two_more():
    advice = advise(same(5, cpu=0.6))
    assert [(c.nodes, c.cpu) for c in advice.carried] == [(4, 0.75), (5, 0.6), (7, 0.4286)]


def test_a_node_above_a_threshold_is_named_although_the_mean_is_not():
    advice = advise([load("n1", cpu=0.92), load("n2", cpu=0.4), load("n3", cpu=0.4, heap=0.86)])
    assert advice.action == HOLD and advice.level == "critical"
    assert {(f.code, f.node, f.level) for f in advice.findings} == {
        ("cpu_high", "n1", "critical"),
        ("heap_high", "n3", "critical"),
    }
    assert "n1 uses 92 % of its processors, more than 90 %." in [
        f.sentence for f in advice.findings
    ]


def test_a_member_that_was_not_measured_carries_nothing_and_is_no_idle_one():
    advice = advise([*same(4, cpu=0.1), silent("n5")])
    assert (
        advice.action == HOLD
        and advice.level == "warning"
        and advice.cpu == 0.1
        and advice.carried[0].cpu == 0.1333
    )
    assert [f.sentence for f in advice.findings] == [
        "n5 was not measured, so its load is unknown: no connection."
    ]
    nobody = advise([silent("n1"), silent("n2"), silent("n3")])
    assert (
        nobody.action == HOLD
        and nobody.cpu is None
        and nobody.carried == []
        and nobody.level == "warning"
    )


@pytest.mark.parametrize(
    "machine, profile, level, action, parts",
    [
        (
            Machine(2, 4000),
            "medium",
            "warning",
            UP,
            ["less than the profile medium of aether_profile needs: 8 cores and 16 GB"],
        ),
        (Machine(1, 4000), "", "ok", HOLD, ["development (Aether's sizing table for 3 members)"]),
        (Machine(8, 16000), "medium", "ok", HOLD, []),
        (Machine(8, 300), "", "warning", HOLD, ["256 of the 300 MB"]),
        (Machine(8, 256), "", "critical", HOLD, ["256 of the 256 MB"]),
        (Machine(2, 8000, load=5.0), "", "ok", HOLD, ["is higher than its number of cores"]),
    ],
)
def test_a_host_against_its_row_of_the_table_and_against_its_heap(
    machine, profile, level, action, parts
):
    advice = advise([load("n1", machine=machine), *same(3)[1:]], profile)
    assert (advice.level, advice.action) == (level, action) and all(
        any(p in f.sentence for f in advice.findings) for p in parts
    ), advice.findings
    if action == UP:
        assert (
            advise([load("n1", cpu=0.8, machine=machine), *same(3, cpu=0.8)[1:]], profile).action
            == OUT
        ), "first more nodes, then larger ones"


# --- before members are stopped -------------------------------------------------------------------


@pytest.mark.lengthy
@settings(deadline=None)
@given(loads, st.sets(st.integers(1, 9)), st.booleans())
def test_who_is_left_carries_it_all(members, leaving, restarting):
    names = ["n%d" % n for n in leaving]
    count, cpu = left_with(members, names, restarting)
    stay = [m for m in members if m.node not in names]
    if cpu is not None:
        assert count == len(stay) - (
            restarting and (len(stay) > 1 or not names)
        ) and cpu * count == pytest.approx(sum(m.cpu for m in members))
        assert (overload(members, names, restarting) is not None) == (round(cpu, 9) > 0.9)
    else:
        assert not stay or (len(stay) == 1 and restarting and not names)


def test_the_rest_counts_and_not_all():
    five = same(5, cpu=0.5)
    assert left_with(five) == (5, 0.5) and left_with(five, restarting=True) == (4, 0.625)
    assert left_with(five, ["n5"]) == (4, 0.625) and left_with(five, ["n4", "n5"]) == (
        3,
        pytest.approx(2.5 / 3),
    )
    assert overload(five, ["n4", "n5"]) is None
    refusal = overload(five, ["n4", "n5"], restarting=True)
    assert refusal.code == "overload" and refusal.option == "aether_allow_overload"
    assert (
        "During this change, the remaining 2 would use 125 % of their processors"
        in refusal.sentence
    )
    assert overload(same(3, cpu=0.7), restarting=True).sentence.startswith(
        "During this change, the remaining 2 would use 105 % of their processors"
    )


def test_who_is_down_leaves_nothing_behind_and_who_runs_unmeasured_counts_as_the_busiest():
    four = [load("n1", cpu=0.6), *(load("n%d" % n, cpu=0.4) for n in (2, 3, 4))]
    assert left_with([*four, silent("n5")], ["n5"]) == (4, pytest.approx(1.8 / 4))
    assert left_with([*four, silent("n5", down=False)], ["n5"]) == (4, pytest.approx(2.4 / 4))
    assert left_with([*four, silent("n5")], ["n4"]) == (3, pytest.approx(1.8 / 3)), (
        "one that is down takes nothing over"
    )
    assert (
        left_with([silent("n1"), silent("n2")], ["n2"]) == (0, None)
        and overload([silent("n1"), silent("n2")], ["n2"]) is None
    )


# --- the table ------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    "count, name",
    [(1, DEVELOPMENT), (3, DEVELOPMENT), (4, "medium"), (5, "medium"), (7, "large"), (9, "large")],
)
def test_the_usual_row_for_a_count(count, name):
    assert usual_profile(count) == name


def test_the_thresholds_are_the_runbooks():
    assert load_module.THRESHOLDS == {"cpu.usage": (0.7, 0.9), "heap.usage": (0.8, 0.85)}


# --- measured -------------------------------------------------------------------------------------


@pytest.fixture
def three():
    with shop(cpu=0.4, heap=0.3) as cluster:
        yield cluster


def measured(cluster, **options):
    return run(capacity_info, cluster, window=0.7, **options)


def test_members_are_measured_each_by_its_own_word(three):
    for number, node in enumerate(three.ids, 1):
        three.set(node, cpu=number / 10, heap=0.5)
    machine = {"cores": 4, "memory_mb": 8000, "available_mb": 4096, "load": 0.5, "disk_mb": 10240}
    result = measured(
        three,
        hosts=[
            host(three, "n1", machine=machine),
            host(three, "n2"),
            dict(host(three, "n3"), seen={}),
        ],
    )
    assert [
        (m["node"], m["cpu"], m["heap"], m["samples"] > 1, m["missed"]) for m in result["members"]
    ] == [("n1", 0.1, 0.5, True, 0), ("n2", 0.2, 0.5, True, 0), ("n3", 0.3, 0.5, True, 0)]
    assert (
        result["advice"]["action"] == "hold"
        and result["advice"]["cpu"] == 0.2
        and [c["nodes"] for c in result["advice"]["carried"]] == [2, 3, 5]
    )
    told = [(m["requests"], m["latency"]) for m in result["members"]]
    assert told == [(0.0, None)] * 3
    first, second = (re.split(r"  +", line) for line in result["table"][1:3])
    assert first == [
        "n1",
        "10 %",
        "50 %",
        "0.0/s",
        "-",
        "-",
        "4",
        "4.0 of 7.8 GB free",
        "0.50",
        "10.0 GB free",
    ]
    assert (
        second[-4:] == ["-"] * 4
        and "n = ceil(sum of cpu / 0.7) = ceil(0.60 / 0.7) = 1, rounded up to odd, at least 3,"
        " at most %d: 3"
        % MOST
        in result["table"]
    )
    assert not result["changed"]


def test_busy_processors_want_more_nodes_and_a_pipeline_can_stop_at_that(three):
    for node in three.ids:
        three.set(node, cpu=0.8)
    result = measured(three)
    assert (result["advice"]["action"], result["advice"]["nodes"], result["advice"]["level"]) == (
        "scale_out",
        5,
        "warning",
    )
    assert "They do not help writes to the cluster, which pass all members." in " ".join(
        result["table"]
    )
    assert result["msg"].startswith("Scale out, from 3 to 5 nodes. n = ceil(")
    assert (
        "- warning: n1, n2, n3: each uses 80 % of its processors, more than 70 %."
        in result["table"]
    )
    assert measured(three, fail_on="critical")["advice"] == result["advice"]
    with pytest.raises(AetherError) as caught:
        measured(three, fail_on="warning")
    assert (
        caught.value.kind == "capacity"
        and caught.value.data["codes"] == ["cpu_high", "without_one"]
        and "The nodes use more than 70 % of their processors on average" in caught.value.message
    )
    assert caught.value.data["result"]["table"] == result["table"]
    three.set("n2", cpu=0.95)
    with pytest.raises(AetherError) as caught:
        measured(three, fail_on="critical")
    assert (
        "n2 uses 95 % of its processors, more than 90 %." in caught.value.message
        and "on average" not in caught.value.message
    )


@pytest.mark.lengthy
@pytest.mark.parametrize(
    "how, why",
    [
        (dict(hang=True), "does not answer"),
        (dict(cpu=-1.0), "does not show its processor time"),
    ],
)
def test_a_member_that_tells_nothing_is_named_and_no_idle_one(how, why):
    with shop(size=5, cpu=0.1, heap=0.1) as five:
        assert measured(five)["advice"]["action"] == "scale_in"
        five.set("n3", **how)
        result = measured(five)
    third = result["members"][2]
    assert not third["measured"] and third["cpu"] is None and why in third["trouble"]
    assert result["advice"]["action"] == "hold" and [
        f["node"] for f in result["advice"]["findings"] if f["code"] == "not_measured"
    ] == ["n3"]
    assert any(line.startswith("n3      not measured") for line in result["table"]), result["table"]
    assert [m["samples"] > 1 for m in result["members"]] == [True, True, False, True, True]


def test_when_nobody_tells_anything_nothing_is_advised(three):
    for node in three.ids:
        three.set(node, cpu=-1.0)
    with pytest.raises(AetherError) as caught:
        measured(three)
    assert caught.value.kind == "not_measured" and "n1, n2, n3: " in caught.value.message


@pytest.mark.parametrize("window", [0, -1.0, 0.01, 3601.0, float("nan")])
def test_a_window_that_is_none_is_refused_before_anybody_is_asked(window):
    with pytest.raises(AetherError, match="must be from 0.1 to 3600 seconds"):
        capacity_info.run(parameters(capacity_info, window=window), None)


def test_slices_without_a_node(tmp_path):
    with shop(tmp_path, cpu=0.4) as cluster:
        cluster.scale(4)
        result = measured(cluster)
        assert (result["advice"]["action"], result["advice"]["nodes"]) == (
            "scale_out",
            5,
        ) and "wants more instances than there are nodes" in result["table"][-1]


def test_a_dead_member_and_a_lost_majority():
    with shop(size=3, cpu=0.1) as cluster:
        cluster.kill("n3")
        result = measured(cluster)
        assert (
            result["advice"]["action"] == "hold"
            and not result["members"][2]["measured"]
            and "no connection" in result["members"][2]["trouble"]
        )
        cluster.kill("n2")
        result = measured(cluster)
        assert result["advice"]["level"] == "critical" and "degraded" in [
            f["code"] for f in result["advice"]["findings"]
        ]


def test_the_hosts_measurement_counts_only_without_counters(three):
    three.set("n1", cpu=0.1, other_cpu=0.9)
    machine = {"cores": 4, "memory_mb": 8000, "cpu": 0.25}
    first, second, _third = measured(three, hosts=[host(three, "n1", machine=machine)])["members"]
    assert (first["cpu"], second["cpu"]) == (0.1, 0.4)
    three.set("n1", cpu=-1.0)
    assert measured(three, hosts=[host(three, "n1", machine=machine)])["members"][0]["cpu"] == 0.25


# --- in the plans ---------------------------------------------------------------------------------


def planned(cluster, change, new=(), **options):
    names = [*cluster.ids, *new]
    hosts = [host(cluster, name, active=name not in new) for name in names]
    return run(plan_info, cluster, ids=names, change=change, hosts=hosts, **options)


def test_a_plan_that_stops_members_is_refused_where_the_rest_would_be_overloaded():
    with shop(cpu=0.5) as cluster:
        cluster.grow()
        assert planned(cluster, "restart")["plan"]["steps"]
        cluster.set(cpu=0.8)
        for change, options in (("restart", {}), ("remove", {"remove": ["n4", "n5"]})):
            with pytest.raises(AetherError, match="would use 1.. % .* aether_allow_overload=true"):
                planned(cluster, change, **options)
            assert planned(cluster, change, allow_overload=True, **options)["plan"]["steps"]
        assert planned(cluster, "start")["plan"]["done"], "without steps nothing is refused"


def test_growing_is_never_refused_for_its_load():
    with shop(cpu=0.95) as cluster:
        result = planned(cluster, "add", new=["n4", "n5"])
    assert result["plan"]["new"] == ["n4", "n5"]


def test_a_smaller_cluster_is_advised_as_one_removal_that_keeps_the_size_odd():
    assert advise(same(5, cpu=0.05)).plays == ["remove_node -e aether_remove=n4,n5"]
