# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The alert rules for Prometheus, and what may be wrong with their options."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from string import Template
from typing import Any

import yaml

from ...module_utils.basics.errors import Data
from ...module_utils.cluster.slice_load import SLOW
from ...module_utils.host.configuration import HEAD
from ..inventory.variables import Variables, options, value_of

TIME = re.compile(r"0|(?=\d)(\d+y)?(\d+w)?(\d+d)?(\d+h)?(\d+m)?(\d+s)?(\d+ms)?")
HAS_QUORUM = " and on (cluster) aether_cluster_quorum == 1"

# By slice, so that more calls of a slow one are no slowdown, and a slower version is one.
CALLS = "sum by (cluster, node, slice) (increase(aether_slice_calls_total{period}))"
SECONDS = "sum by (cluster, node, slice) (increase(aether_slice_call_seconds_total{period}))"
RECENTLY = "[${third}s]"
BEFORE = "[${aether_monitoring_window}s] offset ${third}s"
LATENCY = f"{SECONDS} / {CALLS}".format(period=RECENTLY)
PREVIOUS_LATENCY = f"{SECONDS} / {CALLS}".format(period=BEFORE)
HAS_TRAFFIC = f"{CALLS} >= 20".format(period=RECENTLY)  # one slow call of a few proves nothing
LATENCY_RISES = (
    f"{LATENCY} > (1 + $aether_monitoring_latency_rise) * {PREVIOUS_LATENCY}"
    f" > $aether_monitoring_latency_floor and {HAS_TRAFFIC}"
)
# Meanwhile fewer instances serve, and afterwards the JVM is cold. A poll may miss the stop.
HAS_RESTARTED = (
    "changes(aether_member_up[${half}s]) > 0 or resets(aether_cpu_seconds_total[${half}s]) > 0"
)

CPU = "avg_over_time(aether_cpu_usage_ratio[${sixth}s])"
MEAN_CPU = f"avg by (cluster) ({CPU})"
MEMBERS = "max by (cluster) (aether_cluster_members)"
FEWER_MEMBERS = f"({MEMBERS} - 1 - {MEMBERS} % 2)"  # the next lower odd number
# The rules of the playbook capacity (cluster/capacity.py).
FOR_SCALING_IN = (
    f"{MEAN_CPU} < $aether_monitoring_cpu_low",
    "aether_cluster_members > 3",
    "aether_cluster_complete == 1",
    f"count by (cluster) ({CPU} <= $aether_monitoring_cpu_warning) == {MEMBERS}",
    f"sum by (cluster) ({CPU}) / {FEWER_MEMBERS} <= $aether_monitoring_cpu_warning",
    # A removal restarts the others, one at a time.
    f"sum by (cluster) ({CPU}) / ({FEWER_MEMBERS} - 1) <= $aether_monitoring_cpu_critical",
)
AGAINST_SCALING_IN = (
    f"max by (cluster) (aether_slice_wanted_instances) > {FEWER_MEMBERS}",
    "min_over_time(aether_heap_usage_ratio[${sixth}s]) > $aether_monitoring_heap_warning",
    f"({LATENCY} > {SLOW} and {HAS_TRAFFIC})",
    f"({LATENCY_RISES})",
)
CAN_SCALE_IN = " unless on (cluster) ".join(
    [" and on (cluster) ".join(FOR_SCALING_IN), *AGAINST_SCALING_IN]
)

CERTIFICATE = (
    "A certificate of {{ $labels.cluster }} expires in {{ $value | humanizeDuration }}:"
    " {{ $labels.node }}{{ $labels.file }}"
)

