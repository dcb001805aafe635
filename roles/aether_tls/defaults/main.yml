# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Described in meta/argument_specs.yml.
aether_tls: "{{ aether_cluster_secret is truthy }}"
aether_tls_trust_path: /etc/aether-ca.pem
aether_node_id: "{{ inventory_hostname }}"
aether_user_group: "{{ (hostvars | pragmatica.aether._results_of(inventory_hostname)).group }}"

# Made by bin/docs --update from the declarations in roles/*/meta. Do not edit.
aether_cluster_secret: ''
aether_api_keys: []
aether_user: aether
aether_config_dir: /etc/aether
# End of the generated part.
