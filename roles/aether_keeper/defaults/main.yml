# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Described in meta/argument_specs.yml.
aether_keeper_api_key: "{{ aether_api_key | default(lookup('ansible.builtin.env', 'AETHER_API_KEY')) }}"

# Made by bin/docs --update from the declarations in roles/*/meta. Do not edit.
aether_keeper: true
aether_restore: auto
aether_state_copy: ''
aether_keeper_versions: 20
aether_keeper_dir: /var/lib/aether-state
aether_keeper_port: 9186
aether_keeper_listen: 0.0.0.0
aether_keeper_service_name: aether-keeper
aether_keeper_python: /usr/bin/python3
# End of the generated part.
