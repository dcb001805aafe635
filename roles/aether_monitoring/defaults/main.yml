# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Described in meta/argument_specs.yml.
aether_monitoring_packages: "{{ ['python3-venv'] if aether_monitoring_venv | length > 0 else aether__exporter_packages }}"
aether_monitoring_api: "{{ lookup(aether__read, 'aether_api', host=aether__first_node, default='auto') }}"
aether_monitoring_api_key: ""
aether_monitoring_cluster_secret: "{{ lookup(aether__read, 'aether_cluster_secret', host=aether__first_node, default='') }}"
aether_monitoring_ca_path: "{{ lookup(aether__read, 'aether_ca_path', host=aether__first_node, default='') }}"
aether_monitoring_client_cert: "{{ lookup(aether__read, 'aether_client_cert', host=aether__first_node, default='') }}"
aether_monitoring_keeper_port: "{{ aether__keeper_port if aether__has_keeper | bool else 0 }}"
aether_monitoring_client_key: "{{ lookup(aether__read, 'aether_client_key', host=aether__first_node, default='') }}"

# Made by bin/docs --update from the declarations in roles/*/meta. Do not edit.
aether_monitoring_prometheus: managed
aether_monitoring_prometheus_package: prometheus
aether_monitoring_prometheus_service: prometheus
aether_monitoring_alertmanagers: []
aether_monitoring_config_path: /etc/prometheus/prometheus.yml
aether_monitoring_rules_path: /etc/prometheus/aether_rules.yml
aether_monitoring_scrape_path: /etc/prometheus/aether_scrape.yml
aether_monitoring_promtool: promtool
aether_monitoring_interval: 15
aether_monitoring_timeout: 4
aether_monitoring_cluster: aether
aether_monitoring_groups: []
aether_monitoring_listen: 127.0.0.1
aether_monitoring_port: 9185
aether_monitoring_service_name: aether-monitoring
aether_monitoring_user: aether-monitoring
aether_monitoring_dir: /opt/aether-monitoring
aether_monitoring_config_dir: /etc/aether-monitoring
aether_monitoring_python: /usr/bin/python3
aether_monitoring_venv: ''
aether_monitoring_pip_arguments: ''
aether_monitoring_cpu_warning: 0.7
aether_monitoring_cpu_critical: 0.9
aether_monitoring_cpu_low: 0.3
aether_monitoring_heap_warning: 0.8
aether_monitoring_latency_rise: 0.5
aether_monitoring_latency_floor: 0.05
aether_monitoring_window: 1800
aether_monitoring_leaderless: 30
aether_monitoring_certificate_days: 3
aether_monitoring_for: {}
aether_monitoring_runbook_url: ''
# End of the generated part.
