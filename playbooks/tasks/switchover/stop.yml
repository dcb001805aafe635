# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Let the last requests finish
  ansible.builtin.pause:
    seconds: "{{ aether__switchover.drain_seconds | round(0, 'ceil') | int }}"
  when: aether__switchover.drain_seconds > 0

# The keeper runs on: it answers 503, and tells the exporter that this is no outage.
- name: Note that the node stays stopped
  ansible.builtin.import_tasks: note.yml

- name: Stop and disable the node
  pragmatica.aether._aether_service:
    service: "{{ aether_service_name | default('aether') }}"
    state: stopped
    enabled: false
    report: false
  when: aether__side_facts.found.is_installed | default(false)

- name: Name the members that are stopped
  ansible.builtin.debug:
    msg: "Stopped: {{ ansible_play_hosts | reject('in', aether__switchover.unreachable) | join(', ') }}."
  when: aether__is_first_host