# Group -> alerts: name, severity, wait, condition, summary, description. The wait is how long the
# condition must last, if aether_monitoring_for does not say it. Restarts of a member or the leader
# take less time. A word with $ is an option of aether_monitoring, or one of _periods.
GROUPS = {
    "aether-cluster": (
        (
            "AetherQuorumLost",
            "critical",
            "20s",
            "aether_cluster_quorum == 0",
            "{{ $labels.cluster }} has no quorum",
            "Fewer than a majority of members are in sync and have a quorum, so the cluster decides"
            " nothing. Start the members that are down.",
        ),
        (
            "AetherClusterHalted",
            "critical",
            "20s",
            "aether_cluster_halted == 1",
            "{{ $labels.cluster }} has halted",
            "No node runs, and none starts by itself. The play site forms the cluster anew, and"
            " puts the saved state back.",
        ),
        (
            "AetherMemberEnded",
            "critical",
            "2m",
            "aether_member_ended == 1 and on (cluster) aether_cluster_halted == 0",
            "{{ $labels.node }} of {{ $labels.cluster }} does not come back by itself",
            "Its host has rebooted, or its process has ended. The play site brings it back under a"
            " fresh id.",
        ),
        (
            "AetherNoMargin",
            "warning",
            "3m",
            "aether_cluster_can_lose_members == 0%s and on (cluster) aether_cluster_members > 2"
            % HAS_QUORUM,
            "{{ $labels.cluster }} would lose its majority if one more member stops",
            "Do not stop, restart or remove a member. Start the members that are down.",
        ),
        (
            "AetherNoLeader",
            "critical",
            "0s",
            "time() - aether_cluster_leaderless_since_timestamp_seconds >"
            " $aether_monitoring_leaderless" + HAS_QUORUM,
            "{{ $labels.cluster }} has had no leader for {{ $value | humanizeDuration }}",
            "There is a majority, but no leader that answers. After a stop of the leader, 13 to 18"
            " seconds without a leader are normal.",
        ),
        (
            "AetherMemberDown",
            "critical",
            "1m",
            "aether_member_up == 0",
            "{{ $labels.node }} of {{ $labels.cluster }} does not answer"
            '{{ with printf "aether_member_trouble{cluster=%q,node=%q}" $labels.cluster'
            ' $labels.node | query }} ({{ . | first | label "kind" }}){{ end }}',
            "The node is down or hangs, or it refuses the key or certificate of the exporter.",
        ),
        (
            "AetherMemberUnsound",
            "warning",
            "5m",
            "aether_member_healthy == 0 and on (cluster, node) aether_member_up == 1" + HAS_QUORUM,
            "{{ $labels.node }} of {{ $labels.cluster }} answers, but is not healthy",
            "The node is not ready, has no quorum, is out of sync, or follows another leader. It"
            " does not count for the majority.",
        ),
        (
            "AetherMembersDisagree",
            "critical",
            "5m",
            "max by (cluster, code) (aether_cluster_finding"
            '{code=~"two_leaders|split_views|runs_twice|wrong_id|foreign"}) == 1',
            "The members of {{ $labels.cluster }} do not agree: {{ $labels.code }}",
            "The members follow different leaders or do not see each other, or an unknown node is"
            " connected.",
        ),
        (
            "AetherDrainStuck",
            "warning",
            "0s",
            "time() - aether_member_lifecycle_since_timestamp_seconds > $aether_monitoring_drain"
            ' and on (cluster, node) aether_member_lifecycle{state="DRAINING"} == 1',
            "{{ $labels.node }} of {{ $labels.cluster }} has been draining for"
            " {{ $value | humanizeDuration }}",
            "A drain takes about 10 seconds, and 5 more for each slice. It never ends if no other"
            " node on duty is free for a slice.",
        ),
        (
            "AetherCertificateEnding",
            "warning",
            "1m",
            "aether_certificate_left_seconds < $aether_monitoring_certificate_days * 86400"
            " or on (cluster, node, file) (aether_certificate_left_seconds and on (cluster, node,"
            ' file) aether_certificate_renewal{state=~"DUE|FAILED"} == 1)',
            CERTIFICATE,
            "The node has not renewed its certificate, or you have to renew the file. Expired"
            " certificates are refused.",
        ),
        (
            "AetherCertificateEndsSoon",
            "critical",
            "1m",
            "aether_certificate_left_seconds < 86400",
            CERTIFICATE,
            "The certificate has not been renewed, and expires in less than a day.",
        ),
        (
            "AetherSlicesMissing",
            "warning",
            "5m",
            "aether_slice_active_instances < aether_slice_wanted_instances",
            "{{ $labels.artifact }} has only {{ $value }} active instances in"
            " {{ $labels.cluster }}, fewer than wanted",
            "Instances fail to start, or no node on duty is free for them.",
        ),
        (
            "AetherApplicationFailing",
            "critical",
            "1m",
            "count by (cluster) (avg_over_time(aether_application_up[${four_polls}s]) < 0.5"
            " and on (cluster, node) aether_member_has_state == 1"
            ' unless on (cluster, node) aether_member_lifecycle{state!="ON_DUTY"})',
            "The application fails on {{ $value }} members of {{ $labels.cluster }}",
            "Most requests of the exporter get an error, or no answer in time. The playbook status"
            " shows the error. Check the database and other services of the application.",
        ),
        (
            "AetherRoutesLost",
            "critical",
            "1m",
            "count by (cluster, artifact) (aether_slice_lost_routes > 0)",
            "{{ $value }} members of {{ $labels.cluster }} answer 404 for {{ $labels.artifact }}",
            "The members have lost routes of a slice that runs, and no keeper has repaired them."
            " The play status names the routes and the repair.",
        ),
        (
            "AetherMessagesLost",
            "critical",
            "30s",
            "max by (cluster, artifact) (aether_slice_loses_messages) == 1",
            "{{ $labels.artifact }} on {{ $labels.cluster }} loses messages",
            "Publishing succeeds, but the messages do not arrive, and no keeper has repaired that."
            " The play status names the cause and the repair.",
        ),
        (
            "AetherBlueprintRemoved",
            "critical",
            "0s",
            "max by (cluster, blueprint) (aether_blueprint_removed) == 1",
            "{{ $labels.cluster }} has removed the blueprint {{ $labels.blueprint }} with all its"
            " slices",
            "One of its slices did not start. Apply the former blueprint again, or one that can"
            " start.",
        ),
        (
            "AetherStateNotSaved",
            "warning",
            "5m",
            "(time() - aether_state_confirmed_timestamp_seconds > 300"
            " or on (cluster, node) aether_keeper_up == 0)" + HAS_QUORUM,
            "The state of {{ $labels.cluster }} is not saved on the host of {{ $labels.node }}",
            "The keeper does not answer, or it has not saved the latest changes. The journal of"
            " aether-keeper says why.",
        ),
    ),
    "aether-load": (
        (
            "AetherCpuHigh",
            "warning",
            "5m",
            "aether_cpu_usage_ratio > $aether_monitoring_cpu_warning",
            "{{ $labels.node }} of {{ $labels.cluster }} uses {{ $value | humanizePercentage }}"
            " of its processors",
            "Consider scaling: if all nodes are as busy, add nodes.",
        ),
        (
            "AetherCpuCritical",
            "critical",
            "1m",
            "aether_cpu_usage_ratio > $aether_monitoring_cpu_critical",
            "{{ $labels.node }} of {{ $labels.cluster }} uses {{ $value | humanizePercentage }}"
            " of its processors",
            "Scale immediately.",
        ),
        (
            "AetherHeapHigh",
            "warning",
            "5m",
            "aether_heap_usage_ratio > $aether_monitoring_heap_warning",
            "{{ $labels.node }} of {{ $labels.cluster }} uses {{ $value | humanizePercentage }}"
            " of its heap",
            "Memory pressure: raise aether_heap, and restart the members. The play capacity"
            " estimates how much they need.",
        ),
        (
            "AetherLatencyRising",
            "warning",
            "5m",
            f"{LATENCY_RISES} unless on (cluster) ({HAS_RESTARTED})",
            "The mean response time of {{ $labels.slice }} on {{ $labels.node }} of"
            " {{ $labels.cluster }} has risen to {{ $value | humanizeDuration }}",
            "The playbook capacity says whether more instances or nodes help. If the nodes are"
            " idle, also check the database, other services, and other processes on the host.",
        ),
        (
            "AetherScaleOut",
            "warning",
            "${aether_monitoring_window}s",
            f"{MEAN_CPU} > $aether_monitoring_cpu_warning",
            "The nodes of {{ $labels.cluster }} use {{ $value | humanizePercentage }} of their"
            " processors: add nodes",
            "The mean of all nodes has been high for the whole window. The playbook capacity says"
            " how many instances and nodes the load needs.",
        ),
        (
            "AetherScaleIn",
            "info",
            "1h",
            CAN_SCALE_IN,
            "The nodes of {{ $labels.cluster }} use only {{ $value | humanizePercentage }} of"
            " their processors: fewer nodes are enough",
            "The next lower odd number of members has room for the load and for every slice."
            " Confirm that with the playbook capacity at the busiest hour.",
        ),
        (
            "AetherMoreSlicesThanNodes",
            "warning",
            "5m",
            "aether_slice_wanted_instances > on (cluster) group_left ()"
            " aether_cluster_on_duty_members",
            "{{ $labels.artifact }} wants {{ $value }} instances, but {{ $labels.cluster }} has"
            " fewer nodes on duty",
            "Each node runs one instance of a slice. Add nodes, or want fewer instances.",
        ),
    ),
    "aether-exporter": (
        (
            "AetherExporterDown",
            "critical",
            "1m",
            'up{job="aether"} == 0 or absent(up{job="aether"})',
            "Prometheus cannot reach the exporter of Aether",
            "All other alerts of Aether are off until the exporter answers. Check the service"
            " aether-monitoring.",
        ),
        (
            "AetherNobodyAnswers",
            "critical",
            "30s",
            "time() - aether_exporter_last_success_timestamp_seconds >"
            " 3 * $aether_monitoring_interval or (aether_exporter_failures_total > 0"
            " unless aether_exporter_last_success_timestamp_seconds)",
            "No member of {{ $labels.cluster }} answers",
            "All members are down, or the exporter cannot reach them, or they refuse its key or"
            " certificate. Its journal says why.",
        ),
        (
            "AetherTrafficNotWatched",
            "warning",
            "1m",
            "aether_side_unwatched == 1",
            "{{ $labels.side }} has the traffic of {{ $labels.cluster }}, and is not watched",
            "A switchover has moved the traffic to a cluster that the exporter does not know. Name"
            " both groups in aether_monitoring_groups, and run the play monitoring.",
        ),
    ),
}


