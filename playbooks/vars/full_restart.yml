# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# What the plays share that form a cluster anew.
aether__has_hook: "{{ aether_change == 'full_restart' and aether_restart_hook | default('') | length > 0 }}"
aether__maintains: "{{ aether__is_planned_restart and aether_reboot | default('', true) | length > 0 }}"
aether__is_planned_restart: "{{ aether_change == 'full_restart' and not aether_recover | default(false) | bool }}"
# It may also be relative to this playbook.
aether__hooks:
  - "{{ aether_restart_hook | default('') | pragmatica.aether._absolute_path }}"
  - "{{ playbook_dir }}/{{ aether_restart_hook | default('') }}"
aether__hook: "{{ aether__hooks | select('file') | map('realpath') | first | default('') }}"
aether__service: "{{ aether_service_name | default('aether') }}"
aether__step: "{{ (hostvars | pragmatica.aether._results_of(inventory_hostname)).step }}"
# Otherwise no node runs, and the state comes from the keepers. Then there is no way back.
aether__has_state: "{{ aether__plan.plan.save or aether__seen.phase | default('') | length > 0 }}"
aether__lost: "{{ aether__plan.plan.everyone | reject('in', ansible_play_hosts) }}"
# For the play that runs while all nodes are stopped.
aether__has_work: "{{ aether__has_hook or aether__maintains or aether__lost | length > 0 }}"
aether__snapshot: {file: "{{ aether__copy }}/former.json", id: "{{ aether__seen.path | basename }}"}
# From the first stop on, a failure does not end the run: it is noted, and leads to the way back.
aether__of_hosts: "{{ aether__plan.plan.everyone | map('extract', hostvars) }}"
aether__failures: "{{ aether__of_hosts | map(attribute='aether__failure', default={}) | select }}"
aether__failed: "{{ aether__failures | map(attribute='msg', default='A task failed.') | first | default('') }}"
