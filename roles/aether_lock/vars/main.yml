# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Check mode takes no lock. A switchover holds it for the plays that it imports.
aether__lock_wanted: "{{ aether_lock | bool and not ansible_check_mode and aether__is_locked is not defined }}"
# Every cluster of an inventory has a lock of its own.
aether__cluster_hosts: "{{ groups[aether_group | default('aether_nodes')] }}"
# Each host of the play does the work for itself, the first one also for those that are not in the play: --limit leaves them out,
# or they come later in a play with "serial".
aether__lock_hosts: "{{ [inventory_hostname] + (aether__left_out if aether__is_first else []) }}"
aether__lock_batch: "{{ ansible_play_batch | select('in', aether__with_role) | list }}"
aether__with_role: "{{ aether__own_play.hosts | default(aether__cluster_hosts + [inventory_hostname]) }}"
aether__left_out: "{{ aether__cluster_hosts | difference(aether__lock_batch) }}"
aether__is_first: "{{ inventory_hostname == (aether__lock_batch or [inventory_hostname])[0] }}"  # empty after a failure
# Hosts that are gone for good do not count.
aether__dead: "{{ aether__leaving if aether_remove_dead | default(false) | bool else [] }}"
aether__leaving: "{{ [aether_remove | default('')] | flatten | join(',') | split(',') | map('trim') }}"
aether__lock_request:
  doing: "{{ aether_doing }}"
  seconds: "{{ aether_lock_planning_seconds | float + aether__extra_lock_seconds | default(0) }}"
  instead_of: "{{ [aether_break_lock] | select }}"
  leaving: "{{ (aether__leaving + [aether_replace | default('') | string]) | select }}"
  path: "{{ aether_lock_path }}"
aether__lock_answers:
  - "{{ aether__cluster_hosts }}"
  - "{{ aether__lock_batch }}"
  - "{{ aether__lock_first }}"
  - "{{ aether__lock_left_out if aether__inspected | default(false) else {} }}"
  - "{{ aether__dead }}"
  - "{{ aether__inspected | default(false) }}"
