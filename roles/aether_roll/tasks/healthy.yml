# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Your own tasks may have restarted a node, and will do that on the next host, too.
- name: Wait for the members that were healthy in the plan
  pragmatica.aether.aether_info:
    wait_for: "{{ aether__demand.healthy | map('regex_replace', '^(.+)$', aether__condition) | list }}"
    members: "{{ aether__demand.members }}"
    timeout: "{{ aether_ready_timeout | default(60, true) }}"
  vars:
    aether__condition: contains(members[?healthy].id, '\1')
  register: aether__between
  failed_when: lookup('pragmatica.aether._gate', 'members_are_unreadable')

- name: Stop after a member that has not come back
  ansible.builtin.fail:
    msg: >-
      {{ aether__demand.healthy | reject('in', aether__healthy) | join(', ') }} was healthy earlier in
      this run, and is not now, so no further node is changed. If one of your tasks or handlers has
      restarted it, read the journal of its service. [lost_member]
  vars:
    aether__healthy: "{{ aether__between.cluster.members | selectattr('healthy') | map(attribute='id') }}"
  when: aether__between.failure is defined
