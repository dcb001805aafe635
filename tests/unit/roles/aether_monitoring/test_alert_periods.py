# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An alert describes a period, not a poll: promtool runs the rules on whole situations.

Each test names all alerts that ever fire, so an alert that nobody has thought of fails it, too.
"""

from __future__ import annotations

import subprocess

import pytest
from ansible.module_utils.common.yaml import yaml_dump, yaml_load
from ansible.utils.display import Display
from prometheus_programs import promtool_or_skip
from support.hosts.watching import rules

pytestmark = pytest.mark.lengthy

NODES = ("n1", "n2", "n3")
CART = 'artifact="a:cart:1"'
CALLS = 'slice="a:cart",artifact="a:cart:1"'
FIRING = 'ALERTS{alertstate="firing"}'
# What a healthy cluster exports. None stands for a series that is absent.
OF_CLUSTER = {
    "aether_cluster_quorum": 1,
    "aether_cluster_members": 3,
    "aether_cluster_can_lose_members": 1,
    "aether_cluster_locked": 0,
    "aether_cluster_halted": 0,
    f"aether_slice_wanted_instances {CART}": 3,
    f"aether_slice_active_instances {CART}": 3,
    'up job="aether"': 1,
}
OF_SILENT_MEMBER = {"aether_member_up": 0, "aether_member_healthy": 0, "aether_member_has_state": 0}
OF_MEMBER = {
    **dict.fromkeys(OF_SILENT_MEMBER, 1),
    "aether_cpu_usage_ratio": 0.4,
    "aether_heap_usage_ratio": 0.4,
    "aether_application_up": 1,
}


@pytest.fixture(scope="module")
def promtool():
    return promtool_or_skip()


def slow(*values):
    return pytest.param(*values, marks=pytest.mark.slow)


class Polls:
    """The exporter's answers for a cluster of three, poll by poll."""

    def __init__(self, **options):
        self.options = {f"aether_monitoring_{name}": value for name, value in options.items()}
        self.interval = options.get("interval", 15)
        self.answers = []
        self.restarts = dict.fromkeys(NODES, 0)
        self.counters = {node: {} for node in NODES}

    @property
    def now(self):
        return len(self.answers) * self.interval

    def add(self, count=1, silent=(), latency=0.1, cluster=None, **of_members):
        """``cluster``, and the arguments named after members: samples that differ."""
        for _poll in range(count):
            samples = dict(OF_CLUSTER)
            samples["aether_cluster_can_lose_members"] -= bool(silent)
            samples[f"aether_slice_active_instances {CART}"] -= len(silent)
            samples.update(cluster or {})
            for node in NODES:
                own = {**OF_MEMBER, **self._count(node, latency), **of_members.get(node, {})}
                own = dict(OF_SILENT_MEMBER) if node in silent else own
                own["aether_member_restarts_total"] = self.restarts[node]
                samples.update({f'{name} node="{node}"': value for name, value in own.items()})
            self.answers.append(samples)

    def _count(self, node, latency):
        growth = {
            "aether_cpu_seconds_total": 1,
            f"aether_slice_timed_calls_total {CALLS}": 10,
            f"aether_slice_call_seconds_total {CALLS}": 10 * latency,
        }
        counters = self.counters[node]
        for name, each_second in growth.items():
            counters[name] = counters.get(name, 0) + each_second * self.interval
        return counters

    def restart(self, node, polls_down, is_planned, **more):
        self.add(polls_down, silent=[node], **more)
        self.counters[node] = {}
        self.restarts[node] += not is_planned

    def series(self):
        for key in dict.fromkeys(key for samples in self.answers for key in samples):
            name, *labels = key.split()
            selector = ",".join(['cluster="shop"', *labels])
            values = [samples.get(key) for samples in self.answers]
            text = " ".join("stale" if value is None else f"{value:.3f}" for value in values)
            yield {"series": f"{name}{{{selector}}}", "values": text}


