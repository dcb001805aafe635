# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Every name that a release has offered to its users. test_public_names.py fails if one is gone.
# Nothing is ever removed here. Before a release, add its new names.
variable:
  [aether_address, aether_adopt_accept, aether_after_member, aether_allow_closed_routes,
   aether_allow_downtime, aether_allow_even, aether_allow_large, aether_allow_lost_routes,
   aether_allow_overload, aether_allow_small, aether_allow_standby, aether_allow_starting,
   aether_allow_swap, aether_allow_unplaceable, aether_api, aether_api_key, aether_api_keys,
   aether_app_access, aether_app_http_port, aether_artifact, aether_artifacts_dir,
   aether_auto_revert, aether_balancer_checks, aether_balancer_delay, aether_baseline,
   aether_before_member, aether_blueprint, aether_blueprint_files, aether_break_lock, aether_bundle,
   aether_bundle_dir, aether_bundle_lines, aether_ca_path, aether_capacity_file, aether_change,
   aether_check_headers, aether_check_path, aether_cli, aether_client_cert, aether_client_key,
   aether_cluster_name, aether_cluster_port, aether_cluster_protocol, aether_cluster_secret,
   aether_compare_hosts, aether_config, aether_config_dir, aether_confirm_dead,
   aether_connect_timeout, aether_data_dir, aether_deploy_allow, aether_disk_mb,
   aether_dnf_releasever, aether_doing, aether_download_dir, aether_drain, aether_drain_allow,
   aether_drain_timeout, aether_environment, aether_extra_env, aether_fail_on, aether_finish,
   aether_from, aether_gc, aether_go_back, aether_gone_timeout, aether_graceful, aether_group,
   aether_heal_attempts, aether_heal_pause, aether_healthy_deadline, aether_heap,
   aether_host_config, aether_in_process, aether_install_dir, aether_instance, aether_instances,
   aether_jar, aether_jar_sha256, aether_jar_url, aether_jars, aether_java, aether_java_install,
   aether_java_options, aether_java_package, aether_java_version, aether_join_heal_attempts,
   aether_keep_lists, aether_keep_releases, aether_keep_source, aether_keeper,
   aether_keeper_api_key, aether_keeper_dir, aether_keeper_listen, aether_keeper_packages,
   aether_keeper_port, aether_keeper_python, aether_keeper_service_name, aether_keeper_versions,
   aether_leader_timeout, aether_leader_too, aether_leaving, aether_lock, aether_lock_path,
   aether_lock_planning_seconds, aether_lock_seconds, aether_maintenance_tasks, aether_make_room,
   aether_management_port, aether_migration_baseline, aether_migration_retry,
   aether_migration_timeout, aether_migration_version, aether_min_healthy_time,
   aether_monitoring_alertmanagers, aether_monitoring_api, aether_monitoring_api_key,
   aether_monitoring_ca_path, aether_monitoring_certificate_days, aether_monitoring_client_cert,
   aether_monitoring_client_key, aether_monitoring_cluster, aether_monitoring_cluster_secret,
   aether_monitoring_config_dir, aether_monitoring_config_path, aether_monitoring_cpu_critical,
   aether_monitoring_cpu_low, aether_monitoring_cpu_warning, aether_monitoring_dir,
   aether_monitoring_drain, aether_monitoring_for, aether_monitoring_groups,
   aether_monitoring_heap_warning, aether_monitoring_interval, aether_monitoring_keeper_port,
   aether_monitoring_latency_floor, aether_monitoring_latency_rise, aether_monitoring_leaderless,
   aether_monitoring_listen, aether_monitoring_packages, aether_monitoring_pip_arguments,
   aether_monitoring_port, aether_monitoring_prometheus, aether_monitoring_prometheus_package,
   aether_monitoring_prometheus_service, aether_monitoring_promtool, aether_monitoring_python,
   aether_monitoring_rules_path, aether_monitoring_runbook_url, aether_monitoring_scrape_path,
   aether_monitoring_service_name, aether_monitoring_timeout, aether_monitoring_user,
   aether_monitoring_venv, aether_monitoring_window, aether_must_have_state, aether_new_nodes,
   aether_node_id, aether_not_yet, aether_observe_seconds, aether_old_host, aether_operation,
   aether_overrides, aether_package_timeout, aether_pause, aether_preflight_accept,
   aether_preflight_key_role, aether_preflight_listen, aether_preflight_stop, aether_preflight_wait,
   aether_profile, aether_prune, aether_purge, aether_read_timeout, aether_ready_timeout,
   aether_reboot, aether_reboot_timeout, aether_recover, aether_rehearsal_java_options,
   aether_release, aether_release_file, aether_remove, aether_remove_dead, aether_remove_states,
   aether_repeated_replacements, aether_replace, aether_report_dir, aether_repositories,
   aether_restart_hook, aether_restart_sec, aether_restart_token, aether_restore,
   aether_restore_timeout, aether_revert_after, aether_roll_lists, aether_rollback,
   aether_rollback_on_failure, aether_scale_timeout, aether_scratch_node, aether_serial,
   aether_service_name, aether_since, aether_slice_instances, aether_stand_in, aether_state_allow,
   aether_state_copy, aether_state_dir, aether_state_discard, aether_state_host,
   aether_state_overwrite,
   aether_state_path, aether_state_source, aether_stop_before_switch, aether_stop_timeout,
   aether_sync_attempts, aether_sync_interval_ms, aether_thresholds, aether_tls, aether_tls_before,
   aether_tls_ca, aether_tls_ca_days, aether_tls_ca_name, aether_tls_ca_passphrase, aether_tls_cert,
   aether_tls_cryptography_package, aether_tls_days, aether_tls_key, aether_tls_own_ca,
   aether_tls_renew_days, aether_to, aether_trial_seconds, aether_upgrade_packages,
   aether_use_proxy, aether_user, aether_user_group, aether_validate_certs, aether_via,
   aether_window, aether_window_seconds, aether_yes, allow_closed_routes, allow_downtime,
   allow_starting, allow_swap, allow_unplaceable, artifact, baseline, blueprint, instances, prune,
   retry, rollback_on_failure, version]
