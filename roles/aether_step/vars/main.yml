# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# This host's step of the plan that role aether_plan made, and the cluster's lock.
aether__earlier: "{{ hostvars | pragmatica.aether.results_of(inventory_hostname, aether_play | default(1)) }}"
member_step: "{{ aether__earlier.step }}"
# Nothing waits while --check shows the steps.
aether__waits: "{{ not ansible_check_mode and aether__hours | length > 0 }}"
aether__hours: "{{ aether_pause | default('', true) ~ aether_window | default('', true) }}"
aether__drains: "{{ member_step.drain and aether_drain != 'never' }}"
# A process that is replaced under a fresh id cannot get its former files back.
aether__tries: "{{ aether__gets_fresh_id and aether_scratch_node | default(true) | bool }}"
aether__gets_fresh_id: "{{ member_step.node_id | default('') | length > 0 and member_step.action != 'form' }}"
# It expires after aether_lock_seconds.
aether__renews_lock: "{{ aether__earlier.lock_age > aether_lock_seconds | default(3600) | float / 2 }}"
# On the host with which a restart goes on after aether_window has ended it.
aether__restart_note: "{{ aether_data_dir | default('/var/lib/aether') }}/restart-since"