@pytest.fixture
def check(promtool, tmp_path):
    def check_alerts(polls, fired, steady=None, ended=False):
        """``fired``: all that ever fire. ``steady``: seconds between which they never pause."""
        end = polls.now - polls.interval
        step = min(polls.interval, 60)
        ever = f"group by (alertname) (count_over_time({FIRING}[1d]))"
        cases = [(ever, end, fired)]
        if steady:
            first, last = steady
            count = f"count_over_time({FIRING}[{last - first + 1}s])"
            always = f"group by (alertname) ({count} >= {(last - first) // step + 1})"
            cases.append((always, last, fired))
        if ended:
            cases.append((f"group by (alertname) ({FIRING})", end, []))
        test = {
            "interval": f"{polls.interval}s",
            "input_series": list(polls.series()),
            "promql_expr_test": [expecting(*case) for case in cases],
        }
        document = {"rule_files": ["rules.yml"], "evaluation_interval": f"{step}s", "tests": [test]}
        (tmp_path / "rules.yml").write_text(quick_rules(polls.options), encoding="utf-8")
        (tmp_path / "test.yml").write_text(yaml_dump(document), encoding="utf-8")
        command = [promtool, "test", "rules", "test.yml"]
        done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True)
        assert done.returncode == 0, done.stdout + done.stderr

    return check_alerts


def quick_rules(options):
    """Leave out the most costly rule, which waits for longer than these situations last."""
    document = yaml_load(rules(**options))
    for group in document["groups"]:
        group["rules"] = [rule for rule in group["rules"] if rule["alert"] != "AetherScaleIn"]
    return yaml_dump(document)


def expecting(query, seconds, alerts):
    samples = [{"labels": f'{{alertname="{alert}"}}', "value": 1} for alert in alerts]
    return {"expr": query, "eval_time": f"{seconds}s", "exp_samples": samples}


@pytest.mark.parametrize(("polls_up", "within"), [(2, 300), slow(22, 900), slow(29, 1050)])
def test_crash_loop_is_one_steady_alert(check, polls_up, within):
    polls = Polls()
    polls.add()
    while polls.now < within + 20 * polls_up + 150:
        polls.restart("n3", polls_down=3, is_planned=False)
        polls.add(polls_up)
    last_crash = polls.now
    polls.add(60)
    check(polls, ["AetherMemberRestarting"], steady=(within, last_crash), ended=True)


def test_member_that_stays_down_after_a_crash_loop_is_reported_as_down(check):
    polls = Polls()
    polls.add()
    for _crash in range(3):
        polls.restart("n3", polls_down=3, is_planned=False)
        polls.add(2)
    polls.add(18, silent=["n3"])
    check(polls, ["AetherMemberRestarting", "AetherMemberDown", "AetherNoMargin"])


def test_two_crashes_and_a_restart_of_the_exporter_are_no_loop(check):
    polls = Polls()
    polls.add()
    for _crash in range(2):
        polls.restart("n3", polls_down=3, is_planned=False)
        polls.add(2)
    polls.restarts["n3"] = 0
    polls.add(4)
    check(polls, [])


@pytest.mark.parametrize(("answered", "missed"), [(3, 1), slow(1, 1), slow(4, 2)])
def test_member_that_misses_polls_still_raises_its_alerts(check, answered, missed):
    in_trouble = {
        "aether_cpu_usage_ratio": 1,
        "aether_heap_usage_ratio": 0.97,
        "aether_member_healthy": 0,
        "aether_application_up": 0,
        "aether_certificate_left_seconds": 3600,
        f"aether_slice_lost_routes {CART}": 1,
        'aether_cluster_finding code="split_views"': 1,
    }
    only_it_tells = {
        f"aether_slice_loses_messages {CART}": 1,
        'aether_blueprint_removed blueprint="a:shop:1"': 1,
    }
    polls = Polls()
    while polls.now < 600:
        polls.add(answered, n3=in_trouble, cluster=only_it_tells)
        polls.add(missed, silent=["n3"])
    polls.add(8)
    alerts = (
        *("CpuHigh", "CpuCritical", "HeapHigh", "MemberUnsound", "ApplicationFailing"),
        *("CertificateEnding", "CertificateEndsSoon", "RoutesLost", "MembersDisagree"),
        *("MessagesLost", "BlueprintRemoved"),
    )
    check(polls, [f"Aether{name}" for name in alerts], steady=(360, 570), ended=True)


def test_overload_in_which_a_member_misses_polls_raises_the_latency_alert(check):
    polls = Polls(window=360, **{"for": {"AetherLatencyRising": "1m"}})
    polls.add(32)
    began = polls.now
    for _round in range(3):
        polls.add(3, latency=1)
        polls.add(1, latency=1, silent=["n3"])
    check(polls, ["AetherLatencyRising"], steady=(began + 120, began + 150))