environment:  # with the option that it stands for
  {AETHER_API: api, AETHER_API_KEY: api_key, AETHER_CA_PATH: ca_path,
   AETHER_CLIENT_CERT: client_cert, AETHER_CLIENT_KEY: client_key,
   AETHER_CLUSTER_SECRET: cluster_secret, AETHER_CONNECT_TIMEOUT: connect_timeout,
   AETHER_ENDPOINTS: endpoints, AETHER_MEMBERS: members,
   AETHER_MINTED_CERTIFICATES: minted_certificates, AETHER_READ_TIMEOUT: read_timeout,
   AETHER_RETIRED: retired, AETHER_USE_PROXY: use_proxy, AETHER_VALIDATE_CERTS: validate_certs,
   AETHER_VOTERS: members}
play:
  [add_node, adopt, authority, capacity, change_members, change_one_by_one, check_inventory, deploy,
   form_anew, full_restart, keeper, migrations, monitoring, preflight, recover, rehearse,
   remove_node, remove_one, remove_plan, replace_node, require_cluster, restore_state,
   rolling_reboot, rolling_restart, save_state, scale_slices, site, slices, status, stop_old_member,
   support_bundle, switchover, switchover_plan, switchover_stage, thresholds, undeploy, uninstall,
   upgrade, verify]
tasks_from:  # of roles, as their pages name them
  {aether_install: [main, verify], aether_lock: [main, begin, free, keep, take],
   aether_tls: [main, authority, from_authority]}
role:
  [aether_hooks, aether_install, aether_keeper, aether_lock, aether_monitoring, aether_plan,
   aether_preflight, aether_reboot, aether_roll, aether_service, aether_step, aether_tls,
   aether_verify]
defaults_of_role:  # which a play can read after the role
  aether_install:
    [aether_config_dir, aether_data_dir, aether_download_dir, aether_install_dir, aether_jar,
     aether_jar_sha256, aether_jar_url, aether_java, aether_java_install, aether_java_package,
     aether_java_version, aether_keep_releases, aether_package_timeout, aether_service_name,
     aether_user, aether_user_group]
  aether_keeper:
    [aether_keeper, aether_keeper_api_key, aether_keeper_dir, aether_keeper_listen,
     aether_keeper_packages, aether_keeper_port, aether_keeper_python, aether_keeper_service_name,
     aether_keeper_versions, aether_restore, aether_state_copy]
  aether_lock:
    [aether_break_lock, aether_doing, aether_lock, aether_lock_path, aether_lock_planning_seconds,
     aether_lock_seconds]
  aether_monitoring:
    [aether_monitoring_alertmanagers, aether_monitoring_api, aether_monitoring_api_key,
     aether_monitoring_ca_path, aether_monitoring_certificate_days, aether_monitoring_client_cert,
     aether_monitoring_client_key, aether_monitoring_cluster, aether_monitoring_cluster_secret,
     aether_monitoring_config_dir, aether_monitoring_config_path, aether_monitoring_cpu_critical,
     aether_monitoring_cpu_low, aether_monitoring_cpu_warning, aether_monitoring_dir,
     aether_monitoring_drain, aether_monitoring_for, aether_monitoring_groups,
     aether_monitoring_heap_warning, aether_monitoring_interval, aether_monitoring_keeper_port,
     aether_monitoring_latency_floor, aether_monitoring_latency_rise, aether_monitoring_leaderless,
     aether_monitoring_listen, aether_monitoring_packages, aether_monitoring_pip_arguments,
     aether_monitoring_port, aether_monitoring_prometheus, aether_monitoring_prometheus_package,
     aether_monitoring_prometheus_service, aether_monitoring_promtool, aether_monitoring_python,
     aether_monitoring_rules_path, aether_monitoring_runbook_url, aether_monitoring_scrape_path,
     aether_monitoring_service_name, aether_monitoring_timeout, aether_monitoring_user,
     aether_monitoring_venv, aether_monitoring_window]
  aether_plan:
    [aether_adopt_accept, aether_allow_even, aether_allow_large, aether_allow_overload,
     aether_allow_small, aether_change, aether_keep_lists, aether_recover, aether_release,
     aether_remove, aether_remove_dead, aether_repeated_replacements, aether_replace, aether_since,
     aether_yes]
  aether_preflight:
    [aether_allow_even, aether_api, aether_app_http_port, aether_cluster_port,
     aether_cluster_protocol, aether_config_dir, aether_data_dir, aether_disk_mb,
     aether_environment, aether_gc, aether_heap, aether_install_dir, aether_jar, aether_jar_sha256,
     aether_jar_url, aether_java, aether_java_install, aether_java_package, aether_java_version,
     aether_leaving, aether_management_port, aether_node_id, aether_preflight_accept,
     aether_preflight_key_role, aether_preflight_listen, aether_preflight_stop,
     aether_preflight_wait, aether_profile, aether_service_name, aether_user, aether_user_group]
  aether_reboot:
    [aether_dnf_releasever, aether_maintenance_tasks, aether_reboot, aether_reboot_timeout,
     aether_upgrade_packages]
  aether_step:
    [aether_after_member, aether_app_access, aether_app_http_port, aether_balancer_checks,
     aether_balancer_delay, aether_before_member, aether_cluster_port, aether_config,
     aether_config_dir, aether_data_dir, aether_drain, aether_drain_allow, aether_environment,
     aether_extra_env, aether_gc, aether_graceful, aether_heap, aether_host_config,
     aether_install_dir, aether_java, aether_java_options, aether_make_room, aether_management_port,
     aether_node_id, aether_purge, aether_ready_timeout, aether_repositories, aether_restart_sec,
     aether_service_name, aether_stop_timeout, aether_sync_attempts, aether_sync_interval_ms,
     aether_user, aether_user_group]
  aether_tls:
    [aether_api_keys, aether_cluster_secret, aether_config_dir, aether_node_id, aether_tls,
     aether_tls_ca, aether_tls_ca_days, aether_tls_ca_name, aether_tls_ca_passphrase,
     aether_tls_cert, aether_tls_cryptography_package, aether_tls_days, aether_tls_key,
     aether_tls_own_ca, aether_tls_renew_days, aether_user, aether_user_group]
