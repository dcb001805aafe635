# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Write a node's unit and configuration for its next start
    description:
      - Starts and stops nothing. A node keeps its peer list and its Aether version.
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
      aether_user: *as_in_roll
      aether_user_group: *as_in_roll
      aether_install_dir: *as_in_roll
      aether_config_dir: *as_in_roll
      aether_data_dir: *as_in_roll
      aether_service_name: *as_in_roll
      aether_stop_timeout: *as_in_roll
      aether_firewall: *as_in_roll
      aether_management_from: *as_in_roll
      # End of the generated part.
