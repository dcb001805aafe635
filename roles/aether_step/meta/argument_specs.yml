# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Carry out one host's step of a plan
    description:
      - Role C(aether_roll) for playbooks that import C(keeper) and C(verify) themselves. Needs the plan of role C(aether_plan).
    options:
      # Made by bin/docs --update from the declarations in roles/*/meta. Do not edit.
      aether_node_id: &as_in_roll
        type: raw
        description: See role C(aether_roll).
      aether_cluster_port: *as_in_roll
      aether_management_port: *as_in_roll
      aether_app_http_port: *as_in_roll
      aether_environment: *as_in_roll
      aether_heap: *as_in_roll
      aether_gc: *as_in_roll
      aether_repositories: *as_in_roll
      aether_java: *as_in_roll
      aether_java_options: *as_in_roll
      aether_config: *as_in_roll
      aether_host_config: *as_in_roll
      aether_app_access: *as_in_roll
      aether_extra_env: *as_in_roll
      aether_sync_interval_ms: *as_in_roll
      aether_user: *as_in_roll
      aether_user_group: *as_in_roll
      aether_install_dir: *as_in_roll
      aether_config_dir: *as_in_roll
      aether_data_dir: *as_in_roll
      aether_service_name: *as_in_roll
      aether_restart_sec: *as_in_roll
      aether_stop_timeout: *as_in_roll
      aether_graceful: *as_in_roll
      aether_balancer_delay: *as_in_roll
      aether_balancer_checks: *as_in_roll
      aether_before_member: *as_in_roll
      aether_after_member: *as_in_roll
      aether_drain: *as_in_roll
      aether_make_room: *as_in_roll
      aether_drain_allow: *as_in_roll
      aether_drain_timeout: *as_in_roll
      aether_sync_attempts: *as_in_roll
      aether_ready_timeout: *as_in_roll
      aether_purge: *as_in_roll
      # End of the generated part.
