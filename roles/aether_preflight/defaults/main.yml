# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Described in meta/argument_specs.yml.
aether_user_group: aether
aether_node_id: "{{ inventory_hostname }}"

# Made by bin/docs --update from the declarations in roles/*/meta. Do not edit.
aether_profile: ''
aether_disk_mb: 1024
aether_preflight_accept: []
aether_preflight_wait: 3
aether_preflight_listen: 60
aether_preflight_stop: true
aether_preflight_key_role: OPERATOR
aether_api: auto
aether_leaving: []
aether_cluster_port: 8090
aether_management_port: 8080
aether_app_http_port: 8070
aether_environment: local
aether_heap: 512m
aether_gc: zgc
aether_java: java
aether_java_version: 25
aether_java_install: true
aether_java_package: openjdk-25-jre-headless
aether_jar: ''
aether_jar_url: ''
aether_jar_sha256: ''
aether_user: aether
aether_install_dir: /opt/aether
aether_config_dir: /etc/aether
aether_data_dir: /var/lib/aether
aether_service_name: aether
# End of the generated part.