parameters_of_role:
  aether_install:
    [aether_config_dir, aether_data_dir, aether_download_dir, aether_install_dir, aether_jar,
     aether_jar_sha256, aether_jar_url, aether_java, aether_java_install, aether_java_package,
     aether_java_version, aether_keep_releases, aether_package_timeout, aether_service_name,
     aether_user, aether_user_group]
  aether_keeper:
    [aether_keeper, aether_keeper_api_key, aether_keeper_dir, aether_keeper_listen,
     aether_keeper_packages, aether_keeper_port, aether_keeper_python, aether_keeper_service_name,
     aether_keeper_versions, aether_restore, aether_state_copy]
  aether_lock:
    [aether_break_lock, aether_doing, aether_lock, aether_lock_path, aether_lock_planning_seconds,
     aether_lock_seconds]
  aether_monitoring:
    [aether_monitoring_alertmanagers, aether_monitoring_api, aether_monitoring_api_key,
     aether_monitoring_ca_path, aether_monitoring_certificate_days, aether_monitoring_client_cert,
     aether_monitoring_client_key, aether_monitoring_cluster, aether_monitoring_cluster_secret,
     aether_monitoring_config_dir, aether_monitoring_config_path, aether_monitoring_cpu_critical,
     aether_monitoring_cpu_low, aether_monitoring_cpu_warning, aether_monitoring_dir,
     aether_monitoring_drain, aether_monitoring_for, aether_monitoring_groups,
     aether_monitoring_heap_warning, aether_monitoring_interval, aether_monitoring_keeper_port,
     aether_monitoring_latency_floor, aether_monitoring_latency_rise, aether_monitoring_leaderless,
     aether_monitoring_listen, aether_monitoring_packages, aether_monitoring_pip_arguments,
     aether_monitoring_port, aether_monitoring_prometheus, aether_monitoring_prometheus_package,
     aether_monitoring_prometheus_service, aether_monitoring_promtool, aether_monitoring_python,
     aether_monitoring_rules_path, aether_monitoring_runbook_url, aether_monitoring_scrape_path,
     aether_monitoring_service_name, aether_monitoring_timeout, aether_monitoring_user,
     aether_monitoring_venv, aether_monitoring_window]
  aether_plan:
    [aether_adopt_accept, aether_allow_even, aether_allow_large, aether_allow_overload,
     aether_allow_small, aether_change, aether_keep_lists, aether_pause, aether_recover,
     aether_release, aether_remove, aether_remove_dead, aether_repeated_replacements,
     aether_replace, aether_report_dir, aether_since, aether_trial_seconds, aether_window,
     aether_yes]
  aether_preflight:
    [aether_allow_even, aether_api, aether_app_http_port, aether_cluster_port,
     aether_cluster_protocol, aether_config_dir, aether_data_dir, aether_disk_mb,
     aether_environment, aether_gc, aether_heap, aether_install_dir, aether_jar, aether_jar_sha256,
     aether_jar_url, aether_java, aether_java_install, aether_java_package, aether_java_version,
     aether_leaving, aether_management_port, aether_node_id, aether_preflight_accept,
     aether_preflight_key_role, aether_preflight_listen, aether_preflight_stop,
     aether_preflight_wait, aether_profile, aether_service_name, aether_user, aether_user_group]
  aether_reboot:
    [aether_dnf_releasever, aether_maintenance_tasks, aether_reboot, aether_reboot_timeout,
     aether_upgrade_packages]
  aether_roll:
    [aether_after_member, aether_app_access, aether_app_http_port, aether_balancer_checks,
     aether_balancer_delay, aether_before_member, aether_cluster_port, aether_config,
     aether_config_dir, aether_data_dir, aether_drain, aether_drain_allow, aether_drain_timeout,
     aether_environment, aether_extra_env, aether_gc, aether_graceful, aether_heap,
     aether_host_config, aether_install_dir, aether_java, aether_java_options, aether_make_room,
     aether_management_port, aether_node_id, aether_purge, aether_ready_timeout,
     aether_repositories, aether_restart_sec, aether_service_name, aether_stop_timeout,
     aether_sync_attempts, aether_sync_interval_ms, aether_user, aether_user_group]
  aether_service:
    [aether_app_access, aether_app_http_port, aether_cluster_port, aether_config, aether_config_dir,
     aether_data_dir, aether_environment, aether_extra_env, aether_gc, aether_heap,
     aether_host_config, aether_install_dir, aether_java, aether_java_options,
     aether_management_port, aether_node_id, aether_repositories, aether_restart_sec,
     aether_service_name, aether_stop_timeout, aether_sync_interval_ms, aether_user,
     aether_user_group]
  aether_step:
    [aether_after_member, aether_app_access, aether_app_http_port, aether_balancer_checks,
     aether_balancer_delay, aether_before_member, aether_cluster_port, aether_config,
     aether_config_dir, aether_data_dir, aether_drain, aether_drain_allow, aether_drain_timeout,
     aether_environment, aether_extra_env, aether_gc, aether_graceful, aether_heap,
     aether_host_config, aether_install_dir, aether_java, aether_java_options, aether_make_room,
     aether_management_port, aether_node_id, aether_purge, aether_ready_timeout,
     aether_repositories, aether_restart_sec, aether_service_name, aether_stop_timeout,
     aether_sync_attempts, aether_sync_interval_ms, aether_user, aether_user_group]
  aether_tls:
    [aether_api_keys, aether_cluster_secret, aether_config_dir, aether_node_id, aether_tls,
     aether_tls_ca, aether_tls_ca_days, aether_tls_ca_name, aether_tls_ca_passphrase,
     aether_tls_cert, aether_tls_cryptography_package, aether_tls_days, aether_tls_key,
     aether_tls_own_ca, aether_tls_renew_days, aether_user, aether_user_group]
