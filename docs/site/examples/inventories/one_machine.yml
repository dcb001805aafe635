# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

---
aether_nodes:
  hosts:
    n1: {number: 1}
    n2: {number: 2}
    n3: {number: 3}
  vars:
    ansible_host: 10.0.0.11
    ansible_user: root
    aether_jar: /srv/releases/aether-node.jar
    aether_cluster_secret: "{{ vault_aether_secret }}"
    aether_app_http_port: "{{ 8070 + number }}"
    aether_management_port: "{{ 8080 + number }}"
    aether_cluster_port: "{{ 8090 + number }}"
    aether_keeper_port: "{{ 9190 + number }}"
    aether_user: aether-{{ number }}
    aether_user_group: aether-{{ number }}
    aether_service_name: aether-{{ number }}
    aether_keeper_service_name: aether-{{ number }}-keeper
    aether_install_dir: /opt/aether-{{ number }}
    aether_config_dir: /etc/aether-{{ number }}
    aether_data_dir: /var/lib/aether-{{ number }}
    aether_keeper_dir: /var/lib/aether-{{ number }}-state