def alert_rules(variables: Variables) -> Data:
    """``text``: the file for Prometheus. ``wrong``: what is wrong with the options, in sentences.

    ``files``: that file and the configuration, each with ``dest``, ``content`` and ``check``, the
    arguments of promtool. ``variables``: those of aether_monitoring.
    """

    names = (name for name in options() if name.startswith("aether_monitoring_"))
    config = {name: value_of(name, variables) for name in names}
    words = {**config, **_periods(config)}
    waits = {name: str(wait) for name, wait in config["aether_monitoring_for"].items()}
    interval, url = config["aether_monitoring_interval"], config["aether_monitoring_runbook_url"]
    groups = [
        {
            "name": group,
            "interval": "%ds" % max(1, interval // 3),
            "rules": [
                {
                    "alert": name,
                    "expr": Template(condition).substitute(words),
                    "for": waits.get(name, Template(wait).substitute(words)),
                    "labels": {"severity": severity},
                    "annotations": {
                        "summary": summary,
                        "description": description,
                        **({"runbook_url": "%s#%s" % (url, name.lower())} if url else {}),
                    },
                }
                for name, severity, wait, condition, summary, description in alerts
            ],
        }
        for group, alerts in GROUPS.items()
    ]
    text = _yaml({"groups": groups})
    return {"text": text, "wrong": list(_wrong(config, waits)), "files": _files(config, text)}


def _periods(config: Variables) -> dict[str, int]:
    """Return the seconds over which conditions take means. A rate needs several polls."""
    interval = config["aether_monitoring_interval"]
    window = config["aether_monitoring_window"]
    return {
        "four_polls": 4 * interval,
        "sixth": max(window // 6, 3 * interval),
        "third": max(window // 3, 3 * interval),
        "half": max(window // 2, 4 * interval),
    }


def _yaml(data: Any) -> str:
    return HEAD + yaml.safe_dump(data, sort_keys=False, width=1000)


def _files(config: Variables, rules: str) -> list[dict[str, str]]:
    every, host = "%ds" % config["aether_monitoring_interval"], config["aether_monitoring_listen"]
    host = "127.0.0.1" if host in ("0.0.0.0", "::") else host
    target = "%s:%d" % ("[%s]" % host if ":" in host else host, config["aether_monitoring_port"])
    job = {
        "job_name": "aether",
        "scrape_interval": every,
        "scrape_timeout": every,
        "static_configs": [{"targets": [target]}],
    }
    configuration: Data = {"scrape_configs": [job]}
    rules_path = config["aether_monitoring_rules_path"]
    dest, check = config["aether_monitoring_scrape_path"], "check config --syntax-only"
    if config["aether_monitoring_prometheus"] == "managed":
        dest, check = config["aether_monitoring_config_path"], "check config"
        managers = [{"static_configs": [{"targets": config["aether_monitoring_alertmanagers"]}]}]
        configuration.update(rule_files=[rules_path], alerting={"alertmanagers": managers})
    return [
        {"dest": rules_path, "content": rules, "check": "check rules"},
        {"dest": dest, "content": _yaml(configuration), "check": check},
    ]


def _wrong(config: Variables, waits: Mapping[str, str]) -> Iterator[str]:
    known = [name for alerts in GROUPS.values() for name, *_texts in alerts]
    low, warning, critical = (
        config["aether_monitoring_cpu_" + name] for name in ("low", "warning", "critical")
    )
    if not 0 < config["aether_monitoring_timeout"] <= config["aether_monitoring_interval"] / 2:
        yield "aether_monitoring_timeout may be at most half of aether_monitoring_interval."
    heap = config["aether_monitoring_heap_warning"]
    if not (0 <= low < warning < critical <= 1 and 0 < heap <= 1):
        yield (
            "aether_monitoring_cpu_low, _cpu_warning, _cpu_critical and _heap_warning are from 0 to"
            " 1, such as 0.7 for 70 %. Each of the first three must be higher than the one before."
        )
    if not set(waits) <= set(known):
        yield "aether_monitoring_for has an unknown alert. The alerts are %s." % ", ".join(known)
    if not all(map(TIME.fullmatch, waits.values())):
        yield (
            "aether_monitoring_for has a time that Prometheus does not know. Use 0, or numbers with"
            " their units, the largest first, such as 90s, 5m or 1h30m."
        )