module:
  [aether_adopt, aether_adopt_check, aether_adopt_info, aether_application, aether_artifact,
   aether_blueprint, aether_capacity_info, aether_config_check, aether_database_info, aether_deploy,
   aether_drain, aether_host_info, aether_info, aether_inventory_check, aether_lock, aether_node,
   aether_plan_info, aether_preflight, aether_preflight_info, aether_quorum_check,
   aether_reach_info, aether_rehearsal, aether_routes, aether_scratch, aether_service,
   aether_settings, aether_slice_jars, aether_start_check, aether_start_info, aether_state,
   aether_state_info, aether_support_bundle, aether_support_info, aether_threshold,
   aether_uninstall]
filter:
  [alert_rules, command_line, environment_lines, exporter_files, installed_collection, jar_checksum,
   jar_refusal, keeper_files, lacks_folders, lock_verdict, machines, members, newest_state,
   node_secrets, node_service, note_for_way_back, pauses, plain_value, planned, preflight_hosts,
   results_of, retired, shared_variables, shows_state, starts_at_once, steps_left, switchover_hosts,
   unchecked, uninstall_plan, uses_facts, watched_groups, watching, way_back, without_credentials,
   wrong_old_host]
refused_filter:
  [disk_lists, elsewhere, former, halted, looked_at, marked, node_configuration, preflight_targets,
   preflight_unanswered, program_files, restarted, service_name, stale, state_folder_lines, typed,
   unreachable]
callback: [progress, support_bundle]
metric:  # with its labels
  {aether_application_checked: [node], aether_application_up: [node],
   aether_blueprint_removed: [blueprint], aether_certificate_left_seconds: [node, file],
   aether_certificate_renewal: [node, file, state], aether_cluster_can_lose_members: [],
   aether_cluster_complete: [], aether_cluster_finding: [code, node], aether_cluster_halted: [],
   aether_cluster_healthy_members: [], aether_cluster_leaderless_since_timestamp_seconds: [],
   aether_cluster_locked: [], aether_cluster_members: [], aether_cluster_needed_members: [],
   aether_cluster_on_duty_members: [], aether_cluster_quorum: [], aether_cluster_sound_members: [],
   aether_cluster_stopped: [], aether_cluster_voters: [], aether_cpu_cores: [node],
   aether_cpu_seconds_total: [node], aether_cpu_usage_ratio: [node],
   aether_exporter_failures_total: [], aether_exporter_last_success_timestamp_seconds: [],
   aether_exporter_observation_seconds: [], aether_exporter_observations_total: [],
   aether_heap_max_bytes: [node], aether_heap_usage_ratio: [node], aether_heap_used_bytes: [node],
   aether_host_load_ratio: [node], aether_keeper_up: [node], aether_member_answer_seconds: [node],
   aether_member_ended: [node], aether_member_has_quorum: [node], aether_member_has_state: [node],
   aether_member_healthy: [node], aether_member_leads: [node], aether_member_led: [node],
   aether_member_lifecycle: [node, state], aether_member_lifecycle_since_timestamp_seconds: [node],
   aether_member_ready: [node], aether_member_restarts_total: [node], aether_member_sound: [node],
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
   AetherDrainStuck: warning, AetherExporterDown: critical, AetherHeapHigh: warning,
   AetherLatencyRising: warning, AetherMemberDown: critical, AetherMemberEnded: critical,
   AetherMemberFlapping: critical,
   AetherMemberRestarting: critical, AetherMemberUnsound: warning, AetherMembersDisagree: critical,
   AetherMessagesLost: critical, AetherMoreSlicesThanNodes: warning, AetherNoLeader: critical,
   AetherNoMargin: warning, AetherNobodyAnswers: critical, AetherQuorumLost: critical,
   AetherRoutesLost: critical, AetherScaleIn: info, AetherScaleOut: warning,
   AetherSlicesMissing: warning, AetherStateNotSaved: warning, AetherTrafficNotWatched: warning}
