# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The metrics that the exporter has, and what they mean."""

from __future__ import annotations

# Labels except ``cluster`` -> name -> meaning, as in docs/site/monitoring.md.
BY_LABELS = {
    "node": {
        "aether_member_up": "1: the member answers all questions in time",
        "aether_member_unasked": "1: it counts as up only because the others are connected to it",
        "aether_member_ready": "1: the member says that it is ready",
        "aether_member_has_quorum": "1: it is connected to a majority of its peer list",
        "aether_member_has_state": "1: the member is in sync",
        "aether_member_led": "1: it follows the leader of the others, which answers",
        "aether_member_healthy": "1: ready, with a quorum, in sync, and led",
        "aether_member_leads": "1: the member is the leader",
        "aether_member_ended": "1: its process has ended, and no new one answers yet",
        "aether_member_cures": "Restarts for a fault in a row, until it stays well",
        "aether_member_answer_seconds": "Time that the member took to answer",
        "aether_cpu_usage_ratio": "The node's own share of its cores, since the previous poll",
        "aether_cpu_cores": "Number of cores that its JVM may use",
        "aether_host_load_ratio": "Load average of its host for each core, at most 1",
        "aether_heap_usage_ratio": "Used part of its heap, with garbage",
        "aether_heap_used_bytes": "Used heap",
        "aether_heap_max_bytes": "Maximum heap",
        "aether_heap_left_seconds": "Time until writes at the present rate fill its heap",
        "aether_dht_left_seconds": "Time until its DHT has 40,000 keys at that rate",
        "aether_request_latency_seconds": "Mean duration of its calls since the previous poll",
        "aether_application_checked": "1: the exporter reaches the port of its application",
        "aether_application_up": "1: the application answers aether_check_path without an error",
        "aether_keeper_up": "1: the keeper on its host answers",
        "aether_state_saved_timestamp_seconds": "Date of the newest saved state on its host",
        "aether_state_confirmed_timestamp_seconds": "When the cluster last showed it",
        "aether_archive_partitions": "Partitions in the archive on its host",
        "aether_archive_entities": "Entities in that archive",
        "aether_archive_records": "Records of streams and topics in that archive",
        "aether_archive_bytes": "Size of that archive",
        "aether_archive_behind_seconds": "Time since that archive last had all that the node wrote",
        "aether_archive_trouble": "1: that archive has a problem, such as a full disk",
        "aether_archive_needs_restart": "1: the node must restart before its data is archived",
    },
    "node kind": {
        "aether_member_trouble": "1 for the reason why a member cannot be asked, such as hanging",
    },
    "node state": {
        "aether_member_lifecycle": "1 for its lifecycle state, ON_DUTY or DRAINING",
    },
    "node file": {
        "aether_certificate_left_seconds": "Until a certificate of a member or file expires",
    },
    "node file state": {
        "aether_certificate_renewal": "1 for the state of its renewal, such as FAILED or DUE",
    },
    "": {
        "aether_cluster_members": "Number of members, by their peer lists",
        "aether_cluster_needed_members": "Number of healthy members that make a majority",
        "aether_cluster_healthy_members": "Number of healthy members",
        "aether_cluster_on_duty_members": "Number of members that can take slices",
        "aether_cluster_can_lose_members": "Number of members that it can lose",
        "aether_cluster_quorum": "1: a majority is in sync and has a quorum",
        "aether_cluster_complete": "1: every member is healthy, and all agree",
        "aether_cluster_data_whole": "1: entities, streams and topics have all their copies",
        "aether_cluster_locked": "1: a playbook holds the cluster's lock; absent without keepers",
        "aether_cluster_stopped": "1: a switchover has stopped the cluster; else absent",
        "aether_cluster_halted": "1: no node runs",
        "aether_cluster_leaderless_since_timestamp_seconds": "Since when no leader",
        "aether_exporter_observation_seconds": "Duration of the last look at the cluster",
        "aether_exporter_last_success_timestamp_seconds": "When a member answered last",
    },
    "side": {
        "aether_side_has_traffic": "1: this side of a blue-green pair has to serve clients",
        "aether_side_healthy_members": "Number of its healthy members, also without traffic",
        "aether_side_unwatched": "1: it has the traffic, and no exporter asks it; else absent",
    },
    "code node": {
        "aether_cluster_finding": "1 for each finding, with the codes of aether_quorum_check",
        "aether_data_finding": "1 for each reason why a partition is not served or lacks a copy",
        "aether_member_fault": "1 for each reason why the member's answers cannot be trusted",
        "aether_operator_warning": "1 for each open critical warning of Aether itself",
    },
    "artifact": {
        "aether_slice_wanted_instances": "Wanted instances of a slice",
        "aether_slice_active_instances": "Active instances on members that answer",
        "aether_slice_routes_at_risk": "1: its routes are known on only one of its hosts",
        "aether_slice_loses_messages": "1: it lacks a consumer of a stream, or a scheduled task",
    },
    "artifact node": {
        "aether_slice_lost_routes": "Routes of a slice that the member answers with 404",
    },
    "blueprint": {
        "aether_blueprint_removed": "1: Aether removed it, because a slice did not start",
    },
}
METRICS = {
    name: (text, labels.split())
    for labels, metrics in BY_LABELS.items()
    for name, text in metrics.items()
}
OF_CALLS = ("node", "artifact", "slice")
COUNTERS = {
    "aether_slice_calls_total": ("Calls that a slice has served on the member", OF_CALLS),
    "aether_slice_timed_calls_total": ("Those of them that Aether has timed", OF_CALLS),
    "aether_slice_call_seconds_total": ("Time that the timed calls took together", OF_CALLS),
    "aether_member_restarts_total": ("Restarts of the node that no playbook made", ("node",)),
    "aether_cpu_seconds_total": ("Processor time of the node", ("node",)),
    "aether_exporter_observations_total": ("Looks at the cluster since the exporter started", ()),
    "aether_exporter_failures_total": ("Looks at which no member answered", ()),
}
