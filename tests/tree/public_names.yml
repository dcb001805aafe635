# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# What the manual promises about the names in tests/released/documented_names.txt.
environment:  # with the option that it stands for
  {AETHER_API: api, AETHER_API_KEY: api_key, AETHER_CA_PATH: ca_path,
   AETHER_CLIENT_CERT: client_cert, AETHER_CLIENT_KEY: client_key,
   AETHER_CLUSTER_SECRET: cluster_secret, AETHER_CONNECT_TIMEOUT: connect_timeout,
   AETHER_ENDPOINTS: endpoints, AETHER_MEMBERS: members,
   AETHER_MINTED_CERTIFICATES: minted_certificates, AETHER_READ_TIMEOUT: read_timeout,
   AETHER_PREVIOUS_CLUSTER_SECRET: previous_cluster_secret,
   AETHER_USE_PROXY: use_proxy, AETHER_VALIDATE_CERTS: validate_certs}
tasks_from:  # of roles, as their pages name them
  {aether_install: [main, verify], aether_lock: [main, begin, free, keep, take],
   aether_tls: [main, trust]}
metric:  # with its labels
  {aether_application_checked: [node], aether_application_up: [node],
   aether_blueprint_removed: [blueprint], aether_certificate_left_seconds: [node, file],
   aether_certificate_renewal: [node, file, state], aether_cluster_can_lose_members: [],
   aether_cluster_complete: [], aether_cluster_finding: [code, node], aether_cluster_halted: [],
   aether_cluster_healthy_members: [], aether_cluster_leaderless_since_timestamp_seconds: [],
   aether_cluster_data_whole: [], aether_data_finding: [code, node],
   aether_operator_warning: [code, node], aether_slice_timed_calls_total: [node, artifact, slice],
   aether_cluster_locked: [], aether_cluster_members: [], aether_cluster_needed_members: [],
   aether_cluster_on_duty_members: [], aether_cluster_quorum: [],
   aether_cluster_stopped: [], aether_cpu_cores: [node],
   aether_cpu_seconds_total: [node], aether_cpu_usage_ratio: [node],
   aether_exporter_failures_total: [], aether_exporter_last_success_timestamp_seconds: [],
   aether_exporter_observation_seconds: [], aether_exporter_observations_total: [],
   aether_heap_max_bytes: [node], aether_heap_usage_ratio: [node], aether_heap_used_bytes: [node],
   aether_host_load_ratio: [node], aether_keeper_up: [node], aether_member_answer_seconds: [node],
   aether_member_ended: [node], aether_member_has_quorum: [node], aether_member_has_state: [node],
   aether_member_healthy: [node], aether_member_leads: [node], aether_member_led: [node],
   aether_member_lifecycle: [node, state],
   aether_member_ready: [node], aether_member_restarts_total: [node],
   aether_member_trouble: [node, kind], aether_member_unasked: [node], aether_member_up: [node],
   aether_request_latency_seconds: [node], aether_side_has_traffic: [side],
   aether_side_healthy_members: [side], aether_side_unwatched: [side],
   aether_slice_active_instances: [artifact],
   aether_slice_call_seconds_total: [node, artifact, slice],
   aether_slice_calls_total: [node, artifact, slice], aether_slice_loses_messages: [artifact],
   aether_slice_lost_routes: [artifact, node], aether_slice_routes_at_risk: [artifact],
   aether_slice_wanted_instances: [artifact], aether_state_confirmed_timestamp_seconds: [node],
   aether_state_saved_timestamp_seconds: [node]}
alert:  # with its severity
  {AetherApplicationFailing: critical, AetherBlueprintRemoved: critical,
   AetherCertificateEnding: warning, AetherCertificateEndsSoon: critical,
   AetherClusterHalted: critical, AetherCpuCritical: critical, AetherCpuHigh: warning,
   AetherCopiesMissing: critical, AetherCriticalWarning: critical,
   AetherPartitionNotServed: critical, AetherExporterDown: critical, AetherHeapHigh: warning,
   AetherLatencyRising: warning, AetherMemberDown: critical, AetherMemberEnded: critical,
   AetherMemberFlapping: critical,
   AetherMemberRestarting: critical, AetherMemberUnsound: warning, AetherMembersDisagree: critical,
   AetherMessagesLost: critical, AetherMoreSlicesThanNodes: warning, AetherNoLeader: critical,
   AetherNoMargin: warning, AetherNobodyAnswers: critical, AetherQuorumLost: critical,
   AetherRoutesLost: critical, AetherScaleIn: info, AetherScaleOut: warning,
   AetherSlicesMissing: warning, AetherStateNotSaved: warning, AetherTrafficNotWatched: warning}
