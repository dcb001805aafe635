# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Described in meta/argument_specs.yml.

aether_node_id: "{{ inventory_hostname }}"
aether_user_group: "{{ (hostvars | pragmatica.aether._results_of(inventory_hostname)).group }}"

# Made by bin/docs --update from the declarations in roles/*/meta. Do not edit.
aether_cluster_port: 8090
aether_management_port: 8080
aether_app_http_port: 8070
aether_environment: local
aether_heap: 512m
aether_gc: zgc
aether_repositories: []
aether_java: java
aether_java_options: []
aether_config: {}
aether_host_config: {}
aether_app_access: api_key
aether_extra_env: {}
aether_user: aether
aether_install_dir: /opt/aether
aether_config_dir: /etc/aether
aether_data_dir: /var/lib/aether
aether_service_name: aether
aether_stop_timeout: 15
aether_firewall: true
aether_management_from: []
aether_graceful: true
aether_balancer_delay: 4
aether_balancer_checks: 5
aether_before_member: ''
aether_after_member: ''
aether_ready_timeout: 120
aether_purge: false
# End of the generated part.