default:  # of variables
  {aether_allow_even: false, aether_allow_lost_routes: false, aether_allow_overload: false,
   aether_allow_small: false, aether_allow_standby: false, aether_api: auto,
   aether_app_access: api_key, aether_app_http_port: 8070, aether_auto_revert: true,
   aether_balancer_checks: 5, aether_balancer_delay: 4, aether_bundle: true,
   aether_bundle_dir: ~/aether-support, aether_bundle_lines: 2000, aether_change: start,
   aether_cli: aether-cli, aether_cluster_port: 8090, aether_cluster_protocol: quic,
   aether_config_dir: /etc/aether, aether_connect_timeout: 2, aether_data_dir: /var/lib/aether,
   aether_disk_mb: 1024, aether_download_dir: ~/.cache/pragmatica.aether, aether_drain: never,
   aether_environment: local, aether_fail_on: none, aether_gc: zgc, aether_graceful: true,
   aether_group: aether_nodes, aether_healthy_deadline: 60, aether_heap: 512m,
   aether_install_dir: /opt/aether, aether_instance: blue, aether_java: java,
   aether_java_install: true, aether_java_package: openjdk-25-jre-headless, aether_java_version: 25,
   aether_keep_lists: false, aether_keep_releases: 3, aether_keep_source: false,
   aether_keeper: true, aether_keeper_dir: /var/lib/aether-state, aether_keeper_listen: 0.0.0.0,
   aether_keeper_port: 9186, aether_keeper_python: /usr/bin/python3,
   aether_keeper_service_name: aether-keeper, aether_keeper_versions: 20, aether_lock: true,
   aether_lock_path: /run/aether.lock, aether_lock_planning_seconds: 120, aether_lock_seconds: 3600,
   aether_make_room: false, aether_management_port: 8080, aether_migration_timeout: 600,
   aether_min_healthy_time: 10, aether_monitoring_certificate_days: 3,
   aether_monitoring_cluster: aether, aether_monitoring_config_dir: /etc/aether-monitoring,
   aether_monitoring_config_path: /etc/prometheus/prometheus.yml,
   aether_monitoring_cpu_critical: 0.9, aether_monitoring_cpu_low: 0.3,
   aether_monitoring_cpu_warning: 0.7, aether_monitoring_dir: /opt/aether-monitoring,
   aether_monitoring_drain: 600, aether_monitoring_heap_warning: 0.8,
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
   aether_purge: false, aether_read_timeout: 5, aether_ready_timeout: 60, aether_reboot: always,
   aether_reboot_timeout: 600, aether_recover: false, aether_remove_dead: false,
   aether_repeated_replacements: false, aether_restart_sec: 30, aether_restore: auto,
   aether_restore_timeout: 60, aether_revert_after: 3, aether_rollback: false,
   aether_scale_timeout: 60, aether_service_name: aether, aether_stand_in: true,
   aether_state_dir: ~/aether-state, aether_state_discard: false, aether_state_overwrite: false,
   aether_stop_before_switch: false, aether_stop_timeout: 15, aether_sync_attempts: 8,
   aether_sync_interval_ms: 300, aether_thresholds: [{metric: cpu.usage}, {metric: heap.usage}],
   aether_tls: false, aether_tls_ca_days: 3650, aether_tls_ca_name: Aether private authority,
   aether_tls_cryptography_package: python3-cryptography, aether_tls_days: 365,
   aether_tls_renew_days: 30, aether_upgrade_packages: false, aether_use_proxy: false,
   aether_user: aether, aether_user_group: aether, aether_validate_certs: true,
   aether_window_seconds: 30, aether_yes: false, allow_closed_routes: false, allow_downtime: false,
   allow_starting: false, allow_swap: false, allow_unplaceable: false, prune: false,
   rollback_on_failure: false}
default_of_option:
  connection:
    {api: auto, connect_timeout: 2.0, read_timeout: 5.0, use_proxy: false, validate_certs: true}
  aether_artifact:
    {allow_starting: false, overwrite: false, timeout: 30.0}
  aether_blueprint:
    {allow_downtime: false, allow_lost_routes: false, allow_starting: false, allow_swap: false,
     allow_unplaceable: false, cli: aether-cli, prune: false, rollback_on_failure: false,
     stable_for: 1.0, state: present, timeout: 60.0, validate_only: false}
  aether_capacity_info:
    {fail_on: none, window: 30.0}
  aether_config_check:
    {app_http_port: 8070, cluster_port: 8090, management_port: 8080, tls: false}
  aether_database_info:
    {on_errors: fail, seconds: 3}
  aether_deploy:
    {allow_closed_routes: false, allow_downtime: false, allow_starting: false,
     allow_unplaceable: false, auto_revert: true, has_clients: true, healthy_deadline: 60.0,
     migration_timeout: 600.0, min_healthy_time: 10.0, prune: false, revert_after: 3.0,
     stand_in: true}
  aether_drain:
    {hold: true, make_room: false, state: drained}
  aether_host_info:
    {config_dir: /etc/aether, cpu_seconds: 0.0, data_dir: /var/lib/aether, group: aether,
     install_dir: /opt/aether, java: java, keep_releases: 3, refuse_standby: false, service: aether,
     state_dir: /var/lib/aether-state, user: aether}
  aether_info:
    {command: ansible-playbook, gather: [members, lifecycle, slices], keeper_port: 0,
     settle_timeout: 0.0, timeout: 60.0}
  aether_inventory_check:
    {change: false}
  aether_lock:
    {path: /run/aether.lock, seconds: 900, state: taken}
  aether_node:
    {attempts: 8, state: present, trial_seconds: 0.0}
  aether_plan_info:
    {allow_even: false, allow_overload: false, allow_small: false, keep_lists: false,
     key_role: VIEWER, new_node_first: false, on_refusal: fail, purge: false, recover: false,
     remove_dead: false, to_fence: false, trial_seconds: 0.0}
  aether_preflight:
    {allow_even: false, key_role: VIEWER, on_errors: fail}
  aether_preflight_info:
    {api: auto, askers: 1, cluster_protocol: quic, config_dir: /etc/aether,
     data_dir: /var/lib/aether, group: aether, install_dir: /opt/aether, java: java,
     keeper_port: 9186, listen: 0, service: aether, user: aether}
  aether_quorum_check:
    {require: majority, stable_for: 0.0, timeout: 0.0}
  aether_reach_info:
    {seconds: 3}
  aether_service:
    {cluster_port: 8090, former: false, install_dir: /opt/aether, management_port: 8080,
     report: true, restart_on_change: false, service: aether, settle: 0.5, soon: false,
     timeout: 30.0}
  aether_settings:
    {allow_starting: false, timeout: 30.0}
  aether_start_check:
    {cluster_port: 8090, keys_configured: false, timeout: 10.0, tls: false}
  aether_state:
    {allow_starting: false, cluster: aether, keep_newer: false, max_instances: 0, overwrite: false,
     packed: false, stable_for: 0.5, state: restored, timeout: 60.0}
  aether_state_info:
    {cluster: aether, refuse_newer: false}
  aether_support_bundle:
    {cluster: aether, directory: ~/aether-support}
  aether_support_info:
    {cluster_port: 8090, config_dir: /etc/aether, data_dir: /var/lib/aether,
     install_dir: /opt/aether, lines: 2000, lock_path: /run/aether.lock, management_port: 8080,
     service: aether}
  aether_threshold:
    {allow_starting: false, state: present, timeout: 30.0}
