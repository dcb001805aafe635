# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The topics of docs/site/variables.md, in the order of the page. Each variable is in exactly one.
# A name with * stands for all variables that match it.
- title: The variables that most people need
  introduction: >-
    A first cluster needs only `aether_jar` and `aether_cluster_secret`.
  variables:
    - aether_jar
    - aether_graceful
    - aether_slice_instances
    - aether_heap
    - aether_config
    - aether_check_path
    - aether_api_keys
    - aether_cluster_secret
    - aether_address
    - aether_node_id
    - aether_state_copy
    - aether_yes

- title: Aether version and Java
  introduction: >-
    A running member gets another Aether
    version only from [`upgrade`](rolling-restart.md) or `full_restart`.
  variables:
    - aether_jar_url
    - aether_jar_sha256
    - aether_release
    - aether_download_dir
    - aether_keep_releases
    - aether_java
    - aether_java_version
    - aether_java_install
    - aether_java_package
    - aether_package_timeout

- title: Node settings
  introduction: >-
    After you change one,
    `status` reports [drift](configuration-drift.md) until you restart the members.
  variables:
    - aether_cluster_port
    - aether_management_port
    - aether_app_http_port
    - aether_java_options
    - aether_gc
    - aether_host_config
    - aether_extra_env
    - aether_repositories
    - aether_environment
    - aether_stop_timeout

- title: Users, folders and service names
  introduction: >-
    Choose these before you form the cluster, because the playbooks do not move existing files to a
    new folder.
  variables:
    - aether_user
    - aether_user_group
    - aether_install_dir
    - aether_config_dir
    - aether_data_dir
    - aether_service_name

- title: Several clusters
  introduction: >-
    See [Several clusters in one inventory](several-clusters.md).
  variables:
    - aether_group
    - aether_cluster_name
    - aether_instance

- title: Connection to the members
  introduction: >-
    These decide how the controller reaches the members' API, [also through a bastion](bastion.md).
  variables:
    - aether_api
    - aether_via
    - aether_connect_timeout
    - aether_read_timeout
    - aether_use_proxy

- title: Access and TLS
  introduction: >-
    See [TLS and API keys](tls.md).
  variables:
    - aether_firewall
    - aether_management_from
    - aether_api_key
    - aether_app_access
    - aether_tls
    - aether_tls_before
    - aether_previous_cluster_secret
    - aether_access_dir
    - aether_tls_trust_path
    - aether_validate_certs
    - aether_ca_path
    - aether_client_cert
    - aether_client_key

- title: Adding, removing and replacing members
  introduction: >-
    You usually give these with `-e`, for one run. See [Add nodes](add-nodes.md), [Remove
    members](remove-members.md) and [Replace a dead host](replace-a-dead-host.md).
  variables:
    - aether_remove
    - aether_remove_dead
    - aether_purge
    - aether_replace
    - aether_old_host
    - aether_confirm_dead
    - aether_allow_overload
    - aether_allow_data_loss
    - aether_change

- title: Restarts and upgrades
  introduction: >-
    See [Rolling restart and upgrade](rolling-restart.md) and [Maintenance
    windows](maintenance-windows.md).
  variables:
    - aether_trial_seconds
    - aether_since
    - aether_window
    - aether_pause
    - aether_report_dir
    - aether_ready_timeout

- title: Load balancers, drains and hooks
  introduction: >-
    These refine `aether_graceful`. See [Load balancers](load-balancers.md).
  variables:
    - aether_balancer_delay
    - aether_balancer_checks
    - aether_before_member
    - aether_after_member

- title: Patches and reboots
  introduction: >-
    See [Patch the OS and reboot](patch-the-os.md).
  variables:
    - aether_upgrade_packages
    - aether_reboot
    - aether_reboot_timeout
    - aether_maintenance_tasks
    - aether_dnf_releasever

