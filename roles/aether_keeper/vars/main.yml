# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
aether__keeper_cluster: "{{ aether_cluster_name | default(aether_group | default('aether')) }}"
aether__keeper_all: "{{ hostvars | pragmatica.aether.members(groups[aether_group | default('aether_nodes')]) }}"
aether__earlier: "{{ hostvars | pragmatica.aether.results_of(inventory_hostname) }}"
aether__forms: "{{ aether__earlier.plan.steps | selectattr('action', 'eq', 'form') | length > 0 }}"
aether__copied: "{{ aether__earlier.full_restart | length > 0 or aether__earlier.brings_state }}"
aether__keeper_fails: "{{ not aether__kept.start.listening | default(true) }}"
# A member that a play has just removed is still in the inventory.
aether__keeper_ids: "{{ aether__earlier.plan.members or aether__keeper_all | map(attribute='id') }}"
aether__keeper_members: "{{ aether__keeper_all | selectattr('id', 'in', aether__keeper_ids) }}"
aether__keeper_here: "{{ aether__keeper_members | selectattr('host', 'eq', inventory_hostname) }}"
aether__shows_state: "{{ [aether_api | default('auto'), aether__earlier.plan.api] | pragmatica.aether.shows_state }}"
aether__keeper_wanted: "{{ aether_keeper | bool and aether__keeper_here | length > 0 and aether__shows_state }}"
# The saved states stay.
aether__keeper_leaves: "{{ aether__keeper_here | length == 0 and aether_purge | default(false) | bool }}"
# Of a play that has died. A play with a plan has the lock, so no other one uses the mark now.
aether__stale_mark: "{{ aether_install_dir | default('/opt/aether') }}/maintenance"
aether__keeper_id: "{{ aether__keeper_here[0].id }}"
aether__keeper_files: "{{ aether__settings | pragmatica.aether.keeper_files(aether__keeper_members, aether__keeper_id) }}"
aether__settings: "{{ aether__keeper_given | combine(aether__keeper_found) }}"
aether__keeper_found:
  aether_cluster_name: "{{ aether__keeper_cluster }}"
  aether_user_group: "{{ aether_user_group | default(aether__keeper_host.default_group | default(''), true) }}"
  aether_keeper_python: "{{ aether__found_python if aether__usual_python else aether_keeper_python }}"
aether__found_python: "{{ aether__keeper_host.python | default('') }}"
aether__usual_python: "{{ aether_keeper_python == '/usr/bin/python3' }}"
aether__keeper_host: "{{ aether__earlier.inspected or aether__keeper_look | default({}) }}"
aether__keeper_given: "{{ dict(aether__keeper_options | zip(aether__keeper_values)) }}"
aether__keeper_values: "{{ query('ansible.builtin.vars', *aether__keeper_options, default='') }}"
aether__keeper_options:
  - aether_api
  - aether_cluster_secret
  - aether_config_dir
  - aether_data_dir
  - aether_install_dir
  - aether_java_options
  - aether_keeper_api_key
  - aether_keeper_dir
  - aether_keeper_listen
  - aether_keeper_port
  - aether_keeper_service_name
  - aether_keeper_versions
  - aether_lock_path
  - aether_restore
  - aether_service_name
  - aether_state_copy
  - aether_tls
  - aether_user