options:  # of modules; in brackets the values that an option may have
  aether_adopt:
    any: [config_dir, data_dir, group, install_dir, java, service, user]
  aether_adopt_info:
    any: [config_dir, data_dir, group, install_dir, java, service, user]
  aether_application:
    any:
      [api_key, baseline, ca_path, client_cert, client_key, cluster_secret, connect_timeout,
       endpoints, members, minted_certificates, read_timeout, retired, retry, timeout, use_proxy,
       validate_certs, version, voters]
    api: [auto, rc4, runbook, v1]
  aether_artifact:
    any:
      [allow_starting, api_key, artifact, ca_path, client_cert, client_key, cluster_secret,
       connect_timeout, endpoints, members, minted_certificates, overwrite, read_timeout, retired,
       src, timeout, use_proxy, validate_certs, voters]
    api: [auto, rc4, runbook, v1]
  aether_blueprint:
    any:
      [allow_downtime, allow_lost_routes, allow_starting, allow_swap, allow_unplaceable, api_key,
       artifact, ca_path, cli, client_cert, client_key, cluster_secret, connect_timeout, content,
       endpoints, id, instances, members, minted_certificates, prune, read_timeout, retired,
       rollback_on_failure, slice_instances, slices, src, stable_for, timeout, use_proxy,
       validate_certs, validate_only, voters]
    allow:
      [bound, closed_route, few_instances, late_section, migrating, newer_library, no_factory,
       no_jar, no_routes, no_section, no_subscriber, open_route, scheduled_task, values]
    api: [auto, rc4, runbook, v1]
    state: [absent, present]
  aether_blueprint.slices:
    any: [artifact, instances, minAvailable, min_available]
  aether_capacity_info:
    any:
      [api_key, ca_path, client_cert, client_key, cluster_secret, command, connect_timeout,
       endpoints, hosts, machines, members, minted_certificates, read_timeout, retired, use_proxy,
       validate_certs, voters, window]
    api: [auto, rc4, runbook, v1]
    fail_on: [critical, none, warning]
    profile: [development, large, medium, small]
  aether_capacity_info.machines:
    any: [available_mb, cores, disk_mb, load, memory_mb, node]
  aether_config_check:
    any:
      [api_key, api_keys, app_http_port, ca_path, client_cert, client_key, cluster_port,
       cluster_secret, connect_timeout, content, endpoints, environment, gc, heap, leaving,
       management_port, members, minted_certificates, node_id, own_ca, peers, read_timeout, retired,
       running_lists, socket, tls, tls_files, tls_key, use_proxy, validate_certs, voters]
    api: [auto, rc4, runbook, v1]
  aether_config_check.api_keys:
    any: [app_roles, key, name, role]
  aether_database_info:
    any: [config_dir, databases, passwords, seconds]
    on_errors: [fail, report, warn]
  aether_database_info.databases:
    any: [async_url, connections, database, database_connections, host, port, section,
          user_connections, username]
  aether_deploy:
    any:
      [allow_closed_routes, allow_downtime, allow_starting, allow_unplaceable, api_key, auto_revert,
       ca_path, check_headers, check_path, client_cert, client_key, cluster_secret, connect_timeout,
       endpoints, has_clients, healthy_deadline, jars, members, migration_timeout, min_healthy_time,
       minted_certificates, prune, read_timeout, retired, revert_after, slice_instances, src,
       stand_in, use_proxy, validate_certs, voters]
    allow:
      [bound, closed_route, few_instances, late_section, migrating, newer_library, no_factory,
       no_jar, no_routes, no_section, no_subscriber, open_route, scheduled_task, values]
    api: [auto, rc4, runbook, v1]
  aether_drain:
    any:
      [api_key, ca_path, client_cert, client_key, cluster_secret, connect_timeout, endpoints, hold,
       intent_path, intents, make_room, members, minted_certificates, name, read_timeout, retired,
       timeout, use_proxy, validate_certs, voters]
    allow: [deployment, lost_routes, majority, no_room, only_instance, unhealthy, unsettled, unsound]
    api: [auto, rc4, runbook, v1]
    state: [active, drained, settled]
  aether_host_info:
    any:
      [config_dir, cpu_seconds, data_dir, group, install_dir, java, java_version, keep_releases,
       keeper, keeper_service_name, lock_path, paths, refuse_foreign, refuse_standby, service,
       state_dir, user, wanted_release]
  aether_info:
    any:
      [api_key, ca_path, check_headers, check_path, client_cert, client_key, cluster_secret,
       command, compare, connect_timeout, endpoints, hosts, keeper_port, members,
       minted_certificates, moved, query, read_timeout, retired, settle_timeout, slice_instances,
       timeout, unusable, use_proxy, validate_certs, voters, wait_for]
    api: [auto, rc4, runbook, v1]
    gather:
      [alerts, all, blueprints, certificate, deployments, events, lifecycle, members, metrics,
       slices, thresholds]
  aether_inventory_check:
    any: [change, hosts, only_command]
  aether_lock:
    any: [boot, doing, hosts, instead_of, leaving, owner, path, run, seconds]
    state: [freed, kept, taken]
  aether_node:
    any:
      [among, api_key, artifacts, attempts, ca_path, check_headers, check_path, client_cert,
       client_key, cluster_secret, connect_timeout, earlier, endpoints, members,
       minted_certificates, must_have_state, name, peers, read_timeout, retired, service, settle,
       step, timeout, trial_seconds, use_proxy, validate_certs, voters]
    api: [auto, rc4, runbook, v1]
    on_stateless: [fail, report]
    state: [absent, connected, present, restarted, started, stopped]
  aether_plan_info:
    any:
      [abandoned, allow_even, allow_large, allow_overload, allow_small, api_key, ca_path,
       client_cert, client_key, cluster_secret, confirmed_dead, connect_timeout, dead, differing,
       disk_lists, endpoints, former, hosts, keep_lists, leaving, machines, members,
       minted_certificates, new_node_first, order, phase, purge, read_timeout, recover, remove,
       remove_dead, removing, repeated_replacements, replace, replacing, restarted, retired,
       roll_lists, since, slice_instances, stale, state_dir, stopped, to_fence, trial_seconds,
       use_proxy, validate_certs, voters, window]
    api: [auto, rc4, runbook, v1]
    change: [add, adopt, full_restart, remove, replace, restart, start, upgrade]
    key_role: [ADMIN, OPERATOR, VIEWER]
    on_refusal: [fail, report]
    operation: [bootstrap, grow, restart, roll, shrink]
    profile: [development, large, medium, small]
  aether_plan_info.machines:
    any: [available_mb, cores, disk_mb, load, memory_mb, node]
  aether_preflight:
    any:
      [accept, allow_even, api_key, ca_path, client_cert, client_key, cluster_secret,
       connect_timeout, endpoints, hosts, leaving, members, minted_certificates, read_timeout,
       retired, use_proxy, validate_certs, voters]
    api: [auto, rc4, runbook, v1]
    key_role: [ADMIN, OPERATOR, VIEWER]
    on_errors: [fail, report]
  aether_preflight_info:
    any:
      [api, app_http_port, askers, cluster_port, config_dir, data_dir, group, install_dir, java,
       java_package, java_version, keeper, keeper_port, keeper_python, keeper_service_name, listen,
       management_port, service, state_dir, user]
    cluster_protocol: [quic, tcp]
  aether_quorum_check:
    any:
      [api_key, baseline, ca_path, client_cert, client_key, cluster_secret, connect_timeout,
       endpoints, members, minted_certificates, read_timeout, retired, settle_timeout, stable_for,
       timeout, use_proxy, validate_certs, voters, without]
    api: [auto, rc4, runbook, v1]
    require: [complete, majority]
  aether_reach_info:
    any: [me, nonce, seconds, targets]
    mode: [probe, stop]
  aether_reach_info.targets:
    any: [address, host, name, nonce, port]
    method: [connect, listener, quic]
    protocol: [tcp, udp]
  aether_rehearsal:
    any: [api, api_key, cluster_secret, directory, folder, jar, nodes]
  aether_routes:
    any:
      [api_key, ca_path, client_cert, client_key, cluster_secret, connect_timeout, endpoints,
       members, minted_certificates, read_timeout, retired, use_proxy, validate_certs]
    api: [auto, rc4, runbook, v1]
  aether_scratch:
    any: [nodes, service, settle, step, timeout]
  aether_scratch.nodes:
    any: [command, files, folders, group, name, port, probe_path, properties, tls, user]
  aether_scratch.nodes.files:
    any: [content, group, mode, owner, path, secret_content, shared]
  aether_service:
    any:
      [absent, cluster_port, enabled, files, for_next_start, former, identity, install_dir, lock,
       management_port, node_id, process, purge, release, replace_foreign, report,
       restart_on_change, service, settle, snapshot, soon, timeout]
    state: [restarted, started, stopped]
  aether_service.files:
    any:
      [archive, content, directory, exclusive, force, group, mode, owner, path, random_variable,
       secret_content, shared]
  aether_service.identity:
    any: [node_id, peers]
  aether_service.lock:
    any: [boot, not_after, path, run, seconds]
  aether_service.snapshot:
    any: [file, id, note, paths]
  aether_settings:
    any:
      [allow_starting, api_key, ca_path, client_cert, client_key, cluster_secret, config,
       connect_timeout, endpoints, logging, members, minted_certificates, node, read_timeout,
       retired, timeout, use_proxy, validate_certs, voters]
    api: [auto, rc4, runbook, v1]
  aether_slice_jars:
    any:
      [api_key, ca_path, client_cert, client_key, cluster_secret, connect_timeout, endpoints,
       members, minted_certificates, read_timeout, retired, use_proxy, validate_certs, voters]
    api: [auto, rc4, runbook, v1]
  aether_start_check:
    any:
      [api_key, banner, ca_path, client_cert, client_key, cluster_port, cluster_secret,
       connect_timeout, endpoints, keys_configured, members, minted_certificates, name, peers,
       read_timeout, release, retired, start, timeout, tls, use_proxy, validate_certs, voters]
    api: [auto, rc4, runbook, v1]
  aether_start_info:
    any: [cluster_port, management_port, service, settle, timeout]
  aether_state:
    any:
      [allow_starting, api_key, blueprint_files, ca_path, client_cert, client_key, cluster,
       cluster_secret, connect_timeout, copy, endpoints, keep_newer, max_instances, members,
       minted_certificates, overrides, overwrite, packed, path, read_timeout, retired, since,
       source, stable_for, timeout, use_proxy, validate_certs, voters]
    allow: [artifact, blueprint, counts, dormant, nothing, orphan, override]
    api: [auto, rc4, runbook, v1]
    phase: [formed, restored, saved, stopped, stopping]
    state: [fetched, noted, restored, saved]
  aether_state_info:
    any:
      [api_key, ca_path, client_cert, client_key, cluster, cluster_secret, connect_timeout,
       directory, endpoints, hosts, members, minted_certificates, path, read_timeout, refuse_newer,
       refuse_unfit, retired, source, temporary, use_proxy, validate_certs, voters]
    api: [auto, rc4, runbook, v1]
  aether_support_bundle:
    any:
      [api_key, ca_path, client_cert, client_key, cluster, cluster_secret, connect_timeout,
       directory, endpoints, hosts, members, minted_certificates, read_timeout, remove, replace,
       retired, stopped, use_proxy, validate_certs, voters]
    api: [auto, rc4, runbook, v1]
  aether_support_info:
    any:
      [cluster_port, config_dir, data_dir, install_dir, lines, lock_path, management_port, node_id,
       other_services, service]
  aether_threshold:
    any:
      [allow_starting, api_key, ca_path, client_cert, client_key, cluster_secret, connect_timeout,
       critical, endpoints, members, metric, minted_certificates, read_timeout, retired, timeout,
       use_proxy, validate_certs, voters, warning]
    api: [auto, rc4, runbook, v1]
    state: [absent, present]
  aether_uninstall:
    any:
      [cluster_name, config_dir, data_dir, group, install_dir, java, keeper_service_name, lock_path,
       monitoring_config_dir, monitoring_config_path, monitoring_dir, monitoring_prometheus_service,
       monitoring_rules_path, monitoring_scrape_path, monitoring_service_name, monitoring_user,
       remove_states, service, state_dir, user]
    parts: [exporter, keeper, node]