@pytest.mark.parametrize("has_keepers", [True, slow(False)])
def test_rolling_restart_raises_nothing(check, has_keepers):
    """Calls are slow long before the first stop. n2 needs three starts, and is rolled back."""
    polls = Polls(window=360, **{"for": {"AetherLatencyRising": "1m"}})
    polls.add(32)
    locked = {"aether_cluster_locked": 1 if has_keepers else None}
    changing = {"latency": 0.4, "cluster": locked}
    polls.add(8 if has_keepers else 2, **changing)
    for node, starts in (("n3", 1), ("n2", 4), ("n1", 1)):
        polls.add(3, **changing, **{node: {'aether_member_lifecycle state="DRAINING"': 1}})
        for _start in range(starts):
            polls.restart(node, polls_down=1, is_planned=True, **changing)
            polls.add(**changing, **{node: {"aether_cpu_usage_ratio": None}})
            polls.add(**changing, **{node: {"aether_cpu_usage_ratio": 1}})
    polls.add(20)
    check(polls, [])


@pytest.mark.parametrize("interval", [slow(15), 60, 600])
def test_one_bad_poll_raises_nothing(check, interval):
    polls = Polls(interval=interval)
    polls.add(4)
    electing = {"aether_cluster_leaderless_since_timestamp_seconds": polls.now}
    polls.add(cluster=electing, n1={"aether_cpu_usage_ratio": 1, "aether_application_up": 0})
    polls.add(silent=["n1", "n2"], cluster={"aether_cluster_quorum": 0})
    polls.add(cluster={'up job="aether"': 0, f"aether_slice_loses_messages {CART}": 1})
    polls.add(3, cluster={f"aether_slice_loses_messages {CART}": 0})
    check(polls, [])


@pytest.mark.parametrize("interval", [60, 600])
def test_lasting_trouble_is_reported_at_a_long_interval(check, interval):
    polls = Polls(interval=interval)
    polls.add(
        9, silent=["n2"], n1={"aether_cpu_usage_ratio": 0.71}, n3={"aether_cpu_usage_ratio": 0}
    )
    alerts = ["AetherCpuHigh", "AetherMemberDown", "AetherNoMargin", "AetherSlicesMissing"]
    check(polls, alerts, steady=(6 * interval, 8 * interval))


def test_application_may_fail_on_a_drained_member(check):
    polls = Polls()
    drained = {"aether_application_up": 0, 'aether_member_lifecycle state="DRAINING"': 1}
    polls.add(12, n2=drained)
    polls.restart("n2", polls_down=2, is_planned=True)
    polls.add(1, n2={"aether_application_up": 0})
    polls.add(8)
    check(polls, [])


@pytest.mark.parametrize("missed", [slow(3), 4])
def test_member_that_misses_most_polls_has_no_fewer_alerts(check, missed):
    polls = Polls()
    polls.add(4)
    while polls.now < 780:
        polls.add(n3={"aether_cpu_usage_ratio": 1, "aether_heap_usage_ratio": 0.97})
        polls.add(missed, silent=["n3"])
    polls.add(10)
    alerts = ["AetherMemberFlapping", "AetherCpuHigh", "AetherCpuCritical", "AetherHeapHigh"]
    check(polls, alerts, steady=(690, 765), ended=True)


@pytest.mark.parametrize("wait", ["30s", slow("1m")])
def test_short_wait_of_the_user_does_not_count_the_time_of_a_restart(check, wait):
    alerts = ("AetherMemberUnsound", "AetherRoutesLost")
    polls = Polls(**{"for": dict.fromkeys(alerts, wait)})
    polls.add(4)
    polls.add(n3={f"aether_slice_lost_routes {CART}": 1})
    polls.restart("n3", polls_down=3, is_planned=True)
    polls.add(2, n3={"aether_member_healthy": 0})
    polls.add(2)
    check(polls, [])


@pytest.mark.slow
def test_wait_of_0_fires_at_the_first_poll(check):
    polls = Polls(**{"for": {"AetherMembersDisagree": 0, "AetherMemberUnsound": 0}})
    polls.add(n3={"aether_member_healthy": 0, 'aether_cluster_finding code="split_views"': 1})
    polls.add()
    check(polls, ["AetherMembersDisagree", "AetherMemberUnsound"], ended=True)


@pytest.mark.parametrize(
    ("options", "seconds", "warns"),
    [
        ({"leaderless": 30, "interval": 15}, 30, False),
        ({"leaderless": 30, "interval": 60}, 80, True),
        ({"leaderless": 45, "interval": 60}, 45, False),
        ({"leaderless": 5}, 5, False),
    ],
)
def test_limit_in_seconds_is_never_raised_silently(monkeypatch, options, seconds, warns):
    warnings = []
    monkeypatch.setattr(Display(), "warning", warnings.append)
    assert f"since_timestamp_seconds > {seconds} " in rules(**Polls(**options).options)
    assert [f"counts as {seconds}" in warning for warning in warnings] == [True] * warns


