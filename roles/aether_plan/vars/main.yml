# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The newest saved state on the hosts, if role aether_keeper has looked for it.
aether__on_hosts: {}
# Whether a node starts on this host.
aether__starts: "{{ aether__own_steps | rejectattr('action', 'eq', 'stop') | length > 0 }}"
aether__own_steps: "{{ aether__plan.plan.steps | selectattr('host', 'eq', inventory_hostname) }}"
aether__has_new_hosts: "{{ aether__plan.plan.new | length > 0 and not aether__fences }}"
aether__asks: "{{ aether__plan.plan.steps | length > 0 and (aether_change == 'remove' or aether__has_downtime) }}"
# The play site forms anew only where nothing runs.
aether__has_downtime: "{{ aether__plan.plan.anew and aether_change != 'start' }}"
# The member to replace still runs on this host.
aether__fences: "{{ aether_change == 'replace' and aether_old_host is defined }}"
aether__old_service: "{{ hostvars[aether_old_host].aether_service_name | default('aether') }}"
# The old node gets a step of its own: it runs, its successor does not, and a later play reaches its host.
aether__hands_over: "{{ aether__fences and aether__old_still_serves and aether__old_is_reached }}"
aether__old_still_serves: "{{ aether__old.active and not aether__successors_run is all }}"
aether__old_is_reached: "{{ aether__has_play_for_old_host is defined and aether_old_host in aether__in_limit }}"
aether__in_limit: "{{ query('ansible.builtin.inventory_hostnames', ansible_limit | default('all')) }}"
aether__successors: "{{ aether__members | selectattr('id', 'eq', aether_replace) | list or aether__members }}"
aether__successors_run: "{{ aether__successor_states | map(attribute='active', default=true) }}"
aether__successor_states: "{{ aether__successor_hosts | map('extract', hostvars, 'aether__host') }}"
aether__successor_hosts: "{{ aether__successors | map(attribute='host') }}"
aether__gone: "{{ aether_replace if aether__fences else aether_confirm_dead | default('') }}"
aether__group: "{{ aether_group | default('aether_nodes') }}"
aether__members: "{{ hostvars | pragmatica.aether.members(groups[aether__group]) }}"
# The step whose release another member has.
aether__copied_release: "{{ aether__own_steps | selectattr('release_from') | first | default({}) }}"
aether__needs_files: "{{ aether__copied_release | length > 0 or aether_tls | default(false) | bool }}"
aether__release_folder: "{{ aether_install_dir }}/releases/{{ aether__copied_release.release }}"
aether__fetched_folder: "{{ aether_download_dir | expanduser }}/{{ aether__copied_release.release }}"
aether__task_files: "{{ query('ansible.builtin.vars', *aether__task_variables, default='') | select | list }}"
aether__task_variables: "{{ ['aether_before_member', 'aether_after_member'] + aether__of_reboots }}"
aether__of_reboots: "{{ ['aether_maintenance_tasks'] if aether__reboots | default(false) else [] }}"
# Members that the collection has installed stop one at a time.
aether__rolls: "{{ aether__stops | length > 0 and not aether__plan.plan.anew and aether_change != 'adopt' }}"
aether__stops: "{{ aether__plan.plan.steps | selectattr('action', 'in', ['restart', 'stop']) }}"
aether__exporters: "{{ groups.aether_monitoring | default([]) | pragmatica.aether.watching(hostvars, aether__group) }}"
aether__cluster: "{{ aether_cluster_name | default(aether_group | default('aether')) }}"