results:
  aether_application:
    [actions, api, application_table, applications, cluster, database_table, databases, endpoints,
     failure, msg, quorum, slice_table, waited]
  aether_artifact:
    [actions, api, artifact, cluster, endpoints, failure, msg, not_on_disks, quorum, waited]
  aether_blueprint:
    [actions, api, blueprint, cluster, endpoints, failure, instances, msg, quorum, remarks, restart,
     rolled_back, true_after, waited]
  aether_capacity_info:
    [actions, advice, api, cluster, endpoints, failure, history, members, msg, quorum, slices,
     table, waited]
  aether_config_check: [failure, findings, msg]
  aether_database_info: [refused, short]
  aether_deploy:
    [actions, api, cluster, endpoints, failure, msg, quorum, release, remarks, requests, waited]
  aether_drain:
    [abandoned, actions, api, cluster, drain, endpoints, failure, intent, msg, quorum, waited]
  aether_host_info:
    [active, boot_id, changed_since_start, command, configured_ports, crashes, credentials,
     default_group, digests, drains, drop_ins, enabled, fenced, foreign, full_restart, group_exists,
     hangs, has_drains, has_secrets, has_states, interrupted_run, jar_releases, java, java_version,
     keeper_collection, keeper_disabled, last_id, left_behind, machine, maintained_at, makes_group,
     marker, masked, node_id, obstacles, other_nodes, paths, peers, permissions, ports_of_others, python,
     release, releases, reload_needed, removable, repositories, restart_since, restarted_for,
     running_jar, saved_states, secret_digest, setting_digests, shared_folders, slice_jars,
     stale_lock, standby, state_reports, unfinished_step, unit_digests, unprivileged_port_start,
     user_exists]
  aether_info:
    [actions, answer, api, application, attention, cluster, complete, document, endpoints, failure,
     has_minimum, imbalance, keepers, lists, majority, msg, node_ids, not_activated, quorum,
     release, removed_blueprints, routes, settled, slice_table, slices, table, troubles, unsettled,
     waited]
  aether_inventory_check: [msg, report, role_folders, translated]
  aether_lock: [boot, expiring, held, holder, msg]
  aether_node:
    [actions, api, changed_files, cluster, endpoints, failure, has_state, held_by, history,
     missing_in, msg, needs_restart, node, only_host_of, probes, quorum, restart_reason, seconds,
     starts, unfinished, waited]
  aether_plan_info:
    [actions, api, capacity, cluster, endpoints, failure, msg, plan, quorum, slices, waited]
  aether_preflight: [failure, findings, lines, msg, ready]
  aether_preflight_info:
    [active, apt, boot_id, clock, cores, disks, jar_releases, java, java_version,
     keeper_without_httpx, lacks_java_package, listen_errors, memory_mb, node_id, nonce, obstacles,
     old_systemd, package_manager, peers, ports, releases, spare_port, unprivileged_port_start]
  aether_quorum_check:
    [actions, api, cluster, endpoints, failure, lists, msg, quorum, restart, settled, waited]
  aether_reach_info: [arrived, probes]
  aether_routes: [actions, failure, msg]
  aether_service: [changed_files, note, start]
  aether_settings: [actions, api, cluster, endpoints, failure, msg, quorum, settings, waited]
  aether_start_check: [actions, answered, api, endpoints, failure, findings, msg, node, waited]
  aether_start_info: [start]
  aether_state:
    [actions, api, cluster, downtime_seconds, endpoints, failure, journal, losses, members,
     missing_jars, msg, others, packed, path, quorum, restored, saved, state, table, tied, troubles,
     waited]
  aether_state_info:
    [actions, api, cluster, difference, downtime_seconds, endpoints, equal, failure, fetch_from,
     losses, members, msg, newer, others, path, phase, quorum, saved, state, table, tied, troubles,
     unfinished, waited]
  aether_support_bundle: [findings, msg, path]
  aether_support_info: [clock, disks, files, findings, lock, service, silent]
  aether_threshold: [actions, api, cluster, endpoints, failure, msg, quorum, threshold, waited]
  aether_adopt: [changed_files]
  aether_adopt_check: [inventory, members, msg]
  aether_adopt_info: [adopted, node, problems]
  aether_rehearsal: [not_good, path, release, rows, table]
  aether_scratch: [nodes]
  aether_slice_jars: [actions, msg]
  aether_uninstall: [parts]