def test_one_poll_with_lost_messages_before_a_gap_raises_nothing(check):
    polls = Polls()
    polls.add(cluster={f"aether_slice_loses_messages {CART}": 1})
    polls.add(5)
    check(polls, [])


@pytest.mark.parametrize(("locked", "free"), [(1, 3), slow(3, 1), slow(5, 2)])
def test_site_from_a_timer_does_not_silence_the_latency_alert(check, locked, free):
    polls = Polls(window=360, **{"for": {"AetherLatencyRising": "1m"}})
    polls.add(32)
    for _run in range(3):
        polls.add(locked, latency=1, cluster={"aether_cluster_locked": 1})
        polls.add(free, latency=1)
    check(polls, ["AetherLatencyRising"])


KEEPER_UP = {node: {"aether_keeper_up": 1} for node in NODES}
LATE = ["AetherNoMargin"]  # after three minutes without a member


@pytest.mark.parametrize(("polls_before", "also"), [(6, []), (16, LATE)], ids=["at once", "late"])
def test_replacement_raises_only_the_alerts_of_the_dead_member(check, polls_before, also):
    polls = Polls()
    polls.add(**KEEPER_UP)
    no_keeper = {'aether_keeper_up node="n3"': 0}
    polls.add(polls_before, silent=["n3"], cluster=no_keeper)
    polls.add(12, silent=["n3"], cluster={**no_keeper, "aether_cluster_locked": 1})
    polls.add(30, cluster={**no_keeper, "aether_cluster_locked": 1})
    polls.add(2, **KEEPER_UP)
    check(polls, ["AetherMemberDown", *also], ended=True)


@pytest.mark.parametrize("locked", [0, 1])
def test_silent_keeper_of_a_running_member_is_reported(check, locked):
    polls = Polls()
    polls.add(23, n3={"aether_keeper_up": 0}, cluster={"aether_cluster_locked": locked})
    check(polls, ["AetherStateNotSaved"])


@pytest.mark.parametrize(("locked", "alerts"), [(0, ["AetherArchiveStalled"]), (1, [])])
def test_a_node_that_is_not_archived_is_reported_unless_a_playbook_runs(check, locked, alerts):
    polls = Polls()
    polls.add(20, n3={"aether_archive_needs_restart": 1}, cluster={"aether_cluster_locked": locked})
    check(polls, alerts)


def test_the_cause_of_a_stalled_archive_may_change_without_a_new_alert(check):
    polls = Polls()
    polls.add(8, n3={"aether_archive_behind_seconds": 90, "aether_archive_trouble": 0})
    polls.add(8, n3={"aether_archive_behind_seconds": 1, "aether_archive_trouble": 1})
    polls.add(2, n3={"aether_archive_behind_seconds": 1, "aether_archive_trouble": 0})
    check(polls, ["AetherArchiveStalled"], ended=True)


WITHOUT_A_MEMBER = {"aether_cluster_data_whole": 0}
CHANGING = {**WITHOUT_A_MEMBER, "aether_cluster_locked": 1}


def test_slow_reboots_raise_nothing(check):
    """No poll meets a moment at which all copies and instances are there."""
    polls = Polls()
    polls.add()
    for node in NODES:
        not_served = f'aether_data_finding code="data_not_served" node="{node}"'
        ended = {**CHANGING, f'aether_member_ended node="{node}"': 1}
        polls.add(2, silent=[node], cluster={**ended, not_served: 1})
        polls.restart(node, polls_down=9, is_planned=True, cluster=ended)
    polls.add(2)
    check(polls, [])


def test_second_member_that_stops_during_a_change_is_reported(check):
    polls = Polls()
    polls.add()
    polls.add(6, silent=["n2", "n3"], cluster=CHANGING)
    check(polls, ["AetherMemberDown"])


def test_member_that_a_playbook_leaves_down_is_reported(check):
    polls = Polls()
    polls.add()
    polls.add(2, silent=["n3"], cluster=CHANGING)
    polls.add(14, silent=["n3"], cluster=WITHOUT_A_MEMBER)
    check(polls, ["AetherMemberDown", "AetherNoMargin", "AetherCopiesMissing"])
