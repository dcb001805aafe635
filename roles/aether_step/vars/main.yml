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
# A graceful step drains by itself when that is possible.
aether__drains: "{{ member_step.drain and aether_drain in aether__own_drains }}"
aether__own_drains: "{{ ['always'] if aether_graceful | bool else ['always', 'when_possible'] }}"
# A process that is replaced under a fresh id cannot get its former files back.
aether__tries: "{{ aether__gets_fresh_id and aether_scratch_node | default(true) | bool }}"
aether__gets_fresh_id: "{{ member_step.node_id | default('') | length > 0 and member_step.action != 'form' }}"
# It expires after aether_lock_seconds.
aether__renews_lock: "{{ aether__earlier.lock_age > aether_lock_seconds | default(3600) | float / 2 }}"
# On the host with which a restart goes on after aether_window has ended it.
aether__restart_note: "{{ aether_data_dir | default('/var/lib/aether') }}/restart-since"

# What hooks know.
aether_member: "{{ member_step.node }}"
aether_action: "{{ 'reboot' if aether__host_reboots and member_step.action != 'stop' else aether__action }}"
aether__action: "{{ member_step.action if member_step.action in ['restart', 'stop'] else 'start' }}"
aether__host_reboots: "{{ aether__reboots | default(false) and member_step.action != 'form' }}"
# While the whole cluster is down, there is no traffic to keep.
aether__has_before_hook: "{{ aether_before_member is truthy and not aether__earlier.plan.anew }}"
aether__has_after_hook: "{{ aether_after_member is truthy and not aether__earlier.plan.anew }}"
aether__is_graceful: "{{ aether_graceful | bool and member_step.action != 'form' and not ansible_check_mode }}"
aether__has_hooks: "{{ aether__has_before_hook or aether__has_after_hook }}"
aether__leaves_service: "{{ aether__is_graceful or aether__has_hooks or aether__drains or aether__host_reboots }}"
aether__keeps_records: "{{ aether_check_path | default('') is truthy or aether__earlier.restart_since is truthy }}"
# Such a step is a single task. Skipped ones cost time, too.
aether__is_plain: "{{ not (aether__leaves_service or aether__keeps_records) }}"
# The keeper answers GET /ready with 503 while this file is new.
aether__mark: "{{ aether_install_dir }}/maintenance"
aether__marks: "{{ aether__is_graceful and member_step.node in member_step.running }}"
aether__step_id: "step {{ member_step.number }} of {{ aether__earlier.plan.at }}"
aether__state: "{{ {'join': 'started', 'stop': 'stopped'}[member_step.action] | default('restarted') }}"
aether__graceful:
  mark: "{{ aether__mark }}"
  timeout: "{{ aether_drain_timeout | default(0, true) }}"
  keeper_port: "{{ aether_keeper_port | default(9186) if aether_keeper | default(true) | bool else 0 }}"
  delay: "{{ aether_balancer_delay }}"
  checks: "{{ aether_balancer_checks }}"
  has_after_hook: "{{ aether__has_after_hook }}"
aether__how:
  lost: "{{ ansible_play_hosts_all | difference(ansible_play_hosts) }}"
  graceful: "{{ aether__graceful if aether__is_graceful else {} }}"
  reboot: "{{ aether__reboot_phase | default('') }}"