default:  # of variables
  {aether_access_dir: ~/aether-access, aether_allow_data_loss: false, aether_allow_overload: false,
   aether_allow_standby: false, aether_api: auto,
   aether_app_access: api_key, aether_app_http_port: 8070, aether_auto_revert: true,
   aether_balancer_checks: 5, aether_balancer_delay: 4, aether_bundle: true,
   aether_bundle_dir: ~/aether-support, aether_bundle_lines: 2000, aether_change: start,
   aether_bundle_timeout: 120, aether_cluster_port: 8090,
   aether_config_dir: /etc/aether, aether_connect_timeout: 2, aether_data_dir: /var/lib/aether,
   aether_disk_mb: 1024, aether_download_dir: ~/.cache/pragmatica.aether,
   aether_environment: local, aether_fail_on: none, aether_firewall: true,
   aether_gc: zgc, aether_graceful: true,
   aether_group: aether_nodes, aether_healthy_deadline: 60, aether_heap: 512m,
   aether_install_dir: /opt/aether, aether_instance: blue, aether_java: java,
   aether_java_install: true, aether_java_package: openjdk-25-jre-headless, aether_java_version: 25,
   aether_keep_releases: 3, aether_keep_source: false,
   aether_keeper: true, aether_keeper_dir: /var/lib/aether-state, aether_keeper_listen: 0.0.0.0,
   aether_keeper_port: 9186, aether_keeper_python: /usr/bin/python3,
   aether_keeper_service_name: aether-keeper, aether_keeper_versions: 20, aether_lock: true,
   aether_lock_path: /run/aether.lock, aether_lock_planning_seconds: 120, aether_lock_seconds: 3600,
   aether_management_port: 8080, aether_migration_timeout: 600,
   aether_min_healthy_time: 10, aether_monitoring_certificate_days: 3,
   aether_monitoring_cluster: aether, aether_monitoring_config_dir: /etc/aether-monitoring,
   aether_monitoring_config_path: /etc/prometheus/prometheus.yml,
   aether_monitoring_cpu_critical: 0.9, aether_monitoring_cpu_low: 0.3,
   aether_monitoring_cpu_warning: 0.7, aether_monitoring_dir: /opt/aether-monitoring,
   aether_monitoring_heap_warning: 0.8,
   aether_monitoring_interval: 15, aether_monitoring_latency_floor: 0.05,
   aether_monitoring_latency_rise: 0.5, aether_monitoring_leaderless: 30,
   aether_monitoring_listen: 127.0.0.1, aether_monitoring_port: 9185,
   aether_monitoring_prometheus: managed, aether_monitoring_prometheus_package: prometheus,
   aether_monitoring_prometheus_service: prometheus, aether_monitoring_promtool: promtool,
   aether_monitoring_python: /usr/bin/python3,
   aether_monitoring_rules_path: /etc/prometheus/aether_rules.yml,
   aether_monitoring_scrape_path: /etc/prometheus/aether_scrape.yml,
   aether_monitoring_service_name: aether-monitoring, aether_monitoring_timeout: 4,
   aether_monitoring_user: aether-monitoring, aether_monitoring_window: 1800,
   aether_observe_seconds: 30, aether_package_timeout: 600, aether_preflight_key_role: OPERATOR,
   aether_preflight_listen: 60, aether_preflight_stop: true, aether_preflight_wait: 3,
   aether_purge: false, aether_read_timeout: 5, aether_ready_timeout: 120, aether_reboot: always,
   aether_reboot_timeout: 600, aether_recover: false, aether_remove_dead: false,
   aether_restore: auto,
   aether_restore_timeout: 60, aether_revert_after: 3, aether_rollback: false,
   aether_scale_timeout: 60, aether_service_name: aether,
   aether_state_dir: ~/aether-state, aether_state_discard: false, aether_state_overwrite: false,
   aether_stop_before_switch: false, aether_stop_timeout: 15,
   aether_thresholds: [{metric: cpu.usage}, {metric: heap.usage}],
   aether_tls_trust_path: /etc/aether-ca.pem,
   aether_upgrade_packages: false, aether_use_proxy: false,
   aether_user: aether, aether_user_group: aether, aether_validate_certs: true,
   aether_window_seconds: 30, aether_yes: false}
default_of_option:
  connection:
    {api: auto, connect_timeout: 2.0, read_timeout: 5.0, use_proxy: false, validate_certs: true}
  aether_artifact:
    {allow_starting: false, overwrite: false, timeout: 30.0}
  aether_blueprint:
    {allow_downtime: false, allow_starting: false, allow_swap: false,
     allow_unplaceable: false, prune: false, rollback_on_failure: false,
     stable_for: 1.0, state: present, timeout: 60.0, validate_only: false}
  aether_capacity_info:
    {fail_on: none, window: 30.0}
  aether_database_info:
    {on_errors: fail, seconds: 3}
  aether_deploy:
    {allow_downtime: false, allow_starting: false,
     allow_unplaceable: false, auto_revert: true, has_clients: true, healthy_deadline: 60.0,
     migration_timeout: 600.0, min_healthy_time: 10.0, prune: false, revert_after: 3.0}
  aether_drain:
    {hold: true, make_room: false, state: drained}
  aether_info:
    {command: ansible-playbook, gather: [members, lifecycle, slices], keeper_port: 0,
     settle_timeout: 0.0, timeout: 60.0}
  aether_node:
    {state: present, trial_seconds: 0.0}
  aether_preflight:
    {key_role: VIEWER, on_errors: fail}
  aether_quorum_check:
    {require: majority, stable_for: 0.0, timeout: 0.0}
  aether_settings:
    {allow_starting: false, timeout: 30.0}
  aether_state:
    {allow_starting: false, cluster: aether, keep_newer: false, max_instances: 0, overwrite: false,
     packed: false, stable_for: 0.5, state: restored, timeout: 60.0}
  aether_threshold:
    {allow_starting: false, state: present, timeout: 30.0}