- title: Full restart
  introduction: >-
    See [Full restart](full-restart.md). The variables for saving and restoring the state apply,
    too.
  variables:
    - aether_restart_hook
    - aether_scratch_node
    - aether_go_back
    - aether_recover

- title: The playbook `switchover`
  introduction: >-
    See [Blue-green switchover](blue-green-switchover.md).
  variables:
    - aether_from
    - aether_to
    - aether_stop_before_switch
    - aether_keep_source
    - aether_rollback
    - aether_observe_seconds

- title: The playbook `deploy`
  introduction: >-
    See [Deploy an application](deploy-an-application.md).
  variables:
    - aether_blueprint
    - aether_jars
    - aether_check_headers
    - aether_min_healthy_time
    - aether_healthy_deadline
    - aether_revert_after
    - aether_auto_revert
    - aether_release_file
    - aether_prune
    - aether_allow_downtime
    - aether_allow_standby
    - aether_deploy_allow

- title: Database migrations
  introduction: >-
    `deploy` runs the migrations, and the playbook `migrations` repairs one that hangs or has
    failed.
  variables:
    - aether_migration_timeout
    - aether_migration_retry

- title: The playbook `scale_slices`
  introduction: >-
    See [Scale slices](scale-slices.md).
  variables:
    - aether_artifact
    - aether_instances
    - aether_rollback_on_failure
    - aether_scale_timeout
    - aether_allow_swap
    - aether_allow_unplaceable
    - aether_allow_starting

- title: Saving and restoring the state
  introduction: >-
    See [Backup and disaster recovery](backup.md).
  variables:
    - aether_state_dir
    - aether_state_path
    - aether_state_host
    - aether_state_discard
    - aether_blueprint_files
    - aether_overrides
    - aether_state_allow
    - aether_state_source
    - aether_state_overwrite
    - aether_restore_timeout

- title: Keepers
  introduction: >-
    A keeper is the service on each member's host that [saves the state
    automatically](backup.md#automatic-backups).
  variables:
    - aether_keeper
    - aether_restore
    - aether_keeper_dir
    - aether_keeper_versions
    - aether_keeper_port
    - aether_keeper_listen
    - aether_keeper_api_key
    - aether_keeper_service_name
    - aether_keeper_python

- title: Monitoring
  introduction: >-
    See [Monitoring and alerts](monitoring.md).
  variables:
    - aether_monitoring_*

- title: The playbook `capacity`
  introduction: >-
    See [Capacity planning](capacity-planning.md).
  variables:
    - aether_window_seconds
    - aether_fail_on
    - aether_capacity_file

- title: The playbook `thresholds`
  introduction: >-
    This playbook sets the alert thresholds inside Aether. They are separate from the alerts of
    Prometheus.
  variables:
    - aether_thresholds

- title: Checks of the hosts
  introduction: >-
    The playbook `preflight` checks whether hosts are ready. The playbooks that start new nodes make
    the same checks.
  variables:
    - aether_profile
    - aether_disk_mb
    - aether_preflight_accept
    - aether_preflight_stop
    - aether_preflight_key_role
    - aether_preflight_wait
    - aether_preflight_listen
    - aether_leaving

- title: Status, support bundles and rehearsals
  introduction: >-
    See [Troubleshooting](troubleshooting.md) and [Rehearse with a JAR](rehearse.md).
  variables:
    - aether_compare_hosts
    - aether_bundle
    - aether_bundle_dir
    - aether_bundle_lines
    - aether_bundle_timeout
    - aether_artifacts_dir
    - aether_rehearsal_java_options

- title: The cluster's lock
  introduction: >-
    The lock keeps two runs from changing one cluster at the same time.
  variables:
    - aether_lock
    - aether_break_lock
    - aether_lock_seconds
    - aether_lock_planning_seconds
    - aether_lock_path
    - aether_doing

- title: Uninstalling
  introduction: >-
    See [Uninstall](uninstall.md).
  variables:
    - aether_remove_states
