# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The alert rules: each says what a person needs, and asks for what the exporter tells."""

from __future__ import annotations

import re

import pytest
import yaml
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.variables import options
from prometheus_programs import promtool_or_skip
from support.hosts.watching import CASES, alert_rules, check_configuration, check_rules, rules

pytestmark = pytest.mark.lengthy

# Of Prometheus itself.
THEIRS = {"up"}
# Rows of the runbook -> (alert, severity, what its expression compares).
RUNBOOK = [
    ("cpu.usage > 0.7", "AetherCpuHigh", "warning", ") > 0.7"),
    ("cpu.usage > 0.9", "AetherCpuCritical", "critical", ") > 0.9"),
    ("heap.usage > 0.8", "AetherHeapHigh", "warning", ") > 0.8"),
    ("quorum = false", "AetherQuorumLost", "critical", "aether_cluster_quorum == 0"),
    ("CPU usage consistently > 70% across nodes", "AetherScaleOut", "warning", "> 0.7"),
    (
        "Response latency increasing",
        "AetherLatencyRising",
        "warning",
        "aether_slice_call_seconds_total",
    ),
    (
        "Need to increase slice capacity",
        "AetherMoreSlicesThanNodes",
        "warning",
        "aether_slice_wanted_instances",
    ),
    ("CPU usage consistently < 30% across nodes", "AetherScaleIn", "info", "< 0.3"),
    ("Minimum 3 nodes for production", "AetherScaleIn", "info", "aether_cluster_members > 3"),
]


def alerts(text):
    return {
        rule["alert"]: rule for group in yaml.safe_load(text)["groups"] for rule in group["rules"]
    }


@pytest.fixture(scope="module")
def made():
    return alerts(rules())


def test_each_says_how_bad_it_is_and_what_to_do(made):
    for name, rule in made.items():
        assert rule["labels"] == {"severity": rule["labels"]["severity"]} and rule["labels"][
            "severity"
        ] in ("info", "warning", "critical"), name
        assert set(rule["annotations"]) == {"summary", "description"}, name
        assert all(rule["annotations"].values()), name
        assert re.fullmatch(r"\d+[smh]", rule["for"]), name


def test_each_links_to_its_heading_on_the_page_of_the_user():
    page = 'https://wiki.example/"a": b'  # it must not be read as YAML
    for name, rule in alerts(rules(aether_monitoring_runbook_url=page)).items():
        assert rule["annotations"]["runbook_url"] == "%s#%s" % (page, name.lower())


def test_whatever_they_ask_for_is_what_the_exporter_tells(made, exporter):
    exported = exporter.metrics.METRICS | exporter.metrics.COUNTERS
    told = set(exported) | THEIRS
    for name, rule in made.items():
        asked = set(
            re.findall(r"\b(?:aether_[a-z_]+|up)\b", rule["expr"] + rule["annotations"]["summary"])
        )
        assert asked and asked <= told, (name, asked - told)
        labels = set(re.findall(r"\$labels\.(\w+)", "".join(rule["annotations"].values())))
        known = {
            "cluster",
            *(label for metric in asked & set(exported) for label in exported[metric][1]),
        }
        assert labels <= known, (name, labels - known)


@pytest.mark.parametrize(
    ("row", "name", "severity", "part"), RUNBOOK, ids=[row for row, *_ in RUNBOOK]
)
def test_each_row_of_the_runbook_has_its_alert(made, row, name, severity, part):
    assert made[name]["labels"]["severity"] == severity and part in made[name]["expr"]


def test_thresholds_and_waits_are_variables():
    changed = alerts(
        rules(
            aether_monitoring_cpu_critical=0.95,
            aether_monitoring_for={"AetherMemberDown": "10s"},
            aether_monitoring_interval=2,
        )
    )
    assert changed["AetherCpuCritical"]["expr"].endswith("> 0.95")
    assert changed["AetherMemberDown"]["for"] == "10s" and changed["AetherCpuHigh"]["for"] == "5m"


def test_a_frozen_member_is_alerted_of_in_time():
    """A scrape sees it one interval later at the worst, and takes no longer than the time-out."""
    interval, timeout = (
        options()["aether_monitoring_" + name]["default"] for name in ("interval", "timeout")
    )
    every = {group["interval"] for group in yaml.safe_load(rules())["groups"]}
    assert every == {"%ds" % (interval // 3)}
    assert interval + timeout + interval // 3 <= 2 * interval
    # The role refuses a time-out above half of the interval.
    late = alert_rules({"aether_monitoring_timeout": interval / 2 + 0.5})["wrong"]
    assert "may be at most half of aether_monitoring_interval." in " ".join(late)


def test_none_is_without_a_case_of_firing_and_one_of_not(made):
    cases = [
        test
        for path in CASES
        for entry in yaml.safe_load(path.read_text(encoding="utf-8"))["tests"]
        for test in entry.get("promql_expr_test", [])
    ]
    seen = {
        (re.search(r'alertname="(\w+)"', case["expr"]).group(1), bool(case["exp_samples"]))
        for case in cases
    }
    assert seen == {(name, fires) for name in made for fires in (True, False)}


def test_promtool_takes_them_and_they_fire_when_they_should(tmp_path):
    promtool = promtool_or_skip()
    complaints = check_rules(promtool, tmp_path)
    assert not complaints, "\n".join(complaints)
    assert check_configuration(promtool, tmp_path) == []
